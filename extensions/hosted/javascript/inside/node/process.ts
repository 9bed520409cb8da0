/** `process`. Nothing in it comes from the real one: its id, too, is drawn from the seed. */
import { hrtime, performance } from '../clock.ts';
import { endWithCode, processEvents } from '../ending.ts';
import { nextTick } from '../event-loop.ts';
import { halt } from '../guard.ts';
import { write } from '../output.ts';
import { FOLDER, outside } from '../outside.ts';
import { randomInt } from '../random.ts';
import { makeRefusal } from '../refusals.ts';
import { getOutput, getStdin } from './stdio.ts';

/** The oldest Node that runs Peerscope. Libraries choose their code by it, so it must not be the host's. */
const VERSION = '26.0.0';

function emitWarning(warning: string | Error, kind?: string | { type?: string; code?: string }, code?: string): void {
  write(2, `Warning: ${warning}\n`);
  const { type, ...details } = typeof kind === 'object' ? { ...kind } : { type: kind, code };
  const name = typeof type === 'string' ? type : 'Warning';
  const error = warning instanceof Error ? warning : Object.assign(new Error(warning), { name }, details);
  nextTick(() => processEvents.emit('warning', error));
}

export const process = Object.assign(processEvents, {
  argv: ['node', `${FOLDER}/${outside.files[0].name}`, ...outside.args],
  argv0: 'node',
  execArgv: [],
  execPath: 'node',
  env: {},
  pid: 1000 + randomInt(4_000_000),
  ppid: 1,
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  version: `v${VERSION}`,
  versions: { node: VERSION },
  release: { name: 'node' },
  exitCode: undefined as number | undefined,
  nextTick,
  hrtime,
  uptime: () => performance.now() / 1000,
  cwd: () => FOLDER,
  umask: () => 0o22,
  cpuUsage: () => ({ user: 0, system: 0 }),
  memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }),
  emitWarning,
  exit(code?: number): never {
    endWithCode(Number(code ?? process.exitCode ?? 0));
    return halt();
  },
  kill: makeRefusal('process.kill'),
  chdir: makeRefusal('process.chdir'),
  binding: makeRefusal('process.binding'),
  [Symbol.toStringTag]: 'process',
});

// Streams take milliseconds to load, and most modules never use these.
for (const [name, get] of Object.entries({ stdin: getStdin, stdout: () => getOutput(1), stderr: () => getOutput(2) }))
  Object.defineProperty(process, name, { get, enumerable: true, configurable: true });

/** `process`. Nothing in it comes from the real one: its id, too, is drawn from the seed. */
import { hrtime, performance } from '../clock.ts';
import { endWithCode, processEvents } from '../ending.ts';
import { nextTick } from '../event-loop.ts';
import { halt } from '../guard.ts';
import { write } from '../output.ts';
import { FOLDER, outside } from '../outside.ts';
import { randomInt } from '../random.ts';
import { makeRefusals } from '../refusals.ts';
import { getOutput, getStdin } from './stdio.ts';

/** The oldest Node that runs Peerscope. Libraries choose their code by it, so it must not be the host's. */
const VERSION = '26.0.0';

/** The user and the group of a process. It is not root. */
const USER_ID = 1000;

/** Not taken from the real `process`, whose members depend on how it was started. */
const REFUSED = `abort addUncaughtExceptionCaptureCallback availableMemory binding chdir dlopen execve
  getActiveResourcesInfo initgroups kill loadEnvFile reallyExit resourceUsage setegid seteuid setgid setgroups setuid
  setUncaughtExceptionCaptureCallback`;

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
  threadCpuUsage: () => ({ user: 0, system: 0 }),
  memoryUsage: Object.assign(() => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }), {
    rss: () => 0,
  }),
  constrainedMemory: () => 0,
  getuid: () => USER_ID,
  geteuid: () => USER_ID,
  getgid: () => USER_ID,
  getegid: () => USER_ID,
  getgroups: () => [USER_ID],
  config: { target_defaults: {}, variables: {} },
  features: {
    inspector: false,
    debug: false,
    uv: true,
    ipv6: true,
    tls: false,
    require_module: true,
    typescript: 'strip',
  },
  allowedNodeEnvironmentFlags: new Set(),
  debugPort: 9229,
  sourceMapsEnabled: false,
  setSourceMapsEnabled() {},
  hasUncaughtExceptionCaptureCallback: () => false,
  // As in a program that starts with an ES module.
  mainModule: undefined,
  openStdin: () => getStdin().resume(),
  ref: (handle?: Partial<NodeJS.RefCounted>) => void handle?.ref?.(),
  unref: (handle?: Partial<NodeJS.RefCounted>) => void handle?.unref?.(),
  emitWarning,
  exit(code?: number): never {
    endWithCode(Number(code ?? process.exitCode ?? 0));
    return halt();
  },
  ...makeRefusals('process', REFUSED),
  finalization: makeRefusals('process.finalization', 'register registerBeforeExit unregister'),
  report: makeRefusals('process.report', 'getReport writeReport'),
  [Symbol.toStringTag]: 'process',
});

// Streams take milliseconds to load, and most modules never use these.
for (const [name, get] of Object.entries({ stdin: getStdin, stdout: () => getOutput(1), stderr: () => getOutput(2) }))
  Object.defineProperty(process, name, { get, enumerable: true, configurable: true });

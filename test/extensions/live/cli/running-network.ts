/** A `peerscope live` that runs until a test stops it, and the scripts of its page in the manual. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../../support/eventually.ts';
import { root } from '../../../support/repository.ts';

const PAGE = readFileSync(join(root, 'docs/how-to/run-live.md'), 'utf8');
const { NODE_ENV, VITEST, INIT_CWD, npm_lifecycle_event, ...env } = process.env;

/** The first block of each language below a heading. `sh` is the command, without its fixed ports. */
export function readSection(heading: string) {
  const section = PAGE.slice(PAGE.indexOf(`### ${heading}\n`));
  const block = (language: string) =>
    new RegExp(`^\`\`\`${language}\n([\\s\\S]*?)\n\`\`\``, 'm').exec(section)?.[1] ?? '';
  return { command: block('sh').replace(' --port 7100', ''), script: block('bash') };
}

/** The scenario and the command of the page's first example, and all its scripts as one. */
export function readTutorial() {
  const page = PAGE.slice(0, PAGE.indexOf('## Play a scenario'));
  const blocks = (language: string) =>
    [...page.matchAll(new RegExp(`^\`\`\`${language}\n([\\s\\S]*?)\n\`\`\``, 'gm'))].map(([, text]) => text);
  return {
    command: blocks('sh')[0].replace(' --port 7100', ''),
    script: blocks('bash').join('\n'),
    yaml: blocks('yaml')[0],
  };
}

export function isRunning(pid: number): boolean {
  try {
    // Nothing may collect an orphan in a container.
    if (process.platform === 'linux') return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

export function listChildren(pid: number): readonly number[] {
  const rows = execFileSync('ps', ['-A', '-o', 'ppid=', '-o', 'pid='], { encoding: 'utf8' }).matchAll(/(\d+) +(\d+)/g);
  return [...rows].flatMap(([, parent, child]) => (Number(parent) === pid ? Number(child) : []));
}

/** @param line has `./peerscope`. @param program what stands for that. */
export async function startNetwork(folder: string, line: string, program = join(root, 'scripts/sim.mjs')) {
  const peerscope = `"${process.execPath}" "${program}"`;
  const child = spawn('bash', ['-c', line.replace('./peerscope', `exec ${peerscope}`)], { cwd: folder, env });
  const closed = once(child, 'exit');
  let printed = '';
  let json = '';
  child.stderr.on('data', (text) => {
    printed += text;
  });
  child.stdout.on('data', (text) => {
    if (line.includes('--json')) json += text;
    else printed += text;
  });
  const ended = once(child.stdout, 'end');
  onTestFinished(() => void child.kill('SIGKILL'));
  await eventually(line, () => printed.includes('Running ') || child.exitCode !== null);
  expect(printed).toContain('Running ');
  const rows = [...printed.matchAll(/^ {2}(\S+) +\S+ +http:\/\/(\S+) +pid (\d+)$/gm)];
  const addresses = Object.fromEntries(rows.map(([, name, address]) => [name, address]));
  const ask = async (name: string, path: string, body?: object) => {
    const request = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`http://${addresses[name]}${path}`, { ...request, headers: { connection: 'close' } });
    return { status: response.status, body: await response.json() };
  };
  return {
    addresses,
    /** Of the command itself. */
    pid: child.pid,
    pids: rows.map(([, , , pid]) => Number(pid)),
    printed: () => printed,
    ask,
    /** Runs a script of the manual. Each participant's address is in a variable. */
    async run(script: string): Promise<string> {
      const variables = Object.fromEntries(rows.map(([, name, address]) => [name.replaceAll('-', '_'), address]));
      const options = { cwd: folder, env: { ...env, ...variables, no_proxy: '*' }, timeout: 200_000 };
      return (await promisify(execFile)('bash', ['-c', script.replaceAll('./peerscope', peerscope)], options)).stdout;
    },
    /** SIGKILL from outside. Returns when the coordinator has seen it. */
    async kill(name: string): Promise<void> {
      const deaths = () => printed.split(`${name} has died`).length;
      const before = deaths();
      process.kill((await ask(name, '/')).body.pid, 'SIGKILL');
      await eventually(`${name} is dead`, () => deaths() > before);
    },
    isUp: (name: string) =>
      ask(name, '/').then(
        ({ status }) => status === 200,
        () => false,
      ),
    /** Without a signal, it waits for the end of the scenario. */
    async end(signal?: NodeJS.Signals) {
      if (signal !== undefined) child.kill(signal);
      const [code] = await closed;
      await ended;
      return { code, report: json === '' ? null : JSON.parse(json) };
    },
  };
}

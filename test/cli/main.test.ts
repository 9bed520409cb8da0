/** The command as a process of its own: streams, signals and exit codes. */

import { spawn } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { eventually } from '../support/eventually.ts';
import { root } from '../support/repository.ts';

const NODE = [process.execPath, 'scripts/sim.mjs'];

const folder = temporaryFolder();

/** A ring that runs for as long as one likes. */
function scenario(name: string, duration: string): string {
  const path = join(folder, name);
  writeFileSync(
    path,
    `# Shows: a small ring.
system: chord
seed: 1
nodes: 16
duration: ${duration}
config: { idBits: 16 }
workload: [ { lookup: { rate: 5/s } } ]
expect: [ { ideal ring: always } ]
`,
  );
  return path;
}

interface Ended {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly out: string;
  readonly err: string;
}

/** Without what vitest and npm put into the environment. */
function environment(extra: Readonly<Record<string, string>> = {}): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|FORCE_COLOR|NODE_OPTIONS|VITEST|INIT_CWD)/i.test(name),
  );
  return { ...Object.fromEntries(kept), ...extra };
}

function run(
  command: readonly string[],
  during: (child: ReturnType<typeof spawn>) => unknown = () => {},
  env = environment(),
): Promise<Ended> {
  const child = spawn(command[0], command.slice(1), { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let out = '';
  let err = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  during(child);
  return new Promise((resolve) => {
    child.on('close', (code, signal) => resolve({ code, signal, out, err }));
  });
}

describe('as a process', () => {
  it('prints JSON and nothing else on standard output, progress on standard error, and returns 0', async () => {
    const { code, out, err } = await run([...NODE, scenario('ring.yaml', '1m'), '--json']);
    expect(JSON.parse(out)).toMatchObject({ result: 'passed', run: { ending: 'complete', reachedUs: 60_000_000 } });
    expect(err).toMatch(/^1m of virtual time in [\d.]+ m?s: [\d,]+ events, [\d,]+\/s\n$/);
    expect(code).toBe(0);
  });

  it('ends at Ctrl-C with a report and exit code 130', async () => {
    const trace = join(folder, 'long.ndjson');
    const command = [...NODE, scenario('long.yaml', '1000h'), '--quiet', '--trace', trace];
    const { code, signal, out } = await run(command, async (child) => {
      // Lines in the trace show that the run has begun, and that it listens.
      await eventually('a trace', () => (statSync(trace, { throwIfNoEntry: false })?.size ?? 0) > 0);
      child.kill('SIGINT');
    });
    expect(code).toBe(130);
    expect(signal).toBeNull();
    expect(out).toMatch(/^interrupted at \S+ of 1000h0m/m);
    expect(out).toContain('ideal ring: always');
    expect(readFileSync(trace, 'utf8')).toMatch(/\n\{"type":"end",.*"complete":false,.*\}\n$/);
  });
});

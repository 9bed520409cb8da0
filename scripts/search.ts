/**
 * `npm run maintain -- search [--minutes 20] [--workers N] [--out out/search]`: searches the five systems for
 * bugs, with seeds that no earlier search has used. A workflow runs it every night.
 *
 * Three kinds of search take turns until the time is over: the guarantees of a system, the laws of
 * reports, and a shipped hunt that expects to find nothing. Each failure is shrunk.
 * Its scenario stays in the
 * output folder, beside a log whose first line repeats the search. The exit code is then 1.
 */
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { shellQuote } from '../sim/base/escape.ts';

const { values: options, positionals: words } = parseArgs({
  allowPositionals: true,
  options: {
    minutes: { type: 'string', default: '20' },
    workers: { type: 'string', default: String(availableParallelism()) },
    out: { type: 'string', default: 'out/search' },
  },
});

interface Search {
  readonly name: string;
  /** Writes the shrunk failures into the folder. The log begins with the command that repeats the search. */
  run(seed: number, folder: string): { readonly passed: boolean; readonly log: string };
}

/** In 20 minutes, each search gets a turn. In much less time, a hunt on a busy host may end no run, and fail. */
const HUNT_MINUTES = 1;

function runNode(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const settings = { env: { ...process.env, ...env, NO_COLOR: '1' }, encoding: 'utf8', maxBuffer: Infinity } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, settings);
  return { passed: status === 0, log: stdout + stderr };
}

function runTests(name: string, args: readonly string[]): Search {
  return {
    name,
    run(seed, folder) {
      const env = { PEERSCOPE_SEED: String(seed), PEERSCOPE_FAILURES: resolve(folder) };
      const { passed, log } = runNode(['node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=1', ...args], env);
      return { passed, log: `PEERSCOPE_SEED=${seed} npm test -- ${args.map(shellQuote).join(' ')}\n${log}` };
    },
  };
}

function hunt(file: string): Search {
  return {
    name: basename(file, '.yaml'),
    run(seed, folder) {
      const args = ['hunt', file, '--from', String(seed), '--seeds', '1000000', '--minutes', String(HUNT_MINUTES)];
      const { passed, log } = runNode(['scripts/sim.mjs', ...args, '--workers', options.workers, '--out', folder]);
      const findings = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
      const shrink = (name: string) => runNode(['scripts/sim.mjs', 'shrink', join(folder, name), '--seconds', '60']);
      const shrunk = findings.map((name) => shrink(name).log);
      return { passed, log: [`./peerscope ${args.map(shellQuote).join(' ')}`, log, ...shrunk].join('\n') };
    },
  };
}

const systems = readdirSync('test/protocols').filter((name) => existsSync(`test/protocols/${name}/guarantees.test.ts`));
const hunts = readdirSync('scenarios/hunt')
  .map((name) => `scenarios/hunt/${name}`)
  .filter((file) => readFileSync(file, 'utf8').includes('# Expect: nothing is found'));
const guarantees = systems.map((name) => runTests(`${name}-guarantees`, [`test/protocols/${name}/guarantees.test.ts`]));
const laws = runTests('report-laws', ['--mode', 'all', 'test/e2e/agreement/laws.long.test.ts', '-t', 'random']);
const all = [...guarantees, laws, ...hunts.map(hunt)];
const searches = all.filter(({ name }) => words.length === 0 || words.some((word) => name.includes(word)));
if (searches.length === 0 || !(Number(options.minutes) > 0)) {
  console.error(`Expected --minutes above 0, and perhaps words of: ${all.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}

for (let turn = 0; turn === 0 || process.uptime() < 60 * Number(options.minutes); turn++) {
  const { name, run } = searches[turn % searches.length];
  const seed = randomInt(2, 2 ** 30);
  const folder = join(options.out, `${name}-${seed}`);
  mkdirSync(folder, { recursive: true });
  const { passed, log } = run(seed, folder);
  if (passed) rmSync(folder, { recursive: true });
  else writeFileSync(join(folder, 'log.txt'), log);
  if (!passed) process.exitCode = 1;
  console.log(`${name.padEnd(22)} seed ${String(seed).padEnd(11)} ${passed ? 'passed' : `FAILED: see ${folder}`}`);
}

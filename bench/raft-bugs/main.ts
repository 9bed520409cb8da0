/**
 * `npm run maintain bench-bugs`: how many known bugs of Raft does `hunt famous/raft/storm` find? Each bug is
 * put into a copy of the gallery's Raft, and hunted on one thread for a limited processor time.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Argument, program } from '@commander-js/extra-typings';
import type { SeedResult } from '../../sim/tools/hunt/counterexamples.ts';
import { applyBug, RAFT_BUGS, type RaftBug, readWitness } from './bugs.ts';

const WRONG_INPUT = 2;

const parsed = program
  .name('npm run maintain -- bench-bugs')
  .description('Hunts for each known bug in a copy of Raft that has it.')
  .addArgument(new Argument('[bugs...]', 'default: all').choices(RAFT_BUGS.map(({ name }) => name)))
  .option('--seconds <n>', 'the processor time of each hunt', '60')
  .option('--seeds <n>', 'also limit the seeds, so that the speed of the host does not matter', '1000000')
  .option('--from <seed>', 'the first seed', '1')
  .option(
    '--end-to-end',
    "check only Raft's guarantees, not the invariants from which they follow, and count only the bugs " +
      'with a witness: a script that shows that they can violate a guarantee',
  )
  .option('--checkout <folder>', 'measure another version: its command, its Raft, and its storm', '.')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : WRONG_INPUT))
  .parse();
const [names, options] = [parsed.args, parsed.opts()];
const checkout = resolve(options.checkout);
const command = join(checkout, 'scripts/sim.mjs');

const GUARANTEES = 'expect=[one leader in a term: always, no committed entry lost: always, linearizable: always]';
const edits = options.endToEnd ? ['--set', GUARANTEES] : [];

/** Hunts in a copy of Raft that has the bug. */
function hunt(bug: RaftBug, folder: string): { seconds: number; results: readonly SeedResult[] } {
  cpSync(join(checkout, 'docs/examples/famous/raft'), folder, { recursive: true });
  const [server, out] = [join(folder, 'server.ts'), join(folder, 'findings')];
  writeFileSync(server, applyBug(readFileSync(server, 'utf8'), bug));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const stopwatch = ['--import', new URL('stopwatch.mjs', import.meta.url).href];
  const files = [join(folder, 'storm.yaml'), '--systems', join(folder, 'raft.ts'), '--out', out];
  const seeds = ['--from', options.from, '--seeds', options.seeds, '--workers', '1', '--quiet'];
  const env = { ...process.env, RAFT_BUGS_FINDINGS: out, RAFT_BUGS_SECONDS: options.seconds };
  // A hunt that reaches its last seed ends by itself, with exit code 1 after a finding.
  const { stdout: printed } = spawnSync(
    process.execPath,
    [...stopwatch, command, 'hunt', ...files, ...edits, ...seeds],
    {
      cwd: checkout,
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const [, ...lines] = readFileSync(join(out, 'journal.ndjson'), 'utf8').trim().split('\n');
  return { seconds: Number(printed.trim().split('\n').at(-1)), results: lines.map((line) => JSON.parse(line)) };
}

/** Prints the bug's line. @returns whether it was found. */
function measure(bug: RaftBug): boolean {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-bug-'));
  const { seconds, results } = hunt(bug, folder.path);
  const index = results.findIndex(({ failures }) => failures.length > 0);
  const [verdict, seeds] = index < 0 ? ['missed', results.length] : ['found', index + 1];
  const cost = `${seconds.toFixed(1).padStart(5)} s ${String(seeds).padStart(6)} seeds`;
  console.log(`${bug.name.padEnd(27)}${verdict.padEnd(7)}${cost}  ${results[index]?.failures[0].property ?? ''}`);
  return index >= 0;
}

// The first command of a checkout builds its bundle, which is no part of a hunt.
execFileSync(process.execPath, [command, '--version'], { cwd: checkout });
const named = RAFT_BUGS.filter(({ name }) => names.length === 0 || names.includes(name));
const bugs = named.filter((bug) => !options.endToEnd || readWitness(bug) !== null);
for (const bug of named)
  if (!bugs.includes(bug)) console.log(`${bug.name.padEnd(27)}not counted: no known script violates a guarantee`);
const found = bugs.filter(measure);
console.log(`Found ${found.length} of ${bugs.length}, within ${options.seconds} s of processor time each.`);

/**
 * `npm run mutants -- 90 --seed 1`: mutation testing. Makes 90 random mutants, and counts how many the
 * tests catch. It works on copies of the last commit. If you stop it, the same command continues.
 * With a higher `--limit`, it tries the survivors with more tests.
 * `--in tui,extensions/web/browser` makes them in other folders, and `--tests test/tui,test/extensions/web/browser` runs only those tests.
 * `--short` runs only those of `npm run test:short`, and `--ci` those of `.ci/run`.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { tryMutant, type Verdict } from './catch.ts';
import { copyProject, MODE } from './copy.ts';
import { draw, type Mutant } from './draw.ts';
import { rankTests, testFiles } from './reach.ts';
import { FOLDERS, readSources } from './sources.ts';

interface TriedMutant extends Verdict {
  readonly place: string;
  readonly change: string;
  readonly seconds: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    limit: { type: 'string', default: '60' },
    in: { type: 'string', default: 'sim,protocols,player,loader,cli' },
    // Tests in a browser wait most of the time, so more workers than cores can help.
    workers: { type: 'string', default: '2' },
    tests: { type: 'string', default: 'test/' },
    short: { type: 'boolean', default: false },
    ci: { type: 'boolean', default: false },
  },
});
const count = Number(positionals[0] ?? 90);
const limitMs = 1000 * Number(values.limit);

const root = process.cwd();
const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
const results = `out/mutants/${values.tests.replaceAll('/', '-')}${MODE}`;
const folder = `${results}/${commit}`;
mkdirSync(folder, { recursive: true });
const log = `${folder}/seed-${values.seed}-${values.in.replaceAll('/', '-')}.jsonl`;
const earlier: readonly TriedMutant[] = existsSync(log)
  ? readFileSync(log, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
  : [];

const copies = Array.from({ length: Number(values.workers) }, () => copyProject(root));
process.on('exit', () => {
  for (const copy of copies) rmSync(copy, { recursive: true, force: true });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const sources = readSources(copies[0]);
const tests = await testFiles(copies[0], sources, join(root, results), values.tests.split(','));
const mutants = draw(sources, values.in.split(','), values.seed);
const entries: TriedMutant[] = [];
let drawn = 0;
await Promise.all(copies.map(tryMutants));
sources.close();
report();

async function tryMutants(copy: string): Promise<void> {
  while (drawn < count) {
    drawn += 1;
    const { value: mutant } = mutants.next();
    if (mutant === undefined) return;
    const place = `${mutant.path}:${mutant.line}`;
    const known = earlier.findLast((each) => each.place === place);
    const entry = known?.caught ? known : await measure(copy, place, mutant, known?.passed ?? []);
    entries.push(entry);
    console.log(`${entries.length}/${count} ${formatResult(entry)}`);
  }
}

async function measure(copy: string, place: string, mutant: Mutant, passed: readonly string[]): Promise<TriedMutant> {
  const started = performance.now();
  const verdict = await tryMutant(copy, mutant, rankTests(mutant.path, mutant.start, sources, tests), limitMs, passed);
  const seconds = Math.round((performance.now() - started) / 1000);
  const entry = { place, change: `${abbreviate(mutant.before)} → ${abbreviate(mutant.after)}`, ...verdict, seconds };
  appendFileSync(log, `${JSON.stringify(entry)}\n`);
  return entry;
}

function abbreviate(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 80 ? `${line.slice(0, 79)}…` : line;
}

function formatResult({ place, change, caught, by, seconds }: TriedMutant): string {
  return `${caught ? 'caught  ' : 'SURVIVED'} ${place}  ${change}  (${by}, ${seconds} s)`;
}

function report(): void {
  const survivors = entries.filter(({ caught }) => !caught);
  const share = (all: readonly TriedMutant[]): string => {
    const caught = all.filter((entry) => entry.caught).length;
    return `${caught} of ${all.length} (${Math.round((100 * caught) / all.length)} %)`;
  };
  console.log(`\nThe tests catch ${share(entries)}.`);
  for (const name of FOLDERS) {
    const here = entries.filter(({ place }) => place.startsWith(name));
    if (here.length > 0) console.log(`  ${name}: ${share(here)}`);
  }
  console.log(`By a time-out: ${entries.filter(({ by }) => by.startsWith('time-out')).length}`);
  if (survivors.length > 0) console.log(`\nSurvivors:\n${survivors.map(formatResult).join('\n')}`);
}

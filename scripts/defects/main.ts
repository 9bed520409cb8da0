/**
 * `npm run defects -- 90 --seed 1`: plants 90 defects at random, one at a time, and counts how many the
 * tests catch. It works on copies of the last commit. If you stop it, the same command continues.
 * With a higher `--limit`, it tries the survivors with more tests.
 * `--in tui,web` plants them in other folders, and `--tests test/tui,test/web` runs only those tests.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { tryDefect, type Verdict } from './catch.ts';
import { copyProject } from './copy.ts';
import { type Defect, draw } from './draw.ts';
import { testFiles, testsOf } from './reach.ts';
import { FOLDERS, readSources } from './sources.ts';

interface TriedDefect extends Verdict {
  readonly place: string;
  readonly change: string;
  readonly seconds: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    limit: { type: 'string', default: '60' },
    in: { type: 'string', default: 'sim,protocols,session,cli' },
    // Tests in a browser wait most of the time, so more workers than cores can help.
    workers: { type: 'string', default: '2' },
    tests: { type: 'string', default: 'test/' },
  },
});
const count = Number(positionals[0] ?? 90);
const limitMs = 1000 * Number(values.limit);

const root = process.cwd();
const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
const results = `out/defects/${values.tests.replaceAll('/', '-')}`;
const folder = `${results}/${commit}`;
mkdirSync(folder, { recursive: true });
const log = `${folder}/seed-${values.seed}-${values.in.replaceAll('/', '-')}.jsonl`;
const earlier: readonly TriedDefect[] = existsSync(log)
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
const defects = draw(sources, values.in.split(','), values.seed);
const entries: TriedDefect[] = [];
let drawn = 0;
await Promise.all(copies.map(tryDefects));
sources.close();
report();

async function tryDefects(copy: string): Promise<void> {
  while (drawn < count) {
    drawn += 1;
    const { value: defect } = defects.next();
    if (defect === undefined) return;
    const place = `${defect.path}:${defect.line}`;
    const known = earlier.findLast((each) => each.place === place);
    const entry = known?.caught ? known : await measure(copy, place, defect, known?.passed ?? []);
    entries.push(entry);
    console.log(`${entries.length}/${count} ${lineOf(entry)}`);
  }
}

async function measure(copy: string, place: string, defect: Defect, passed: readonly string[]): Promise<TriedDefect> {
  const started = performance.now();
  const verdict = await tryDefect(copy, defect, testsOf(defect.path, defect.start, sources, tests), limitMs, passed);
  const seconds = Math.round((performance.now() - started) / 1000);
  const entry = { place, change: `${inLine(defect.before)} → ${inLine(defect.after)}`, ...verdict, seconds };
  appendFileSync(log, `${JSON.stringify(entry)}\n`);
  return entry;
}

function inLine(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 80 ? `${line.slice(0, 79)}…` : line;
}

function lineOf({ place, change, caught, by, seconds }: TriedDefect): string {
  return `${caught ? 'caught  ' : 'SURVIVED'} ${place}  ${change}  (${by}, ${seconds} s)`;
}

function report(): void {
  const survivors = entries.filter(({ caught }) => !caught);
  const share = (all: readonly TriedDefect[]): string => {
    const caught = all.filter((entry) => entry.caught).length;
    return `${caught} of ${all.length} (${Math.round((100 * caught) / all.length)} %)`;
  };
  console.log(`\nThe tests catch ${share(entries)}.`);
  for (const name of FOLDERS) {
    const here = entries.filter(({ place }) => place.startsWith(name));
    if (here.length > 0) console.log(`  ${name}: ${share(here)}`);
  }
  console.log(`By a time-out: ${entries.filter(({ by }) => by.startsWith('time-out')).length}`);
  if (survivors.length > 0) console.log(`\nSurvivors:\n${survivors.map(lineOf).join('\n')}`);
}

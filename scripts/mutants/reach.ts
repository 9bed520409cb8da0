/**
 * Finds out which test files execute which blocks: each block gets a probe, and all tests run once.
 * This takes as long as the tests, so the result is kept. After later commits, only changed tests run again.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { blockAt, blocksOf, withProbes } from './blocks.ts';
import { runTests } from './copy.ts';
import type { Sources } from './sources.ts';

export interface TestFile {
  readonly path: string;
  readonly ms: number;
  /** The blocks that it executes, as `sim/engine.ts 12`. */
  readonly blocks: readonly string[];
}

/** A test file that takes no longer is always run. */
export const QUICK_MS = 1_000;

/** These patch or quote the text of sources, so they may fail for a change that has no effect. */
const READS_SOURCES = /^test\/e2e\/(repository|package)\//;

/** Stands for any block of a file. */
const ANY = '*';

interface Report {
  readonly testResults: readonly { name: string; startTime: number; endTime: number }[];
}

/** The test files of the last commit, with what they execute. `folder` has a folder for each commit. */
export async function testFiles(
  copy: string,
  sources: Sources,
  folder: string,
  wanted: readonly string[],
): Promise<readonly TestFile[]> {
  const git = (...args: string[]): string[] => execFileSync('git', args, { encoding: 'utf8' }).trim().split('\n');
  const keptFor = (commit: string): string => join(folder, commit, 'tests.json');
  const commits = git('log', '--format=%h');
  const known = commits.find((commit) => existsSync(keptFor(commit)));
  const earlier: readonly TestFile[] = known === undefined ? [] : JSON.parse(readFileSync(keptFor(known), 'utf8'));
  if (known === commits[0]) return earlier;
  const changed = new Set(known === undefined ? [] : git('diff', '--name-only', '--no-renames', known, 'HEAD'));
  const isTest = (path: string): boolean =>
    path.endsWith('.test.ts') && wanted.some((each) => path.startsWith(each)) && existsSync(join(copy, path));
  const kept = earlier
    .filter(({ path }) => !changed.has(path))
    .map((test) => ({ ...test, blocks: [...new Set(test.blocks.map((name) => widenIfChanged(name, changed)))] }));
  const again = known === undefined ? wanted : [...changed].filter(isTest);
  const measured = again.length === 0 ? [] : await measure(copy, sources, again);
  const files = [...kept, ...measured];
  writeFileSync(keptFor(commits[0]), JSON.stringify(files));
  return files;
}

/** A changed source file has other blocks than before: any of them may be executed. */
function widenIfChanged(block: string, changed: ReadonlySet<string>): string {
  const path = block.slice(0, block.lastIndexOf(' '));
  return changed.has(path) ? `${path} ${ANY}` : block;
}

async function measure(copy: string, sources: Sources, tests: readonly string[]): Promise<readonly TestFile[]> {
  const names: string[] = [];
  for (const [path, file] of sources.files) {
    const blocks = blocksOf(file);
    writeFileSync(
      join(copy, path),
      withProbes(file.text, blocks, names.length, path.startsWith('extensions/web/browser/')),
    );
    names.push(...blocks.map((_, index) => `${path} ${index}`));
  }
  const folder = mkdtempSync(join(copy, 'reached-'));
  const reportFile = join(folder, 'report.json');
  const args = [...tests, '--reporter=default', '--reporter=json', `--outputFile=${reportFile}`];
  const env = {
    NODE_OPTIONS: `--import=${join(copy, 'scripts/mutants/reached.mjs')}`,
    PEERSCOPE_REACHED_FOLDER: folder,
  };
  // Without a mutant no test runs for ever, so a busy machine may take its time.
  const { status } = await runTests(copy, args, env, 900_000);
  if (status === 'time-out') throw new Error('The tests run for ever, also without a mutant');
  execFileSync('git', ['checkout', '--quiet', '.'], { cwd: copy });
  const report: Report = JSON.parse(readFileSync(reportFile, 'utf8'));
  const notes = new Set(readdirSync(folder));
  return report.testResults.map(({ name, startTime, endTime }) => {
    const path = relative(copy, name);
    const note = encodeURIComponent(path);
    const numbers = notes.has(note) ? readFileSync(join(folder, note), 'utf8').trim().split('\n') : [];
    const blocks = [...new Set(numbers)].map((number) => names[Number(number)]);
    return { path, ms: Math.round(endTime - startTime), blocks };
  });
}

/**
 * The test files that may notice a change of this place, the most likely ones first: those that execute it, and then those
 * that execute another part of the file or of a file that imports it. Test files share modules, so what a module does
 * once for all, such as building a schema, counts for the first of them only.
 */
export function rankTests(
  path: string,
  place: number,
  sources: Sources,
  tests: readonly TestFile[],
): readonly TestFile[] {
  const file = sources.files.get(path);
  const index = file === undefined ? 0 : blockAt(place, blocksOf(file));
  const distances = distancesTo(path, sources);
  const likely = [...path.split('/').slice(1), 'docs'];
  const distanceOf = ({ blocks, ms, path: test }: TestFile): number => {
    if (blocks.includes(`${path} ${index}`)) return 0;
    if (blocks.includes(`${path} ${ANY}`)) return 1;
    // What a module makes while it loads, such as a description, is compared by its own tests and by those of the docs.
    if (index === 0 && ms <= QUICK_MS && (blocks.length === 0 || likely.some((name) => test.includes(`/${name}/`))))
      return 1;
    const near = blocks.map((name) => distances.get(name.slice(0, name.lastIndexOf(' '))) ?? Infinity);
    return 2 + near.reduce((a, b) => Math.min(a, b), Infinity);
  };
  const ranked = tests
    .filter((test) => !READS_SOURCES.test(test.path))
    .map((test) => ({ test, distance: distanceOf(test), cost: test.ms * test.blocks.length }));
  return ranked
    .filter(({ distance }) => distance < Infinity)
    .sort((a, b) => a.distance - b.distance || a.cost - b.cost)
    .map(({ test }) => test);
}

/** How many imports lead from each source file to this one. */
function distancesTo(path: string, { files }: Sources): ReadonlyMap<string, number> {
  const distances = new Map([[path, 0]]);
  // A map also gives the entries that are added on the way.
  for (const [known, distance] of distances)
    for (const [importer, { text }] of files)
      if (!distances.has(importer) && text.includes(`/${basename(known)}'`)) distances.set(importer, distance + 1);
  return distances;
}

/** Runs tests against one mutant until one fails. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Outcome, runTests } from './copy.ts';
import type { Mutant } from './draw.ts';
import { QUICK_MS, type TestFile } from './reach.ts';

export interface Verdict {
  readonly caught: boolean;
  /** The test file that failed, or why none did. */
  readonly by: string;
  /** The test files that a survivor has passed. */
  readonly passed: readonly string[];
}

/**
 * @param limitMs a mutant survives if the tests miss it for this long, as measured without a mutant
 * @param passed test files that need not run again
 */
export async function tryMutant(
  copy: string,
  mutant: Mutant,
  tests: readonly TestFile[],
  limitMs: number,
  passed: readonly string[],
): Promise<Verdict> {
  const files = within(limitMs, tests).filter((path) => !passed.includes(path));
  const all = [...passed, ...files];
  const survived = { caught: false, by: `${all.length} of ${tests.length} test files pass`, passed: all };
  const caught = (by: string): Verdict => ({ caught: true, by, passed: [] });
  if (files.length === 0) return survived;
  const file = join(copy, mutant.path);
  writeFileSync(file, mutant.text);
  const { status, output } = await runInOrder(copy, files);
  const failed = /FAIL .*?(test\/\S+)/.exec(output)?.[1];
  // A test with a browser, a terminal or a server may fail by chance, so it must fail twice.
  const isChance =
    failed !== undefined && /\.(long|full)\./.test(failed) && (await runInOrder(copy, [failed])).status === 'passed';
  writeFileSync(file, mutant.original);
  if (status === 'passed') return survived;
  if (status === 'time-out') return caught('time-out');
  if (failed === undefined) return caught('an error outside the tests');
  if (!isChance && (await passes(failed, copy)))
    return caught(/(Test|Hook) timed out/.test(output) ? `time-out in ${failed}` : failed);
  const others = tests.filter(({ path }) => path !== failed);
  return tryMutant(copy, mutant, others, limitMs, passed);
}

function within(limitMs: number, tests: readonly TestFile[]): readonly string[] {
  let leftMs = limitMs;
  return tests.flatMap(({ path, ms }) => {
    // A quick test may check what a module built once for all, which counts for another test.
    if (ms <= QUICK_MS) return [path];
    if (ms > leftMs) return [];
    leftMs -= ms;
    return [path];
  });
}

const passing = new Map<string, Promise<Outcome>>();

/** A test that also fails without the mutant says nothing about it. */
async function passes(test: string, copy: string): Promise<boolean> {
  const run = passing.get(test) ?? runInOrder(copy, [test]);
  passing.set(test, run);
  return (await run).status === 'passed';
}

/** The likeliest files run on their own, because Vitest starts and stops slowly with hundreds. */
const FIRST_BATCH = 12;

async function runInOrder(copy: string, files: readonly string[]): Promise<Outcome> {
  const first = await runBatch(copy, files.slice(0, FIRST_BATCH));
  return first.status === 'passed' && files.length > FIRST_BATCH ? runBatch(copy, files.slice(FIRST_BATCH)) : first;
}

/** This reporter prints each file. With a quiet one, passing tests would look like an endless run. */
function runBatch(copy: string, files: readonly string[]): Promise<Outcome> {
  const env = { PEERSCOPE_ORDER: files.join(' '), VITEST_MAX_WORKERS: '1' };
  return runTests(copy, [...files, '--bail=1', '--reporter=default'], env);
}

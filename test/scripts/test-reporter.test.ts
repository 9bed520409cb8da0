import { expect, test, vi } from 'vitest';
import TestReporter from '../../scripts/test-reporter.ts';

/** What the reporter prints for files of these durations, a fifth of which is spent on imports. */
function report(
  seconds: readonly number[],
  mode = 'test',
  failing = -1,
  results: readonly object[] = [],
): readonly string[] {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const files = seconds.map((each, index) => ({
    relativeModuleId: `file-${index}`,
    errors: () => [],
    children: { allSuites: () => [], allTests: () => results.map((result) => ({ result: () => result })) },
    ok: () => index !== failing,
    diagnostic: () => ({ collectDuration: 200 * each, duration: 800 * each }),
  }));
  const reporter = new TestReporter();
  reporter.onInit({ config: { mode } });
  reporter.onTestRunStart(files);
  for (const file of files) reporter.onTestModuleEnd(file);
  reporter.onTestRunEnd(files);
  return log.mock.calls.map(([line]) => line.trim().replace(/ +/g, ' '));
}

test('progress begins with the first file, counts failures, and fits a screen', () => {
  const lines = report(new Array(1000).fill(1), 'test', 500);
  expect(lines[0]).toBe('1 of 1000 test files');
  expect(lines.at(-1)).toMatch(/^9\d\d of 1000 test files, 1 failed$/);
  expect(lines.length).toBeLessThanOrEqual(24);
});

test('the ten slowest files are listed with their shares of all files', () => {
  const rows = report([...new Array(20).fill(1), 10, 20], 'ci').filter((line) => line.includes('%'));
  expect(rows).toHaveLength(10);
  expect(rows.slice(0, 3)).toEqual(['20.0 s 40.0 % file-21', '10.0 s 20.0 % file-20', '1.0 s 2.0 % file-0']);
});

test('one line counts the skipped tests by reason', () => {
  const results = [{ state: 'skipped' }, { state: 'passed' }, { state: 'skipped', note: 'for lack of git' }];
  expect(report([1, 1], 'test', -1, results).at(-1)).toMatch(/^Skipped tests: 2 for lack of git; 2 .*test:all/);
});

test('a failed file is named with its first error, before the next file ends', () => {
  const results = [{ state: 'failed', errors: [{ message: 'expected 1 to be 2\nand a long diff' }] }];
  expect(report([1, 1, 1], 'test', 1, results)).toEqual([
    '1 of 3 test files',
    'FAILED file-1: expected 1 to be 2',
    '2 of 3 test files, 1 failed',
  ]);
});

test('only a mismatched snapshot gets the command that renews its file', () => {
  const failWith = (message: string) => report([1], 'test', 0, [{ state: 'failed', errors: [{ message }] }]);
  expect(failWith('expected 1 to be 2').join()).not.toContain('generate');
  expect(failWith('Snapshot `a frame 1` mismatched')).toContain('npm run generate file-0');
});

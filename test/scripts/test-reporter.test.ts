import { expect, test, vi } from 'vitest';
import TestReporter from '../../scripts/test-reporter.ts';

/** What the reporter prints for files of these durations, a fifth of which is spent on imports. */
function report(
  seconds: readonly number[],
  options = {},
  failing = -1,
  results: readonly object[] = [],
): readonly string[] {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const files = seconds.map((each, index) => ({
    relativeModuleId: `file-${index}`,
    children: { allTests: () => results.map((result) => ({ result: () => result })) },
    ok: () => index !== failing,
    diagnostic: () => ({ collectDuration: 200 * each, duration: 800 * each }),
  }));
  const reporter = new TestReporter(options);
  reporter.onTestRunStart(files);
  for (const file of files) reporter.onTestModuleEnd(file);
  reporter.onTestRunEnd(files);
  return log.mock.calls.map(([line]) => line.trim().replace(/ +/g, ' '));
}

test('progress begins with the first file, counts failures, and fits a screen', () => {
  const lines = report(new Array(1000).fill(1), {}, 500);
  expect(lines[0]).toBe('1 of 1000 test files');
  expect(lines.at(-1)).toMatch(/^9\d\d of 1000 test files, 1 failed$/);
  expect(lines.length).toBeLessThanOrEqual(24);
});

test('the ten slowest files are listed with their shares of all files', () => {
  const rows = report([...new Array(20).fill(1), 10, 20], { listsSlowest: true }).filter((line) => line.includes('%'));
  expect(rows).toHaveLength(10);
  expect(rows.slice(0, 3)).toEqual(['20.0 s 40.0 % file-21', '10.0 s 20.0 % file-20', '1.0 s 2.0 % file-0']);
});

test('one line counts the skipped tests by reason', () => {
  const results = [{ state: 'skipped' }, { state: 'passed' }, { state: 'skipped', note: 'for lack of git' }];
  expect(report([1, 1], {}, -1, results).at(-1)).toMatch(/^Skipped tests: 2 for lack of git; 2 .*test:all/);
});

test('the test summary suggests `npm run test:short` only if just the core tests ran', () => {
  expect(report([1, 1]).join()).not.toContain('test:short');
  expect(report([1, 1], { isOnlyCore: true }, -1, [{ state: 'skipped' }]).at(-1)).toMatch(/npm run test:short$/);
});

test('only a mismatched snapshot gets the command that renews its file', () => {
  const failWith = (message: string) => report([1], {}, 0, [{ state: 'failed', errors: [{ message }] }]);
  expect(failWith('expected 1 to be 2')).toEqual([]);
  expect(failWith('Snapshot `a frame 1` mismatched')).toContain('npm run generate file-0');
});

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { root } from '../support/repository.ts';

const file = (status: string, ...tests: string[]) => ({
  status,
  assertionResults: tests.map((each) => ({ status: each })),
});

test.each([
  ['all tests pass', [file('passed', 'passed', 'skipped')], 0, '1 passed, 0 failed', 0],
  ['a test fails', [file('failed', 'passed', 'failed')], 1, '1 passed, 1 failed', 1],
  ['a file does not load', [file('passed', 'passed'), file('failed')], 1, '1 passed, 1 failed', 1],
  ['a worker dies', [file('passed', 'passed'), file('passed', 'pending')], 1, '1 passed, 1 failed', 1],
  ['no test runs', [], 0, '0 passed, 0 failed', 1],
  ['there is no report', null, 1, '0 passed, 1 failed', 1],
])('the last line of CI if %s', (_, testResults, exitCode, line, status) => {
  const report = join(temporaryFolder(), 'tests.json');
  if (testResults !== null) writeFileSync(report, JSON.stringify({ testResults }));
  const args = [join(root, 'scripts/count-tests.mjs'), report, String(exitCode)];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ stdout: `${line}\n`, status });
});

import { expect, test } from 'vitest';
import { exitAfter, exitFor } from '../../../cli/shell/exit-code.ts';

test('exit codes', () => {
  expect([exitAfter('SIGINT'), exitAfter('SIGTERM')]).toEqual([130, 143]);
  expect(
    (['passed', 'failed', 'undecided'] as const).map((result) => [exitFor(result), exitFor(result, true)]),
  ).toEqual([
    [0, 0],
    [1, 1],
    [1, 0],
  ]);
});

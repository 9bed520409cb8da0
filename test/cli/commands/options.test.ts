import { expect, test } from 'vitest';
import { parseInteger } from '../../../cli/commands/options.ts';

test('a whole number has at most twelve digits', () => {
  expect([parseInteger('--n', '1', 1), parseInteger('--n', '999999999999', 1)]).toEqual([1, 999_999_999_999]);
  for (const text of ['0', '1000000000000', '1.5', ' 1', '', '-1'])
    expect(() => parseInteger('--n', text, 1)).toThrow(
      `--n: found ${JSON.stringify(text)}, expected a whole number, at least 1`,
    );
});

import { expect, test } from 'vitest';
import { withReportOrder } from '../../../protocols/common/report-order.ts';

test.each([
  ['abcde', 'abedc'],
  ['edcba', 'cbeda'],
  ['abcd', 'abdc'],
  ['acde', 'acde'],
  ['abc', 'abc'],
])('with e and d after b, the gauges %s are reported as %s', (given, reported) => {
  const values = Object.fromEntries([...given].map((name, index) => [name, index]));
  const ordered = withReportOrder({ b: ['e', 'd'] }, { gauges: () => values }).gauges();
  expect(Object.keys(ordered).join('')).toBe(reported);
  expect(ordered).toEqual(values);
});

import { expect, test } from 'vitest';
import { formatFlow, formatFlowWithin, toJson } from '../../../sim/base/flow-style.ts';

test('values are short to read, and cut between entries', () => {
  const value = { a: [1, 'n2', 'two words'], 'b c': null, d: { e: true } };
  expect(formatFlow(value)).toBe('{a: [1, n2, "two words"], b c: null, d: {e: true}}');
  expect([50, 49, 24, 3].map((most) => formatFlowWithin(value, most))).toEqual([
    '{a: [1, n2, "two words"], b c: null, d: {e: true}}',
    '{a: [1, n2, "two words"], b c: null, …',
    '{a: [1, n2, "two words"], …',
    '{a:…',
  ]);
});

test.each([
  ['{"ñ":5}\n', `'{"ñ":5}\\n'`],
  ['a'.repeat(61), `'${'a'.repeat(60)}…'`],
  ['\u001b[2J', '{$bytes: 1b5b324a}'],
  [[0xff, 0x41], '{$bytes: ff41}'],
])('the bytes %j are shown as %s', (bytes, text) => {
  expect(formatFlow({ $bytes: Buffer.from(bytes).toString('hex') })).toBe(text);
});

test('JSON has a bigint as its digits, and ends at a cycle', () => {
  const message = { id: 7n, self: null };
  message.self = message;
  expect(toJson(message)).toBe('{"id":"7","self":"(circular)"}');
});

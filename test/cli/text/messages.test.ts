import { expect, test } from 'vitest';
import { messageLines } from '../../../cli/text/messages.ts';
import { linesOf, textOf } from './sections.ts';

test('twelve kinds of messages are named', () => {
  const sentByKind = Object.fromEntries([...'abcdefghijkl'].map((kind) => [kind, 1]));
  const messages = {
    sent: 12,
    duplicated: 0,
    delivered: 12,
    dropped: 0,
    inFlight: 0,
    retransmitted: 0,
    bytes: 0,
    droppedBy: {},
    sentByKind,
  };
  expect(textOf(messageLines, { messages })).toMatch(/k 1, l 1$/);
});

test('messages: why they were dropped, and the kinds that are most frequent', () => {
  const reasons = ['lost', 'cut', 'nat', 'dead', 'late', 'unknown', 'removed', 'abandoned', 'other'];
  const messages = {
    ...{ sent: 2000, duplicated: 1, delivered: 1900, dropped: 45, inFlight: 2, retransmitted: 3, bytes: 4000 },
    droppedBy: { ...Object.fromEntries(reasons.map((reason, index) => [reason, index + 1])), none: 0 },
    sentByKind: Object.fromEntries(Array.from({ length: 14 }, (_, index) => [`kind${index}`, index + 1])),
  };
  expect(linesOf(messageLines, { messages })).toMatchInlineSnapshot(`
    [
      "  2,000 sent, 1 duplicated, 1,900 delivered, 45 dropped, 2 still in flight, 3",
      "  retransmissions, 4,000 bytes",
      "  dropped: 1 lost on the way, 2 stopped by a partition, 3 stopped by a NAT, 4 at",
      "           a dead process, 5 too late, 6 to an unknown process, 7 removed by",
      "           hand, 8 lost with their connection, 9 other",
      "  by kind: kind13 14, kind12 13, kind11 12, kind10 11, kind9 10, kind8 9, kind7",
      "           8, kind6 7, kind5 6, kind4 5, kind3 4, kind2 3, 2 other kinds 3",
    ]
  `);
  const few = { ...messages, duplicated: 0, inFlight: 0, retransmitted: 0, bytes: 0, droppedBy: {} };
  expect(linesOf(messageLines, { messages: { ...few, sentByKind: { a: 1, b: 2 } } })).toEqual([
    '  2,000 sent, 1,900 delivered, 45 dropped',
    '  by kind: b 2, a 1',
  ]);
  expect(linesOf(messageLines, { messages: { ...few, sent: 0 } })).toEqual([]);
});

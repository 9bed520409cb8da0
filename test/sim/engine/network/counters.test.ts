import { expect, test } from 'vitest';
import { Counters } from '../../../../sim/engine/network/counters.ts';

test('counters list the kinds that were sent by name, however often each is used', () => {
  const counters = new Counters();
  const empty = counters.snapshot();
  counters.tally('a timer');
  for (const kind of 'fedcbaaaabbf') counters.countSent(0, { kind });
  expect(JSON.stringify(counters.sentByKind())).toBe('{"a":4,"b":3,"c":1,"d":1,"e":1,"f":2}');
  counters.restore(empty);
  counters.countSent(0, { kind: 'a' });
  expect(counters.sentByKind()).toEqual({ a: 1 });
});

// The small helpers: numbers, tallies of durations, random draws and replies.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { drawDistinct, drawFree } from '../../../protocols/common/draw.ts';
import { addDuration, durationsSince, meanUs, NO_DURATIONS } from '../../../protocols/common/durations.ts';
import { countSent, mean, ratio, sum } from '../../../protocols/common/numbers.ts';
import { complete, fail, reply } from '../../../protocols/common/replies.ts';
import { type ProtocolTypes, type Random, stepOf } from '../../../sim/index.ts';
import type { Context } from '../../../sim/protocol.ts';
import { test as property } from '../../support/property.ts';
import { contextOf } from '../../support/protocols/runs.ts';

test('sums and shares', () => {
  expect([sum([], Number), sum(['a', 'bcd'], ({ length }) => length)]).toEqual([0, 4]);
  expect(ratio(3, 0)).toBeNaN();
  expect(ratio(3, 1)).toBe(3);
  expect(ratio(3, 4)).toBe(0.75);
  expect(mean([])).toBeNaN();
  expect(mean([1, 2, 6])).toBe(3);
  expect(countSent(['a', 'b', 'c'], { a: 2, c: 3, d: 100 })).toBe(5);
});

test('a tally since an earlier one keeps the extremes of the whole run', () => {
  const earlier = [1, 20].reduce(addDuration, NO_DURATIONS);
  expect(durationsSince(earlier, [3, 4, 5].reduce(addDuration, earlier))).toEqual({
    count: 3,
    sumUs: 12,
    minUs: 1,
    maxUs: 20,
  });
  expect(durationsSince(NO_DURATIONS, NO_DURATIONS)).toEqual({ count: 0, sumUs: 0, minUs: 0, maxUs: 0 });
  expect(durationsSince(NO_DURATIONS, earlier)).toEqual(earlier);
});

property.prop([fc.array(fc.integer({ min: 0, max: 1_000_000 }), { minLength: 1 })])('a tally sums up', (values) => {
  const tally = values.reduce(addDuration, NO_DURATIONS);
  expect(tally).toEqual({
    count: values.length,
    sumUs: values.reduce((sum, one) => sum + one, 0),
    minUs: Math.min(...values),
    maxUs: Math.max(...values),
  });
  expect(meanUs(tally)).toBe(tally.sumUs / values.length);
  expect(meanUs(NO_DURATIONS)).toBeNaN();
});

describe('draws', () => {
  test('of different items take the last one in place of one that was drawn before', () => {
    const drawn = (int: Random['int'], size = 3) => drawDistinct([...'abcde'], size, { int } as Random).join('');
    expect([drawn(() => 0), drawn((n) => n - 1), drawn((n) => n - 2), drawn(() => 0, 5), drawn(() => 0, 0)]).toEqual([
      'ade',
      'cde',
      'bcd',
      'abcde',
      '',
    ]);
  });

  test('of a free item give up if none is free', () => {
    const free = (first: number) => {
      let draws = 0;
      return drawFree(
        [1, 2, 3, 4, 5, 6, 7, 8, 9],
        (one) => one < first,
        () => draws++ % 9,
      );
    };
    expect([1, 3, 10].map(free)).toEqual([1, 3, null]);
  });
});

test('an answer is one effect, and leaves the state as it is', () => {
  const answers: ((ctx: Context<ProtocolTypes>) => unknown)[] = [
    (ctx) => reply('state', 1, { kind: 'yes' }, ctx),
    (ctx) => complete('state', 2, { kind: 'done' }, ctx),
    (ctx) => fail('state', 3, 'too late', ctx),
  ];
  const steps = answers.map((answer) =>
    stepOf<ProtocolTypes>(
      { start: () => null, handle: (_state, _input, ctx) => answer(ctx) },
      null,
      { kind: 'leave' },
      contextOf({}, 0),
    ),
  );
  expect(steps).toMatchObject([
    { state: 'state', effects: [{ kind: 'reply', target: 1, value: { kind: 'yes' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 2, value: { kind: 'done' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 3, value: { kind: 'failed', reason: 'too late' } }] },
  ]);
});

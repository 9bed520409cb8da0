import { expect, test } from 'vitest';
import { addDuration, durationsSince, NO_DURATIONS } from '../../../protocols/common/durations.ts';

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

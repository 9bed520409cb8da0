import { expect, test } from 'vitest';
import { addDuration, longestWaitUs, meanWaitUs, NO_DURATIONS } from '../../../protocols/common/durations.ts';

const END = { nowUs: 1000, config: {} };

test.each([
  ['nothing waited', 0, [], 0, NaN, NaN],
  ['an open wait is young', 2, [9], 0, 10, 10],
  ['an open wait is a little older than the few that ended', 2, [15], 0, 10, Infinity],
  ['a third of the waits is overdue', 2, [30], 0, Infinity, Infinity],
  ['a third was given up', 2, [], 1, Infinity, Infinity],
  ['one in a hundred is overdue, and hardly moves the mean', 99, [30], 0, 10, Infinity],
  ['one in a hundred is so old that it doubles the mean', 99, [1000], 0, Infinity, Infinity],
  ['the only wait has lasted for most of the run', 0, [900], 0, Infinity, Infinity],
])('the mean and the maximum of waits of length 10 if %s', (_, count, ages, abandoned, mean, longest) => {
  const ended = new Array(count).fill(10).reduce(addDuration, NO_DURATIONS);
  const waits = { ended, open: ages.map((age) => ({ sinceUs: END.nowUs - age })), abandoned };
  expect([meanWaitUs(waits, END), longestWaitUs(waits, END)]).toEqual([mean, longest]);
});

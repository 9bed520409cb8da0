import { expect, test } from 'vitest';
import { CheckTimes } from '../../../cli/shell/check-times.ts';
import { progressLine } from '../../../cli/shell/progress.ts';

test.each([
  [{ cheap: 1000, costly: 2000 }, 2000, 'costly'],
  [{ cheap: 1000, costly: 2000 }, 4000, null],
  [{ costly: 500 }, 0, null],
])('checks that take %j ms beside %d ms of events name %s', (checks, otherMs, name) => {
  let nowMs = 0;
  const times = new CheckTimes(() => nowMs);
  for (const [property, ms] of Object.entries(checks))
    times.timer(property, () => {
      nowMs += ms;
      return null;
    });
  nowMs += otherMs;
  expect(times.findDominant()).toBe(name);
});

test('the progress line names the property, and the setting that makes the run faster', () => {
  expect(progressLine({ nowUs: 1, events: 1 }, 100, 5000, 'one leader')).toMatch(/"one leader".*--set check=/);
});

/** A check of a history gives up after some steps: soon during the run, and later at its end. */

import { expect, test } from 'vitest';
import { get } from '../../../../protocols/news/database/tables.ts';
import { ALL, JudgeHarness, refused } from './harness.ts';

/** A wrong refusal, while other users subscribe. The search must try each subset of them to be sure. */
function withOpen(count: number): JudgeHarness {
  const harness = new JudgeHarness({ users: count + 1, subscriptions: 0 });
  for (let user = 2; user <= count + 1; user++) harness.begin(`user${user}`, { kind: 'subscribe', area: 'sport' });
  harness.rate('user1', ALL, refused('no such area'));
  return harness;
}

test.each([
  [8, 'violated'],
  [14, 'undecided'],
])('during the run, a check with %i open operations ends as %s', (count, found) => {
  expect(get(withOpen(count).judged.areas, 'sport')?.found).toBe(found);
});

test.each([
  [13, 1, 0],
  // No violation was found, but 0 would say that there is none.
  [18, Number.NaN, 1],
])('at the end, %i open operations leave %d areas violated and %i undecided', (count, violated, undecided) => {
  const harness = withOpen(count);
  expect(harness.summarize(harness.judged)).toMatchObject({
    'areas not linearizable': violated,
    'areas undecided': undecided,
  });
});

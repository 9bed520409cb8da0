import { expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { explain } from '../../../sim/why/explain.ts';
import { explained, LOCK, planIn, questionIn } from '../../support/sim/why.ts';

const CAUSE = 'Without "pause peer-1 for 3s" at 37.5s, it would not have happened.';

test('each explanation begins with the one before, and the first needs no re-run', async () => {
  const plan = planIn(LOCK);
  let asked = 0;
  const work = explain(plan, await questionIn(plan), () => ++asked > 0);
  expect([work.next().value?.sentences[0], asked]).toEqual([
    { text: 'peer-1 and peer-2 both hold the lock.', processes: [1, 2] },
    0,
  ]);
  const later = [...work].flatMap((each) => each?.sentences.at(-1)?.text ?? []);
  expect(later).toEqual([CAUSE, '2.5s of it would have done no harm.']);
});

test('a fault of that length does no harm', () => {
  const run = new Simulation(planIn(LOCK, ['faults.1.pause.for=2.5s']));
  run.runUntil(50 * SECOND);
  expect(run.watches[0].firstViolation).toBeNull();
});

test('without time it says so, and claims nothing', async () => {
  const plan = planIn(LOCK);
  const { sentences, isFinal } = explained(plan, await questionIn(plan), 1);
  expect([sentences.slice(2), isFinal]).toEqual([
    [{ text: 'There was no time to try everything.', processes: [] }],
    true,
  ]);
});

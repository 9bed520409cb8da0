import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { TIMER } from '../../../sim/engine/event-kind.ts';
import { EventPool } from '../../../sim/engine/event-pool.ts';
import { EventQueue } from '../../../sim/engine/event-queue.ts';
import type { ScheduledEvent } from '../../../sim/engine/scheduled-event.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { observableState } from '../../support/engine/observable-state.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { isFull } from '../../support/long.ts';

afterEach(() => vi.restoreAllMocks());

/** Takes the place of `release`: any later use of the event throws. */
function poison(event: ScheduledEvent): void {
  if (!event.isPooled) return;
  const fail = () => expect.unreachable('a released event was used');
  for (const field of Object.keys(event)) Object.defineProperty(event, field, { get: fail, set: fail });
}

/** The state at the end of a run, and at the end of a second run from its middle. */
function runTwice(plan: Plan) {
  const run = new Simulation(plan);
  run.runUntil(plan.durationUs / 2);
  const checkpoint = run.snapshot();
  run.run();
  const first = observableState(run);
  run.restore(checkpoint);
  run.run();
  return [first, observableState(run)];
}

test.each([
  ['reused', EventPool.prototype.release],
  ['poisoned', poison],
])('a run and its checkpoints are the same if released events are %s', async (_, release) => {
  const isPooling = vi.spyOn(EventQueue.prototype, 'isWheelBusy');
  const take = vi.spyOn(EventPool.prototype, 'take');
  vi.spyOn(EventPool.prototype, 'release').mockImplementation(release);
  await fc.assert(
    fc.property(anyParts, (parts) => {
      isPooling.mockReturnValue(false);
      const expected = runTwice(randomPlan(parts));
      isPooling.mockReturnValue(true);
      expect(runTwice(randomPlan(parts))).toEqual(expected);
    }),
    { numRuns: isFull ? 150 : 5 },
  );
  expect(take).toHaveBeenCalled();
});

test('a released event is reused once, and does not keep its timer in memory', () => {
  const pool = new EventPool();
  const take = () => pool.take().setTimer({ kind: TIMER, address: 0, timerId: 0, timer: { kind: 'tick' } });
  const event = take();
  pool.release(event);
  pool.release(event);
  expect(event.timer).toBeNull();
  expect(take()).toBe(event);
  expect(take()).not.toBe(event);
});

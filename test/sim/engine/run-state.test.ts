import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assert } from '../../../sim/base/assert.ts';
import { restoreCheckpoint, takeCheckpoint } from '../../../sim/engine/checkpoint.ts';
import { Engine } from '../../../sim/engine/engine.ts';
import { handleEvent } from '../../../sim/engine/event-loop.ts';
import { NO_OPERATION } from '../../../sim/engine/run-state.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { loadText } from '../../support/load-text.ts';

/** The claims of `run-state.ts` that do not hold after a step from `before`. */
function listViolated(engine: Engine, before: Pick<Engine, 'nowUs' | 'workloadEndUs'>): readonly string[] {
  const { nowUs, queue, plan } = engine;
  const claims = {
    'time is whole, and never decreases': Number.isInteger(nowUs) && nowUs >= before.nowUs,
    'no pending event is in the past': (queue.first()?.timeUs ?? Infinity) >= nowUs,
    'the current event was scheduled': engine.current < engine.scheduled,
    'no operation is current': engine.operation === NO_OPERATION,
    'the timers of an instant are among its events': engine.timersAtThisInstant <= engine.eventsAtThisInstant,
    'the last disturbance is not in the future': (engine.lastDisturbanceUs ?? 0) <= nowUs,
    'the end of the workload never decreases': engine.workloadEndUs >= before.workloadEndUs,
    'a run finishes only at its duration': !engine.finished || nowUs === plan.durationUs,
  };
  return Object.keys(claims).filter((claim) => !claims[claim]);
}

test('the invariants of the variables hold between any two events', async () => {
  const holds = fc.property(anyParts, (parts) => {
    const engine = new Engine(randomPlan(parts), {});
    engine.begin();
    const violated = new Set<string>();
    while (!engine.finished && engine.contractViolation === null) {
      const { nowUs, workloadEndUs } = engine;
      engine.advance(engine.plan.durationUs, 1);
      for (const claim of listViolated(engine, { nowUs, workloadEndUs })) violated.add(claim);
    }
    expect([...violated]).toEqual([]);
    expect(engine.finished).toBe(true);
    expect(engine.scheduled).toBeGreaterThan(0);
  });
  await fc.assert(holds, { numRuns: 10 });
});

test('no operation is current after a run that was aborted within one is restored', () => {
  const { plan } = loadText('{ system: chord, nodes: 4, duration: 10s }');
  const engine = new Engine(plan, {});
  engine.begin();
  const checkpoint = takeCheckpoint(engine);
  const event = engine.queue.first();
  event.operation = 1;
  const failingHandler = () => assert(false, 'the handler fails');
  expect(() => handleEvent(event, engine, failingHandler)).toThrow();
  restoreCheckpoint(engine, checkpoint);
  expect(engine.operation).toBe(NO_OPERATION);
});

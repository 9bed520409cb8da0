/** What holds for every run, whatever its faults: checked on harsh random plans, and on one plan for each feature. */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sumOf } from '../../../sim/base/collections.ts';
import { type Intervention, RecordedDraws } from '../../../sim/engine/recorded-draws.ts';
import { type Plan, Simulation, type SimulationOptions } from '../../../sim/index.ts';
import { type Fact, StepRecorder } from '../../../sim/steps/recorder.ts';
import { factText, textContextOf } from '../../../sim/steps/text.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { totalsOf } from '../../support/engine/totals.ts';
import { isLong } from '../../support/long.ts';
import { readTrace } from '../../support/sim/trace-reader.ts';
import { EXAMPLE_PLANS } from './example-plans.ts';
import { anyHarshAction, anyHarshParts, harshPlan } from './harsh-plans.ts';

const numRuns = isLong ? 250 : 20;

function forAnyPlan(check: (plan: Plan) => void): void {
  fc.assert(
    fc.property(anyHarshParts, (parts) => check(harshPlan(parts))),
    { numRuns },
  );
}

/** @throws SimulationError on a contract violation. */
function runToEnd(plan: Plan, options: SimulationOptions = {}): Simulation {
  const run = new Simulation(plan, options);
  run.run();
  return run;
}

function expectConsistentCounts(run: Simulation): void {
  const { sent, duplicated, delivered, dropped, droppedBy } = run.counters;
  expect(delivered + dropped + run.countInFlight()).toBe(sent + duplicated);
  expect(sumOf(Object.values(droppedBy), Number)).toBe(dropped);
  expect(sumOf(Object.values(run.counters.sentByKind()), Number)).toBe(sent);
  const ended = run.history.filter(({ status }) => status !== 'pending');
  expect(sumOf([...run.ended.latencies.all, ...run.ended.warmUp.all], ({ length }) => length)).toBe(ended.length);
  expect(run.world.pending()).toHaveLength(run.history.length - ended.length);
}

describe('a run', () => {
  test('reaches its end without a contract violation, and accounts for each message and operation', () => {
    forAnyPlan((plan) => {
      const run = runToEnd(plan);
      expect(run.nowUs).toBe(plan.durationUs);
      expectConsistentCounts(run);
    });
  });

  test('is the same a second time, even if its steps and draws are recorded', () => {
    forAnyPlan((plan) => {
      const recorded = runToEnd(plan, { observer: new StepRecorder(), tape: new RecordedDraws() });
      expect(totalsOf(recorded)).toEqual(totalsOf(runToEnd(plan)));
    });
  });

  test('has a valid trace, with a line for each event', () => {
    forAnyPlan((plan) => {
      const lines: string[] = [];
      const manifest = createManifest({ plan, file: 'random.yaml', text: '', overrides: [], engine: '1.0.0' });
      const writer = new TraceWriter(manifest, (line) => lines.push(line));
      const run = runToEnd(plan, { observer: new StepRecorder(writer) });
      writer.end(run);
      expect([...readTrace(lines)].filter(({ type }) => type === 'event')).toHaveLength(run.events);
    });
  });

  test('has a readable text for each fact', () => {
    forAnyPlan((plan) => {
      const texts: string[] = [];
      const read = (fact: Fact, _: unknown, run: Simulation) => texts.push(factText(fact, textContextOf(run)));
      runToEnd(plan, { observer: new StepRecorder({ read }) });
      expect(texts.filter((text) => /^$|undefined|NaN|\[object/.test(text))).toEqual([]);
    });
  });

  test('continues from a checkpoint as before, after a visit to another branch', () => {
    fc.assert(
      fc.property(anyHarshParts, fc.array(anyHarshAction, { maxLength: 3 }), (parts, actions) => {
        const plan = harshPlan(parts);
        const run = new Simulation(plan);
        const start = run.snapshot();
        run.runUntil(plan.durationUs / 2);
        const middle = { checkpoint: run.snapshot(), totals: structuredClone(totalsOf(run)) };
        run.run();
        const end = structuredClone(totalsOf(run));

        run.restore(start);
        for (const action of actions) {
          run.runUntil(run.nowUs + plan.durationUs / 5);
          run.inject(action, 'by hand');
        }

        run.restore(middle.checkpoint);
        expect(totalsOf(run)).toEqual(middle.totals);
        run.run();
        expect(totalsOf(run)).toEqual(end);
      }),
      { numRuns },
    );
  });
});

describe('a replay with recorded draws', () => {
  /** Runs the plan once, and returns what an intervention can refer to. */
  function record(plan: Plan) {
    const tape = new RecordedDraws();
    const actions = new Set<unknown>();
    const read = () => tape.currentAction !== undefined && actions.add(tape.currentAction);
    const original = runToEnd(plan, { observer: new StepRecorder({ read }), tape });
    const replay = (intervention: Intervention) => {
      tape.replayWith(intervention);
      return runToEnd(plan, { tape });
    };
    return { original, packets: tape.packets, actions: [...actions], replay };
  }

  test('is the original run if nothing is changed', () => {
    forAnyPlan((plan) => {
      const { original, replay } = record(plan);
      expect(totalsOf(replay({}))).toEqual(totalsOf(original));
    });
  });

  test('is repeatable and keeps its accounts under any intervention', () => {
    const eachThird = <T>(all: readonly T[]) => all.filter((_, index) => index % 3 === 1);
    fc.assert(
      fc.property(anyHarshParts, fc.constantFrom('without', 'removed', 'delays'), (parts, kind) => {
        const plan = harshPlan(parts);
        const { packets, actions, replay } = record(plan);
        const intervention = {
          without: { without: new Set([...eachThird(actions), ...eachThird(packets)]) },
          removed: { removed: new Set(eachThird(packets)), isLossless: true },
          delays: { delays: { fromUs: plan.durationUs / 4, seed: 1 } },
        }[kind];
        const run = replay(intervention);
        expectConsistentCounts(run);
        expect(totalsOf(replay(intervention))).toEqual(totalsOf(run));
      }),
      { numRuns },
    );
  });
});

describe.each(EXAMPLE_PLANS)('%s: a run', (_, plan) => {
  test('accounts for each message and operation', () => {
    expectConsistentCounts(runToEnd(plan));
  });

  test('continues from a checkpoint as before', () => {
    const run = new Simulation(plan);
    const save = () => ({ checkpoint: run.snapshot(), totals: structuredClone(totalsOf(run)) });
    const start = save();
    run.runUntil(plan.durationUs / 2);
    const middle = save();
    run.run();
    const end = save();
    for (const { checkpoint, totals } of [start, middle]) {
      run.restore(checkpoint);
      expect(totalsOf(run)).toEqual(totals);
    }
    run.run();
    expect(totalsOf(run)).toEqual(end.totals);
  });
});

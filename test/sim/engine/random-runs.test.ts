/** What holds for every run, whatever its network, faults, churn and workload. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Intervention, RecordedDraws } from '../../../sim/engine/recorded-draws.ts';
import { DROP_REASONS, type Plan, Simulation, type SimulationOptions } from '../../../sim/index.ts';
import { type Fact, StepRecorder } from '../../../sim/steps/recorder.ts';
import { factText, textContextOf } from '../../../sim/steps/text.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { checkCounts, runWithInvariants } from '../../support/engine/invariants.ts';
import { observableState } from '../../support/engine/observable-state.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { isFull } from '../../support/long.ts';
import { readTrace } from '../../support/sim/trace-reader.ts';

const numRuns = isFull ? 150 : 10;

async function forAnyPlan(check: (plan: Plan) => void, cases = numRuns): Promise<void> {
  await fc.assert(
    fc.property(anyParts, (parts) => check(randomPlan(parts))),
    { numRuns: cases },
  );
}

/** @throws SimulationError on a contract violation. */
function runToEnd(plan: Plan, options: SimulationOptions = {}): Simulation {
  const run = new Simulation(plan, options);
  run.run();
  return run;
}

describe('a run', () => {
  test('reaches its end, and keeps the invariants of the engine', async () => {
    const reasons = new Set<string>();
    await forAnyPlan((plan) => {
      const run = runWithInvariants(plan, (run) => {
        const [message] = run.events % 50 === 0 ? run.world.inFlight() : [];
        if (message !== undefined) run.inject({ kind: 'lose', sequence: message.sequence }, 'lose');
      });
      expect(run).toMatchObject({ nowUs: plan.durationUs, contractViolation: null });
      for (const [reason, count] of Object.entries(run.counters.droppedBy)) if (count > 0) reasons.add(reason);
    }, 5 * numRuns);
    // The plans have met each way to lose a message.
    expect(reasons).toEqual(new Set(DROP_REASONS));
  });

  test('tells an observer each event, drop and verdict', async () => {
    await forAnyPlan((plan) => {
      const told = { events: 0, drops: 0, verdicts: 0 };
      const observer = { event: () => told.events++, dropped: () => told.drops++, ended: () => told.verdicts++ };
      const { events, counters, history } = runToEnd(plan, { observer });
      const verdicts = history.filter(({ status }) => status !== 'pending').length;
      expect(told).toEqual({ events, drops: counters.dropped, verdicts });
    });
  });

  test('has a valid trace, with a line for each event', async () => {
    await forAnyPlan((plan) => {
      const lines: string[] = [];
      const manifest = createManifest({ plan, file: 'random.yaml', text: '', overrides: [], engine: '1.0.0' });
      const writer = new TraceWriter(manifest, (line) => lines.push(line));
      const run = runToEnd(plan, { observer: new StepRecorder(writer) });
      writer.end(run);
      expect([...readTrace(lines)].filter(({ type }) => type === 'event')).toHaveLength(run.events);
    });
  });

  test('has a readable text for each fact', async () => {
    await forAnyPlan((plan) => {
      const texts: string[] = [];
      const read = (fact: Fact, _: unknown, run: Simulation) => texts.push(factText(fact, textContextOf(run)));
      runToEnd(plan, { observer: new StepRecorder({ read }) });
      expect(texts.filter((text) => /^$|undefined|NaN|\[object/.test(text))).toEqual([]);
    });
  });
});

describe('a replay with recorded draws', () => {
  /** Runs the plan once, and returns what an intervention can refer to. */
  function record(plan: Plan) {
    const draws = new RecordedDraws();
    const actions = new Set<unknown>();
    const read = () => draws.currentAction !== undefined && actions.add(draws.currentAction);
    const original = runToEnd(plan, { observer: new StepRecorder({ read }), draws });
    const replay = (intervention: Intervention) => {
      draws.replayWith(intervention);
      return runToEnd(plan, { draws });
    };
    return { original, packets: draws.packets, actions: [...actions], replay };
  }

  test('is the original run if nothing is changed', async () => {
    await forAnyPlan((plan) => {
      const { original, replay } = record(plan);
      expect(observableState(replay({}))).toEqual(observableState(original));
    });
  });

  test('is repeatable and keeps its accounts under any intervention', async () => {
    const eachThird = <T>(all: readonly T[]) => all.filter((_, index) => index % 3 === 1);
    await fc.assert(
      fc.property(anyParts, fc.constantFrom('without', 'removed', 'delays'), (parts, kind) => {
        const plan = randomPlan(parts);
        const { packets, actions, replay } = record(plan);
        const intervention = {
          without: { without: new Set([...eachThird(actions), ...eachThird(packets)]) },
          removed: { removed: new Set(eachThird(packets)), isLossless: true },
          delays: { delays: { fromUs: plan.durationUs / 4, seed: 1 } },
        }[kind];
        const run = replay(intervention);
        checkCounts(run);
        expect(observableState(replay(intervention))).toEqual(observableState(run));
      }),
      { numRuns },
    );
  });
});

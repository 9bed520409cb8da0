import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import type { PlanParts } from '../../../../sim/scenario/plan-parts.ts';
import { observableState } from '../../../support/engine/observable-state.ts';
import { anyAction, anyParts, randomPlan } from '../../../support/engine/random-plans.ts';
import { at, does, fault, MS, planFor, withProperty } from '../../../support/engine/scripted-runs.ts';
import { tell } from '../../../support/engine/scripted-system.ts';
import { loadText } from '../../../support/load-text.ts';
import { runs } from '../../../support/long.ts';

const fresh = (parts: PlanParts): Simulation => new Simulation(randomPlan(parts));

describe('injections', () => {
  const moment = fc.record({
    aheadUs: fc.nat(150_000),
    events: fc.option(fc.integer({ min: 1, max: 80 }), { nil: null }),
    action: anyAction,
  });

  test('by hand give the same run as a plan that contains them', async () => {
    await fc.assert(
      fc.property(anyParts, fc.array(moment, { minLength: 1, maxLength: 5 }), (parts, moments) => {
        const live = fresh({ ...parts, actions: [] });
        for (const { aheadUs, events, action } of moments) {
          // Right after an event, or some time after it.
          if (events === null) live.runUntil(live.nowUs + aheadUs);
          else live.runUntil(Infinity, events);
          live.inject(action, action.kind);
        }
        live.run();
        const planned = fresh({ ...parts, actions: live.injections });
        planned.run();
        const unordered = (simulation: Simulation) => {
          const { faults, injections, ...rest } = observableState(simulation);
          const tallies = (faults as { label: string }[]).map((tally) => JSON.stringify(tally));
          return { ...rest, faults: tallies.toSorted() };
        };
        expect(unordered(planned)).toEqual(unordered(live));
        const timed = fresh({ ...parts, actions: live.injections.map((each) => ({ ...each, keepsTime: true })) });
        timed.run();
        expect(unordered(timed)).toEqual(unordered(live));
        expect(live.injections).toHaveLength(moments.length);
      }),
      { numRuns: runs(60) },
    );
  });

  test('at the end of the run still take effect and are judged', () => {
    const simulation = fresh({ nodes: 4, durationUs: 1_500_000, check: 100_000 });
    simulation.run();
    expect(simulation.monitors[1]).toMatchObject({ name: 'half are up', holds: true });
    const crash = {
      kind: 'crash' as const,
      who: [{ kind: 'range' as const, from: 0, to: 2 }],
      restartAfterUs: 0,
      guard: false,
    };
    simulation.inject(crash, 'crash');
    expect(simulation.finished).toBe(false);
    simulation.run();
    expect(simulation.finished).toBe(true);
    // The restarts came at that same last instant.
    expect(simulation.nowUs).toBe(1_500_000);
    const live = [0, 1, 2, 3].filter((address) => simulation.world.alive(address));
    expect(live).toEqual([0, 1, 2, 3]);
    simulation.inject({ ...crash, restartAfterUs: null }, 'for good');
    simulation.run();
    expect(simulation.monitors[1]).toMatchObject({ holds: false, sinceUs: 1_500_000 });
  });
});

describe('an injection', () => {
  const crash = fault('crash', 'p1');

  test.each([
    [1, 20 * MS],
    [2, 10 * MS],
  ])('comes after a check that is due, but only after the last event of the instant: %d', (events, sinceUs) => {
    const actions = Array.from({ length: events }, () => at(10, 'pause', 'p0'));
    const run = new Simulation(planFor(withProperty((world) => world.alive(1), { check: 10 * MS, actions })));
    run.step();
    run.inject(crash, 'crash');
    run.run();
    expect(run.monitors[0]).toMatchObject({ holds: false, sinceUs });
  });

  test.each([
    [[10], false],
    [[10, 10], true],
    [[9], true],
  ])('comes after the last check if the run has no more events: %j', (timesMs, holds) => {
    const actions = timesMs.map((ms) => does(ms, 0));
    const run = new Simulation(
      planFor(withProperty((world) => world.nowUs === 0, { durationUs: 10 * MS, check: 99 * MS, actions })),
    );
    run.step();
    run.inject(crash, 'crash');
    expect(run.monitors[0].holds).toBe(holds);
  });

  test('belongs to no operation, although it follows an event of one', () => {
    const operations: (number | null)[] = [];
    const { action } = does(0, 0, tell(1, 1));
    const pending = { ...action, arguments: { effects: action.arguments.effects } };
    const observer = { event: ({ operation }: { operation: number | null }) => operations.push(operation) };
    const run = new Simulation(planFor({}), { observer });
    const pause = (node: string) => run.inject(fault('pause', { nodes: node, for: '1s' }), 'pause');
    run.inject(pending, 'ask');
    pause('p0');
    run.step();
    pause('p1');
    run.run();
    // Two starts, the datagram, and the ends of both pauses.
    expect(operations).toEqual([null, null, 0, null, null]);
  });
});

describe('an injection that keeps its time', () => {
  const BEATS = 'system: greeters\nduration: 3s\nnodes: 3\nnetwork: { latency: 20ms }\n';
  const crash = (when: string, who = 0) => `{ ${when}, keep-time: true, crash: greeter-${who} }`;
  /** For each injection: its time, and how many events of that instant came before it. */
  function locate(...entries: readonly string[]) {
    const timesUs: number[] = [];
    const found: number[][] = [];
    const observer = {
      event: ({ timeUs }) => timesUs.push(timeUs),
      action: () => found.push([simulation.nowUs, timesUs.filter((us) => us === simulation.nowUs).length]),
    };
    const simulation = new Simulation(loadText(`${BEATS}script: [${entries.join(', ')}]`).plan, { observer });
    simulation.run();
    return found;
  }

  // Three starts are events 1 to 3, and three timers at 1 s are events 4 to 6.
  test.each([
    ['follows its event, if that is of this instant', 4, 1],
    ['follows all events of the instant, if its event is earlier', 2, 3],
    ['follows all events of the instant, if its event is later', 500, 3],
  ])('%s', (_, event, before) => {
    expect(locate(crash(`at: 1s, after-event: ${event}`))).toEqual([[1e6, before]]);
  });

  test('does not wait for one with an earlier event and a later time', () => {
    const found = locate(crash('at: 2.5s, after-event: 4'), crash('at: 1.5s, after-event: 5', 1));
    expect(found.map(([us]) => us)).toEqual([1.5e6, 2.5e6]);
  });
});

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { markTested } from '../../../sim/contract/strictness.ts';
import { RecordedDraws } from '../../../sim/engine/recorded-draws.ts';
import { Simulation } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { observableState } from '../../support/engine/observable-state.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { runs } from '../../support/long.ts';

const fresh = (parts: PlanParts): Simulation => new Simulation(randomPlan(parts));

function ran(parts: PlanParts): Simulation {
  const simulation = fresh(parts);
  simulation.run();
  return simulation;
}

describe('the same plan gives the same run', () => {
  test('twice, also with an observer, recorded draws and frozen values', async () => {
    await fc.assert(
      fc.property(anyParts, (parts) => {
        const options = { observer: new StepRecorder(), draws: new RecordedDraws(), freeze: true };
        // Without freezing, the properties of an untested system are checked more often.
        const given = randomPlan(parts);
        const plan = { ...given, system: markTested({ ...given.system }) };
        const [watched, plain] = [new Simulation(plan, options), new Simulation(plan)];
        watched.run();
        plain.run();
        expect(observableState(watched)).toEqual(observableState(plain));
      }),
      { numRuns: runs(60) },
    );
  });

  test('in single steps, in batches of any size, and in periods of any length', async () => {
    const pace = fc.record({ aheadUs: fc.nat(200_000), atMost: fc.constantFrom(0, 1, 2, 7, 100, Infinity) });
    await fc.assert(
      fc.property(anyParts, fc.array(pace, { maxLength: 30 }), (parts, paces) => {
        const straight = ran(parts);
        const stepped = fresh(parts);
        while (stepped.step()) {
          // One by one.
        }
        expect(observableState(stepped)).toEqual(observableState(straight));
        const batched = fresh(parts);
        for (const { aheadUs, atMost } of paces) batched.runUntil(batched.nowUs + aheadUs, atMost);
        batched.run();
        expect(observableState(batched)).toEqual(observableState(straight));
      }),
      { numRuns: runs(30) },
    );
  });
});

test('two simultaneous runs do not affect each other', async () => {
  await fc.assert(
    fc.property(anyParts, anyParts, (parts, others) => {
      const one = fresh(parts);
      const other = fresh(others);
      for (let going = true; going;) going = [one.step(), other.step()].includes(true);
      expect(observableState(one)).toEqual(observableState(ran(parts)));
      expect(observableState(other)).toEqual(observableState(ran(others)));
    }),
    { numRuns: runs(20) },
  );
});

describe('another seed gives another run', () => {
  test('with the same scenario', () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 20; seed++) seen.add(ran({ seed, nodes: 4 }).fingerprint);
    expect(seen.size).toBe(20);
  });

  test('but 42 and "42" are the same seed', () => {
    expect(ran({ seed: 42 }).fingerprint).toBe(ran({ seed: '42' }).fingerprint);
    expect(ran({ seed: '042' }).fingerprint).not.toBe(ran({ seed: '42' }).fingerprint);
  });
});

describe('streams are independent', () => {
  /** What the network did in a run: every arrival and loss, with its time, but without sequence numbers. */
  function traffic(parts: PlanParts): string[] {
    const lines: string[] = [];
    let nowUs = 0;
    const simulation = new Simulation(randomPlan(parts), {
      observer: {
        event: (event) => {
          nowUs = event.timeUs;
          if (event.kind === 'datagram') lines.push(`${nowUs} ${event.peer} ${event.process} ${event.subject?.kind}`);
        },
        dropped: ({ reason, from, to }) => lines.push(`${nowUs} ${from} ${to} ${reason}`),
      },
    });
    simulation.run();
    return lines;
  }

  const base: PlanParts = {
    nodes: 5,
    durationUs: 1_500_000,
    network: { latency: { kind: 'exponential', meanUs: 30_000 }, loss: 0.1, duplicate: 0.1 },
  };

  test('draws for churn, workload and faults do not change messages', () => {
    const plain = traffic(base);
    expect(plain.length).toBeGreaterThan(100);
    // Arrivals draw, then find that no process may go, there is nothing to ask, or no process is named.
    expect(traffic({ ...base, churn: [{ crashesPerSecond: 20, leavesPerSecond: 20, keep: 50 }] })).toEqual(plain);
    expect(
      traffic({
        ...base,
        workload: [
          { operation: 'query', arrivals: { kind: 'rate', perSecond: 50 }, issuers: [{ kind: 'name', name: 'ghost' }] },
        ],
      }),
    ).toEqual(plain);
    expect(
      traffic({
        ...base,
        faultRates: [{ perSecond: 20, action: { kind: 'resume', who: [{ kind: 'any', count: 3 }] } }],
        supervise: [{ who: [{ kind: 'any', count: 2 }], afterUs: 1 }],
      }),
    ).toEqual(plain);
  });

  test('a process that draws more does not change the draws of others', () => {
    // No process hears another: what each does depends on its own stream alone.
    const deaf: PlanParts = {
      nodes: 3,
      network: { loss: 1, localLatency: { kind: 'constant', us: 1 } },
      durationUs: 600_000,
    };
    const asked = (parts: PlanParts) => {
      const simulation = ran(parts);
      return [0, 1, 2].map((address) => simulation.world.process(address).state.asked);
    };
    const plain = asked(deaf);
    const one = asked({
      ...deaf,
      actions: Array.from({ length: 30 }, (_, i) => ({
        atUs: 10_000 + i * 1000,
        action: { kind: 'operation', name: 'query', node: [{ kind: 'name', name: '0' }], arguments: {} },
      })),
    });
    expect(one[0]).toBeGreaterThan(plain[0] + 15);
    expect(one.slice(1)).toEqual(plain.slice(1));
  });
});

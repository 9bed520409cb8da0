import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { pickAmong } from '../../../../sim/engine/environment/sampling.ts';
import {
  type OperationDraw,
  type ProcessView,
  type ProtocolTypes,
  planOf,
  Simulation,
  type System,
  type WorkloadPlan,
} from '../../../../sim/index.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import type { PlanParts } from '../../../../sim/scenario/plan-parts.ts';
import { at, planFor, S, testTranscripts } from '../../../support/engine/scripted-runs.ts';
import { type ScriptedTypes, scripted } from '../../../support/engine/scripted-system.ts';
import { any, who } from '../../../support/engine/selectors.ts';
import { chiSquare, chiSquareBound, serialCorrelation } from '../../../support/engine/statistics.ts';

type Draw = OperationDraw<ScriptedTypes, readonly string[]>;

/** The processes, with an operation that asks for one of ten keys. */
function asking(make: (draw: Draw) => string | null = (draw) => `key ${draw.index(10)}`): System<ScriptedTypes> {
  const { do: spec } = scripted.operations;
  const operation = (draw: Draw) => {
    const outcome = make(draw);
    return outcome === null ? null : ({ kind: 'do', effects: [], outcome } as const);
  };
  return {
    ...scripted,
    operations: { ask: { ...spec, plural: 'asks', make: (_args, draw) => operation(draw as Draw) } },
  } as System<ScriptedTypes>;
}

type Load = Partial<WorkloadPlan> & Pick<WorkloadPlan, 'arrivals'>;

function run(load: Load, parts: PlanParts = {}, system = asking()): Simulation<ScriptedTypes> {
  const simulation = new Simulation(
    planOf(system, { nodes: 5, durationUs: 200 * S, ...parts, workload: [{ operation: 'ask', ...load }] }),
  );
  simulation.run();
  return simulation;
}

const rate = (perSecond: number) => ({ kind: 'rate' as const, perSecond });
const every = (us: number) => ({ kind: 'every' as const, us });
const near = (found: number, expected: number) => Math.abs(found - expected) < 3.3 * Math.sqrt(expected);
const startsOf = (simulation: Simulation<ScriptedTypes>, issuer?: number) =>
  simulation.history.filter((record) => issuer === undefined || record.issuer === issuer).map(({ startUs }) => startUs);
const countByIssuer = (simulation: Simulation<ScriptedTypes>) =>
  Array.from({ length: simulation.world.size }, (_, issuer) => startsOf(simulation, issuer).length);

describe('arrivals', () => {
  test('by rate are one Poisson process over all nodes, within the time window', () => {
    const simulation = run({ arrivals: rate(10), fromUs: 50 * S, untilUs: 150 * S });
    const starts = startsOf(simulation);
    expect(near(starts.length, 1000)).toBe(true);
    expect(Math.min(...starts)).toBeGreaterThan(50 * S);
    expect(Math.max(...starts)).toBeLessThanOrEqual(150 * S);
    const gaps = starts.slice(1).map((start, i) => start - starts[i]);
    expect(Math.abs(serialCorrelation(gaps))).toBeLessThan(0.11);
    const expected = new Array(5).fill(starts.length / 5);
    expect(chiSquare(countByIssuer(simulation), expected)).toBeLessThan(chiSquareBound(4));
  });

  test('by rate and node are a Poisson process for each node', () => {
    const simulation = run({ arrivals: rate(2), perNode: true }, { seed: 2 });
    for (const count of countByIssuer(simulation)) expect(near(count, 400)).toBe(true);
  });

  test('by interval are regular, with a random start', () => {
    const simulation = run({ arrivals: every(3 * S), perNode: true });
    const phases = new Set<number>();
    for (let issuer = 0; issuer < 5; issuer++) {
      const starts = startsOf(simulation, issuer);
      expect(starts[0]).toBeLessThan(3 * S);
      expect(starts).toEqual(starts.map((_, i) => starts[0] + i * 3 * S));
      expect(starts.length).toBe(Math.floor((200 * S - starts[0]) / (3 * S)) + 1);
      phases.add(starts[0]);
    }
    expect(phases.size).toBe(5);
    expect(startsOf(run({ arrivals: every(S) }))).toHaveLength(200);
  });

  test('stop at the total limit', () => {
    expect(run({ arrivals: rate(10), count: 17 }).history).toHaveLength(17);
    expect(run({ arrivals: every(S), perNode: true, count: 17 }).history).toHaveLength(17);
    expect(run({ arrivals: rate(10), count: 0 }).history).toHaveLength(0);
  });

  test('by node continue after a restart, and start for new processes', () => {
    const simulation = run(
      { arrivals: every(S), perNode: true, untilUs: 60 * S },
      {
        actions: [
          { atUs: 10 * S, action: { kind: 'crash', who: who(0), restartAfterUs: 20 * S, guard: false } },
          { atUs: 40 * S, action: { kind: 'join', arguments: {}, count: 1 } },
        ],
      },
    );
    const starts = startsOf(simulation, 0);
    expect(starts.filter((start) => start < 10 * S)).toHaveLength(10);
    expect(starts.filter((start) => start >= 10 * S && start < 30 * S)).toHaveLength(0);
    expect(starts.filter((start) => start >= 30 * S)).toHaveLength(30);
    expect(startsOf(simulation, 5)).toHaveLength(20);
  });
});

describe('issuers', () => {
  test('match the selector', () => {
    expect(countByIssuer(run({ arrivals: rate(10), issuers: who(1, 3) })).map((count) => count > 0)).toEqual([
      false,
      true,
      false,
      true,
      false,
    ]);
  });

  test('drawn by `any` never change', () => {
    for (const perNode of [false, true]) {
      const busy = countByIssuer(run({ arrivals: rate(10), issuers: any(2), perNode })).filter((count) => count > 0);
      expect(busy).toHaveLength(2);
    }
  });

  test('of a role include new processes', () => {
    const simulation = run(
      { arrivals: rate(10), issuers: who('extra') },
      { actions: [{ atUs: 100 * S, action: { kind: 'join', arguments: {}, count: 2 } }] },
    );
    expect(countByIssuer(simulation).slice(0, 5)).toEqual([0, 0, 0, 0, 0]);
    expect(near(simulation.history.length, 1000)).toBe(true);
    // Until they came, there was no process to ask.
    expect(near(simulation.unserved.ask, 1000)).toBe(true);
  });

  test('must be live and able to run the operation; without one, the arrival is skipped', () => {
    const picky = asking();
    const system: System<ScriptedTypes> = {
      ...picky,
      operations: {
        ask: { ...picky.operations.ask, issuable: ({ address }: ProcessView<ScriptedTypes>) => address >= 3 },
      },
    };
    const simulation = run(
      { arrivals: rate(10) },
      { actions: [{ atUs: 100 * S, action: { kind: 'crash', who: who(3), restartAfterUs: null, guard: false } }] },
      system,
    );
    const [, , , third, fourth] = countByIssuer(simulation);
    expect(near(third, 500)).toBe(true);
    expect(near(fourth, 1500)).toBe(true);
    expect(startsOf(simulation, 3).every((start) => start < 100 * S)).toBe(true);
    expect(simulation.skipped).toEqual({});
  });

  test('are found even if only one of many processes matches', () => {
    const simulation = run({ arrivals: rate(10), issuers: who(123) }, { nodes: 400, durationUs: 20 * S });
    expect(near(simulation.history.length, 200)).toBe(true);
  });
});

describe('keys', () => {
  const drawn = (load: Load) => {
    const counts = new Array<number>(10).fill(0);
    for (const { outcome } of run(load).history) counts[Number(outcome?.kind.split(' ')[1])]++;
    return counts;
  };

  test('uniform', () => {
    const counts = drawn({ arrivals: rate(30) });
    const total = counts.reduce((sum, count) => sum + count, 0);
    expect(chiSquare(counts, new Array(10).fill(total / 10))).toBeLessThan(chiSquareBound(9));
  });

  test('by Zipf’s law', () => {
    const counts = drawn({ arrivals: rate(30), keys: { kind: 'zipf', exponent: 0.8 } });
    const total = counts.reduce((sum, count) => sum + count, 0);
    const weights = counts.map((_, rank) => (rank + 1) ** -0.8);
    const sum = weights.reduce((a, b) => a + b, 0);
    expect(
      chiSquare(
        counts,
        weights.map((weight) => (weight / sum) * total),
      ),
    ).toBeLessThan(chiSquareBound(9));
  });
});

test('each operation of a workload is made for its own process, and with the judge’s present state', () => {
  const seen: unknown[] = [];
  const make = (_: unknown, { issuer, judged }: OperationDraw<ProtocolTypes, readonly string[]>) => {
    seen.push([issuer, judged.length]);
    return { kind: seen.length === 2 ? 'unseen' : 'do', effects: [], outcome: 'done' };
  };
  const judge = { begins: ({ kind }: { kind: string }) => kind === 'do' };
  const system = { judge, operations: { do: { ...scripted.operations.do, make } } };
  const workload = [{ operation: 'do', arrivals: { kind: 'every', us: 1 }, perNode: true, count: 3 }] as const;
  new Simulation(planFor({ system, workload })).run();
  expect(seen).toEqual([
    [0, 0],
    [1, 1],
    [0, 1],
  ]);
});

test('a single address is drawn as often as several are, so that later draws do not depend on their number', () => {
  const [one, several] = [[5], [5, 6]].map((addresses) => {
    const random = new Stream(7);
    return [pickAmong(addresses, random, () => false), random.double()];
  });
  expect(one).toEqual(several);
});

test('a wanted address is picked whenever there is one, however few are wanted', async () => {
  const addresses = fc.array(fc.nat(50), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(addresses, addresses, fc.nat(50), fc.nat(), (first, more, wanted, seed) => {
      const picked = pickAmong(first, new Stream(seed), (address) => address === wanted, more);
      expect(picked).toBe([...first, ...more].includes(wanted) ? wanted : null);
    }),
  );
});

test('an arrival without a possible operation is skipped, and does not count for the limit', () => {
  let turn = 0;
  const system = asking(() => (turn++ % 2 === 0 ? null : 'key 1'));
  expect(run({ arrivals: rate(10), count: 100 }, {}, system)).toMatchObject({
    history: { length: 100 },
    skipped: { ask: 100 },
  });
});

test('a request goes to a random one of the clients who can make it, and counts once', () => {
  const system = asking(({ issuer }) => (issuer < 2 ? 'key 1' : null));
  const { history, skipped } = run({ arrivals: rate(10), count: 200 }, { nodes: 12 }, system);
  const counts = [0, 1].map((address) => history.filter(({ issuer }) => issuer === address).length);
  expect([counts[0] + counts[1], history.length, skipped]).toEqual([200, 200, {}]);
  expect(Math.min(...counts)).toBeGreaterThan(75);
});

const eachUs = { operation: 'do', arrivals: { kind: 'every', us: 1 }, arguments: { outcome: 'done' } } as const;

const withDo = (changes: object) => ({ operations: { do: { ...scripted.operations.do, ...changes } } });

testTranscripts('./testdata/workloads.txt', {
  'a workload asks at both ends of its window': { workload: [{ ...eachUs, issuers: who(1), fromUs: 5, untilUs: 7 }] },
  'a workload stops at its count, and a question that is skipped counts': {
    workload: [{ ...eachUs, issuers: who(1), fromUs: 5, count: 2 }],
    actions: [at(0, 'skip', 1)],
  },
  'the workload of a process ends with it, and the next incarnation has its own': {
    workload: [{ ...eachUs, perNode: true, issuers: who(0), untilUs: 3 }],
    actions: [at(0.001, 'crash', 'p0'), at(0.001, 'restart', 'p0'), at(0.003, 'crash', 'p0')],
  },
  'a workload with nothing to ask for is skipped, not unserved': {
    system: withDo({ make: () => null, users: () => true }),
    workload: [{ ...eachUs, fromUs: 5, untilUs: 6 }],
  },
});

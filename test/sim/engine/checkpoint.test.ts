import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ProcessRecord } from '../../../sim/engine/processes/process-record.ts';
import { type Action, type Checkpoint, type NetworkPlan, planOf, Simulation, type World } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import { observableState } from '../../support/engine/observable-state.ts';
import { anyAction, anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { constant, does, fault, joins, MS, planFor, S, withProperty } from '../../support/engine/scripted-runs.ts';
import {
  alarm,
  ask,
  doing,
  echo,
  enter,
  type ScriptedTypes,
  scripted,
  tell,
  tellGroup,
} from '../../support/engine/scripted-system.ts';
import { who } from '../../support/engine/selectors.ts';
import { runs } from '../../support/long.ts';

const fresh = (parts: PlanParts): Simulation => new Simulation(randomPlan(parts));

describe('checkpoints', () => {
  test('can be restored in any order, also forward', async () => {
    await fc.assert(
      fc.property(anyParts, fc.array(fc.nat(7), { minLength: 4, maxLength: 10 }), (parts, order) => {
        const simulation = fresh(parts);
        const saved: { checkpoint: Checkpoint; seen: unknown }[] = [];
        for (let i = 0; i < 8; i++) {
          saved.push({ checkpoint: simulation.snapshot(), seen: observableState(simulation) });
          simulation.runUntil(simulation.nowUs + 110_000);
        }
        const end = observableState(simulation);
        for (const i of order) {
          simulation.restore(saved[i].checkpoint);
          expect(observableState(simulation)).toEqual(saved[i].seen);
        }
        simulation.run();
        expect(observableState(simulation)).toEqual(end);
      }),
      { numRuns: runs(36) },
    );
  });

  test('of another branch can be restored, even if other processes joined there', async () => {
    await fc.assert(
      fc.property(
        anyParts,
        fc.tuple(fc.array(anyAction, { maxLength: 3 }), fc.array(anyAction, { maxLength: 3 })),
        fc.array(fc.nat(2), { maxLength: 6 }),
        (parts, branches, order) => {
          const simulation = fresh(parts);
          simulation.runUntil(200_000);
          const fork = simulation.snapshot();
          const ends = branches.map((actions) => {
            simulation.restore(fork);
            for (const action of actions) simulation.inject(action, action.kind);
            simulation.inject({ kind: 'join', arguments: {}, count: actions.length + 1 }, 'join');
            simulation.runUntil(500_000);
            const checkpoint = simulation.snapshot();
            const seen = observableState(simulation);
            simulation.run();
            return { checkpoint, seen, end: observableState(simulation) };
          });
          for (const which of order) {
            simulation.restore(ends[which % 2].checkpoint);
            expect(observableState(simulation)).toEqual(ends[which % 2].seen);
            simulation.run();
            expect(observableState(simulation)).toEqual(ends[which % 2].end);
          }
        },
      ),
      { numRuns: runs(36) },
    );
  });
});

const join: Action = { kind: 'join', arguments: {}, count: 1 };

/** A newcomer is asked by others, asks others, waits for a timer, and is in a group. */
function liveThrough(simulation: Simulation<ScriptedTypes>): void {
  simulation.inject(join, 'join');
  const does = [alarm(1, 5 * S), enter('room'), ask(0, { kind: 'silence', n: 1 }, 9 * S)];
  simulation.inject(doing(0, 2, does).action, 'newcomer');
  simulation.inject(doing(0, 1, [ask(2, { kind: 'silence', n: 2 }, 9 * S), ask(2, echo(3))]).action, 'asks it');
  simulation.runUntil(simulation.nowUs + S);
  simulation.inject(doing(0, 0, [tellGroup('room', 4)]).action, 'tells it');
  simulation.runUntil(simulation.nowUs + S);
}

test('a newcomer with the same address begins with nothing', () => {
  const simulation = new Simulation(planOf(scripted, { durationUs: 20 * S }));
  simulation.runUntil(S);
  const fork = simulation.snapshot();
  liveThrough(simulation);
  const first = observableState(simulation);
  // Its requests are open on both sides when the run goes back.
  expect(simulation.requestsOf(2)).toHaveLength(1);
  expect(simulation.requestsOf(1)).toHaveLength(1);

  simulation.restore(fork);
  expect(simulation.world.size).toBe(2);
  expect(simulation.world.named('extra-2')).toBeUndefined();
  simulation.inject(join, 'join');
  expect(simulation.timersOf(2)).toEqual([]);
  expect(simulation.requestsOf(2)).toEqual([]);
  // It is in no group, and its end resets nothing that it never accepted.
  const { sent } = simulation.counters;
  simulation.inject(doing(0, 0, [tellGroup('room', 4)]).action, 'tells nobody');
  expect(simulation.counters.sent).toBe(sent);
  const { pendingEvents } = simulation;
  simulation.inject({ kind: 'crash', who: who(2), restartAfterUs: null, guard: false }, 'crash');
  expect(simulation.pendingEvents).toBe(pendingEvents);

  simulation.restore(fork);
  liveThrough(simulation);
  expect(observableState(simulation)).toEqual(first);
});

test('each of many newcomers has its own requests', () => {
  const simulation = new Simulation(planOf(scripted, { nodes: 60, durationUs: 20 * S }));
  simulation.inject({ kind: 'join', arguments: {}, count: 140 }, 'join');
  for (const address of [0, 63, 64, 127, 128, 199])
    simulation.inject(doing(0, address, [ask(1, { kind: 'silence', n: address }, 9 * S)]).action, 'ask');
  const waiting = Array.from({ length: 200 }, (_, address) => simulation.requestsOf(address).map(({ tag }) => tag));
  expect(waiting.flat()).toEqual([0, 63, 64, 127, 128, 199]);
  expect([64, 128, 199].map((address) => waiting[address])).toEqual([[64], [128], [199]]);
  expect(simulation.world.process(128)).toMatchObject({ status: 'up', incarnation: 1 });
  simulation.inject({ kind: 'crash', who: who(1), restartAfterUs: null, guard: false }, 'crash');
  expect(simulation.requestsOf(199)).toHaveLength(1);
});

/** Links between events, and room that is shared with later numbers. */
const LAYOUT = new Set(['container', 'previous', 'next', 'containerIndex', 'column', 'chunks']);

function contentOf(checkpoint: Checkpoint): Readonly<Record<string, string>> {
  const plain = (key: string, value: unknown) => {
    if (LAYOUT.has(key) || value instanceof ProcessRecord) return undefined;
    return value instanceof Map ? [...value] : value;
  };
  const parts = { ...checkpoint, queue: checkpoint.queue.toSorted((a, b) => a.sequence - b.sequence) };
  return Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, JSON.stringify(part, plain)]));
}

test('a checkpoint after a restore equals the one that was restored', async () => {
  await fc.assert(
    fc.property(anyParts, (parts) => {
      const plan = randomPlan(parts);
      const run = new Simulation(plan);
      const saved = [0, 0.3, 0.6].map((part) => {
        run.runUntil(part * plan.durationUs);
        const checkpoint = run.snapshot();
        return { checkpoint, content: contentOf(checkpoint) };
      });
      for (const { checkpoint, content } of [saved[0], saved[2], saved[1]]) {
        run.restore(checkpoint);
        expect(contentOf(run.snapshot())).toEqual(content);
      }
    }),
    { numRuns: runs(30) },
  );
});

test('a host of another branch is unknown, and a newcomer that names it gets a host that is up', () => {
  const run = new Simulation(planFor({}));
  const start = run.snapshot();
  const { action: join } = joins(0, { host: 'laptop' });
  run.inject(join, 'join');
  run.inject(fault('crashHost', 'laptop'), 'crash');
  run.restore(start);
  expect(run.inject(fault('crash', 'laptop'), 'crash')).toMatchObject({ changed: 0, why: 'no process matches' });
  run.inject(join, 'join');
  expect(run.world.reachable(0, 2)).toBe(true);
});

describe('after a visit to another branch', () => {
  const far = who('far');
  const latency = [0, 1].map(() => [constant(50), constant(300)]);
  const at0 = { who: who('all'), point: [0, 0] } as const;
  /** Each has something special for the process `far`, and says when a packet to it arrives. */
  const networks: readonly [string, Partial<NetworkPlan>, number][] = [
    ['links', { links: [{ from: far, to: who('all'), bothWays: true, latency: constant(300) }] }, 300 * MS],
    ['region', { regions: { names: ['a', 'b'], placement: [{ region: 1, who: far }], latency } }, 300 * MS],
    ['place', { distances: { kind: 'plane', sideUs: 1, at: [at0, { who: far, point: [0, 250 * MS] }] } }, 300 * MS],
    ['line', { access: [{ who: far, up: null, down: 32 }] }, 300 * MS],
    ['NAT', { nat: { who: far, share: 1, timeoutUs: MS } }, Infinity],
  ];

  function arrivalUs(run: Simulation, to: number): number {
    run.inject(does(0, 0, tell(to, 1)).action, 'send');
    const { delivered } = run.counters;
    while (run.step()) if (run.counters.delivered > delivered) return run.nowUs;
    return Infinity;
  }

  test.each(networks)('a newcomer has its own %s again', (_, network, us) => {
    const run = new Simulation(planFor({ network }));
    const start = run.snapshot();
    run.inject(joins(0, { name: 'far' }).action, 'join');
    const joined = run.snapshot();
    run.restore(start);
    run.inject(joins(0, { name: 'near', host: 'p0' }).action, 'join');
    run.inject(joins(0, { name: 'next' }).action, 'join');
    run.restore(joined);
    expect(arrivalUs(run, 2)).toEqual(us);
    expect(run.world.named('near')).toBeUndefined();
  });

  test('the next host gets the next row of a matrix', () => {
    const distances = { kind: 'matrix', size: 4, delaysUs: Uint32Array.from({ length: 16 }, (_, i) => i) } as const;
    const run = new Simulation(planFor({ network: { distances } }));
    const start = run.snapshot();
    run.inject(joins(0).action, 'join');
    const joined = run.snapshot();
    run.restore(start);
    run.inject(joins(0, { host: 'p0' }).action, 'join');
    run.restore(joined);
    run.inject(joins(0).action, 'join');
    expect(arrivalUs(run, 3)).toBe(50 * MS + 3);
  });

  test.each(networks)('a host does not keep the %s of a newcomer that it had there', (_, network) => {
    const run = new Simulation(planFor({ network }));
    const start = run.snapshot();
    run.inject(joins(0, { name: 'far', host: 'p1' }).action, 'join');
    run.restore(start);
    expect(arrivalUs(run, 1)).toBe(50 * MS);
  });

  test.each(networks)('a selector of the system does not give a newcomer another %s', (_, network) => {
    const run = new Simulation(planFor({ network, system: { selectors: { far: () => true } }, actions: [joins(0)] }));
    run.step();
    run.restore(run.snapshot());
    expect(arrivalUs(run, 2)).toBe(50 * MS);
  });

  test.each([
    ['the time', (world: World) => world.nowUs < 4_000 * MS, 5_000 * MS],
    ['operations', (world: World) => world.ended().length === 0, MS],
  ])('a property that read %s is checked for it again', (_, reads, sinceUs) => {
    const run = new Simulation(
      planFor(withProperty((world) => world.alive(1) || reads(world), { actions: [does(1, 0)] })),
    );
    run.inject(fault('crash', 'p1'), 'crash');
    const down = run.snapshot();
    run.inject(fault('restart', 'p1'), 'restart');
    run.restore(down);
    run.run();
    expect(run.monitors[0]).toMatchObject({ holds: false, sinceUs });
  });

  test('a property that waited for its check gets it', () => {
    const run = new Simulation(planFor(withProperty((world) => world.alive(1), { check: 10 * MS })));
    run.inject(fault('crash', 'p1'), 'crash');
    const down = run.snapshot();
    run.run();
    run.restore(down);
    run.run();
    expect(run.monitors[0]).toMatchObject({ holds: false, sinceUs: 10 * MS, checks: 2 });
  });
});

test('a checkpoint shares what has not changed, and notices a change of any field', async () => {
  const simulation = fresh((await fc.sample(anyParts, { numRuns: 1 }))[0]);
  const [first, second] = [simulation.snapshot().members, simulation.snapshot().members];
  expect(second.savedRecords[0]).toBe(first.savedRecords[0]);
  expect(second.savedHosts[0]).toBe(first.savedHosts[0]);
  for (const item of [first.processes[0], first.hosts[0]]) {
    const saved = item.snapshot();
    expect(Object.keys(saved).filter((field) => item.matches({ ...saved, [field]: 'other' }))).toEqual([]);
  }
});

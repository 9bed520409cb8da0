/** What the engine does before the first event, around a change by hand, and when it returns to another branch. */
import { describe, expect, test } from 'vitest';
import { Engine } from '../../sim/engine/engine.ts';
import { Host } from '../../sim/engine/processes/process-record.ts';
import {
  type Context,
  type NetworkPlan,
  type OperationDraw,
  type PopulateSetup,
  type ProtocolTypes,
  Simulation,
  type World,
} from '../../sim/index.ts';
import { createInitialProcesses } from '../../sim/scenario/initial-processes.ts';
import { echo, puppets, tell } from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';
import { at, constant, does, fault, joins, MS, planFor, type Story } from './support/stories.ts';

const expectSure = [
  { text: '', place: null, subject: { kind: 'property', name: 'sure' }, requirement: { kind: 'never' } },
] as const;

function watched(check: (world: World) => unknown, story: Story): Simulation {
  const system = {
    properties: { sure: { check, touchedBy: () => false } },
    judge: { observe: (same: unknown) => same },
  };
  return new Simulation(planFor({ system, expect: expectSure, ...story }));
}

describe('the processes of the start', () => {
  function described(story: Story, isLoaded = false) {
    const boots: string[] = [];
    const populate = (_: unknown, { absent, random }: PopulateSetup) => {
      boots.push(`${random.int(1_000)} without ${[...absent]}`);
      return ['a', 'b'].map((name) => ({ role: 'puppet', name, host: null, boot: boots.at(-1) }));
    };
    const plan = planFor({ system: { membership: { populate } }, ...story });
    if (isLoaded) createInitialProcesses(plan);
    return { boot: new Simulation(plan).world.process(0).boot, boots };
  }

  test('are described once, unless a strict run has to freeze its own', () => {
    const runs = [described({}), described({}, true), described({ strict: true }, true)];
    expect(runs.map(({ boots }) => boots.length)).toEqual([1, 1, 2]);
  });

  test('are described again, with the same draws, if some arrive later', () => {
    const trace = { file: '', crashes: 0, processes: [{ name: 'b', changesUs: [MS] }] };
    const { boot, boots } = described({ churn: [{ trace }] });
    expect([boot, ...boots.slice(1)]).toEqual([`${boots[0]}1`, `${boots[0]}1`]);
  });
});

describe('a packet waits for the access line of its receiver', () => {
  const network = { access: [{ who: who(1), up: null, down: 8_000_000 }] };
  const send = does(0, 0, tell(1, 1_000));

  test('if it was sent at the start', () => {
    const start = (_: unknown, __: unknown, ctx: Context<ProtocolTypes>) => {
      if (ctx.self === 0) ctx.send(1, echo(1_000));
      return null;
    };
    const roles = { puppet: { machine: { start } } };
    expect(new Simulation(planFor({ network, system: { roles } })).nextEventUs).toBe(51 * MS);
  });

  test('if it was sent by hand', () => {
    const byHand = new Simulation(planFor({ network }));
    byHand.inject(send.action, 'send');
    const planned = new Simulation(planFor({ network, actions: [{ ...send, afterEvent: 2 }] }));
    expect([byHand.nextEventUs, planned.nextEventUs]).toEqual([51 * MS, 51 * MS]);
  });
});

describe('a change by hand', () => {
  const crash = fault('crash', 'p1');

  test.each([
    [1, 20 * MS],
    [2, 10 * MS],
  ])('comes after a check that is due, but only after the last event of the instant: %d', (events, sinceUs) => {
    const actions = Array.from({ length: events }, () => at(10, 'pause', 'p0'));
    const run = watched((world) => world.alive(1), { check: 10 * MS, actions });
    run.step();
    run.inject(crash, 'crash');
    run.run();
    expect(run.watches[0]).toMatchObject({ holds: false, sinceUs });
  });

  test.each([
    [[10], false],
    [[10, 10], true],
    [[9], true],
  ])('comes after the last check if the run has no more events: %j', (timesMs, holds) => {
    const actions = timesMs.map((ms) => does(ms, 0));
    const run = watched((world) => world.nowUs === 0, { durationUs: 10 * MS, check: 99 * MS, actions });
    run.step();
    run.inject(crash, 'crash');
    expect(run.watches[0].holds).toBe(holds);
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
    return run.nextEventUs;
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
    expect([arrivalUs(run, 2), run.world.named('near')]).toEqual([us, undefined]);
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
    const run = watched((world) => world.alive(1) || reads(world), { actions: [does(1, 0)] });
    run.inject(fault('crash', 'p1'), 'crash');
    const down = run.snapshot();
    run.inject(fault('restart', 'p1'), 'restart');
    run.restore(down);
    run.run();
    expect(run.watches[0]).toMatchObject({ holds: false, sinceUs });
  });

  test('a property that waited for its check gets it', () => {
    const run = watched((world) => world.alive(1), { check: 10 * MS });
    run.inject(fault('crash', 'p1'), 'crash');
    const down = run.snapshot();
    run.run();
    run.restore(down);
    run.run();
    expect(run.watches[0]).toMatchObject({ holds: false, sinceUs: 10 * MS, checks: 2 });
  });
});

describe('the network takes its short cut', () => {
  const networkWith = (network: Partial<NetworkPlan>) => {
    const engine = new Engine(planFor({ network }), {});
    engine.begin();
    return engine;
  };

  test.each<[Partial<NetworkPlan>, number]>([
    [{}, 50 * MS],
    [{ roundUs: MS }, 0],
    [{ loss: 0.1 }, -1],
    [{ duplicate: 0.1 }, -1],
    [{ bandwidth: 8 }, -1],
    [{ bursts: { begin: 0.1, end: 1 } }, -1],
    [{ latency: { kind: 'exponential', meanUs: MS } }, -1],
  ])('only if all delays are equal and nothing is lost: %j', (network, delayUs) => {
    expect(networkWith(network).network.uniformDelayUs).toBe(delayUs);
  });

  test('again when its faults are over', () => {
    const engine = networkWith({});
    const delayAfter = (kind: string, entry: unknown) => {
      engine.injections.inject(fault(kind, entry), kind);
      return engine.network.uniformDelayUs;
    };
    expect([delayAfter('isolate', 'p0'), delayAfter('heal', 'all')]).toEqual([-1, 50 * MS]);
    expect(delayAfter('degrade', { loss: 1, for: '1ms' })).toBe(-1);
    engine.advance(MS, Infinity);
    expect(engine.network.uniformDelayUs).toBe(50 * MS);
  });
});

test.each([
  [1, 1, 111, 30],
  [-1, 1, 109, 30],
  [0, 1.5, 160, 20],
  [0, 1, 110, 30],
])('a clock that is set off by %d us at the rate %d', (offsetUs, rate, localUs, realUs) => {
  const host = new Host('laptop', 0);
  host.setClock(10, offsetUs, rate);
  expect([host.localUs(110), host.realUs(30), host.skewed]).toEqual([localUs, realUs, localUs !== 110]);
});

test('each question of a workload is made for its own process, and with the judge’s present state', () => {
  const seen: unknown[] = [];
  const make = (_: unknown, { issuer, judged }: OperationDraw<ProtocolTypes, readonly string[]>) => {
    seen.push([issuer, judged.length]);
    return { kind: seen.length === 2 ? 'unseen' : 'do', effects: [], outcome: 'done' };
  };
  const judge = { begins: ({ kind }: { kind: string }) => kind === 'do' };
  const system = { judge, operations: { do: { ...puppets.operations.do, make } } };
  const workload = [{ operation: 'do', arrivals: { kind: 'every', us: 1 }, perNode: true, count: 3 }] as const;
  new Simulation(planFor({ system, workload })).run();
  expect(seen).toEqual([
    [0, 0],
    [1, 1],
    [0, 1],
  ]);
});

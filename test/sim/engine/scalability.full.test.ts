/**
 * What an event may cost, counted instead of timed: with ten times the processes, handling an event looks at no more of them,
 * and with constant delays the future event list compares no more.
 */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { ProcessRecord } from '../../../sim/engine/processes/process-record.ts';
import { StoredEvent } from '../../../sim/engine/stored-event.ts';
import { defineMachine, type ProtocolTypes, planOf, Simulation } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import { any, who } from '../../support/engine/selectors.ts';
import { one, systemOf } from './minimal-system.ts';

const S = 1_000_000;

interface BusyTypes extends ProtocolTypes {
  Config: number;
  Boot: null;
  State: number;
  Message: { readonly kind: 'hello' };
  Timer: { readonly kind: 'beat' };
  Operation: { readonly kind: 'greet' };
  Tag: null;
}

const HELLO = { kind: 'hello' } as const;

/** Beats once a second, and then tells its neighbour and asks the next but one, who never answers. */
const busy = defineMachine<BusyTypes>({
  start(_boot, _durable, ctx) {
    ctx.setTimer({ kind: 'beat' }, ctx.random.int(S));
    return 0;
  },
  onDatagram: (state) => state + 1,
  onTimer(state, { timer }, ctx) {
    const { self, config } = ctx;
    ctx.send((self + 1) % config, HELLO);
    ctx.request((self + 2) % config, HELLO, null, 2 * S);
    ctx.setTimer(timer, S);
    return state;
  },
});

const system = (nodes: number) =>
  systemOf<BusyTypes>({
    name: 'busy',
    roles: { busy },
    config: nodes,
    processes: Array.from({ length: nodes }, () => one<BusyTypes>('busy', null)),
    operations: { greet: { kind: 'greet' } },
  });

function simulate(nodes: number, parts: PlanParts = {}): Simulation<BusyTypes> {
  return new Simulation(planOf(system(nodes), { durationUs: 30 * S, sampleUs: 30 * S, ...parts }));
}

/** Whatever is read of processes by way of this getter in one second of the run, for each event handled. */
function looksPerEvent(nodes: number, parts: PlanParts): number {
  const simulation = simulate(nodes, parts);
  simulation.runUntil(5 * S);
  let looks = 0;
  const isLive = Object.getOwnPropertyDescriptor(ProcessRecord.prototype, 'live')?.get;
  if (isLive === undefined) throw new Error('a process no longer says whether it is live by a getter: count otherwise');
  vi.spyOn(ProcessRecord.prototype, 'live', 'get').mockImplementation(function (this: ProcessRecord) {
    looks++;
    return isLive.call(this);
  });
  const handled = simulation.runUntil(6 * S);
  vi.restoreAllMocks();
  expect(handled).toBeGreaterThan(nodes);
  return looks / handled;
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe('an event reads no more processes', () => {
  const loads: Readonly<Record<string, (nodes: number) => PlanParts>> = {
    'in quiet times': () => ({}),
    'under churn': (nodes) => ({
      churn: [{ crashesPerSecond: nodes / 20, keep: nodes / 2 }],
      supervise: [{ who: who('busy'), afterUs: S / 2 }],
    }),
    'with sessions': () => ({
      churn: [
        {
          sessions: {
            length: { kind: 'exponential', meanUs: 20 * S },
            downtime: { kind: 'constant', us: S },
            crashes: 1,
          },
        },
      ],
    }),
    'with a workload of some': (nodes) => ({
      workload: [{ operation: 'greet', arrivals: { kind: 'rate', perSecond: nodes / 4 }, issuers: any(nodes / 2) }],
    }),
    'with a workload of each': () => ({
      workload: [{ operation: 'greet', arrivals: { kind: 'every', us: S }, perNode: true, issuers: who('busy') }],
    }),
    'with rules for links': () => ({
      network: { links: [{ from: who('busy'), to: who(1), bothWays: true, loss: 0.5 }] },
    }),
  };
  for (const [load, parts] of Object.entries(loads)) {
    test(`with ten times the processes, ${load}`, () => {
      const few = looksPerEvent(200, parts(200));
      const many = looksPerEvent(2000, parts(2000));
      expect(many).toBeLessThan(few * 1.5 + 0.5);
    });
  }

  test('a crash reads only the requests and operations of its process', () => {
    const nodes = 2000;
    const simulation = simulate(nodes, {
      workload: [{ operation: 'greet', arrivals: { kind: 'every', us: S }, perNode: true }],
    });
    simulation.runUntil(5 * S);
    const waiting = simulation.requestsOf(9);
    expect(waiting.length).toBeGreaterThan(0);
    expect(simulation.world.pending().length).toBeGreaterThan(3 * nodes);
    const before = simulation.world.pending();
    simulation.inject({ kind: 'crash', who: who(8), restartAfterUs: null, guard: false }, 'crash');
    expect(simulation.requestsOf(8)).toEqual([]);
    expect(simulation.requestsOf(9)).toEqual(waiting);
    expect(simulation.world.pending()).toEqual(before.filter(({ issuer }) => issuer !== 8));
  });
});

describe('the future event list', () => {
  /** How often two events are compared, for each event handled. */
  function comparisonsPerEvent(nodes: number, parts: PlanParts): number {
    const simulation = simulate(nodes, parts);
    simulation.runUntil(5 * S);
    const isBefore = vi.spyOn(StoredEvent.prototype, 'isBefore');
    const handled = simulation.runUntil(5.5 * S);
    const compared = isBefore.mock.calls.length;
    isBefore.mockRestore();
    return compared / handled;
  }

  test('needs no more comparisons for constant delays with ten times the processes', () => {
    const few = comparisonsPerEvent(100, {});
    const many = comparisonsPerEvent(1000, {});
    expect(many).toBeLessThan(few * 1.1);
  });

  test('needs no more comparisons than a binary heap for random delays', () => {
    const random = { network: { latency: { kind: 'exponential', meanUs: 50_000 } } } as const;
    expect(comparisonsPerEvent(1000, random)).toBeLessThan(2 * Math.log2(1000));
  });
});

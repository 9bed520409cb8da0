/** Small plans of the babbling system, each with another part of the engine at work. */
import type { Action, Distribution, Plan, TimedAction } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-of.ts';
import type { BabbleTypes } from '../../support/engine/babble.ts';
import { babblePlan } from '../../support/engine/plans.ts';
import { any, who } from '../../support/engine/selectors.ts';

const MS = 1_000;
const constant = (ms: number): Distribution => ({ kind: 'constant', us: ms * MS });
const exponential = (ms: number): Distribution => ({ kind: 'exponential', meanUs: ms * MS });
const at = (ms: number, action: Action): Pick<TimedAction, 'action'> & Partial<TimedAction> => ({
  atUs: ms * MS,
  action,
});
const UDP = { transport: 'udp', rtoUs: 20 * MS, retries: 3 } as const;
const TCP = { transport: 'tcp', rtoUs: 20 * MS, retries: 3 } as const;

const queries = (perSecond: number): NonNullable<PlanParts['workload']> => [
  { operation: 'query', arrivals: { kind: 'rate', perSecond } },
];
const sessions = { length: constant(400), downtime: constant(100), crashes: 0.5 };

const PARTS: Readonly<Record<string, PlanParts>> = {
  'a quiet network': { workload: queries(20) },
  'losses and copies over UDP': {
    network: { latency: exponential(30), loss: 0.1, duplicate: 0.2, requests: UDP },
    workload: queries(20),
  },
  'losses over TCP': { network: { latency: exponential(10), loss: 0.3, requests: TCP }, workload: queries(20) },
  'slow links': { network: { bandwidth: 40_000, requests: TCP }, workload: queries(20) },
  'access lines, a NAT and bursts': {
    network: {
      access: [
        { who: who('all'), up: 50_000, down: 100_000 },
        { who: who(1), up: null, down: 20_000 },
      ],
      nat: { who: any(2), share: 1, timeoutUs: 200 * MS },
      bursts: { begin: 0.1, end: 0.5 },
    },
  },
  'hosts in a plane': {
    settings: { perHost: 2 },
    network: {
      distances: { kind: 'plane', sideUs: 60 * MS, at: [{ who: who(0), point: [0, 0] }] },
      latency: constant(1),
    },
  },
  'regions and links': {
    network: {
      regions: {
        names: ['a', 'b'],
        placement: [{ region: 1, who: any(2) }],
        latency: [
          [constant(5), constant(40)],
          [constant(60), constant(5)],
        ],
      },
      links: [{ from: who(0), to: who('rest'), bothWays: true, loss: 0.5, bandwidth: 100_000 }],
    },
  },
  'lock-step rounds': { network: { roundUs: 100 * MS }, settings: { tickUs: 100 * MS } },
  'churn by rates': {
    churn: [{ joinsPerSecond: 5, leavesPerSecond: 3, crashesPerSecond: 3, keep: 2, fromUs: 100 * MS }],
    supervise: [{ who: any(2), afterUs: 50 * MS }],
    workload: queries(20),
  },
  'sessions of new processes': { churn: [{ sessions: { ...sessions, return: false } }] },
  'sessions in equilibrium': {
    churn: [{ sessions: { ...sessions, return: true, equilibrium: true }, untilUs: 1_200 * MS }],
  },
  'sessions from a file': {
    churn: [
      {
        trace: {
          file: 'a.csv',
          crashes: 0.5,
          processes: [
            { name: 'a', changesUs: [0, 300 * MS, 700 * MS, 900 * MS] },
            { name: 'b', changesUs: [200 * MS, 800 * MS] },
          ],
        },
      },
    ],
  },
  'faults of processes': {
    settings: { perHost: 2 },
    actions: [
      at(100, { kind: 'crash', who: any(1), restartAfterUs: 100 * MS, guard: false }),
      at(200, { kind: 'pause', who: who(1), forUs: 150 * MS }),
      at(300, { kind: 'leave', who: who(2), guard: false }),
      at(400, { kind: 'join', arguments: {}, count: 2 }),
      at(500, { kind: 'scale', group: 'babblers', size: 7 }),
      at(600, { kind: 'skew', who: who(0), offsetUs: 20 * MS, driftPpm: 100_000, forUs: 200 * MS }),
      at(900, { kind: 'crashHost', who: who(0), restartAfterUs: 100 * MS }),
      at(1_100, { kind: 'operation', name: 'query', node: who('all'), arguments: {} }),
    ],
  },
  'faults of the network': {
    actions: [
      at(100, { kind: 'partition', sides: [who(0, 1), who('rest')], oneWay: false, answers: true, forUs: 200 * MS }),
      at(400, { kind: 'isolate', who: any(1), answers: false, forUs: 100 * MS }),
      at(600, {
        ...{ kind: 'degrade', from: who(0), to: who('all'), bothWays: true, extraLatency: exponential(20) },
        ...{ loss: 0.3, duplicate: 0.3, forUs: null },
      }),
      at(900, { kind: 'heal' }),
      { afterEvent: 150, action: { kind: 'crash', who: who(3), restartAfterUs: null, guard: false } },
      { afterEvent: 180, atUs: 1_000 * MS, action: { kind: 'restart', who: who(3) } },
    ],
  },
  'faults by rate': {
    faultRates: [{ perSecond: 8, action: { kind: 'crash', who: any(1), restartAfterUs: 30 * MS, guard: false } }],
    workload: [
      { operation: 'query', arrivals: { kind: 'every', us: 90 * MS }, perNode: true, issuers: any(2), count: 20 },
    ],
  },
  'processes that give up': {
    nodes: 12,
    settings: { exits: 0.05 },
    workload: [
      ...queries(40),
      {
        operation: 'query',
        arrivals: { kind: 'rate', perSecond: 10 },
        perNode: true,
        keys: { kind: 'zipf', exponent: 0.9 },
      },
    ],
  },
  'many processes, checked now and then': {
    nodes: 129,
    durationUs: 300 * MS,
    sampleUs: 50 * MS,
    measureFromUs: 100 * MS,
  },
  'every rule checked': { strict: true, check: 200 * MS, workload: queries(20), measureFromUs: 500 * MS },
};

/** By name. Each name is also the seed. */
export const EXAMPLE_PLANS: readonly (readonly [string, Plan<BabbleTypes>])[] = Object.entries(PARTS).map(
  ([name, parts]) => [name, babblePlan({ seed: name, sampleUs: 200 * MS, ...parts })],
);

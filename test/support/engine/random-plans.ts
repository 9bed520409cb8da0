/**
 * Plans of `randomSystem` with every kind of network, fault, churn and workload, and the optional
 * parts of the contract. Most times are multiples of 25 ms, so that many things happen at the same instant.
 */
import * as fc from 'fast-check';
import {
  type Action,
  type Plan,
  type PlanParts,
  type ProcessView,
  planOf,
  type System,
  type World,
} from '../../../sim/index.ts';
import { type RandomTypes, randomSystem } from './random-system.ts';
import { any, who } from './selectors.ts';

const STEP_US = 25_000;
const STEPS = 32;

const { array, boolean, constant, constantFrom, nat, oneof, record, tuple } = fc;
const between = (min: number, max: number) => fc.integer({ min, max });
const some = <T>(item: fc.Arbitrary<T>, maxLength: number) => array(item, { maxLength });
const often = <T>(value: fc.Arbitrary<T>) => fc.option(value, { freq: 3 });
const seldom = <T>(value: fc.Arbitrary<T>) => oneof({ weight: 3, arbitrary: constant(null) }, value);
const kind = (name: string, fields = {}) => record({ kind: constant(name), ...fields });

const stepsUs = (min: number, max: number) => between(min, max).map((steps) => steps * STEP_US);
const forUs = often(stepsUs(1, 10));
const timeWindow = { fromUs: stepsUs(0, 3), untilUs: stepsUs(STEPS - 7, STEPS) };
const share = constantFrom(0, 0, 0.3, 1);
const bandwidth = constantFrom(100_000, 400_000, 1_600_000);

const selector = oneof(
  { weight: 2, arbitrary: nat(5).map((address) => who(address)) },
  {
    weight: 5,
    arbitrary: constantFrom(who('host-0'), who('all'), who('loud'), [{ kind: 'range', from: 1, to: 2 }], any(2)),
  },
);
const side = oneof({ weight: 2, arbitrary: selector }, constant(who('rest')));
const delay = oneof(
  kind('constant', { us: stepsUs(0, 2) }),
  kind('exponential', { meanUs: stepsUs(0, 2).map((us) => us + 1_000) }),
  kind('pareto', { minimumUs: between(1, 20_000), shape: constant(1.5) }),
);

const moment = record({
  point: constantFrom('saving', 'saved', 'unsaved', 'sent', 'received'),
  subject: constant(null),
});
const aim = { message: constant(null), from: selector, to: side, byUs: stepsUs(1, 6), withinUs: forUs };

export const anyAction = oneof(
  kind('crash', { who: selector, restartAfterUs: forUs, moment, withinUs: stepsUs(1, 10), force: boolean() }),
  record({ kind: constantFrom('delayMessage', 'dropMessage', 'duplicateMessage'), ...aim }),
  kind('crash', { who: selector, restartAfterUs: forUs, guard: boolean() }),
  kind('restart', { who: selector }),
  kind('crashHost', { who: selector, restartAfterUs: forUs }),
  kind('restartHost', { who: selector }),
  kind('pause', { who: selector, forUs }),
  kind('resume', { who: selector }),
  kind('leave', { who: selector, guard: boolean() }),
  kind('partition', { sides: tuple(selector, side), oneWay: boolean(), answers: boolean(), forUs }),
  kind('isolate', { who: selector, answers: boolean(), forUs }),
  kind('degrade', {
    from: selector,
    to: side,
    bothWays: boolean(),
    extraLatency: often(delay),
    loss: share,
    duplicate: share,
    forUs,
  }),
  kind('heal'),
  kind('skew', {
    who: selector,
    offsetUs: constantFrom(0, 7_000, -7_000),
    driftPpm: constantFrom(0, 250_000, -500_000),
    forUs,
  }),
  kind('disk', {
    who: selector,
    writes: constantFrom('lost', 'torn', 'refused'),
    latencyUs: constantFrom(null, STEP_US),
    forUs,
  }),
  kind('disk', { who: selector, writes: constant(null), latencyUs: constant(STEP_US), forUs }),
  kind('join', { arguments: constant({}), count: between(1, 2) }),
  kind('scale', { group: constant('peers'), size: between(1, 7) }),
  kind('operation', { name: constant('query'), node: selector, arguments: constant({}) }),
  kind('lose', { sequence: nat(150) }),
  kind('skip', { sequence: nat(30) }),
  kind('deliver', { loss: between(1, 10) }),
) as fc.Arbitrary<Action>;

/** All fields of the first record, and those of one of the others. */
const withOneOf = (common: fc.Arbitrary<object>, ...others: fc.Arbitrary<object>[]) =>
  tuple(common, oneof(...others)).map(([first, second]) => ({ ...first, ...second }));

const requests = record({ transport: constantFrom('tcp', 'udp'), rtoUs: constant(STEP_US), retries: nat(2) });
const plainNetwork = record({ requests, latency: kind('constant', { us: stepsUs(0, 1) }) });
const fullNetwork = record({
  requests,
  latency: delay,
  localLatency: delay,
  loss: constantFrom(0, 0.2),
  duplicate: constantFrom(0, 0.2),
  bandwidth: seldom(bandwidth),
  transfers: constantFrom('shared', 'shared', 'queued'),
  access: oneof(constant([]), some(record({ who: selector, up: often(bandwidth), down: often(bandwidth) }), 3)),
  nat: seldom(record({ who: selector, share: constant(0.7), timeoutUs: constant(4 * STEP_US) })),
  bursts: seldom(constant({ begin: 0.2, end: 0.4 })),
  distances: seldom(
    oneof(
      kind('plane', {
        sideUs: constant(STEP_US),
        at: tuple(record({ who: selector, point: constant([3_000, 4_000]) })),
      }),
      constant({ kind: 'matrix', size: 2, delaysUs: new Uint32Array([0, 5_000, 20_000, 100]) }),
    ),
  ),
  regions: seldom(
    record({
      names: constant(['here', 'there']),
      placement: some(record({ region: nat(1), who: side }), 2),
      latency: tuple(tuple(delay, delay), tuple(delay, delay)),
    }),
  ),
  links: some(
    withOneOf(
      record({ from: side, to: side, bothWays: boolean() }),
      record({ latency: delay }),
      constantFrom({ loss: 0.5 }, { duplicate: 0.5 }, { bandwidth: 200_000 }),
    ),
    2,
  ),
  roundUs: seldom(constant(STEP_US)),
});

const tracedSessions = [0, 1].map((first) => ({
  name: `user-${first}`,
  changesUs: [first * 3, 8, 12, 20, 26].map((steps) => steps * STEP_US),
}));

const churn = withOneOf(
  record({ ...timeWindow, keep: nat(3), guard: boolean() }),
  record({ joinsPerSecond: nat(4), leavesPerSecond: nat(4), crashesPerSecond: nat(4) }),
  record({
    sessions: record({
      length: kind('constant', { us: stepsUs(6, 13) }),
      downtime: delay,
      crashes: share,
      return: constantFrom(undefined, true, false),
      equilibrium: boolean(),
    }),
  }),
  record({ trace: record({ file: constant('sessions.csv'), crashes: share, processes: constant(tracedSessions) }) }),
);

const workload = record({
  operation: constant('query'),
  arrivals: constantFrom({ kind: 'rate', perSecond: 10 }, { kind: 'every', us: 4 * STEP_US }),
  perNode: boolean(),
  issuers: selector,
  keys: oneof(kind('uniform'), kind('zipf', { exponent: constantFrom(0.5, 1, 2) })),
  count: seldom(nat(5)),
  ...timeWindow,
});

type Peer = ProcessView<RandomTypes>;
const hasHeard = ({ state }: Peer) => state.heard > 0;

/** Parts of the contract that a system may leave out. */
const OPTIONAL = {
  membership: {
    churns: ({ address }: Peer) => address !== 1,
    hasJoined: hasHeard,
    returns: true,
    mayFail: (_: World, address: number) => address % 2 === 0,
  },
  query: { issuable: hasHeard, users: () => true },
  judge: { stretch: { metric: 'stretch', found: () => 0 }, begins: () => false },
};

const PROPERTIES = {
  ...randomSystem.properties,
  'few wait': { description: '', touchedBy: () => false, check: (world: World) => world.pending().length < 2 },
  'few fly': { description: '', touchedBy: () => false, check: (world: World) => world.inFlight().length < 6 },
  'is early': { description: '', check: (world: World) => world.nowUs < STEPS * STEP_US },
};

/** Plain data, so that a counterexample can be read. */
export interface RandomParts extends PlanParts {
  /** Which keys of `OPTIONAL` the system has. */
  readonly optional?: readonly string[];
  /** The names of the properties that the run watches. */
  readonly watched?: readonly string[];
}

const plainParts = record({
  optional: fc.subarray(Object.values(OPTIONAL).flatMap(Object.keys)),
  watched: fc.subarray(Object.keys(PROPERTIES)),
  seed: nat(1_000_000),
  nodes: between(2, 6),
  settings: record({ perHost: constantFrom(1, 1, 2), tickUs: stepsUs(2, 3), exits: constantFrom(0, 0.05) }),
  network: oneof(plainNetwork, { weight: 3, arbitrary: fullNetwork }),
  actions: some(record({ atUs: stepsUs(0, STEPS), afterEvent: seldom(between(1, 100)), action: anyAction }), 8),
  faultRates: some(record({ perSecond: constant(4), action: anyAction, ...timeWindow }), 1),
  churn: some(churn, 2),
  workload: some(workload, 2),
  supervise: some(record({ who: selector, afterUs: stepsUs(0, 3) }), 1),
  check: constantFrom('event', 'auto', 4 * STEP_US),
  strict: constantFrom(false, false, false, true),
  measureFromUs: constantFrom(0, 8 * STEP_US),
}) as fc.Arbitrary<RandomParts>;

const load = record({
  processing: some(record({ who: selector, time: oneof(delay, kind('exponential', { meanUs: constant(4_000) })) }), 2),
  loop: tuple(workload, kind('closed', { clients: between(1, 2), think: kind('constant', { us: stepsUs(1, 2) }) })),
});

/** Some plans also have service times and closed-loop clients. */
export const anyParts = tuple(plainParts, fc.option(load, { freq: 2 })).map(([parts, added]) => {
  if (added === null) return parts;
  const [entry, arrivals] = added.loop;
  return { ...parts, processing: added.processing, workload: [...parts.workload, { ...entry, arrivals }] };
}) as fc.Arbitrary<RandomParts>;

export function randomPlan({
  optional = [],
  watched = Object.keys(randomSystem.properties),
  ...parts
}: RandomParts): Plan {
  const chosen = (all: object) => Object.fromEntries(Object.entries(all).filter(([key]) => optional.includes(key)));
  const system = {
    ...randomSystem,
    selectors: { loud: hasHeard },
    membership: { ...randomSystem.membership, ...chosen(OPTIONAL.membership) },
    operations: { query: { ...randomSystem.operations.query, ...chosen(OPTIONAL.query) } },
    judge: { ...randomSystem.judge, ...chosen(OPTIONAL.judge) },
    properties: PROPERTIES,
  } as unknown as System;
  return planOf(system, {
    durationUs: STEPS * STEP_US,
    sampleUs: 8 * STEP_US,
    expect: watched.map((name) => ({
      text: name,
      place: null,
      subject: { kind: 'property', name },
      requirement: { kind: 'sometimes' },
    })),
    ...parts,
  });
}

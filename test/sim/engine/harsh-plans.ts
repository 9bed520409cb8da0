/**
 * Plans of the babbling system with odd settings and harsh faults, by number. Most times are multiples of 25 ms, so
 * that many things happen at the same instant.
 */
import {
  type Action,
  type Distribution,
  type NetworkPlan,
  type Plan,
  type PlanParts,
  type ProcessView,
  planOf,
  type Random,
  type Selector,
  type System,
  type World,
} from '../../../sim/index.ts';
import { Streams } from '../../../sim/random/streams.ts';
import { type BabbleTypes, babblers } from '../../support/engine/babble.ts';
import { any, who } from '../../support/engine/selectors.ts';

const STEP_US = 25_000;
const STEPS = 32;

type Babbler = ProcessView<BabbleTypes>;

export function oddPlan(number: number): Plan {
  const random = new Streams(`plan ${number}`).setup;
  const system = systemOf(random);
  const watched = Object.keys(system.properties).filter(() => random.chance(0.6));
  return planOf(system, {
    seed: number,
    durationUs: STEPS * STEP_US,
    nodes: 2 + random.int(5),
    settings: { perHost: random.pick([1, 1, 2]), tickUs: random.pick([50_000, 75_000]), exits: random.pick([0, 0.05]) },
    network: networkOf(random),
    actions: some(random, 8, () => ({
      atUs: timeUs(random, STEPS + 1),
      afterEvent: maybe(random, 0.15, () => 1 + random.int(100)),
      action: actionOf(random),
    })),
    faultRates: some(random, 1, () => ({ perSecond: 4, action: actionOf(random), ...windowOf(random) })),
    churn: some(random, 2, () => churnOf(random)),
    workload: some(random, 2, () => workloadOf(random)),
    supervise: some(random, 1, () => ({ who: selectorOf(random), afterUs: timeUs(random, 4) })),
    expect: watched.map((name) => ({
      text: name,
      place: null,
      subject: { kind: 'property', name },
      requirement: { kind: 'sometimes' },
    })),
    check: random.pick(['event', 'auto', 4 * STEP_US] as const),
    strict: random.chance(0.2),
    sampleUs: 8 * STEP_US,
    measureFromUs: random.pick([0, 8 * STEP_US]),
  });
}

const timeUs = (random: Random, steps: number) => random.int(steps) * STEP_US;
const lastingUs = (random: Random) => maybe(random, 0.7, () => STEP_US + timeUs(random, 10));
const windowOf = (random: Random) => ({ fromUs: timeUs(random, 4), untilUs: STEPS * STEP_US - timeUs(random, 8) });
const share = (random: Random) => random.pick([0, 0, 0.3, 1]);
const bandwidth = (random: Random) => random.pick([100_000, 400_000, 1_600_000]);

function some<T>(random: Random, most: number, make: () => T): T[] {
  return Array.from({ length: random.int(most + 1) }, make);
}

function maybe<T>(random: Random, probability: number, make: () => T): T | null {
  return random.chance(probability) ? make() : null;
}

function selectorOf(random: Random): Selector {
  const range = [{ kind: 'range', from: 1, to: 2 }] as const;
  return random.pick([who(random.int(6)), who(random.int(3)), who('host-0'), who('all'), who('loud'), range, any(2)]);
}

function delayOf(random: Random): Distribution {
  const us = timeUs(random, 3);
  return random.chance(0.6) ? { kind: 'constant', us } : { kind: 'exponential', meanUs: us + 1_000 };
}

/** The babblers, with the optional parts of the contract that the engine asks for. */
function systemOf(random: Random): System {
  const optional = (parts: object) => Object.fromEntries(Object.entries(parts).filter(() => random.chance(0.4)));
  const hasHeard = ({ state }: Babbler) => state.heard > 0;
  return {
    ...babblers,
    selectors: { loud: hasHeard },
    membership: {
      ...babblers.membership,
      ...optional({
        churns: ({ address }: Babbler) => address !== 1,
        hasJoined: hasHeard,
        returns: true,
        mayFail: (_: World, address: number) => address % 2 === 0,
      }),
    },
    operations: { query: { ...babblers.operations.query, ...optional({ issuable: hasHeard, users: () => true }) } },
    judge: { ...babblers.judge, ...optional({ stretch: { metric: 'stretch', found: () => 0 }, begins: () => false }) },
    properties: {
      ...babblers.properties,
      'few wait': { description: '', touchedBy: () => false, check: (world: World) => world.pending().length < 2 },
      'few fly': { description: '', touchedBy: () => false, check: (world: World) => world.inFlight().length < 6 },
      'is early': { description: '', check: (world: World) => world.nowUs < STEPS * STEP_US },
    },
  } as unknown as System;
}

function networkOf(random: Random): Partial<NetworkPlan> {
  const requests = { transport: random.pick(['tcp', 'udp'] as const), rtoUs: STEP_US, retries: random.int(3) };
  if (random.chance(0.25)) return { requests, latency: { kind: 'constant', us: timeUs(random, 2) } };
  const rate = () => maybe(random, 0.6, () => bandwidth(random));
  const row = () => [delayOf(random), delayOf(random)];
  return {
    requests,
    latency: delayOf(random),
    localLatency: delayOf(random),
    loss: random.pick([0, 0.2]),
    duplicate: random.pick([0, 0.2]),
    bandwidth: maybe(random, 0.4, () => bandwidth(random)),
    transfers: random.pick(['shared', 'shared', 'queued'] as const),
    access: random.chance(0.4) ? some(random, 3, () => ({ who: selectorOf(random), up: rate(), down: rate() })) : [],
    nat: maybe(random, 0.2, () => ({ who: selectorOf(random), share: 0.7, timeoutUs: 4 * STEP_US })),
    bursts: maybe(random, 0.2, () => ({ begin: 0.2, end: 0.4 })),
    distances: maybe(random, 0.3, () =>
      random.chance(0.5)
        ? { kind: 'plane', sideUs: STEP_US, at: [{ who: selectorOf(random), point: [3_000, 4_000] }] }
        : { kind: 'matrix', size: 2, delaysUs: new Uint32Array([0, 5_000, 20_000, 100]) },
    ),
    regions: maybe(random, 0.25, () => ({
      names: ['here', 'there'],
      placement: some(random, 2, () => ({ region: random.int(2), who: sideOf(random) })),
      latency: [row(), row()],
    })),
    links: some(random, 2, () => ({
      ...{ from: sideOf(random), to: sideOf(random), bothWays: random.chance(0.5) },
      ...random.pick([{ latency: delayOf(random) }, { loss: 0.5 }, { duplicate: 0.5 }, { bandwidth: 200_000 }]),
    })),
    roundUs: maybe(random, 0.15, () => STEP_US),
  };
}

function sideOf(random: Random): Selector {
  return random.chance(0.3) ? who('rest') : selectorOf(random);
}

export function actionOf(random: Random): Action {
  const [chosen, forUs, flag] = [selectorOf(random), lastingUs(random), random.chance(0.5)];
  const writes = random.pick(['lost', 'torn', 'refused', null] as const);
  const worse = {
    extraLatency: maybe(random, 0.5, () => delayOf(random)),
    loss: share(random),
    duplicate: share(random),
  };
  return random.pick<Action>([
    { kind: 'crash', who: chosen, restartAfterUs: forUs, guard: flag },
    { kind: 'restart', who: chosen },
    { kind: 'crashHost', who: chosen, restartAfterUs: forUs },
    { kind: 'restartHost', who: chosen },
    { kind: 'pause', who: chosen, forUs },
    { kind: 'resume', who: chosen },
    { kind: 'leave', who: chosen, guard: flag },
    { kind: 'partition', sides: [chosen, sideOf(random)], oneWay: random.chance(0.3), answers: flag, forUs },
    { kind: 'isolate', who: chosen, answers: flag, forUs },
    { kind: 'degrade', from: chosen, to: sideOf(random), bothWays: flag, ...worse, forUs },
    { kind: 'heal' },
    { kind: 'skew', who: chosen, offsetUs: flag ? 0 : 7_000, driftPpm: random.pick([0, 250_000]), forUs },
    { kind: 'disk', who: chosen, writes, latencyUs: writes === null || flag ? STEP_US : null, forUs },
    { kind: 'join', arguments: {}, count: 1 + random.int(2) },
    { kind: 'scale', group: 'babblers', size: 1 + random.int(7) },
    { kind: 'operation', name: 'query', node: chosen, arguments: {} },
    { kind: 'lose', sequence: random.int(150) },
    { kind: 'skip', sequence: random.int(30) },
    { kind: 'deliver', loss: 1 + random.int(10) },
  ]);
}

function churnOf(random: Random): NonNullable<PlanParts['churn']>[number] {
  const sessions = {
    length: { kind: 'constant', us: 6 * STEP_US + timeUs(random, 8) },
    downtime: delayOf(random),
    crashes: share(random),
    return: random.pick([undefined, true, false]),
    equilibrium: random.chance(0.5),
  } as const;
  const processes = [0, 1].map((first) => ({
    name: `user-${first}`,
    changesUs: [first * 3, 8, 12, 20, 26].map((steps) => steps * STEP_US),
  }));
  const rates = { joinsPerSecond: random.int(5), leavesPerSecond: random.int(5), crashesPerSecond: random.int(5) };
  return {
    ...random.pick([rates, { sessions }, { trace: { file: 'sessions.csv', crashes: share(random), processes } }]),
    ...windowOf(random),
    keep: random.int(4),
    guard: random.chance(0.3),
  };
}

function workloadOf(random: Random): NonNullable<PlanParts['workload']>[number] {
  return {
    operation: 'query',
    arrivals: random.chance(0.5) ? { kind: 'rate', perSecond: 10 } : { kind: 'every', us: 4 * STEP_US },
    perNode: random.chance(0.4),
    issuers: selectorOf(random),
    keys: random.chance(0.5) ? { kind: 'uniform' } : { kind: 'zipf', exponent: random.pick([0.5, 1, 2]) },
    count: maybe(random, 0.3, () => random.int(6)),
    ...windowOf(random),
  };
}

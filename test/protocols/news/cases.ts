// Generates the cases of `guarantees.test.ts`: small news clusters, their users' operations, and faults.

import * as fc from 'fast-check';
import { latency, settingsOrDefaults } from '../../support/protocols/conditions.ts';
import {
  anyCrash,
  applyTo,
  oftenSimultaneous,
  packetLoss,
  partition,
  slowProcess,
  type TimedAction,
  timingFault,
} from '../../support/protocols/faults.ts';
import type { Scenario, Settings } from '../../support/protocols/scenarios.ts';
import { USERS } from './model.ts';

/** Clients have logged in at this second. */
const START_S = 2;
/** Faults have ended at this second. */
export const QUIET_S = 14;

const upTo = <T>(maxLength: number, item: fc.Arbitrary<T>) => fc.noBias(fc.array(item, { maxLength, size: 'max' }));

export const variant = fc.constantFrom('hardened', 'described');

/** Three users, two areas, two agents and two services, with any network and settings. */
export const cluster = fc.record({
  seed: fc.nat(999),
  network: fc.oneof(
    latency(30).map((latency) => ({ latency })),
    fc.constantFrom({ latency: { uniform: ['1ms', '40ms'] } }, { latency: '5ms', bandwidth: '256kbit/s' }),
  ),
  replicas: fc.constantFrom(1, 2),
  options: settingsOrDefaults(
    { compactAfter: 1 },
    { healthAtRequest: true },
    { loginRegisters: true },
    { queueLimit: 5 },
    { retryAfter: '200ms' },
    { healthEvery: '3s', healthTimeout: '800ms', enrolEvery: '1500ms', phase: 'together' },
    { clientTimeout: '2s', gatewayTimeout: '1500ms', databaseTimeout: '700ms' },
    { shipTimeout: '400ms', takeoverAfter: '1500ms' },
  ),
});

type Cluster = typeof cluster extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** The seed, the network and the settings of a cluster. @param settings further settings. */
export function clusterScenario({ seed, network, replicas, options }: Cluster, settings: Settings): Scenario {
  const fixed = { users: USERS.length, areas: ['art', 'sport'], agents: 2, shipEvery: '500ms' };
  return { seed, network, config: { ...fixed, replicas, ...options, ...settings } };
}

// --- Operations ---

/** A kind that is listed twice is drawn twice as often. `unread` is a read of only the unread news. */
export const PUBLISH_AND_READ = ['publish', 'publish', 'read', 'unread'];
export const ON_DATA = [
  ...PUBLISH_AND_READ,
  ...PUBLISH_AND_READ,
  ...PUBLISH_AND_READ,
  ...['deleteNews', 'deleteNews', 'subscribe', 'unsubscribe'],
  ...['addArea', 'deleteArea', 'listAreas', 'listSubscriptions'],
];
const ON_SESSIONS = ['login', 'login', 'logout', 'register'];
export const ALL_KINDS = [...ON_DATA, ...ON_SESSIONS];

interface ScriptLimits {
  readonly kinds: readonly string[];
  readonly maxLength: number;
  /** The possible times from one operation to the next. */
  readonly gapsMs: readonly number[];
}

export function operations({ kinds, maxLength, gapsMs }: ScriptLimits): fc.Arbitrary<TimedAction[]> {
  const step = fc.record({
    gapMs: fc.constantFrom(...gapsMs),
    kind: fc.constantFrom(...kinds),
    // Most operations share a user and an area, so that they conflict.
    node: fc.constantFrom('user1', 'user1', ...USERS),
    area: fc.constantFrom('sport', 'sport', 'sport', 'art'),
  });
  return upTo(maxLength, step).map((steps) => {
    let atMs = START_S * 1000;
    let published = 0;
    return steps.map(({ gapMs, kind, node, area }) => {
      atMs += gapMs;
      if (kind === 'publish') published++;
      const at = `${atMs}ms`;
      if (kind === 'unread') return { at, read: { node, area, unread: true } };
      if (kind === 'publish' || kind === 'deleteNews') return { at, [kind]: { node, area, text: `item${published}` } };
      if (ON_SESSIONS.includes(kind) || kind.startsWith('list')) return { at, [kind]: { node } };
      return { at, [kind]: { node, area } };
    });
  });
}

/** Each user reads an area. These are the last three calls of a run. */
export const finalReads = (atS: number) => [
  { at: `${atS}s`, read: { node: 'user1', area: 'sport', unread: true } },
  { at: `${atS}s`, read: { node: 'user2', area: 'sport' } },
  { at: `${atS}s`, read: { node: 'user3', area: 'art' } },
];

/** Each client sends several requests at once. */
export const burst = fc
  .constantFrom(0, 2, 2)
  .map((count) => USERS.flatMap((node) => Array<TimedAction>(count).fill({ at: '5001ms', listAreas: { node } })));

// --- Faults ---

const FULL_DISK = { disk: { writes: 'refused' } };
const STORAGE = ['database', 'standby', 'arbiter'];
const STATELESS = ['agent1', 'agent2', 'commission1', 'commission2', 'commission1-1', 'commission2-1'];

/** A cluster with or without a standby, and up to 12 operations that overlap each other and faults that end. */
export function clusterUnderFaults(kinds: readonly string[]) {
  const outages = storageOutages({ count: 5, everyS: 2, forS: 4 });
  return fc.constantFrom(false, true, true).chain((standby) =>
    fc.record({
      standby: fc.constant(standby),
      cluster,
      script: operations({ kinds, maxLength: 12, gapsMs: [1000, 0, 20, 1500] }),
      faults: standby ? fc.oneof(transientFaults(STORAGE), outages) : transientFaults(['database']),
    }),
  );
}

/** Any faults that end, except a disk that loses or tears writes. Half of them hit the storage. */
function transientFaults(storage: readonly string[]): fc.Arbitrary<TimedAction[]> {
  const second = fc.integer({ min: START_S, max: QUIET_S - 5 });
  const faultsOf = (servers: readonly string[]) => {
    const phase = { members: [], servers, fromS: START_S, endS: QUIET_S };
    const kind = fc.constantFrom(
      { disk: { writes: 'refused', for: '5s' } },
      { disk: { latency: '300ms', for: '4s' } },
      { isolate: { for: '4s' } },
      ...['saving', 'saved', 'sent result'].map((when) => ({ crash: { when, within: '4s', restart: 'after 100ms' } })),
    );
    const aimed = fc
      .tuple(second, kind, fc.constantFrom(...servers))
      .map(([atS, fault, name]) => ({ at: `${atS}s`, ...applyTo(name, fault) }));
    const general = [anyCrash(phase), slowProcess(phase), packetLoss(phase), partition(phase), timingFault(phase)];
    return fc.oneof(...general, { arbitrary: aimed, weight: 4 });
  };
  const scaling = fc
    .tuple(second, fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 }))
    .map(([atS, service, size]) => ({ at: `${atS}s`, scale: { [`commission${service}`]: size } }));
  const all = fc
    .tuple(upTo(4, faultsOf([...storage, 'user1'])), upTo(3, faultsOf([...storage, ...STATELESS])), upTo(1, scaling))
    .map((lists) => lists.flat());
  return oftenSimultaneous(all);
}

/** Outages of the databases and the arbiter, each long enough for a failover. They may overlap. */
export function storageOutages({ count, everyS, forS }: Record<'count' | 'everyS' | 'forS', number>) {
  const kind = fc.constantFrom({ crash: {} }, { crash: {} }, { isolate: {} }, { pause: {} }, FULL_DISK);
  const outage = fc.tuple(kind, fc.constantFrom(...STORAGE)).map(([fault, name]) => applyTo(name, fault, `${forS}s`));
  return fc
    .noBias(fc.array(outage, { minLength: count, maxLength: count }))
    .map((outages) => outages.map((outage, i) => ({ at: `${START_S + i * everyS}s`, ...outage })));
}

/** The database restarts just before some full seconds. */
export const quickRestarts = upTo(
  3,
  fc
    .integer({ min: START_S, max: 20 })
    .map((atS) => ({ at: `${atS}.98s`, crash: { nodes: 'database', restart: 'after 1ms' } })),
);

/** One server fails for good. */
export const permanentFault = fc
  .tuple(
    fc.oneof(fc.constant('database'), fc.constantFrom(...STORAGE), fc.constantFrom(...STATELESS)),
    fc.integer({ min: START_S * 1000, max: 5000 }),
    fc.constantFrom(
      [{ crash: {} }],
      [{ crashHost: {} }],
      [{ isolate: {} }],
      [{ pause: {} }],
      [FULL_DISK],
      [FULL_DISK, { crash: { restart: 'after 100ms' } }],
    ),
  )
  .map(([name, atMs, faults]) => faults.map((fault) => ({ at: `${atMs}ms`, ...applyTo(name, fault) })));

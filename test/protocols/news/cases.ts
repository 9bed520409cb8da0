// Generates small news clusters, their users' operations, and faults.

import fc from 'fast-check';
import { latency, settingsOrDefaults } from '../../support/protocols/conditions.ts';
import {
  anyCrash,
  oftenSimultaneous,
  packetLoss,
  partition,
  slowProcess,
  timingFault,
} from '../../support/protocols/faults.ts';
import { USERS } from './model.ts';

/** Clients have logged in at this second. */
export const START_S = 2;
/** Faults have ended at this second. */
export const QUIET_S = 14;

export const list = (entries: readonly string[]) => `[${entries.join(', ')}]`;
export const upTo = <T>(maxLength: number, item: fc.Arbitrary<T>) =>
  fc.noBias(fc.array(item, { maxLength, size: 'max' }));

export const cluster = fc.record({
  seed: fc.nat(999),
  network: fc.oneof(
    latency(30).map((value) => `{ latency: ${value} }`),
    fc.constantFrom('{ latency: { uniform: [1ms, 40ms] } }', '{ latency: 5ms, bandwidth: 256kbit/s }'),
  ),
  replicas: fc.constantFrom(1, 2),
  settings: settingsOrDefaults(
    ...['compactAfter: 1', 'healthAtRequest: true', 'loginRegisters: true', 'queueLimit: 5', 'retryAfter: 200ms'],
    'healthEvery: 3s, healthTimeout: 800ms, enrolEvery: 1500ms, phase: random',
    'clientTimeout: 2s, gatewayTimeout: 1500ms, databaseTimeout: 700ms',
    'shipTimeout: 400ms, takeoverAfter: 1500ms',
  ),
});

type Cluster = typeof cluster extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** Two agents and two services. @param config further settings. */
export function formatCluster({ seed, network, replicas, settings }: Cluster, config: string) {
  return `seed: ${seed}, network: ${network},
    config: { users: ${USERS.length}, areas: [art, sport], agents: 2, shipEvery: 500ms, replicas: ${replicas},
      ${[...settings, config]} }`;
}

// --- Operations ---

/** A kind that is listed twice is drawn twice as often. */
export const PUBLISH_AND_READ = ['publish', 'publish', 'read', 'unread'];
export const ON_DATA = [
  ...PUBLISH_AND_READ,
  ...PUBLISH_AND_READ,
  ...PUBLISH_AND_READ,
  ...[
    'deleteNews',
    'deleteNews',
    'subscribe',
    'unsubscribe',
    'addArea',
    'deleteArea',
    'listAreas',
    'listSubscriptions',
  ],
];
export const ON_SESSIONS = ['login', 'login', 'logout', 'register'];

/** @param gapsMs the possible times from one operation to the next. */
export function operations(maxLength: number, kinds: readonly string[], gapsMs: readonly number[]) {
  const step = fc.record({
    gapMs: fc.constantFrom(...gapsMs),
    kind: fc.constantFrom(...kinds),
    // Most operations share a user and an area, so that they conflict.
    user: fc.constantFrom('user1', 'user1', ...USERS),
    area: fc.constantFrom('sport', 'sport', 'sport', 'art'),
  });
  return upTo(maxLength, step).map((steps) => {
    let atMs = START_S * 1000;
    let published = 0;
    return steps.map(({ gapMs, kind, user, area }) => {
      atMs += gapMs;
      if (kind === 'publish') published++;
      const fields = [`node: ${user}`];
      if (!ON_SESSIONS.includes(kind) && !kind.startsWith('list')) fields.push(`area: ${area}`);
      if (kind === 'publish' || kind === 'deleteNews') fields.push(`text: item${published}`);
      if (kind === 'unread') fields.push('unread: true');
      return `{ at: ${atMs}ms, ${kind === 'unread' ? 'read' : kind}: { ${fields.join(', ')} } }`;
    });
  });
}

/** Each user reads an area. These are the last three calls of a run. */
export const finalReads = (atS: number) => [
  `{ at: ${atS}s, read: { node: user1, area: sport, unread: true } }`,
  `{ at: ${atS}s, read: { node: user2, area: sport } }`,
  `{ at: ${atS}s, read: { node: user3, area: art } }`,
];

/** Each client sends several requests at once. */
export const burst = fc
  .constantFrom(0, 2, 2)
  .map((count) => USERS.flatMap((user) => Array<string>(count).fill(`{ at: 5001ms, listAreas: { node: ${user} } }`)));

// --- Faults ---

export const STORAGE = ['database', 'standby', 'arbiter'];
export const STATELESS = ['agent1', 'agent2', 'commission1', 'commission2', 'commission1-1', 'commission2-1'];

/** Any faults that end, except a disk that loses or tears writes. Half of them hit the storage. */
export function transientFaults(hasStandby: boolean) {
  const storage = hasStandby ? STORAGE : ['database'];
  const second = fc.integer({ min: START_S, max: QUIET_S - 5 });
  const faultsOf = (servers: readonly string[]) => {
    const phase = { members: [], servers, fromS: START_S, endS: QUIET_S };
    const other = fc.constantFrom(
      'disk: { writes: refused, for: 5s',
      'disk: { latency: 300ms, for: 4s',
      'isolate: { for: 4s',
      ...['saving', 'saved', 'sent result'].map((when) => `crash: { when: ${when}, within: 4s, restart: after 100ms`),
    );
    const arbitrary = fc
      .tuple(second, other, fc.constantFrom(...servers))
      .map(([atS, head, name]) => `{ at: ${atS}s, ${head}, nodes: ${name} } }`);
    return fc.oneof(anyCrash(phase), slowProcess(phase), packetLoss(phase), partition(phase), timingFault(phase), {
      arbitrary,
      weight: 4,
    });
  };
  const scaling = fc
    .tuple(second, fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 }))
    .map(([atS, service, size]) => `{ at: ${atS}s, scale: { commission${service}: ${size} } }`);
  const all = fc
    .tuple(upTo(4, faultsOf([...storage, 'user1'])), upTo(3, faultsOf([...storage, ...STATELESS])), upTo(1, scaling))
    .map((lists) => lists.flat());
  return oftenSimultaneous(all);
}

/** Outages of the databases and the arbiter, each long enough for a failover. They may overlap. */
export function storageOutages(count: number, everyS: number, forS: number) {
  const kind = fc.constantFrom(
    'crash: { restart: after',
    'crash: { restart: after',
    'isolate: { for:',
    'pause: { for:',
    'disk: { writes: refused, for:',
  );
  const outages = fc.array(fc.tuple(kind, fc.constantFrom(...STORAGE)), { minLength: count, maxLength: count });
  return fc
    .noBias(outages)
    .map((drawn) =>
      drawn.map(([head, name], i) => `{ at: ${START_S + i * everyS}s, ${head} ${forS}s, nodes: ${name} } }`),
    );
}

/** The database restarts just before some full seconds. */
export const quickRestarts = upTo(
  3,
  fc
    .integer({ min: START_S, max: 20 })
    .map((atS) => `{ at: ${atS}.98s, crash: { nodes: database, restart: after 1ms } }`),
);

/** One server fails for good. */
export const permanentFault = fc
  .tuple(
    fc.oneof(fc.constant('database'), fc.constantFrom(...STORAGE), fc.constantFrom(...STATELESS)),
    fc.integer({ min: START_S * 1000, max: 5000 }),
    fc.constantFrom(
      ['crash: {'],
      ['crashHost: {'],
      ['isolate: {'],
      ['pause: {'],
      ['disk: { writes: refused,'],
      ['disk: { writes: refused,', 'crash: { restart: after 100ms,'],
    ),
  )
  .map(([name, atMs, heads]) => heads.map((head) => `{ at: ${atMs}ms, ${head} nodes: ${name} } }`));

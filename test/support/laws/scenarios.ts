/**
 * Small random scenarios of the five systems, for laws that need no oracle: two runs must agree.
 * A seed gives one scenario, and five seeds in a row give one of each system. Faults begin between
 * 20s and 50s, and the run lasts 90s.
 */
import { Stream } from '../../../sim/random/stream.ts';
import { seedOf } from '../../../sim/random/streams.ts';

export type Entry = Readonly<Record<string, unknown>>;
/** A selector, as a scenario writes it. */
type Who = string | readonly string[];
/** The name of an operation, alone or with its arguments. */
export type Operation = string | readonly [string, Entry];

export interface Draw {
  /** A whole number from `low` to `high`, both included. */
  int(low: number, high: number): number;
  pick<T>(list: readonly T[]): T;
  chance(share: number): boolean;
}

export function createDraw(label: string | number): Draw {
  const stream = new Stream(seedOf(String(label), 'laws'));
  return {
    int: (low, high) => low + stream.int(high - low + 1),
    pick: (list) => stream.pick(list),
    chance: (share) => stream.double() < share,
  };
}

/** The set-up of one system, and the names that a scenario of it can use. */
export interface SystemCase {
  readonly variant: string;
  readonly nodes: number;
  readonly config: Entry;
  readonly clients: readonly Who[];
  readonly servers: readonly Who[];
  /** Servers with some of their clients, as one side of a partition. */
  readonly sites?: readonly Who[];
  readonly reads: readonly Operation[];
  readonly writes: readonly Operation[];
  /** Two of its properties. */
  readonly properties: readonly [string, string];
  /** Other valid values for some keys of `config`. */
  readonly others: Entry;
}

const SYSTEMS = {
  chord: (r) => ({
    variant: r.pick(['correct', 'correct', 'paper']),
    nodes: r.int(6, 9),
    config: {
      idBits: 12,
      successors: 3,
      stabilize: '2s',
      fixFingers: '1s',
      routing: r.pick(['iterative', 'iterative', 'recursive']),
      files: { perPeer: r.int(1, 2) },
    },
    clients: ['n1', 'n2', 'any', ['n0', 'n3'], 'any 2'],
    servers: [],
    reads: ['lookup', 'download'],
    writes: ['upload'],
    properties: ['ideal ring', 'keys in place'],
    others: { successors: 1, stabilize: '10s', idBits: 16, virtualNodes: 2 },
  }),
  supernode: (r) => ({
    variant: 'hardened',
    nodes: r.int(4, 8),
    config: { supernodes: r.int(2, 3), copiesPerFile: r.int(1, 2), filesPerNode: 2 },
    clients: ['node-1', 'node-2', 'any 2 of node', ['node-1', 'node-3'], 'node'],
    servers: ['supernode-1', 'supernode-2', 'any 1 of supernode', 'supernode'],
    sites: [['supernode-1', 'node-1']],
    reads: ['find', 'find', 'findMany', 'search'],
    writes: ['addResource', 'removeResource'],
    properties: ['indexes accurate', 'every live node registered'],
    others: { healthEvery: '2s', strikes: 1, searchTimeout: '3s' },
  }),
  superpeer: (r) => ({
    variant: 'hardened',
    nodes: r.int(4, 8),
    config: {
      copiesPerFile: r.int(1, 2),
      numFiles: 2,
      ...r.pick([
        { superpeers: 2 },
        { superpeers: 3 },
        { superpeers: 3, balancer: false },
        { superpeers: 4, redundancy: 2 },
        { superpeers: 4, topology: 'ring', ttl: 3 },
      ]),
    },
    clients: ['peer-1', 'peer-2', 'any 2 of peer', ['peer-1', 'peer-3'], 'peer'],
    servers: ['superpeer-1', 'superpeer-2', 'any 1 of superpeer', 'superpeer'],
    sites: [['superpeer-1', 'peer-1']],
    reads: ['search', 'search', 'download'],
    writes: ['addResource', 'upload'],
    properties: ['indexes accurate', 'every live peer registered'],
    others: { keepAliveEvery: '9s', ttl: 2, searchDeadline: '5s' },
  }),
  news: (r) => ({
    variant: 'hardened',
    nodes: r.int(3, 5),
    config: { agents: r.int(1, 2), replicas: r.int(1, 2), standby: r.chance(0.4), readLimit: 5 },
    clients: ['user1', 'user2', 'any 2 of client', 'client'],
    servers: ['database', 'database', 'agent1', 'commission1', 'commission1-1', 'busiest', 'primary'],
    sites: [['agent1', 'user1']],
    reads: ['read', 'read', 'listAreas'],
    writes: ['publish'],
    properties: ['every area is served', 'routes up to date'],
    others: { healthEvery: '2s', clientTimeout: '9s', retryAfter: '2s' },
  }),
  gossip(r) {
    const strategy = r.pick(['described', 'push', 'pull', 'push-pull', 'push-pull', 'rumor', 'none']);
    const sums = r.chance(0.25);
    return {
      variant: 'hardened',
      nodes: r.int(4, 7),
      config: {
        strategy,
        t1: '10s',
        t2: '1s',
        copiesPerFile: 1,
        ...(strategy === 'described' && { t3: '1s' }),
        ...(strategy === 'rumor' && { rumor: { k: 4, direction: r.pick(['push', 'push-pull']) } }),
        ...(strategy !== 'none' && r.chance(0.25) && { topology: 'ring' }),
        ...(r.chance(0.5) && { suspicion: '30s', expiry: '40s', maxAge: '40s' }),
        ...(sums && { pushSum: { every: '1s' } }),
      },
      clients: ['n1', 'n2', 'any', ['n0', 'n3'], 'any 2'],
      servers: [],
      reads:
        strategy === 'none'
          ? [sums ? 'estimate' : ['filesOf', { quorum: 3 }]]
          : ['whoHas', 'filesOf', 'whoIsThere', ...(sums ? ['estimate'] : [])],
      writes: strategy === 'none' ? [['publish', { quorum: 3 }]] : ['addFile', 'removeFile'],
      properties: ['all up to date', 'no false suspicion'],
      others: { t1: '5s', t2: '3s', fanout: 2 },
    };
  },
} satisfies Readonly<Record<string, (r: Draw) => SystemCase>>;

type DrawEntry = (r: Draw, who: Who, span: string, system: SystemCase) => Entry;

/** The faults that end by themselves. */
const PASSING = {
  restart: (_, who, span) => ({ crash: { nodes: who, restart: `after ${span}` } }),
  reboot: (_, who, span) => ({ crashHost: { nodes: who, restart: `after ${span}` } }),
  aimed: (r, who, span) => ({
    crash: { nodes: who, when: r.pick(['sent', 'received']), within: '5s', restart: `after ${span}` },
  }),
  pause: (_, who, span) => ({ pause: { nodes: who, for: span } }),
  partition: (_, who, span) => ({ partition: { between: [who, 'rest'], for: span } }),
  oneWay: (r, who, span) => ({
    partition: { between: r.chance(0.5) ? [who, 'rest'] : ['rest', who], for: span, 'one-way': true },
  }),
  unreachable: (_, who, span) => ({ partition: { between: [who, 'rest'], for: span, answers: 'unreachable' } }),
  site: (r, _who, span, { sites = ['any 50%'] }) => ({ partition: { between: [r.pick(sites), 'rest'], for: span } }),
  link: (_, _who, span, { servers }) => ({
    partition: { between: servers.length > 0 ? [servers[0], '4-5'] : ['n0', 'n2'], for: span },
  }),
  isolate: (_, who, span) => ({ isolate: { nodes: who, for: span } }),
  slow: (r, who, span) => ({ degrade: { nodes: who, latency: r.pick(['20ms', '300ms', '2s']), for: span } }),
  lossy: (_, who, span) => ({ degrade: { nodes: who, loss: '30%', for: span } }),
  echo: (_, _who, span) => ({ degrade: { duplicate: '30%', for: span } }),
  narrow: (_, who, span) => ({ degrade: { nodes: who, bandwidth: '10Mbit/s', for: span } }),
  skew: (r, who, span) => ({ skew: { nodes: who, by: r.pick(['30ms', '-2s', '20s']), for: span } }),
  disk: (r, who, span) => ({
    disk: { nodes: who, ...r.pick([{ writes: 'refused' }, { latency: '200ms' }, { latency: '3s' }]), for: span },
  }),
  message: (r) =>
    r.pick([{ delayMessage: { by: '3s' } }, { duplicateMessage: { by: '3s' } }, { dropMessage: { within: '5s' } }]),
} satisfies Readonly<Record<string, DrawEntry>>;

const LASTING = {
  crash: (_, who) => ({ crash: who }),
  crashHost: (_, who) => ({ crashHost: who }),
  leave: (_, who) => ({ leave: who }),
  join: (r) => ({ join: r.int(1, 3) }),
  split: (_, who) => ({ partition: [who, 'rest'] }),
} satisfies Readonly<Record<string, DrawEntry>>;

const FAULTS: Readonly<Record<FaultKind, DrawEntry>> = { ...PASSING, ...LASTING };

export type FaultKind = keyof typeof PASSING | keyof typeof LASTING;

/** The most common faults occur more than once. */
const KINDS = [...Object.keys(FAULTS), 'partition', 'partition', 'crash', 'join'] as readonly FaultKind[];
const STOPPING: readonly FaultKind[] = ['restart', 'reboot', 'aimed', 'crash', 'crashHost', 'leave'];

export interface DrawnFault {
  readonly kind: FaultKind;
  /** The entry of `faults`, without its time. */
  readonly entry: Entry;
  /** Whether it ends by itself. */
  readonly ends: boolean;
  /** Whether a client comes or goes. */
  readonly changesClients: boolean;
}

export function drawFault(r: Draw, system: SystemCase, kind = r.pick(KINDS)): DrawnFault {
  const isAtServer = system.servers.length > 0 && r.chance(0.6);
  const who = r.pick(isAtServer ? system.servers : system.clients);
  const entry = FAULTS[kind](r, who, r.pick(['100ms', '3s', '15s', '30s', '30s']), system);
  const changesClients = kind === 'join' || (STOPPING.includes(kind) && !isAtServer);
  return { kind, entry, ends: kind in PASSING, changesClients };
}

export function drawChurn(r: Draw): Entry {
  return r.pick([
    { joins: '6/min', crashes: '3/min' },
    { joins: '4/min', leaves: '4/min' },
    { sessions: { length: { exponential: '1m' }, downtime: '5s', crashes: '50%' } },
  ]);
}

/** An entry of `workload` or `script`. */
export function loadOf(operation: Operation, timing: Entry): Entry {
  const [name, args] = typeof operation === 'string' ? [operation, {}] : operation;
  return { [name]: { ...args, ...timing } };
}

/** An object with the keys of a scenario file. */
export interface LawScenario extends Entry {
  readonly system: string;
  readonly seed: number;
  readonly nodes: number;
  readonly config: Entry;
  readonly network: Entry;
  readonly workload: readonly Entry[];
  readonly faults: readonly Entry[];
  readonly churn: readonly Entry[];
}

export interface LawCase {
  readonly seed: number;
  readonly scenario: LawScenario;
  readonly system: SystemCase;
  /** The first entries of the scenario's `faults`: those with a time. */
  readonly faults: readonly (DrawnFault & { readonly at: string })[];
  /** The operation of the scenario's first workload. */
  readonly read: Operation;
  /** Whether it has neither churn nor a repeated fault. */
  readonly isSteady: boolean;
}

const NETWORKS: readonly Entry[] = [
  { latency: '20ms' },
  { latency: '20ms' },
  { latency: { uniform: ['10ms', '50ms'] } },
  { latency: '20ms', loss: '1%' },
];
const TIMINGS: readonly Entry[] = [
  { every: '500ms' },
  { every: '500ms' },
  { rate: '2/s' },
  { every: '2s', per: 'node' },
  { clients: 2, think: '1s' },
];

/** @param round gives further scenarios of the same system for a seed. */
export function drawCase(seed: number, round = 0): LawCase {
  const r = createDraw(`${seed}/${round}`);
  const [name, drawSystem] = Object.entries(SYSTEMS)[seed % 5];
  const system: SystemCase = drawSystem(r);
  const faults = Array.from({ length: r.pick([1, 1, 2, 2, 3]) }, (_, index) => ({
    ...drawFault(r, system),
    at: `${20 + 10 * index + r.int(0, 9)}s`,
  }));
  const repeated = r.chance(0.15) ? [drawRepeatedFault(r, system)] : [];
  const churn = r.chance(0.25) ? [{ ...drawChurn(r), ...(r.chance(0.5) && { until: '50s' }) }] : [];
  const read = r.pick(system.reads);
  const writes = r.chance(0.4) ? [loadOf(r.pick(system.writes), { rate: '12/min', from: '10s' })] : [];
  const scenario = {
    system: name,
    variant: system.variant,
    seed,
    duration: '90s',
    nodes: system.nodes,
    config: system.config,
    network: r.pick(NETWORKS),
    workload: [loadOf(read, { ...r.pick(TIMINGS), from: '10s' }), ...writes],
    faults: [...faults.map(({ at, entry }) => ({ at, ...entry })), ...repeated],
    churn,
  };
  return { seed, scenario, system, faults, read, isSteady: repeated.length + churn.length === 0 };
}

function drawRepeatedFault(r: Draw, system: SystemCase): Entry {
  const { entry } = drawFault(r, system, r.pick(['pause', 'restart'] as const));
  return { ...r.pick([{ rate: '6/min' }, { every: '12s' }]), from: '15s', until: '50s', ...entry };
}

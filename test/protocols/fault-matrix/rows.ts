// The rows of the fault matrix: each kind of fault, and each feature of the network. The name of a
// row begins with its key in a scenario.

import { SECOND, type Simulation } from '../../../sim/index.ts';

/** One row, applied to a member and perhaps to other processes. */
export interface Hit {
  readonly row: string;
  readonly member: string;
  readonly servers: readonly string[];
  readonly fromS: number;
  readonly untilS: number;
}

/** Whom a fault hits and when, with what the column knows of the system. */
export interface Target {
  readonly nodes: readonly string[];
  /** One of them that may also leave for good, and has a disk. */
  readonly member: string;
  readonly members: readonly string[];
  /** A group for `scale`, with a larger size. */
  readonly grown: Readonly<Record<string, number>> | null;
  /** A client operation at `member` that writes to a disk. */
  readonly write: object;
  readonly fromS: number;
  readonly untilS: number;
}

export interface Row {
  /** Entries of the scenario's `faults`; they must all have an effect. */
  faults?(target: Target): readonly object[];
  script?(target: Target): readonly object[];
  /** Part of the scenario's `network`, for the whole run; the run must differ because of it. */
  network?(target: Target): object;
  data?: Readonly<Record<string, string>>;
  /** For a fault that names an event: its action, chosen at `fromS`. */
  choose?(simulation: Simulation, nextClientEvent: () => number): { readonly kind: string };
  /** More evidence that the row had an effect. */
  fired?(simulation: Simulation, hit: Hit): boolean;
  /** It loses packets until the end, so a late operation may still fail. */
  readonly isLossy?: true;
  /** A disk that lies: together with a second fault, any damage is possible. */
  readonly lies?: true;
  /** It decides all delays, so a scenario cannot have two such rows. */
  readonly setsDelays?: true;
}

const at = (seconds: number, entry: object) => ({ at: `${seconds}s`, ...entry });

/** A fault with `for`. */
function lasting(kind: string, args: (target: Target) => object): Row {
  return {
    faults: (target) => [at(target.fromS, { [kind]: { ...args(target), for: `${target.untilS - target.fromS}s` } })],
  };
}

/** A fault with `restart`. */
function restarting(kind: string): Row {
  return {
    faults: ({ nodes, fromS, untilS }) => [at(fromS, { [kind]: { nodes, restart: `after ${untilS - fromS}s` } })],
  };
}

/** A fault, and another one that ends it. */
function endedBy(kind: string, end: (target: Target) => object): Row {
  return { faults: (target) => [at(target.fromS, { [kind]: target.nodes }), at(target.untilS, end(target))] };
}

/** A bad disk, a write, and a crash `crashAfterS` later: only a restart shows what is on the disk. */
function badDisk(fault: object, crashAfterS: number, fired?: Row['fired']): Row {
  return {
    fired,
    ...lasting('disk', ({ nodes }) => ({ nodes, ...fault })),
    script: ({ nodes, write, fromS }) => [
      at(fromS + 0.5, write),
      at(fromS + 0.5 + crashAfterS, { crash: { nodes, restart: 'after 500ms' } }),
    ],
  };
}

/** A write makes sure that the moment comes. */
function aimedCrash(when: string): Row {
  return {
    faults: ({ nodes, fromS, untilS }) => [
      at(fromS, { crash: { nodes, when, within: `${untilS - fromS}s`, restart: 'after 5ms' } }),
    ],
    script: ({ write, fromS }) => [at(fromS + 0.5, write)],
  };
}

function aimedAtMessages(kind: string, more: object = { by: '1.5s' }): Row {
  return {
    faults: ({ fromS, untilS }) => [
      { rate: '2/s', from: `${fromS}s`, until: `${untilS}s`, [kind]: { ...more, within: '500ms' } },
    ],
  };
}

const partition = (more: object) => lasting('partition', ({ nodes }) => ({ between: [nodes, 'rest'], ...more }));
const isWriteUnconfirmed = ({ history }: Simulation, { fromS }: Hit) =>
  /failed|aborted/.test(history.find(({ startUs }) => startUs === (fromS + 0.5) * SECOND)?.judgement?.verdict ?? '');
/** In the news service the standby takes over, so a refused write succeeds as a retry, before the crash. */
const isWriteRefused = (simulation: Simulation, hit: Hit) =>
  isWriteUnconfirmed(simulation, hit) ||
  simulation.history.some(({ outcome, endUs }) => outcome?.retries > 0 && endUs < (hit.fromS + 2.5) * SECOND);
const hasLosses = ({ counters }: Simulation) => counters.droppedBy.lost + counters.retransmitted > 0;

export const FAULT_ROWS: Readonly<Record<string, Row>> = {
  crash: restarting('crash'),
  'crash for good': { faults: ({ member, fromS }) => [at(fromS, { crash: member })] },
  'crash while it saves': aimedCrash('saving'),
  'crash after it has saved': aimedCrash('saved'),
  'crash after it has sent': aimedCrash('sent'),
  'crash after it has received': aimedCrash('received'),
  restart: endedBy('crash', ({ nodes }) => ({ restart: nodes })),
  crashHost: restarting('crashHost'),
  restartHost: endedBy('crashHost', ({ nodes }) => ({ restartHost: nodes })),
  pause: lasting('pause', ({ nodes }) => ({ nodes })),
  resume: endedBy('pause', ({ nodes }) => ({ resume: nodes })),
  partition: partition({}),
  'partition in one direction': partition({ 'one-way': true }),
  'partition with errors': partition({ answers: 'unreachable' }),
  isolate: lasting('isolate', ({ nodes }) => ({ nodes })),
  heal: endedBy('isolate', () => ({ heal: 'all' })),
  degrade: lasting('degrade', ({ nodes }) => ({
    nodes,
    latency: { uniform: [0, '600ms'] },
    loss: 0.2,
    duplicate: 0.2,
  })),
  delayMessage: aimedAtMessages('delayMessage'),
  dropMessage: aimedAtMessages('dropMessage', {}),
  duplicateMessage: aimedAtMessages('duplicateMessage'),
  'skew forwards': lasting('skew', ({ nodes }) => ({ nodes, by: '20s' })),
  'skew backwards': lasting('skew', ({ nodes }) => ({ nodes, by: '-20s' })),
  'skew by drift': lasting('skew', ({ nodes }) => ({ nodes, drift: -100_000 })),
  'disk that is full': badDisk({ writes: 'refused' }, 2, isWriteRefused),
  'disk that is slow': badDisk({ latency: '400ms' }, 0.3, isWriteUnconfirmed),
  'disk that loses writes': { ...badDisk({ writes: 'lost' }, 2), lies: true },
  'disk that tears writes': { ...badDisk({ writes: 'torn' }, 2), lies: true },
  join: { faults: ({ fromS }) => [at(fromS, { join: 2 })] },
  leave: { faults: ({ member, fromS }) => [at(fromS, { leave: member })] },
  scale: { faults: ({ grown, fromS }) => [at(fromS, { scale: grown })] },
  lose: {
    choose(simulation) {
      while (simulation.world.inFlight().length === 0) simulation.step();
      return { kind: 'lose', sequence: simulation.world.inFlight()[0].sequence };
    },
    fired: ({ counters }) => counters.droppedBy.removed === 1,
  },
  deliver: {
    ...lasting('degrade', () => ({ loss: 0.1 })),
    choose: () => ({ kind: 'deliver', loss: 3 }),
  },
  skip: { choose: (_, nextClientEvent) => ({ kind: 'skip', sequence: nextClientEvent() }) },
};

export const NETWORK_ROWS: Readonly<Record<string, Row>> = {
  latency: { network: () => ({ latency: { lognormal: { median: '30ms', sigma: 0.5 } } }), setsDelays: true },
  plane: { network: () => ({ plane: { side: '50ms' } }), setsDelays: true },
  matrix: {
    network: () => ({ matrix: { file: 'delays.txt' } }),
    data: { 'delays.txt': '0 20 60 10\n25 0 40 30\n55 45 0 50\n15 35 50 0\n' },
    setsDelays: true,
  },
  regions: {
    network: ({ nodes }) => ({
      latency: undefined,
      regions: {
        names: ['near', 'far'],
        placement: { far: nodes },
        latency: [
          ['5ms', '60ms'],
          ['60ms', '5ms'],
        ],
      },
    }),
    setsDelays: true,
  },
  rounds: { network: () => ({ latency: undefined, rounds: '50ms' }), setsDelays: true },
  links: { network: ({ nodes }) => ({ links: [{ from: nodes, latency: '80ms' }] }) },
  local: { network: () => ({ local: '5ms' }) },
  loss: { network: () => ({ loss: 0.02 }), fired: hasLosses, isLossy: true },
  bursts: { network: () => ({ bursts: { loss: 0.02, length: 3 } }), fired: hasLosses, isLossy: true },
  calm: { network: () => ({ loss: 0.02, calm: '30s' }), fired: hasLosses, isLossy: true },
  duplicate: { network: () => ({ duplicate: 0.3 }), fired: ({ counters }) => counters.duplicated > 0 },
  requests: { network: () => ({ requests: { transport: 'udp' } }) },
  bandwidth: { network: () => ({ bandwidth: '2Mbit/s' }) },
  access: { network: () => ({ access: { up: '2Mbit/s', down: '8Mbit/s' } }) },
  transfers: { network: () => ({ transfers: 'queued', bandwidth: '2Mbit/s' }) },
  nat: { network: ({ members }) => ({ nat: { nodes: members, share: 1, timeout: '3s' } }) },
};

export const ROWS = { ...FAULT_ROWS, ...NETWORK_ROWS };

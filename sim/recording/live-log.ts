/** The log of a live network in a recording, and the plan that follows it. */
import { z } from 'zod';
import { FORMATS } from '../base/formats.ts';
import { CLIENT_ACTIONS, type LiveEntry, type LiveLog } from '../scenario/live-log.ts';
import type { NetworkPlan, Plan } from '../scenario/plan.ts';
import { QUIET_NETWORK } from '../scenario/planning/defaults.ts';
import { pack, zFormat, zPacked } from './packed.ts';

const NO_DELAY = { kind: 'constant', us: 0 } as const;

/** The real network decides when and whether a message arrives, so the simulated one does nothing. */
const PASSIVE_NETWORK: NetworkPlan = {
  ...QUIET_NETWORK,
  latency: NO_DELAY,
  localLatency: NO_DELAY,
  requests: { ...QUIET_NETWORK.requests, transport: 'udp' },
};

/** The plan of a run that follows this log. A log that outlasts the scenario makes the run longer. */
export function withLiveLog(plan: Plan, live: LiveLog): Plan {
  const { durationUs } = plan;
  return {
    ...plan,
    network: PASSIVE_NETWORK,
    live,
    get durationUs() {
      if (live.isOver) return Math.max(durationUs, live.untilUs);
      return (Math.floor(live.untilUs / durationUs) + 1) * durationUs;
    },
  };
}

const count = z.int().min(0);
const kinded = z.looseObject({ kind: z.string() });
const sent = { from: count, message: kinded };

const FAILURES = ['refused', 'timeout', 'unreachable', 'reset'] as const;

const input = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('datagram'), ...sent, group: z.string().nullable() }),
  z.object({ kind: z.literal('request'), ...sent, id: count }),
  z.object({ kind: z.literal('reply'), ...sent }),
  z.object({ kind: z.literal('failure'), to: z.int(), reason: z.enum(FAILURES) }),
  z.object({ kind: z.literal('disconnect'), peer: z.int(), reason: z.enum([...FAILURES, 'closed']) }),
  z.object({ kind: z.literal('timer'), timer: kinded }),
  z.object({ kind: z.literal('operation'), id: z.int(), operation: kinded }),
  z.object({ kind: z.literal('leave') }),
]);

const atProcess = { us: count, process: count };
const step = {
  ...atProcess,
  clockUs: count,
  behaviour: z.int().optional(),
  effects: z.int().optional(),
  hash: z.int().optional(),
};

const entry = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('input'), ...step, input, timerId: z.number().optional(), request: count.optional() }),
  z.object({ kind: z.literal('start'), ...step, seed: count }),
  z.object({ kind: z.literal('scenario'), us: count }),
  z.object({ kind: z.literal('invoke'), ...atProcess, name: z.string(), operation: kinded }),
  z.object({ kind: z.literal('action'), ...atProcess, action: z.enum(CLIENT_ACTIONS), via: z.string().optional() }),
  z.object({ kind: z.literal('stop'), ...atProcess, how: z.enum(['down', 'gone', 'killed']) }),
]);

/**
 * Returns the entries themselves: the schema would drop fields that a migration reads.
 * @param afterUs the time of the entry before them. @throws if they are malformed or out of order.
 */
export function parseEntries(value: unknown, afterUs = -1): readonly LiveEntry[] {
  const times = z
    .array(entry)
    .parse(value)
    .map(({ us }) => us);
  if (times.some((us, index) => us <= (times[index - 1] ?? afterUs))) throw new RangeError('out of order');
  return value as LiveEntry[];
}

export const zLiveEntries = zPacked('a log', parseEntries);

/** Drops the hash that covers private data, if the step has another one. */
export function toStoredEntry(entry: LiveEntry): object {
  return 'behaviour' in entry ? { ...entry, effects: undefined } : entry;
}

export function serializeLiveLog(entries: readonly LiveEntry[]): object {
  return { format: FORMATS['live log'], log: pack(entries.map(toStoredEntry)) };
}

/** Format 1 is the packed text alone. */
export const zLiveLog = z
  .preprocess(
    (found) => (typeof found === 'string' ? { log: found } : found),
    z.object({ format: zFormat('live log'), log: zLiveEntries }),
  )
  .transform(({ log }) => log);

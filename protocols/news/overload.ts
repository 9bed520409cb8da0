/**
 * The remedies for a retry storm. Once a queue delays requests beyond their timeout, a server works
 * only for callers that have gone, and their retries keep the queue full after the cause has ended:
 * a metastable failure.
 *
 * So a server rejects requests that have waited too long (trait `shedsLoad`), by its own clock,
 * since the caller's clock may differ. A client waits longer after each failure (trait `backsOff`).
 * Neither helps against a queue on a saturated link, which no server can see.
 */
import type { MachineEnvironment } from '../../sim/protocol.ts';
import type { Attempt, Queued } from './state.ts';
import type { NewsTypes } from './types.ts';

type Environment = MachineEnvironment<NewsTypes>;

/** The request may wait for half of its caller's timeout. Its execution and the network need the rest. */
export function withDeadline<Q extends Queued>(request: Q, timeoutUs: number, ctx: Environment): Q {
  return ctx.config.traits.shedsLoad ? { ...request, deadlineUs: ctx.nowUs + Math.ceil(timeoutUs / 2) } : request;
}

export function splitExpired<Q extends Queued>(queue: readonly Q[], { config, nowUs }: Environment) {
  const isExpired = ({ deadlineUs = Infinity }: Q) => deadlineUs < nowUs;
  const expired = config.traits.shedsLoad ? queue.filter(isExpired) : [];
  return { expired, queue: expired.length === 0 ? queue : queue.filter((request) => !isExpired(request)) };
}

const MAX_DOUBLINGS = 2;

/** Exponential backoff with jitter. The last retry is at the operation's deadline. */
export function drawRetryDelayUs({ retries, sinceUs }: Attempt, { config, nowUs, random }: Environment): number {
  if (!config.traits.backsOff) return config.retryAfterUs;
  const maxUs = config.retryAfterUs * (1 << Math.min(retries, MAX_DOUBLINGS));
  return Math.min(Math.ceil(random.uniform(maxUs / 2, maxUs)), sinceUs + config.giveUpAfterUs - nowUs);
}

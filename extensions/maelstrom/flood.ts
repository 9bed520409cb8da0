/**
 * Detects messages without end. Each message names its cause: the client's request or the timer from
 * which it follows, directly or through other messages. A node counts what it sends for each cause.
 * Periodic gossip and retries have a new cause each time, so only a loop reaches the limit.
 *
 * A loop may end, as when nodes pass a request around until they have a leader. So a node may
 * exceed the limit for a while, and is stopped only if its excess becomes too costly to simulate.
 */
import { sumOf } from '../../sim/base/collections.ts';
import { SECOND } from '../../sim/protocol.ts';
import type { Config } from './settings.ts';

/** The counts for the most recent causes, the latest first. */
export type Consequences = readonly { readonly cause: number; readonly messages: number }[];

/** The messages of all causes beyond their limit, since the last pause, and the time of the last one. */
export interface Excess {
  readonly messages: number;
  readonly lastUs: number;
}

const MAX_CAUSES = 16;
const PAUSE_US = SECOND;
/** In multiples of `messageLimit`. By default, that lets one message bounce for 4 s without latency. */
const MAX_EXCESS = 40;

export function countExcess({ messages, lastUs }: Excess, nowUs: number): Excess {
  return { messages: 1 + (nowUs - lastUs < PAUSE_US ? messages : 0), lastUs: nowUs };
}

export function excessLimit({ messageLimit }: Config): number {
  return MAX_EXCESS * messageLimit;
}

export function countConsequence(before: Consequences, cause: number): Consequences {
  const messages = 1 + (before.find((each) => each.cause === cause)?.messages ?? 0);
  return [{ cause, messages }, ...before.filter((each) => each.cause !== cause).slice(0, MAX_CAUSES - 1)];
}

/**
 * After a partition, one timer may rightly send every value to every node. So the limit grows by
 * that many messages, estimated from the requests of the node's own clients.
 */
export function floodLimit(clients: readonly { readonly lastId: number }[], { messageLimit, nodes }: Config): number {
  const requests = nodes * sumOf(clients.slice(1), ({ lastId }) => lastId);
  return messageLimit + nodes * requests;
}

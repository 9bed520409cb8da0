/**
 * The timers of TCP. RPCs, transfers, ordered connections and hosted sockets all retransmit by these
 * rules, and differ only in their parameters.
 *
 * | transport | handshake | gives up | keep-alive |
 * | --- | --- | --- | --- |
 * | RPC (`requests.ts`) | yes | after `retries`, silently: its caller has a timeout | no |
 * | transfer (`transfers.ts`) | that of its RPC | with its RPC | no |
 * | ordered (`channels.ts`) | takes no time | after `retries` | always |
 * | hosted socket (`sockets.ts`) | yes | after 925 s | if the program asks for it |
 */
import { SECOND } from '../../base/time.ts';

/** How long an end retransmits a segment. It gives up at whichever limit comes first. */
export interface Persistence {
  readonly retries: number;
  readonly giveUpUs: number;
  /** A fixed wait between two attempts, in place of the exponential backoff. */
  readonly intervalUs?: number;
}

/** As on Linux. */
const MAX_BACKOFF_US = 120 * SECOND;

/**
 * The wait for an acknowledgement, which doubles each time (RFC 6298, 5.5).
 * @param attempt how often the segment had been sent before.
 */
export function backoffUs(rtoUs: number, attempt: number): number {
  let waitUs = rtoUs;
  for (let i = 0; i < attempt && waitUs < MAX_BACKOFF_US; i++) waitUs += waitUs;
  return Math.max(rtoUs, Math.min(waitUs, MAX_BACKOFF_US));
}

/** From the first transmission of a segment until its last retransmission has timed out. */
export function totalBackoffUs(rtoUs: number, retries: number): number {
  let totalUs = 0;
  for (let attempt = 0; attempt <= retries; attempt++) totalUs += backoffUs(rtoUs, attempt);
  return totalUs;
}

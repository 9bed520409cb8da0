import type { MessagePacket } from '../event-kind.ts';
import type { ScheduledEvent } from '../scheduled-event.ts';
import type { SharedLink } from './path/fair-shares.ts';

/** A large message that is being sent. */
export interface Transfer {
  /** The message, with its sender and its receiver. */
  readonly sent: MessagePacket;
  /** Its arrival, if all rates stay as they are; at Infinity while it is stalled. */
  packet: ScheduledEvent;
  readonly bytes: number;
  /** From the end of the transmission to the arrival. */
  readonly latencyUs: number;
  /** The bandwidth limits on its path, and the share of its packets that must be sent again. */
  links: readonly SharedLink[];
  loss: number;
  /** What was left to send at the last change, its goodput since then, and when it will be done. */
  bits: number;
  perSecond: number;
  endUs: number;
  /** What was sent in vain until the last change. */
  lostBits: number;
  /** Its part of the counter `bytes`. */
  countedBytes: number;
  /** The next probe of a stalled transfer, else null. */
  probe: ScheduledEvent | null;
  /** How many probes have failed in the present stall. */
  failedProbes: number;
  /** It goes on if its sender crashes; see `Transport.handOver`. */
  isHandedOver: boolean;
  /** Null unless it is aborted: when its sender stops at the latest. */
  stopUs: number | null;
}

export function createTransfer(
  sent: MessagePacket,
  arrival: ScheduledEvent,
  bytes: number,
  links: readonly SharedLink[],
): Transfer {
  return {
    sent,
    packet: arrival,
    bytes,
    latencyUs: arrival.timeUs - arrival.bornUs,
    links,
    loss: 0,
    bits: 8 * bytes,
    perSecond: 0,
    endUs: Infinity,
    lostBits: 0,
    countedBytes: bytes,
    probe: null,
    failedProbes: 0,
    isHandedOver: false,
    stopUs: null,
  };
}

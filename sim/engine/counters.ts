import { hashText } from './fingerprint.ts';
import type { Saved } from './saved.ts';

/** Why a message did not reach a process. */
export type DropReason =
  /** The network lost it. */
  | 'lost'
  /** A partition or an isolation blocked it. */
  | 'cut'
  /** The NAT of its receiver dropped it. */
  | 'nat'
  /** Its receiver was not running, or ended before it handled the message. */
  | 'dead'
  /** A second answer, or an answer to a request that has ended. */
  | 'late'
  /** No process ever had this address. */
  | 'unknown'
  /** Removed by the fault `lose`. */
  | 'removed'
  /** Its connection ended before the message was sent. */
  | 'abandoned';

export const DROP_REASONS: readonly DropReason[] = [
  'lost',
  'cut',
  'nat',
  'dead',
  'late',
  'unknown',
  'removed',
  'abandoned',
];

/** The hash and count of one kind of message, timer or verdict; a text is hashed once per run. */
export interface KindTally {
  readonly kind: string;
  readonly hash: number;
  sent: number;
}

/**
 * Counts messages. After every event: sent + duplicated = delivered + dropped + in flight. Requests
 * and replies count as messages; connection segments and retransmissions do not.
 */
export class Counters {
  sent = 0;
  duplicated = 0;
  delivered = 0;
  dropped = 0;
  retransmitted = 0;
  /** Bytes sent on links or access lines with a bandwidth, including lost and repeated messages. */
  bytes = 0;
  readonly droppedBy: Record<DropReason, number> = {
    lost: 0,
    cut: 0,
    nat: 0,
    dead: 0,
    late: 0,
    unknown: 0,
    removed: 0,
    abandoned: 0,
  };
  private readonly tallies: KindTally[] = [];

  get inFlight(): number {
    return this.sent + this.duplicated - this.delivered - this.dropped;
  }

  tally(kind: string): KindTally {
    // A run has about a dozen kinds, and most events are of the first few.
    const { tallies } = this;
    for (let i = 0; i < tallies.length; i++) if (tallies[i].kind === kind) return this.moveForward(i);
    const tally = { kind, hash: hashText(kind), sent: 0 };
    tallies.push(tally);
    return tally;
  }

  /** Moves a used kind one place forward, so that frequent kinds come first. */
  private moveForward(at: number): KindTally {
    const { tallies } = this;
    const tally = tallies[at];
    if (at > 2) {
      tallies[at] = tallies[at - 1];
      tallies[at - 1] = tally;
    }
    return tally;
  }

  countSent(kind: string): void {
    this.sent++;
    this.tally(kind).sent++;
  }

  drop(reason: DropReason): void {
    this.dropped++;
    this.droppedBy[reason]++;
  }

  /** Messages sent, by kind, in alphabetical order. */
  sentByKind(): Record<string, number> {
    const sent: Record<string, number> = {};
    const byName = this.tallies.toSorted((a, b) => (a.kind < b.kind ? -1 : 1));
    for (const tally of byName) if (tally.sent > 0) sent[tally.kind] = tally.sent;
    return sent;
  }

  snapshot() {
    return {
      figures: [this.sent, this.duplicated, this.delivered, this.dropped, this.retransmitted, this.bytes],
      droppedBy: { ...this.droppedBy },
      sentByKind: this.sentByKind(),
    };
  }

  restore(state: Saved<Counters>): void {
    [this.sent, this.duplicated, this.delivered, this.dropped, this.retransmitted, this.bytes] = state.figures;
    Object.assign(this.droppedBy, state.droppedBy);
    for (const tally of this.tallies) tally.sent = state.sentByKind[tally.kind] ?? 0;
  }
}

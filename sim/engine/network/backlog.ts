import type { Kinded } from '../../contract/protocol-types.ts';

/**
 * A message is `waiting` for the handshake or for an earlier message, `sending` during a transfer
 * and after a loss, `sent` once its last byte has left, and `arrived` while an earlier one is missing.
 */
export type MessageStatus = 'waiting' | 'sending' | 'sent' | 'arrived';

/** The event that wrote a message, and the client's operation that led to it. */
export interface Origin {
  readonly current: number;
  readonly operation: number;
}

export interface WrittenMessage {
  readonly message: Kinded;
  /** Only for a message that may leave in a later event, which must not count as its cause. */
  readonly origin: Origin | null;
  /** Larger than that of each earlier message in its backlog. */
  readonly number: number;
  /** Only its backlog changes these two. */
  status: MessageStatus;
  next: WrittenMessage | null;
}

const isUnsent = (status: MessageStatus) => status === 'waiting' || status === 'sending';

/**
 * The undelivered messages of one direction of a connection, oldest first. A search goes on where
 * the last one ended, so a message costs the same however many wait before it.
 */
export class Backlog {
  first: WrittenMessage | null = null;
  private last: WrittenMessage | null = null;
  /** No earlier message is `waiting` or `sending`. Null if none is. */
  private unsentFrom: WrittenMessage | null = null;
  /** No earlier message is `sent`. Null if none is. */
  private sentFrom: WrittenMessage | null = null;

  append(message: Kinded, origin: Origin | null): WrittenMessage {
    const { last } = this;
    const number = last === null ? 0 : last.number + 1;
    const written: WrittenMessage = { message, origin, number, status: 'waiting', next: null };
    if (last === null) this.first = written;
    else last.next = written;
    this.last = written;
    this.unsentFrom ??= written;
    return written;
  }

  setStatus(written: WrittenMessage, status: MessageStatus): void {
    written.status = status;
    if (status === 'sent') this.sentFrom = earlierOf(written, this.sentFrom);
    else if (isUnsent(status)) this.unsentFrom = earlierOf(written, this.unsentFrom);
  }

  /** Changes the first entry of this message that has the status `before`. */
  changeStatus(message: Kinded, before: 'sending' | 'sent', after: MessageStatus): void {
    let each = before === 'sent' ? this.firstSent() : this.firstUnsent();
    while (each !== null && (each.message !== message || each.status !== before)) each = each.next;
    if (each !== null) this.setStatus(each, after);
  }

  /** The first message that has not left completely. */
  firstUnsent(): WrittenMessage | null {
    while (this.unsentFrom !== null && !isUnsent(this.unsentFrom.status)) this.unsentFrom = this.unsentFrom.next;
    return this.unsentFrom;
  }

  /** The first message that is on its way. */
  firstSent(): WrittenMessage | null {
    while (this.sentFrom !== null && this.sentFrom.status !== 'sent') this.sentFrom = this.sentFrom.next;
    return this.sentFrom;
  }

  /** Removes and returns the first message, if it has arrived. */
  takeArrived(): Kinded | null {
    const { first } = this;
    if (first?.status !== 'arrived') return null;
    this.first = first.next;
    if (this.last === first) this.last = null;
    if (this.unsentFrom === first) this.unsentFrom = first.next;
    if (this.sentFrom === first) this.sentFrom = first.next;
    return first.message;
  }

  /** The messages for which no event is scheduled. */
  listBuffered(): readonly Kinded[] {
    const buffered: Kinded[] = [];
    for (let each = this.first; each !== null; each = each.next)
      if (each.status === 'waiting' || each.status === 'arrived') buffered.push(each.message);
    return buffered;
  }

  copy(): Backlog {
    if (this.first === null) return NO_BACKLOG;
    const copy = new Backlog();
    for (let each: WrittenMessage | null = this.first; each !== null; each = each.next)
      copy.setStatus(copy.append(each.message, each.origin), each.status);
    return copy;
  }
}

/** Shared by all directions to which nothing has been written, so nobody appends to it. */
export const NO_BACKLOG = new Backlog();

function earlierOf(one: WrittenMessage, other: WrittenMessage | null): WrittenMessage {
  return other === null || one.number < other.number ? one : other;
}

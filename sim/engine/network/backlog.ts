import type { Kinded } from '../../contract/protocol-types.ts';

/** A message is `unsent` after a loss, `sent` on its way, and `arrived` while it waits for an earlier one. */
export type MessageStatus = 'unsent' | 'sent' | 'arrived';

export interface WrittenMessage {
  readonly message: Kinded;
  /** The client's operation that led to it. */
  readonly operation: number;
  status: MessageStatus;
}

/** The fewest delivered messages that are worth a new list. */
const MIN_BATCH = 8;

/**
 * The undelivered messages of one direction of a stream, oldest first. A search goes on where the
 * last one ended, so a message costs the same however many wait before it.
 */
export class Backlog {
  private written: WrittenMessage[] = [];
  /** So many at the front of `written` are delivered. They are removed in batches. */
  private delivered = 0;
  /** No message before this index has that status. */
  private searchFrom = { unsent: 0, sent: 0, arrived: 0 };

  get first(): WrittenMessage | undefined {
    return this.written[this.delivered];
  }

  append(message: Kinded, operation: number, status: MessageStatus): void {
    this.written.push({ message, operation, status });
  }

  has(status: MessageStatus): boolean {
    return this.findFirst(status) < this.written.length;
  }

  /** Changes the first entry of this message that has the status `before`. */
  changeStatus(message: Kinded, before: MessageStatus, after: MessageStatus): void {
    const { written, searchFrom } = this;
    for (let index = this.findFirst(before); index < written.length; index++) {
      if (written[index].message !== message || written[index].status !== before) continue;
      written[index].status = after;
      searchFrom[after] = Math.min(searchFrom[after], index);
      return;
    }
  }

  private findFirst(status: MessageStatus): number {
    const { written, searchFrom } = this;
    let index = Math.max(searchFrom[status], this.delivered);
    while (index < written.length && written[index].status !== status) index++;
    searchFrom[status] = index;
    return index;
  }

  /** Removes and returns the first message, if it has arrived. */
  takeArrived(): WrittenMessage | null {
    const { first } = this;
    if (first?.status !== 'arrived') return null;
    this.delivered++;
    if (this.delivered >= MIN_BATCH && 2 * this.delivered >= this.written.length) this.reset(this.list());
    return first;
  }

  list(): WrittenMessage[] {
    return this.written.slice(this.delivered);
  }

  reset(written: WrittenMessage[]): this {
    this.written = written;
    this.delivered = 0;
    this.searchFrom = { unsent: 0, sent: 0, arrived: 0 };
    return this;
  }

  copy(): Backlog {
    return new Backlog().reset(this.list().map((each) => ({ ...each })));
  }
}

/**
 * Acknowledged reads (trait `acknowledgesReads`), which work like Go-Back-N. The database's read
 * mark says what it has sent, and the client's durable cursor what the user has received.
 *
 * 1. Each read carries the cursor. The client delivers results in the database's order: a result
 *    waits for those with earlier news.
 * 2. A client that gives up on a read, or restarts, begins a new epoch. The first read of that
 *    epoch moves the mark back to the cursor, so the undelivered news is unread again.
 * 3. A read of an earlier epoch marks nothing. The client discards its result, and reads again.
 *
 * So a read without a result has no effect, unless the client crashes between saving its cursor and
 * showing the news. The database's part is `readWithCursor` in `database/transactions.ts`.
 */
import type { Cursor, Operation } from './database/statements.ts';
import { EMPTY_TABLE, get, put } from './database/tables.ts';
import type { NewsTraits } from './setup/variants.ts';
import type { ClientDurable, ClientState } from './state.ts';
import type { ClientContext } from './types.ts';

/** More than the failed reads between two starts, so that epochs grow across restarts. */
const EPOCHS_PER_START = 1_000_000_000;

export function usesCursors(traits: NewsTraits): boolean {
  return traits.acknowledgesReads && traits.marksWhileReading && traits.idempotencyKeys;
}

export function cursorOf({ cursors = EMPTY_TABLE, incarnation }: ClientState, area: string): Cursor {
  const { epoch = 0, received = 0 } = get(cursors, area) ?? {};
  return { epoch: Math.max(epoch, incarnation * EPOCHS_PER_START), received };
}

/** The field that a read adds to its request. */
export function cursorFor(state: ClientState, operation: Operation, { config }: ClientContext): { cursor?: Cursor } {
  return operation.kind === 'read' && usesCursors(config.traits) ? { cursor: cursorOf(state, operation.area) } : {};
}

export function withCursor(state: ClientState, area: string, change: Partial<Cursor>): ClientState {
  return { ...state, cursors: put(state.cursors ?? EMPTY_TABLE, area, { ...cursorOf(state, area), ...change }) };
}

export function toDurable({ incarnation, cursors }: ClientDurable): ClientDurable {
  return cursors === undefined ? { incarnation } : { incarnation, cursors };
}

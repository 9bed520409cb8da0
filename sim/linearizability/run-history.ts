/** The operations of a run as a history, which grows with each result. The property and the judge check it alike. */
import type { Kinded, ProtocolTypes } from '../contract/protocol-types.ts';
import type { OperationRecord } from '../contract/world.ts';
import { extendOrder, type IdentifiedEntry, type Order } from './incremental.ts';
import type { SequentialModel } from './model.ts';
import { type OperationClock, spanOf } from './span.ts';

export interface ClientTypes<Operation extends Kinded, Outcome extends Kinded> extends ProtocolTypes {
  Operation: Operation;
  Outcome: Outcome;
}

/** What explains a prefix of the ended operations. */
export interface Orders<State, Operation, Outcome> {
  /** For each independent part of the object, an order that explains its operations. */
  readonly byPart: ReadonlyMap<string, Order<State, Operation, Outcome>>;
  /** Operations that will never have a known outcome: they timed out, or their process ended. */
  readonly lost: readonly IdentifiedEntry<Operation, Outcome>[];
}

export const NO_ORDERS: Orders<never, never, never> = { byPart: new Map(), lost: [] };

/** Extends the orders by the operations that have ended since, or says why that is impossible. */
export function extendOrders<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  before: Orders<State, Operation, Outcome>,
  ended: readonly IdentifiedEntry<Operation, Outcome>[],
  pending: readonly IdentifiedEntry<Operation, Outcome>[],
): Orders<State, Operation, Outcome> | 'violated' | 'undecided' {
  const partOf = ({ operation }: { readonly operation: Operation }) => model.part?.(operation) ?? '';
  const lost = [...before.lost, ...ended.filter(({ outcome }) => outcome === null)];
  const running = [...lost, ...pending];
  const completed = ended.filter(({ outcome }) => outcome !== null);
  const byPart = new Map(before.byPart);
  for (const [part, entries] of Map.groupBy(completed, partOf)) {
    const concurrent = running.filter((entry) => partOf(entry) === part);
    const found = extendOrder(model, byPart.get(part) ?? null, entries, concurrent);
    if (typeof found === 'string') return found;
    byPart.set(part, found.order);
  }
  return { byPart, lost };
}

export function toHistoryEntry<Operation extends Kinded, Outcome extends Kinded>(
  record: OperationRecord<ClientTypes<Operation, Outcome>>,
  model: Pick<SequentialModel<unknown, Operation, Outcome>, 'isUnknown'>,
  clock: OperationClock,
): IdentifiedEntry<Operation, Outcome> {
  const { id, operation } = record;
  const { start, end } = spanOf(record, clock);
  const outcome = record.outcome !== null && model.isUnknown?.(record.outcome) ? null : record.outcome;
  return { id, operation, outcome, start, end: outcome === null ? null : end };
}

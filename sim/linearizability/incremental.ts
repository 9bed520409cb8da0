/**
 * Checks a growing history incrementally. A full search after each operation would take quadratic
 * time. But a new operation rarely changes the linearization of the earlier ones: usually it comes
 * last. So the order is kept, and the search restarts from one of its last operations. If that
 * fails, it backs up further, finally to the start, so the result equals that of a full search.
 */
import { DEFAULT_BUDGET } from './linearizability.ts';
import type { HistoryEntry, SequentialModel } from './model.ts';
import { findOrder } from './search.ts';

/** An operation of a run. */
export interface IdentifiedEntry<Operation, Outcome> extends HistoryEntry<Operation, Outcome> {
  readonly id: number;
}

/** A linearization as a linked list, from its last operation backwards. Null if empty. */
export type Order<State, Operation, Outcome> = OrderNode<State, Operation, Outcome> | null;

interface OrderNode<State, Operation, Outcome> {
  readonly recorded: IdentifiedEntry<Operation, Outcome>;
  /** The object's state after it. */
  readonly state: State;
  readonly before: Order<State, Operation, Outcome>;
  /** The operations up to here whose outcome was not known. */
  readonly open: readonly number[];
}

const NONE: readonly number[] = [];
/** The budget of a search that does not go back to the start. */
const QUICK_BUDGET = 10_000;

/**
 * Extends the order by the operations that have ended since, or says why that is impossible.
 * @param ended the operations that are new in the history, with their outcomes.
 * @param running all operations whose outcome is not known.
 */
export function extendOrder<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  order: Order<State, Operation, Outcome>,
  ended: readonly IdentifiedEntry<Operation, Outcome>[],
  running: readonly IdentifiedEntry<Operation, Outcome>[],
): { readonly order: Order<State, Operation, Outcome> } | 'violated' | 'undecided' {
  const isNew = new Set(ended.map(({ id }) => id));
  const again: IdentifiedEntry<Operation, Outcome>[] = [];
  let kept = order;
  for (let stepsBack = 0; ; stepsBack = 4 * stepsBack + 4) {
    // An operation that was placed before it ended must be placed again.
    while (kept !== null && (again.length < stepsBack || kept.open.some((id) => isNew.has(id)))) {
      if (kept.recorded.end !== null) again.push(kept.recorded);
      kept = kept.before;
    }
    const open = kept?.open ?? NONE;
    const history = [...again, ...ended, ...running.filter(({ id }) => !open.includes(id))];
    const isWhole = kept === null;
    const found = findOrder(model, history, isWhole ? DEFAULT_BUDGET : QUICK_BUDGET, kept?.state ?? model.initial);
    if (found.kind === 'linearizable') {
      for (const index of found.order) kept = appendToOrder(model, kept, history[index]);
      return { order: kept };
    }
    if (isWhole) return found.kind;
  }
}

function appendToOrder<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  before: Order<State, Operation, Outcome>,
  recorded: IdentifiedEntry<Operation, Outcome>,
): Order<State, Operation, Outcome> {
  const { operation, outcome, id, end } = recorded;
  const open = before?.open ?? NONE;
  // The search found that this step is possible.
  const state = model.step(before === null ? model.initial : before.state, operation, outcome) as State;
  return { recorded, state, before, open: end === null ? [...open, id] : open };
}

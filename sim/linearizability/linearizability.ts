/**
 * Checks whether a recorded history of concurrent operations is linearizable: is there an order of
 * the operations that respects real time (an operation that ended before another began comes first)
 * and in which a sequential model gives every observed outcome?
 *
 * The search follows Wing and Gong ("Testing and verifying concurrent objects", JPDC 1993): take
 * any operation that may come first, step the model, continue with the rest, and go back when
 * stuck. As in Lowe ("Testing for linearizability", CCPE 2017), it remembers failed situations: the
 * operations taken and the model's state. As in Horn and Kroening ("Faster linearizability checking
 * via P-compositionality", FORTE 2015), it checks independent parts of a history separately.
 *
 * An operation without an outcome may have taken effect at any time after its start, or never. So
 * it is optional in the order, and the search tries it last. The problem is NP-complete, so the
 * search (`search.ts`) has a budget; beyond it the result is `undecided`.
 */

import type { History, HistoryEntry, SequentialModel } from './model.ts';
import { findOrder } from './search.ts';
import { shortenViolation } from './shorten.ts';

/** The result of the check of a history. */
export type Linearizability<Operation, Outcome> =
  /**
   * An order that explains every outcome, as indices into the history, without unused operations.
   */
  | { readonly kind: 'linearizable'; readonly order: readonly number[]; readonly steps: number }
  /** No order explains the outcomes. */
  | {
      readonly kind: 'violated';
      readonly part: string;
      /**
       * Operations that no order explains, whatever the others did. Each one is necessary, unless
       * the history was too long to find out.
       */
      readonly core: History<Operation, Outcome>;
      /** Operations that do not matter: with any effect, or none, they cannot explain the core. */
      readonly others: History<Operation, Outcome>;
      /** The number of operations in this part of the history. */
      readonly of: number;
      readonly steps: number;
    }
  /** The budget ended before the search had a result. */
  | { readonly kind: 'undecided'; readonly part: string; readonly steps: number };

/** The maximum number of model steps in one search. */
export const DEFAULT_BUDGET = 1_000_000;

/**
 * Checks a history against a model, part by part. Returns the first violated one, else the first
 * undecided one.
 */
export function checkLinearizability<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  history: History<Operation, Outcome>,
  { budget = DEFAULT_BUDGET }: { readonly budget?: number } = {},
): Linearizability<Operation, Outcome> {
  const order: number[] = [];
  let steps = 0;
  let undecided: Linearizability<Operation, Outcome> | null = null;
  for (const [part, indices] of Map.groupBy(history.keys(), (index) => model.part?.(history[index].operation) ?? '')) {
    const operations = indices.map((index) => history[index]);
    const found = findOrder(model, operations, budget);
    steps += found.steps;
    if (found.kind === 'violated') {
      return { kind: 'violated', part, ...shortenViolation(model, operations, budget), of: operations.length, steps };
    }
    if (found.kind === 'undecided') undecided ??= { kind: 'undecided', part, steps: found.steps };
    else for (const index of found.order) order.push(indices[index]);
  }
  return undecided ?? { kind: 'linearizable', order, steps };
}

const MAX_LINES = 30;

/** Formats a violation for people: one operation per line, in order of their starts. */
export function formatViolation<Operation, Outcome>(
  violation: Extract<Linearizability<Operation, Outcome>, { kind: 'violated' }>,
  text: (recorded: HistoryEntry<Operation, Outcome>) => string,
  time: (instant: number) => string,
): string {
  const { core, of, part } = violation;
  const lines = [...core]
    .sort((a, b) => a.start - b.start)
    .slice(-MAX_LINES)
    .map(
      (recorded) =>
        `  ${time(recorded.start)} … ${recorded.end === null ? 'open' : time(recorded.end)}  ${text(recorded)}`,
    );
  const head = `no order explains ${core.length} of ${of} operations${part === '' ? '' : ` on ${part}`}:`;
  const earlier = core.length > MAX_LINES ? [`  … ${core.length - MAX_LINES} earlier ones, then:`] : [];
  return [head, ...earlier, ...lines].join('\n');
}

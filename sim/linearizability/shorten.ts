/**
 * Finds the few operations that show a violation. First the shortest violated prefix (a violation
 * never disappears later, so binary search works); operations that had not ended by then become
 * optional. Then the model's narrowings are applied, and reads are removed. At last, `splitCore`
 * separates the operations that do not matter.
 *
 * Each phase has a budget. Beyond it the history stays longer than necessary, but is still violated.
 */
import { firstIndex } from '../base/collections.ts';
import type { History, HistoryEntry, SequentialModel } from './model.ts';
import { findOrder } from './search.ts';

interface Core<Operation, Outcome> {
  readonly core: History<Operation, Outcome>;
  readonly others: History<Operation, Outcome>;
}

/** True only if a search has shown that no order explains the history. */
type IsViolated<Operation, Outcome> = (candidate: History<Operation, Outcome>) => boolean;

/** The budget's share for each search: a slow refutation explains little. */
const SEARCH_SHARE = 0.02;
/** A phase may cost as much as this many searches that use up their budget. */
const SEARCHES_PER_PHASE = 30;
/** Only a short history is split: each step of a search tries all optional operations. */
const MAX_SHORT = 200;

export function shortenViolation<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  history: History<Operation, Outcome>,
  budget: number,
): Core<Operation, Outcome> {
  // Even a search that never goes back takes a step for each operation.
  const searchBudget = Math.max(2_000, Math.floor(budget * SEARCH_SHARE), 4 * history.length);
  const phase = () => testWithin(model, searchBudget);
  const prefix = shortestPrefix(history, phase());
  const core = removeReads(model, applyNarrowings(model, prefix, phase()), phase());
  return core.length > MAX_SHORT ? { core, others: [] } : splitCore(core, phase());
}

function testWithin<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  searchBudget: number,
): IsViolated<Operation, Outcome> {
  let left = SEARCHES_PER_PHASE * searchBudget;
  return (candidate) => {
    if (left <= 0) return false;
    const { kind, steps } = findOrder(model, candidate, searchBudget);
    left -= Math.max(steps, candidate.length);
    return kind === 'violated';
  };
}

function shortestPrefix<Operation, Outcome>(
  history: History<Operation, Outcome>,
  isViolated: IsViolated<Operation, Outcome>,
): History<Operation, Outcome> {
  const ends = history.flatMap(({ end }) => (end === null ? [] : [end])).sort((a, b) => a - b);
  const first = firstIndex(ends.length - 1, (index) => isViolated(prefixUntil(history, ends[index])));
  const shortest = prefixUntil(history, ends[first]);
  return isViolated(shortest) ? shortest : history;
}

/** The history as it was known at that time. */
function prefixUntil<Operation, Outcome>(
  history: History<Operation, Outcome>,
  until: number,
): History<Operation, Outcome> {
  return history
    .filter(({ start }) => start <= until)
    .map((recorded) => (recorded.end !== null && recorded.end > until ? withoutOutcome(recorded) : recorded));
}

function withoutOutcome<Operation, Outcome>(
  recorded: HistoryEntry<Operation, Outcome>,
): HistoryEntry<Operation, Outcome> {
  return { ...recorded, outcome: null, end: null };
}

function applyNarrowings<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  history: History<Operation, Outcome>,
  isViolated: IsViolated<Operation, Outcome>,
): History<Operation, Outcome> {
  let core = history;
  for (const narrow of model.narrowings?.(history) ?? []) {
    const narrowed = narrow(core);
    if (narrowed.length >= core.length || !isViolated(narrowed)) continue;
    // Each further narrowing searches the history again.
    core = narrowed.length > MAX_SHORT ? removeReads(model, narrowed, isViolated) : narrowed;
  }
  return core;
}

/** Tries to remove all reads at once, and else each half of them: most reads do not matter. */
function removeReads<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  history: History<Operation, Outcome>,
  isViolated: IsViolated<Operation, Outcome>,
): History<Operation, Outcome> {
  let core = history;
  const remove = (reads: History<Operation, Outcome>): void => {
    const removed = new Set(reads);
    const without = core.filter((recorded) => !removed.has(recorded));
    if (isViolated(without)) core = without;
    else if (reads.length > 1) {
      remove(reads.slice(reads.length >> 1));
      remove(reads.slice(0, reads.length >> 1));
    }
  };
  remove(history.filter(({ operation, outcome }) => model.reads?.(operation, outcome) === true));
  return core;
}

/** Separates the operations that do not matter: no order explains the rest, with or without them. */
function splitCore<Operation, Outcome>(
  history: History<Operation, Outcome>,
  isViolated: IsViolated<Operation, Outcome>,
): Core<Operation, Outcome> {
  let weakened = history;
  const irrelevant = new Set<number>();
  for (const [i, recorded] of history.entries()) {
    const candidate = weakened.with(i, withoutOutcome(recorded));
    if (recorded.end !== null && !isViolated(candidate)) continue;
    weakened = candidate;
    irrelevant.add(i);
  }
  return {
    core: weakened.filter((_, index) => !irrelevant.has(index)),
    others: weakened.filter((_, index) => irrelevant.has(index)),
  };
}

/**
 * The search for an order that explains a history; see `linearizability.ts` for the method. It
 * takes any operation that may come first, steps the model, continues with the rest, and goes back
 * when stuck.
 */
import { firstIndex } from '../base/collections.ts';
import { createNode, KnownStates, type StateNode } from './known-states.ts';
import type { History, SequentialModel } from './model.ts';

type SearchResult =
  | { readonly kind: 'linearizable'; readonly order: readonly number[]; readonly steps: number }
  | { readonly kind: 'violated'; readonly steps: number }
  | { readonly kind: 'undecided'; readonly steps: number };

/**
 * A set of operations that begin an order. Completed operations are numbered by their starts. The
 * set contains all numbers below `taken`, and those in `early`: never more than ran at the same time.
 */
interface Prefix {
  readonly taken: number;
  readonly early: readonly number[];
  /** Its optional operations, ascending. */
  readonly added: readonly number[];
}

/** All orders of a prefix share this. */
interface Position<State> extends Prefix {
  /** The next possible operations: completed ones by number, optional ones as −1 − index. */
  readonly candidates: readonly number[];
  /** The position after each candidate, once it is known. */
  readonly successors: (Position<State> | undefined)[];
  /** The states in which it led to a dead end. Only a position with a choice keeps them. */
  failed: Set<StateNode<State>> | null;
}

/** A point of the search. */
interface Frame<State> {
  readonly node: StateNode<State>;
  readonly position: Position<State>;
  /** The index of the candidate to try next. */
  next: number;
  /** The candidate that led here. */
  readonly pick: number;
}

/** Hears how many steps a long search has taken, and how many it may take. */
export type SearchListener = (steps: number, budget: number) => void;

const STEPS_PER_REPORT = 10_000;
let listener: SearchListener | undefined;

/**
 * Reports the long searches during `act`, for a progress line. They run inside judges and metrics,
 * which are pure functions and have no parameter for that.
 */
export function watchSearches<T>(onSearch: SearchListener | undefined, act: () => T): T {
  const outer = listener;
  listener = onSearch;
  try {
    return act();
  } finally {
    listener = outer;
  }
}

/**
 * An order of all completed operations, and of some others, that explains the outcomes.
 * @param from the object's state before the history.
 */
export function findOrder<State, Operation, Outcome>(
  model: SequentialModel<State, Operation, Outcome>,
  history: History<Operation, Outcome>,
  budget: number,
  from: State = model.initial,
): SearchResult {
  const indices = history.map((_, index) => index).sort((a, b) => history[a].start - history[b].start || a - b);
  const completed = indices.filter((index) => history[index].end !== null);
  const optional = indices.filter((index) => {
    const { operation, outcome, end } = history[index];
    return end === null && model.reads?.(operation, outcome) !== true;
  });
  const isRead = completed.map((index) => model.reads?.(history[index].operation, history[index].outcome) === true);
  // Try reads first, then the earliest probable effect, and optional operations without a guess
  // last.
  const instants = completed.map((index, i) => (isRead[i] ? 0 : (history[index].guess ?? history[index].end!)));
  const optionalInstants = optional.map((index) => history[index].guess ?? Number.MAX_VALUE);
  const indexOf = (pick: number) => (pick >= 0 ? completed[pick] : optional[-1 - pick]);
  const instantOf = (pick: number) => (pick >= 0 ? instants[pick] : optionalInstants[-1 - pick]);
  const byInstant = (a: number, b: number) => instantOf(a) - instantOf(b);
  const states = new KnownStates(model, history);
  const positions = new Map<string, Position<State>>();
  function findPosition({ taken, early, added }: Prefix): Position<State> {
    const key = `${taken};${early.join()};${added.join()}`;
    const known = positions.get(key);
    if (known !== undefined) return known;
    const candidates = nextCandidates(history, completed, optional, taken, early, added).toSorted(byInstant);
    const position = { taken, early, added, candidates, successors: [], failed: null };
    positions.set(key, position);
    return position;
  }

  const start = findPosition({ taken: 0, early: [], added: [] });
  const stack: Frame<State>[] = [{ node: createNode(from), position: start, next: 0, pick: 0 }];
  let steps = 0;
  while (stack.length > 0) {
    const frame = stack[stack.length - 1];
    const { position } = frame;
    const { candidates, successors } = position;
    if (position.taken === completed.length)
      return { kind: 'linearizable', order: stack.slice(1).map(({ pick }) => indexOf(pick)), steps };
    if (frame.next === candidates.length) {
      if (candidates.length > 1) position.failed = (position.failed ?? new Set()).add(states.identify(frame.node));
      stack.pop();
      continue;
    }
    if (steps >= budget) return { kind: 'undecided', steps };
    steps++;
    if (steps % STEPS_PER_REPORT === 0) listener?.(steps, budget);
    const choice = frame.next++;
    const pick = candidates[choice];
    const node = states.step(frame.node, indexOf(pick));
    if (node === null) continue;
    // An optional operation that this one overwrites is not needed, and the frame before tries the
    // order without it. Otherwise the search would try each subset of the unknown writes. One with
    // a guess stays, because giving up a probable order costs more than it saves.
    const isUnguessed = frame.pick < 0 && instantOf(frame.pick) === Number.MAX_VALUE;
    const without = isUnguessed ? states.step(stack[stack.length - 2].node, indexOf(pick)) : null;
    if (without !== null && states.identify(without) === states.identify(node)) continue;
    // A read that is valid now can be linearized at once: no other choice here can do better.
    if (pick >= 0 && isRead[pick]) frame.next = candidates.length;
    successors[choice] ??= findPosition(advance(position, pick));
    const next = successors[choice];
    if (!next.failed?.has(states.identify(node))) stack.push({ node, position: next, next: 0, pick });
  }
  return { kind: 'violated', steps };
}

/** The remaining operations that began before the first of them ended. */
function nextCandidates<Operation, Outcome>(
  history: History<Operation, Outcome>,
  completed: readonly number[],
  optional: readonly number[],
  taken: number,
  early: readonly number[],
  added: readonly number[],
): number[] {
  const candidates: number[] = [];
  let firstEnd = Number.POSITIVE_INFINITY;
  for (let i = taken, nextEarly = 0; i < completed.length; i++) {
    const { start, end } = history[completed[i]];
    if (start > firstEnd) break;
    if (nextEarly < early.length && early[nextEarly] === i) {
      nextEarly++;
      continue;
    }
    candidates.push(i);
    firstEnd = Math.min(firstEnd, end!);
  }
  for (let i = 0, nextAdded = 0; i < optional.length; i++) {
    if (history[optional[i]].start > firstEnd) break;
    if (nextAdded < added.length && added[nextAdded] === i) nextAdded++;
    else candidates.push(-1 - i);
  }
  return candidates;
}

function advance({ taken, early, added }: Prefix, pick: number): Prefix {
  if (pick < 0) return { taken, early, added: insertSorted(added, -1 - pick) };
  if (pick !== taken) return { taken, early: insertSorted(early, pick), added };
  let next = pick + 1;
  while (early.includes(next)) next++;
  return { taken: next, early: early.filter((i) => i > next), added };
}

function insertSorted(numbers: readonly number[], number: number): readonly number[] {
  const index = firstIndex(numbers.length, (i) => numbers[i] > number);
  return numbers.toSpliced(index, 0, number);
}

/**
 * The judge of a system that is `linearizable`. A result is wrong if no order explains it together
 * with the earlier ones. Its operation then counts as one with an unknown outcome, so that each
 * later result gets a verdict of its own.
 */
import type { Judge } from '../contract/judge.ts';
import { NOT_JUDGED } from '../contract/no-judge.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import type { Judgement, OperationRecord, World } from '../contract/world.ts';
import type { SequentialModel } from './model.ts';
import { type ClientTypes, extendOrders, NO_ORDERS, type Orders, toHistoryEntry } from './run-history.ts';

const VERDICTS = {
  correct: { good: true, description: 'An order of the operations explains the result.' },
  wrong: { good: false, description: 'No order of the operations explains the result.' },
  failed: { good: false, noResult: true, description: 'The client does not know whether the operation took effect.' },
  [NOT_JUDGED]: { good: true, description: 'The search for an order gave up, so the result was not checked.' },
};

export interface OrderJudge<Operation extends Kinded, Outcome extends Kinded>
  extends Pick<Judge<ClientTypes<Operation, Outcome>, unknown>, 'verdict'> {
  readonly verdicts: typeof VERDICTS;
}

export function createOrderJudge<State, Operation extends Kinded, Outcome extends Kinded>(
  model: SequentialModel<State, Operation, Outcome>,
): OrderJudge<Operation, Outcome> {
  type Types = ClientTypes<Operation, Outcome>;
  /** Null once the search has given up. */
  type Known = Orders<State, Operation, Outcome> | null;
  // The record of an operation is made after its verdict, so the judgement stands for it. Each is a
  // new object, which belongs to one branch of a run.
  const after = new WeakMap<object, Known>();

  /** The orders of the ended operations. Those that were aborted have not passed the judge. */
  function catchUp(world: World<Types>): Known {
    const ended = world.ended();
    const last = ended.findLastIndex(({ judgement }) => after.has(judgement ?? {}));
    const known = last < 0 ? NO_ORDERS : (after.get(ended[last].judgement ?? {}) ?? null);
    if (known === null || last === ended.length - 1) return known;
    const entries = ended.slice(last + 1).map((record) => toEntry(forgetIfWrong(record), world));
    const found = extendOrders(model, known, entries, listPending(world));
    return typeof found === 'string' ? null : found;
  }

  const toEntry = (record: OperationRecord<Types>, world: World<Types>) => toHistoryEntry(record, model, world);
  const listPending = (world: World<Types>) => world.pending().map((record) => toEntry(record, world));

  function judge(record: OperationRecord<Types>, world: World<Types>): readonly [Judgement, Known] {
    const known = catchUp(world);
    const entry = toEntry(record, world);
    const withoutOutcome = known && { ...known, lost: [...known.lost, { ...entry, outcome: null, end: null }] };
    if (entry.outcome === null) return [{ verdict: 'failed' }, withoutOutcome];
    const others = listPending(world).filter(({ id }) => id !== record.id);
    const found = known === null ? 'undecided' : extendOrders(model, known, [entry], others);
    if (found === 'undecided') return [{ verdict: NOT_JUDGED }, null];
    if (found !== 'violated') return [{ verdict: 'correct' }, found];
    // A read changes nothing, and each lost operation makes all later searches longer.
    const isRead = model.reads?.(entry.operation, null) === true;
    return [{ verdict: 'wrong', why: 'no order of the operations explains it' }, isRead ? known : withoutOutcome];
  }

  return {
    verdicts: VERDICTS,
    verdict(_judgeState, _atStart, record, world) {
      const [judgement, known] = judge(record, world);
      after.set(judgement, known);
      return judgement;
    },
  };
}

/** The operation as the verdicts of later ones see it. */
export function forgetIfWrong<Ended extends OperationRecord>(record: Ended): Ended {
  return record.judgement?.verdict === 'wrong' ? { ...record, outcome: null } : record;
}

/**
 * The rules for transactions, and the consistency models that they make up. The anomalies and their
 * names are Adya's ("Weak Consistency", MIT 1999).
 *
 * `txn-history.ts` has the data, `txn-reads.ts` the anomalies of single reads, and `txn-cycles.ts`
 * the search for cycles in what `txn-dependencies.ts` infers.
 */
import { historyRule, type Rule } from '../history.ts';
import { findCycle } from './txn-cycles.ts';
import type { DataType } from './txn-history.ts';
import {
  findAbortedRead,
  findChangedSteps,
  findDuplicateElement,
  findIgnoredOwnWrite,
  findIncompatibleOrder,
  findIntermediateRead,
  findInventedValue,
} from './txn-reads.ts';
import { checkSerialOrder } from './txn-serial-order.ts';

const READ_COMMITTED = ['compatible order', 'no G0', 'no G1a', 'no G1b', 'no G1c'] as const;

/** The rules that each consistency model adds to those for all. */
export const CONSISTENCY_MODELS = {
  'read-uncommitted': ['no G0'],
  'read-committed': READ_COMMITTED,
  serializable: [...READ_COMMITTED, 'serializable'],
  'strict-serializable': [...READ_COMMITTED, 'strictly serializable'],
} as const;

export type ConsistencyModel = keyof typeof CONSISTENCY_MODELS;

/** If one event violates several, the report names the first. */
export function createTransactionRules(type: DataType): Record<string, Rule> {
  return {
    'same transaction': historyRule('A response repeats its request, with the values of the reads.', findChangedSteps),
    'no invented value': historyRule('A read returns null, or what was written to its key.', () =>
      findInventedValue(type),
    ),
    'reads own writes': historyRule('A read shows the earlier writes of its transaction, and no later one.', () =>
      findIgnoredOwnWrite(type),
    ),
    ...(type === 'list' && {
      'no duplicate element': historyRule('A list has each append at most once.', findDuplicateElement),
      'compatible order': historyRule('All reads of a list agree on the order of its appends.', findIncompatibleOrder),
    }),
    'no G0': historyRule('No write cycle: write-write dependencies form no cycle.', () => findCycle(type, ['ww'])),
    'no G1a': historyRule('No aborted read: nobody reads a write of an aborted transaction.', () =>
      findAbortedRead(type),
    ),
    'no G1b': historyRule('No intermediate read: nobody reads a value that its transaction overwrote.', () =>
      findIntermediateRead(type),
    ),
    'no G1c': historyRule('No circular information flow: write-read and write-write dependencies form no cycle.', () =>
      findCycle(type, ['ww', 'wr']),
    ),
    serializable: createOrderRule('Some serial order of the transactions explains all reads.', type, false),
    'strictly serializable': createOrderRule('Such an order also agrees with real time.', type, true),
  };
}

/** For lists, a history without a cycle has a serial order. For registers, a search must find one. */
function createOrderRule(description: string, type: DataType, isStrict: boolean): Rule {
  const rule = historyRule(description, (_config, clock) =>
    findCycle(type, ['ww', 'wr', 'rw'], isStrict ? clock : null),
  );
  if (type === 'list') return rule;
  return {
    ...rule,
    checkFully: (world, judged) =>
      rule.check(world, judged) ?? checkSerialOrder([...world.ended(), ...world.pending()], world, isStrict),
  };
}

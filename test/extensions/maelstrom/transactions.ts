/** Checks a history of transactions without a run. */
import type { Request } from '../../../extensions/maelstrom/types.ts';
import type { DataType, MicroOperation } from '../../../extensions/maelstrom/workloads/txn-history.ts';
import {
  CONSISTENCY_MODELS,
  type ConsistencyModel,
  createTransactionRules,
} from '../../../extensions/maelstrom/workloads/txn-rules.ts';

export const [OK, REFUSED, UNKNOWN] = ['ok', 'refused', 'unknown'] as const;

/** @param done the steps with the values of their reads. */
export function toRequest(id: number, done: readonly MicroOperation[], startUs: number, endUs: number, kind): Request {
  const txn = done.map(([action, key, value]) => [action, key, action === 'r' ? null : value]);
  const outcome = { kind, client: 'c1', body: { txn: done }, code: 30, text: '', reason: 'timeout' };
  return { id, issuer: 0, operation: { kind: 'txn', txn }, startUs, endUs, outcome };
}

/** The message of each violated rule of a model, by its name. */
export function findViolations(type: DataType, model: ConsistencyModel, history: readonly Request[]) {
  // As in a run, the ids follow the starts.
  const ended = history
    .toSorted((a, b) => a.startUs - b.startUs)
    .map((request, index) => ({ ...request, id: index + 1 }))
    .sort((a, b) => a.endUs - b.endUs);
  const world = { config: {}, ended: () => ended, pending: () => [] };
  const ofAnyModel = Object.values(CONSISTENCY_MODELS).flat();
  const found = Object.entries(createTransactionRules(type))
    .filter(([name]) => !ofAnyModel.includes(name) || CONSISTENCY_MODELS[model].includes(name))
    .map(([name, rule]) => [name, (rule.checkFully ?? rule.check)(world, { finalReads: [] })?.message]);
  return Object.fromEntries(found.filter(([, message]) => message !== undefined));
}

/** A judge picks its check by the kind of the outcome, so an outcome of another operation would pass unchecked. */
import type { Kinded } from '../../sim/protocol.ts';

/** For each kind of outcome: the operations that can have it. */
export type OutcomeTable<Operation extends Kinded, Outcome extends Kinded> = Readonly<
  Record<Outcome['kind'], readonly Operation['kind'][] | 'all'>
>;

/** Says why the outcome is none of this operation; null if it is one. */
export function findMismatch(table: OutcomeTable<Kinded, Kinded>, operation: Kinded, outcome: Kinded): string | null {
  const operations = table[outcome.kind] ?? [];
  const fits = operations === 'all' || operations.includes(operation.kind);
  return fits ? null : `"${outcome.kind}" is no outcome of ${operation.kind}`;
}

/** Finds the parts of a property that select a kind of result that cannot occur. */
import { listOperationNames, listOutcomeKinds, type ResultSelection } from '../../contract/names.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { isTypo } from './missing-fields.ts';

/** The texts that the check compares with a field. */
export type Compared = (field: 'role' | 'operation.kind' | 'outcome.kind') => readonly string[];

/** Each is a clause. */
export function listWrongKinds(selections: readonly ResultSelection[], compared: Compared, run: Simulation): string[] {
  const operations = [...selections.map(({ operation }) => operation), ...compared('operation.kind')];
  return [
    ...selections.flatMap(({ operation, kind }) => findMisspeltKind(operation, kind, run) ?? []),
    ...compared('operation.kind').flatMap((kind) => findForeignOperation(kind, run) ?? []),
    ...listForeignKinds([...new Set(operations)], compared, run),
  ];
}

/** A user's system does not declare its results. One that never occurs may be the very bug that the property looks for. */
function findMisspeltKind(operation: string, kind: string | undefined, { plan, history }: Simulation): string | null {
  if (kind === undefined || listOutcomeKinds(plan.system, operation) !== null) return null;
  const seen = new Set(history.flatMap((each) => (each.operation.kind === operation && each.outcome?.kind) || []));
  const similar = seen.has(kind) ? undefined : [...seen].find((each) => isTypo(kind, each));
  return similar === undefined ? null : `${operation} had no result "${kind}", but "${similar}"`;
}

/** Only a typo counts, because a state may call other things operations too, such as the entries of a log. */
function findForeignOperation(kind: string, { plan: { system } }: Simulation): string | null {
  const known = listOperationNames(system);
  const isForeign = !(kind in system.operations) && known.some((each) => isTypo(kind, each));
  return isForeign ? `${system.name} has no operation "${kind}", only: ${known.join(', ')}` : null;
}

/** `outcome.kind === 'notFound'` compiles, also in a property that is only about downloads. */
function listForeignKinds(operations: readonly string[], compared: Compared, { plan, history }: Simulation): string[] {
  const known = [...new Set(operations.flatMap((each) => listOutcomeKinds(plan.system, each) ?? []))];
  if (known.length === 0) return [];
  const isKnown = (kind: string) => known.includes(kind) || history.some(({ outcome }) => outcome?.kind === kind);
  return compared('outcome.kind')
    .filter((kind) => !isKnown(kind))
    .map((kind) => `${operations.join(' or ')} has no result "${kind}", only: ${known.join(', ')}`);
}

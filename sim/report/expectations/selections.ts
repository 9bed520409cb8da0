/** Finds the parts of a property that select a kind of result that cannot occur. */
import { listOutcomeKinds, type ResultSelection } from '../../contract/names.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { isTypo } from './missing-fields.ts';

/** Each is a clause. @param code the source of the property. */
export function listWrongKinds(
  selections: readonly ResultSelection[],
  code: string,
  simulation: Simulation,
): readonly string[] {
  const selected = selections.map(({ operation }) => operation);
  return [
    ...selections.flatMap(({ operation, kind }) => findMisspeltKind(operation, kind, simulation) ?? []),
    ...listForeignKinds([...selected, ...listComparedKinds('operation', code)], code, simulation),
  ];
}

/** A user's system does not declare its results. One that never occurs may be the very bug that the property looks for. */
function findMisspeltKind(operation: string, kind: string | undefined, { plan, history }: Simulation): string | null {
  if (kind === undefined || listOutcomeKinds(plan.system, operation) !== null) return null;
  const seen = new Set(history.flatMap((each) => (each.operation.kind === operation && each.outcome?.kind) || []));
  const similar = seen.has(kind) ? undefined : [...seen].find((each) => isTypo(kind, each));
  return similar === undefined ? null : `${operation} had no result "${kind}", but "${similar}"`;
}

/** `outcome.kind === 'notFound'` compiles, also in a property that is only about downloads. */
function listForeignKinds(named: readonly string[], code: string, { plan, history }: Simulation): readonly string[] {
  const operations = [...new Set(named)];
  const known = [...new Set(operations.flatMap((each) => listOutcomeKinds(plan.system, each) ?? []))];
  if (known.length === 0) return [];
  const isKnown = (kind: string) => known.includes(kind) || history.some(({ outcome }) => outcome?.kind === kind);
  return listComparedKinds('outcome', code)
    .filter((kind) => !isKnown(kind))
    .map((kind) => `${operations.join(' or ')} has no result "${kind}", only: ${known.join(', ')}`);
}

/** The texts that the source compares with `operation.kind`, or with `outcome.kind`. */
function listComparedKinds(owner: 'operation' | 'outcome', code: string): readonly string[] {
  const comparison = new RegExp(`\\b${owner}\\??\\.kind *[!=]==? *['"\`](\\w+)`, 'g');
  return Array.from(code.matchAll(comparison), ([, kind]) => kind);
}

/** Finds a role, an operation or a kind of result that a property selects by a wrong name. */
import { allProcesses } from '../../contract/helpers.ts';
import { listOperationNames, listOutcomeKinds, type ResultSelection } from '../../contract/names.ts';
import type { World } from '../../contract/world.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { isTypo } from './missing-fields.ts';

/** The texts that the check compares with a field. */
export type Compared = (field: 'role' | 'operation.kind' | 'outcome.kind') => readonly string[];

/** A clause; null if no name is surely wrong. */
export function findWrongName(selections: readonly ResultSelection[], compared: Compared, run: Simulation) {
  const { system } = run.plan;
  const selected = [...new Set([...selections.map(({ operation }) => operation), ...compared('operation.kind')])];
  const operations = selected.length > 0 ? selected : listOperationNames(system);
  const declared = [...new Set(operations.flatMap((each) => listOutcomeKinds(system, each) ?? []))];
  const seen = run.history.flatMap(({ outcome }) => outcome?.kind ?? []);
  const kinds = [...selections.flatMap(({ kind }) => kind ?? []), ...compared('outcome.kind')];
  // `outcome.kind === 'notFound'` compiles, also in a property that is only about downloads.
  const foreign = kinds.find((kind) => declared.length > 0 && !declared.includes(kind) && !seen.includes(kind));
  const owner = selected.join(' or ') || system.name;
  if (foreign !== undefined) return `${owner} has no result "${foreign}", only: ${declared.join(', ')}`;
  return (
    findTypo(`${owner} has no result`, kinds, [...declared, ...seen]) ??
    findTypo(`${system.name} has no operation`, compared('operation.kind'), Object.keys(system.operations)) ??
    findTypo(`${system.name} has no role`, compared('role'), [...Object.keys(system.roles), ...listRoles(run.world)])
  );
}

/** Any other unknown name may be that of the very bug that the property looks for, or of an entry in a log. */
function findTypo(lack: string, names: readonly string[], known: readonly string[]): string | null {
  for (const name of names) {
    const meant = known.includes(name) ? undefined : known.find((each) => isTypo(name, each));
    if (meant !== undefined) return `${lack} "${name}", but "${meant}"`;
  }
  return null;
}

/** Those of the processes, and those in their states. */
export const listRoles = (world: World): readonly string[] =>
  allProcesses(world).flatMap(({ role, state }) => [role, String(Object(state).role ?? role)]);

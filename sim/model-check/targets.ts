/** Whom an action of the scenario can affect in a state of the model. */
import type { Address } from '../contract/protocol-types.ts';
import type { System } from '../contract/system.ts';
import type { ProcessView, World } from '../contract/world.ts';
import { FAULTS } from '../faults/kinds.ts';
import type { Action, Plan, Selector, SelectorTerm } from '../scenario/plan.ts';

type Choices = readonly (readonly Address[])[];

/** One list of processes for each possible choice; no list if the action would change nothing. */
export function listTargets(action: Action, world: World, system: System): Choices {
  if (action.kind === 'join') return [[]];
  const selector = action.kind === 'operation' ? action.node : 'who' in action ? action.who : [];
  const isAffected = (address: Address) => canAffect(action, address, world, system);
  // A second crash can keep a process down.
  const isTarget = (address: Address) => isAffected(address) || (action.kind === 'crash' && !world.alive(address));
  return resolveSelector(selector, world, system)
    .filter((addresses) => addresses.some(isAffected))
    .map((addresses) => addresses.filter(isTarget));
}

export function canAffect(action: Action, address: Address, world: World, system: System): boolean {
  const process = world.process(address);
  const { operations, membership } = system;
  if (action.kind === 'operation') return world.alive(address) && (operations[action.name].issuable?.(process) ?? true);
  if (FAULTS[action.kind].explored === 'restart')
    return process.status === 'down' || (process.status === 'gone' && membership.returns === true);
  const isGuarded = 'guard' in action && action.guard;
  return world.alive(address) && (!isGuarded || (membership.mayFail?.(world, address) ?? true));
}

export function isSupervised(address: Address, world: World, { supervise, system }: Plan): boolean {
  return supervise.some(({ who }) => who.some((term) => createMatcher(term, world, system)(world.process(address))));
}

/** As `resolve` in the engine, but with every draw for `any`. */
function resolveSelector(selector: Selector, world: World, system: System): Choices {
  const candidates = listProcesses(world).filter(({ role }) => system.roles[role].isExternal !== true);
  const live = candidates.filter(({ address }) => world.alive(address));
  let choices: readonly (readonly ProcessView[])[] = [[]];
  for (const term of selector) {
    const options =
      term.kind === 'any'
        ? listSubsets(live, Math.min(term.count, live.length))
        : [candidates.filter(createMatcher(term, world, system))];
    choices = choices.flatMap((chosen) => options.map((option) => [...chosen, ...option]));
  }
  return choices.map((chosen) => [...new Set(chosen.map(({ address }) => address))].sort((a, b) => a - b));
}

/** A name means a process, or else a host, or else an address, a selector of the system or a role. */
function createMatcher(
  term: SelectorTerm,
  world: World,
  { selectors = {} }: System,
): (process: ProcessView) => boolean {
  if (term.kind === 'range') return ({ address }) => term.from <= address && address <= term.to;
  if (term.kind !== 'name') return () => true;
  const { name } = term;
  if (world.named(name) !== undefined) return (process) => process.name === name;
  if (listProcesses(world).some(({ host }) => host === name)) return ({ host }) => host === name;
  if (Object.hasOwn(selectors, name)) return (process) => world.alive(process.address) && selectors[name](process);
  return ({ address, role }) => name === String(address) || name === role;
}

function listProcesses(world: World): readonly ProcessView[] {
  return Array.from({ length: world.size }, (_, address) => world.process(address));
}

function listSubsets<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  if (size === 1) return items.map((item) => [item]);
  return items.flatMap((item, i) => listSubsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}

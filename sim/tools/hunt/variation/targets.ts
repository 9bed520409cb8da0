/** Whom the faults of a variation may aim at, where the user has left that open. */
import { sumOf } from '../../../base/collections.ts';
import { drawShare, type FaultDraws } from '../../../faults/draws.ts';
import { FAULTS } from '../../../faults/kinds.ts';
import type { Random } from '../../../random/random.ts';
import { tryInitialProcesses } from '../../../scenario/names/initial-processes.ts';
import type { Plan } from '../../../scenario/plan.ts';
import { parseAny } from '../../../scenario/selector.ts';
import { asRawMap, entriesOf, type RawMap, withKey } from '../../../scenario/syntax/raw.ts';
import { faultNameOf, partsOf, withParts } from './fault-entries.ts';

export interface FaultTargets {
  /** The run starts with at least so many processes. */
  readonly size: number;
  /** The states that the system names, such as `leader`. */
  readonly states: readonly string[];
  /** The roles at the start that are not external, if there are several. */
  readonly roles: readonly string[];
  /** A value of `join:` for each role that can join. */
  readonly joins: readonly unknown[];
  /**
   * When named faults obey `membership.mayFail`. The guards of the built-in systems state what their
   * proofs assume, and let no peer of a small ring fail. So they limit only a fault with several victims.
   */
  readonly guard: 'never' | 'several' | 'always';
}

export function findTargets(plan: Plan): FaultTargets {
  const { system } = plan;
  const processes = tryInitialProcesses(plan) ?? [];
  const canBeDrawn = (name: string) => parseAny(`any 1 of ${name}`)?.of?.kind === 'name';
  const roles = [...new Set(processes.map(({ role }) => role))].filter((role) => !system.roles[role]?.isExternal);
  const guard = system.builtIn ? 'several' : 'always';
  return {
    size: processes.length,
    states: Object.keys(system.selectors ?? {}).filter(canBeDrawn),
    roles: roles.length > 1 ? roles.filter(canBeDrawn) : [],
    joins: listJoins(plan),
    guard: system.membership.mayFail === undefined ? 'never' : guard,
  };
}

/** A role can join if the system's `join` takes it as its argument `role`. */
function listJoins({ system: { membership, roles }, config }: Plan): readonly unknown[] {
  const schema = membership.joinArguments.shape.role;
  const canJoin = (role: string) => !roles[role].isExternal && schema?.safeParse(role).success;
  const byRole = Object.keys(roles)
    .filter(canJoin)
    .map((role) => ({ role }));
  return [1, ...(membership.otherJoins?.(config) ?? byRole)];
}

/**
 * The targets in a variation, which may have fewer processes.
 * @param base the scenario whose targets these are.
 */
export function fitTargets(targets: FaultTargets, base: RawMap, variation: RawMap): FaultTargets {
  if (typeof variation.nodes === 'number') return { ...targets, size: variation.nodes };
  const count = ({ participants }: RawMap) =>
    sumOf(Object.values(asRawMap(participants)), (entry) => Number(asRawMap(entry).count ?? 1));
  return { ...targets, size: targets.size - count(base) + count(variation) };
}

/** A single leader or server among many processes would seldom be hit, so some draws are among a state or a role. */
export function createDraws({ size, states, roles }: FaultTargets, random: Random): Omit<FaultDraws, 'length'> {
  const amongPool = (amount: string) => {
    if (states.length > 0 && random.chance(0.45)) return among(amount, random.pick(states));
    return roles.length > 0 && random.chance(0.3) ? among(amount, random.pick(roles)) : amount;
  };
  return { random, size, sharesVictims: false, one: () => amongPool('any'), some: () => amongPool(drawAmount(random)) };
}

const among = (amount: string, pool: string) => `${amount === 'any' ? 'any 1' : amount} of ${pool}`;

function drawAmount(random: Random): string {
  if (random.chance(0.5)) return 'any';
  return random.chance(0.3) ? 'any 100%' : drawShare(99, random);
}

/** At most half of the processes. It is a range of addresses, because no fault can name what another has drawn. */
export function drawMinority({ size }: FaultTargets, random: Random): string {
  const count = 1 + random.int(Math.floor(size / 2));
  const first = random.int(size - count + 1);
  return `${first}-${first + count - 1}`;
}

/** The outer fault hits the whole range, and those within it hit a part. */
export function createSharedDraws(draws: FaultDraws, range: string, isOuter: boolean): FaultDraws {
  const some = () => (isOuter ? range : among(drawAmount(draws.random), range));
  return { ...draws, sharesVictims: true, one: () => among('any', range), some };
}

/** Lets each fault draw the parts that its entry leaves open; see `Fault.drawOpenParts`. */
export function withOpenParts(scenario: RawMap, targets: FaultTargets, random: Random): RawMap {
  const draws = createDraws(targets, random);
  const faults = entriesOf(scenario, 'faults').map((entry) => {
    const parts = FAULTS[faultNameOf(entry)]?.drawOpenParts?.(partsOf(entry), draws);
    return parts === undefined ? entry : withParts(entry, parts);
  });
  return withKey(scenario, 'faults', faults);
}

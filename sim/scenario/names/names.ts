/**
 * The names that a scenario can use for processes: those of the start, and those of processes that
 * may join later.
 */
import type { ProcessSpec } from '../../contract/membership.ts';
import { nearest, nearestName, withoutNumbers } from '../errors/nearest.ts';
import type { Action, Plan, SelectorTerm } from '../plan.ts';
import { selectorHint } from '../selector.ts';
import { unusedName } from './unused-name.ts';

const MAX_SERIES = 12;

export class ProcessNames {
  /** The names of processes, by address. */
  readonly processes: readonly string[];
  private readonly addresses = new Map<string, number>();
  private readonly hostsAndRoles = new Set<string>();
  /** The groups of participants. */
  private readonly groups = new Set<string>();
  private readonly regions: readonly string[];
  /** At most this many processes join later. */
  private readonly newcomers: number;
  /** Whether some of them get a name with the next number. */
  private readonly areNumbered: boolean;
  /** The names that entries with `join` give to newcomers and their hosts. */
  private readonly given: ReadonlySet<string>;
  private readonly plan: Plan;

  constructor(plan: Plan, initialProcesses: readonly ProcessSpec[]) {
    this.plan = plan;
    this.regions = plan.network.regions?.names ?? [];
    for (const { name, entry } of plan.participants) if (entry !== name) this.groups.add(entry);
    this.newcomers = countNewcomers(plan, () => true);
    this.areNumbered = countNewcomers(plan, (action) => action.arguments.name === undefined) > 0;
    this.given = new Set([...plan.actions, ...plan.faultRates].flatMap(({ action }) => namesGivenBy(action)));
    const others = { named: (name: string) => this.addresses.get(name) };
    this.processes = initialProcesses.map(({ role, name, host }, address) => {
      const own = name ?? unusedName(role, address, others);
      this.addresses.set(own, address);
      this.hostsAndRoles.add(role);
      if (host !== null) this.hostsAndRoles.add(host);
      return own;
    });
  }

  addressOf(name: string): number | undefined {
    return this.addresses.get(name);
  }

  /** Whether it is a selector of the system, which reads states. */
  dependsOnState(term: SelectorTerm): boolean {
    if (term.kind !== 'name' || this.addresses.has(term.name) || this.hostsAndRoles.has(term.name)) return false;
    const { selectors = {}, membership } = this.plan.system;
    const isOwnName = [...this.groups, ...this.regions].includes(term.name);
    return (
      Object.hasOwn(selectors, term.name) ||
      (!isOwnName && Object.hasOwn(membership.relativeSelectors ?? {}, term.name))
    );
  }

  /** Whether the selector can ever find a process. */
  canMatch(term: SelectorTerm): boolean {
    if (term.kind === 'range') return term.from < this.processes.length + this.newcomers;
    if (term.kind !== 'name' || this.dependsOnState(term)) return true;
    return this.isKnown(term.name) || this.isRegion(term) || this.canJoin(term.name);
  }

  /** Whether the term names a region, and nothing that comes before a region. */
  isRegion(term: SelectorTerm): boolean {
    if (term.kind !== 'name' || !this.regions.includes(term.name)) return false;
    return !this.isKnown(term.name) && !this.given.has(term.name);
  }

  private isKnown(name: string): boolean {
    const isAddress = isNumber(name) && Number(name) < this.processes.length + this.newcomers;
    return isAddress || this.addresses.has(name) || this.hostsAndRoles.has(name) || this.groups.has(name);
  }

  /**
   * Newcomers have the next numbers, such as `n8` after `n7`, or the name that a `join` gives them.
   */
  canJoin(name: string): boolean {
    if (this.newcomers === 0) return false;
    if (this.given.has(name) || Object.hasOwn(this.plan.system.roles, name)) return true;
    if (!this.areNumbered) return false;
    // A number is an address, unless other processes are named by numbers too.
    if (isNumber(name)) return this.processes.some(isNumber);
    const numbers = numbersIn(name);
    const end = this.processes.length + this.newcomers;
    const fits = numbers.length > 0 && (numbers.every((number) => number < end) || !this.areCounted());
    return fits && !this.isMisspelt(name);
  }

  /** Whether it is nearly the usual name of a process, such as `comission3`. */
  private isMisspelt(name: string): boolean {
    // Newcomers may have other names than participants.
    if (this.plan.participants.length > 0) return false;
    const roles = Object.keys(this.plan.system.roles).map((role) => `${role}-`);
    const defaults = new Set([...this.processes.map(withoutNumbers), ...roles]);
    return !defaults.has(withoutNumbers(name)) && nearest(withoutNumbers(name), [...defaults]) !== null;
  }

  /** Whether the numbers in names are sequential. They can also be identifiers. */
  private areCounted(): boolean {
    return this.processes.every((name) => numbersIn(name).every((number) => number <= this.processes.length));
  }

  hint(name: string): string | null {
    // A range has addresses, not names: `n0-n4`.
    const ends = /^(.+?\d) ?(?:-|\.\.|to) ?(\D.*)$/
      .exec(name)
      ?.slice(1)
      .map((end) => this.addressOf(end));
    if (ends !== undefined) return ends.includes(undefined) ? null : `did you mean "${ends.join('-')}"?`;
    const sets = [...this.hostsAndRoles, ...this.groups, ...this.regions];
    const meant = nearestName(name, [
      ...this.processes,
      // A role selects all of its processes, which `first superpeer` does not mean.
      ...sets.filter((group) => /\d/.test(group) || name.length <= group.length + 1),
      ...Object.keys({ ...this.plan.system.selectors, ...this.plan.system.membership.relativeSelectors }),
    ]);
    return (
      selectorHint(name, (word) => (sets.includes(word) ? word : nearestName(word, sets))) ??
      (meant === null ? null : `did you mean "${meant}"?`)
    );
  }

  /** Whether it differs from the name or address of a process only in its numbers. */
  hasUsualForm(name: string): boolean {
    return /^[\d-]+$/.test(name) || this.processes.some((own) => withoutNumbers(own) === withoutNumbers(name));
  }

  /** The names of all processes, roles, groups and regions, in one line. */
  describe(): string {
    const series = [...Map.groupBy(this.processes, (name) => name.replace(/\d+$/, '')).values()];
    const texts = series.map((names) => (names.length > 2 ? `${names[0]} to ${names.at(-1)}` : names.join(', ')));
    const shown = texts.length > MAX_SERIES ? [...texts.slice(0, MAX_SERIES), '…'] : texts;
    const roles = Object.keys(this.plan.system.roles).filter(
      (role) => this.hostsAndRoles.has(role) && !this.addresses.has(role),
    );
    const kinds = Object.entries({ role: roles, group: [...this.groups], region: this.regions })
      .filter(([, names]) => names.length > 0)
      .map(([kind, names]) => `a ${kind} (${names.join(', ')})`);
    const bySet = kinds.length === 0 ? '' : `, and ${kinds.join(' or ')} all of its processes`;
    return `the processes are ${shown.join(', ')}; "any 2" selects two at random${bySet}`;
  }
}

function namesGivenBy(action: Action): readonly string[] {
  if (action.kind !== 'join') return [];
  const { name, id, host, address } = action.arguments;
  // Without its port, an address is the name of a host.
  const machine = typeof address === 'string' ? address.replace(/:\d+$/, '') : undefined;
  return [name, id, host, machine].filter((word) => word !== undefined).map(String);
}

function isNumber(name: string): boolean {
  return /^\d+$/.test(name);
}

function numbersIn(name: string): readonly number[] {
  return (name.match(/\d+/g) ?? []).map(Number);
}

type Join = Extract<Action, { kind: 'join' }>;

function countNewcomers({ actions, faultRates, churn, system }: Plan, isCounted: (action: Join) => boolean): number {
  const isForever =
    faultRates.some(({ action }) => action.kind === 'join' || action.kind === 'scale') ||
    churn.some(({ joinsPerSecond, sessions }) => {
      const returns = sessions?.return ?? system.membership.returns === true;
      return joinsPerSecond > 0 || (sessions !== null && !returns);
    });
  if (isForever) return Number.POSITIVE_INFINITY;
  return actions.reduce((sum, { action }) => {
    if (action.kind === 'join') return isCounted(action) ? sum + action.count : sum;
    // A new group may have one more process, in front of the others.
    return action.kind === 'scale' ? sum + action.size + 1 : sum;
  }, 0);
}

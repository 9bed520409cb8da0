import type { Address } from '../../contract/protocol-types.ts';
import type { ProcessView } from '../../contract/world.ts';
import type { Random } from '../../random/random.ts';
import type { AddressSet } from '../../scenario/names/address-set.ts';
import type { Selector, SelectorTerm } from '../../scenario/plan.ts';
import type { Members } from './members.ts';

/** The selected addresses now, ascending. `rest` alone means all. @param random draws for `any`. */
export function resolve(selector: Selector, members: Members, random: Random): Address[] {
  return [...resolveSides([selector], members, random)[0].addresses].sort((a, b) => a - b);
}

/** Resolves several sides. `rest` is all that no side names or draws. None has external processes. */
export function resolveSides(sides: readonly Selector[], members: Members, random: Random): AddressSet[] {
  const { processes } = members;
  const found = sides.map((side) => new Set(side.flatMap((term) => resolveTerm(term, members, random))));
  const taken = new Set(found.flatMap((addresses) => [...addresses]));
  return sides.map((side, i) => {
    if (side.some((term) => term.kind === 'rest')) {
      for (const { address } of processes) if (!taken.has(address)) found[i].add(address);
    }
    for (const address of found[i]) if (members.isExternal(address)) found[i].delete(address);
    return { addresses: found[i], newcomers: isOpenEnded(side), size: processes.length };
  });
}

/**
 * The sides of a partition. If a draw leaves a side without a process of its own, as `any 2` does
 * with two nodes, `any` is drawn again: without replacement, and at most so many that one remains
 * for each other side.
 */
export function resolveDistinctSides(sides: readonly Selector[], members: Members, random: Random): AddressSet[] {
  const drawn = resolveSides(sides, members, random);
  const sideOf = (address: Address) => drawn.findIndex(({ addresses }) => addresses.has(address));
  if (drawn.every(({ addresses }, i) => [...addresses].some((address) => sideOf(address) === i))) return drawn;
  const terms = sides.flat();
  const named = new Set(terms.flatMap((term) => (term.kind === 'any' ? [] : resolveTerm(term, members, random))));
  let free = withoutExternal(members.live, members).filter((address) => !named.has(address));
  let waiting = terms.filter(({ kind }) => kind === 'any' || kind === 'rest').length;
  if (free.length < waiting) return drawn;
  const redraw = (term: SelectorTerm): Selector => {
    if (term.kind !== 'any') return [term];
    waiting--;
    const chosen = new Set(sample(free, Math.min(term.count, free.length - waiting), random));
    free = free.filter((address) => !chosen.has(address));
    return [...chosen].map((address) => ({ kind: 'range', from: address, to: address }));
  };
  const redrawn = sides.map((side) => side.flatMap(redraw));
  return resolveSides(redrawn, members, random);
}

/** Whether the selector includes future processes. */
function isOpenEnded(selector: Selector): boolean {
  return selector.some((term) => term.kind === 'all' || term.kind === 'rest');
}

function resolveTerm(term: SelectorTerm, members: Members, random: Random): readonly Address[] {
  const { processes, live } = members;
  switch (term.kind) {
    case 'all':
      return processes.map((process) => process.address);
    case 'range':
      return processes.slice(term.from, term.to + 1).map((process) => process.address);
    case 'any':
      return sample(withoutExternal(live, members), term.count, random);
    case 'name':
      return resolveName(term.name, members);
    case 'rest':
      return [];
  }
}

function withoutExternal(addresses: readonly Address[], members: Members): readonly Address[] {
  return members.externalRoles.length === 0 ? addresses : addresses.filter((each) => !members.isExternal(each));
}

function resolveName(name: string, members: Members): readonly Address[] {
  const process = members.named(name);
  if (process !== undefined) return [process.address];
  const host = members.hosts.get(name);
  if (host !== undefined) return host.processes;
  if (isAddress(name)) return Number(name) < members.processes.length ? [Number(name)] : [];
  return members.processes
    .filter((candidate) => members.isOneOf(candidate, name))
    .map((candidate) => candidate.address);
}

function isAddress(name: string): boolean {
  return /^\d+$/.test(name);
}

/** Draws `count` items with equal probability, without a copy of the list. */
function sample<T>(items: readonly T[], count: number, random: Random): T[] {
  // The shuffle of Fisher and Yates, stopped early. `moved` holds the items that changed places.
  const moved = new Map<number, T>();
  const dealt: T[] = [];
  for (let last = items.length - 1; last >= 0 && dealt.length < count; last--) {
    const place = random.int(last + 1);
    dealt.push(moved.get(place) ?? items[place]);
    moved.set(place, moved.get(last) ?? items[last]);
  }
  return dealt;
}

// --- Selectors for the whole run: service managers, workloads, regions, links ---

/** Replaces `any` by a draw from all processes at the start. */
export function drawAny(selector: Selector, members: Members, random: Random): Selector {
  const all = members.processes.map((process) => process.address);
  const addresses = withoutExternal(all, members);
  return selector.flatMap((term): Selector => {
    if (term.kind !== 'any') return [term];
    return sample(addresses, term.count, random).map((address) => ({ kind: 'range', from: address, to: address }));
  });
}

/**
 * Whether a selector without `any` includes a process. Fast, whatever the number of processes.
 * @param others the other sides, which determine `rest`.
 */
export function matches(
  process: ProcessView,
  selector: Selector,
  members: Members,
  others: readonly Selector[] = [],
): boolean {
  for (const term of selector)
    if (term.kind === 'rest' ? isRest(process, members, others) : matchesTerm(process, term, members)) return true;
  return false;
}

function isRest(process: ProcessView, members: Members, others: readonly Selector[]): boolean {
  return !others.some((other) => other.some((each) => matchesTerm(process, each, members)));
}

function matchesTerm(process: ProcessView, term: SelectorTerm, members: Members): boolean {
  switch (term.kind) {
    case 'all':
      return true;
    case 'range':
      return term.from <= process.address && process.address <= term.to;
    case 'name':
      return matchesName(process, term.name, members);
    default:
      return false;
  }
}

function matchesName(process: ProcessView, name: string, members: Members): boolean {
  const named = members.named(name);
  if (named !== undefined) return named.address === process.address;
  if (members.hosts.has(name)) return process.host === name;
  return isAddress(name) ? Number(name) === process.address : members.isOneOf(process, name);
}

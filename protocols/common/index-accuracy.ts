/** Compares the indexes of supernodes or superpeers with what their holders have. */
import type { Address, ProtocolTypes, Violation, World } from '../../sim/protocol.ts';
import { findAbsent, type HolderIndex, type Item, itemsOf } from './holder-index.ts';
import type { Registry } from './registrations.ts';
import { listUnsorted } from './trie.ts';
import { nameOf, violation } from './world.ts';

/** What a holder has. */
export interface Inventory<I extends Item> {
  /** The list in its state. */
  readonly resources: readonly unknown[];
  /** An item for each resource. It is called only if a list has changed. */
  readonly listItems: () => readonly I[];
}

/** By indexed list. The length reveals a user's handler that changes the resources in place. */
const lastComparisons = new WeakMap<object, { resources: object; length: number; outdated: readonly Item[] }>();

/** The items that an index has for a holder, and the holder does not. */
export function findOutdated<I extends Item>(
  indexed: readonly I[],
  { resources, listItems }: Inventory<I>,
): readonly I[] {
  const last = lastComparisons.get(indexed);
  if (last?.resources === resources && last.length === resources.length) return last.outdated as readonly I[];
  const outdated = findAbsent(indexed, listItems());
  lastComparisons.set(indexed, { resources, length: resources.length, outdated });
  return outdated;
}

/** The live holders, and what the indexes should have of each. */
export interface ExpectedRegistrations<S, I extends Item> {
  readonly holders: readonly (readonly [Address, S])[];
  /** The supernodes or superpeers that a holder is registered with. */
  readonly listHomes: (state: S) => readonly Address[];
  readonly takeInventory: (state: S) => Inventory<I>;
}

/** By the address of a live supernode or superpeer. */
type Indexes<I extends Item> = ReadonlyMap<Address, HolderIndex<I>>;

/** What an index has wrong about a holder. */
interface Inaccuracy {
  readonly registry: Address;
  readonly holder: Address;
  readonly describe: (holder: string) => string;
}

/** Whether each index has exactly the live holders that are registered there, with all their items. */
export function checkIndexes<P extends ProtocolTypes, S, I extends Item>(
  registries: readonly (readonly [Address, Registry<I>])[],
  expected: ExpectedRegistrations<S, I>,
  world: World<P>,
): Violation | null {
  const indexes = new Map(registries.map(([registry, { index }]) => [registry, index]));
  const found = findDead(indexes, world) ?? findInaccurate(indexes, expected, world.size);
  if (found === null) return null;
  const { registry, holder, describe } = found;
  return violation(`${nameOf(registry, world)} ${describe(nameOf(holder, world))}`, [registry, holder]);
}

function findDead<P extends ProtocolTypes>(indexes: Indexes<Item>, world: World<P>): Inaccuracy | null {
  for (const [registry, { byHolder }] of indexes) {
    let holder = Infinity;
    for (const each of listUnsorted(byHolder)) if (each < holder && !world.alive(each)) holder = each;
    if (holder < Infinity) return { registry, holder, describe: (name) => `has ${name}, which is dead` };
  }
  return null;
}

/**
 * While a network starts, this runs after each registration. Some holder is then nearly always in
 * too many or too few indexes, which a count shows, so the lists of items are compared last.
 */
function findInaccurate<S, I extends Item>(
  indexes: Indexes<I>,
  { holders, listHomes, takeInventory }: ExpectedRegistrations<S, I>,
  size: number,
): Inaccuracy | null {
  /** By holder: how many indexes have it. */
  const copies = new Uint32Array(size);
  for (const { byHolder } of indexes.values()) for (const holder of listUnsorted(byHolder)) copies[holder]++;
  for (const [holder, state] of holders) {
    const homes = listHomes(state);
    if (copies[holder] === homes.length) continue;
    const found = compareHolder(holder, homes, takeInventory(state), indexes, indexes.keys());
    if (found !== null) return found;
  }
  for (const [holder, state] of holders) {
    const homes = listHomes(state);
    if (copies[holder] !== homes.length) continue;
    // A large network has hundreds of indexes. If each home has the holder, the count shows that no other has it.
    const sought = homes.every((home) => indexes.has(home)) ? homes : indexes.keys();
    const found = compareHolder(holder, homes, takeInventory(state), indexes, sought);
    if (found !== null) return found;
  }
  return null;
}

/** @param sought the live registries whose indexes are compared. */
function compareHolder<I extends Item>(
  holder: Address,
  homes: readonly Address[],
  inventory: Inventory<I>,
  indexes: Indexes<I>,
  sought: Iterable<Address>,
): Inaccuracy | null {
  for (const registry of sought) {
    const known = itemsOf(indexes.get(registry) as HolderIndex<I>, holder);
    const isHome = homes.includes(registry);
    if (known === undefined && !isHome) continue;
    if (known === undefined)
      return { registry, holder, describe: (name) => `does not have ${name}, which is registered with it` };
    if (!isHome) return { registry, holder, describe: (name) => `has ${name}, which is not registered with it` };
    if (known.length !== inventory.resources.length || findOutdated(known, inventory).length > 0)
      return { registry, holder, describe: (name) => `has a wrong list of the resources of ${name}` };
  }
  return null;
}

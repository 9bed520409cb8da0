/** Compares the indexes of supernodes or superpeers with what their holders have. */
import {
  type Address,
  findFailing,
  listFailing,
  type ProtocolTypes,
  type Violation,
  type World,
} from '../../sim/protocol.ts';
import { findAbsent, type Item, itemsOf } from './holder-index.ts';
import { listChangedHolders, type Registry } from './registrations.ts';
import { addressesIn } from './trie.ts';
import { allAddresses, nameOf, violation } from './world.ts';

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

/** The live supernodes or superpeers, and what their indexes should have of each holder. */
export interface ExpectedRegistrations<P extends ProtocolTypes, S, I extends Item> {
  readonly listRegistries: (world: World<P>) => readonly (readonly [Address, Registry<I>])[];
  /** Each is null for the state of another role. */
  readonly asRegistry: (state: P['State']) => Registry<I> | null;
  readonly asHolder: (state: P['State']) => S | null;
  /** The supernodes or superpeers that a holder is registered with. */
  readonly listHomes: (state: S) => readonly Address[];
  readonly takeInventory: (state: S) => Inventory<I>;
  /** Whether a step of a holder has changed one of these two. */
  readonly holderChanged: (before: P['State'], after: P['State']) => boolean;
}

/** What an index has wrong about a holder. */
interface Inaccuracy {
  readonly registry: Address;
  readonly holder: Address;
  readonly describe: (holder: string) => string;
}

type Search<P extends ProtocolTypes> = (address: Address, world: World<P>) => Inaccuracy | null;

/**
 * The check that each index has exactly the live holders that are registered there, with all their items.
 * It names a dead holder first, then one that is in too many or too few indexes, and then any other.
 */
export function createIndexCheck<P extends ProtocolTypes, S, I extends Item>(
  expected: ExpectedRegistrations<P, S, I>,
): (world: World<P>) => Violation | null {
  const toCheck = (search: Search<P>) => ({
    search,
    fails: (address: Address, world: World<P>) => search(address, world) !== null,
    listAffected: (address: Address, before: P['State'] | null, after: P['State'] | null, world: World<P>) =>
      listAffected(address, [before, after], expected, world),
  });
  const dead = toCheck((address, world) => findDead(address, expected, world));
  const miscounted = toCheck((address, world) => findInaccurate(address, true, expected, world));
  const inaccurate = toCheck((address, world) => findInaccurate(address, false, expected, world));
  return (world) => {
    const findFirst = (check: typeof dead) => {
      const address = findFailing(check, world);
      return address === undefined ? null : check.search(address, world);
    };
    const allDead = listFailing(dead, world).flatMap((address) => dead.search(address, world) ?? []);
    const firstDead = allDead.sort((a, b) => a.registry - b.registry || a.holder - b.holder).at(0);
    const found = firstDead ?? findFirst(miscounted) ?? findFirst(inaccurate);
    if (found === null) return null;
    const { registry, holder, describe } = found;
    return violation(`${nameOf(registry, world)} ${describe(nameOf(holder, world))}`, [registry, holder]);
  };
}

const NOBODY: readonly Address[] = [];

/** The holders whose entries differ after this change. The registry stands for a holder that does not exist. */
function listAffected<P extends ProtocolTypes, S, I extends Item>(
  address: Address,
  [before, after]: readonly (P['State'] | null)[],
  { asRegistry, holderChanged }: ExpectedRegistrations<P, S, I>,
  world: World<P>,
): readonly Address[] {
  const [old, now] = [before && asRegistry(before), after && asRegistry(after)];
  if (!old && !now) return !before || !after || holderChanged(before, after) ? [address] : NOBODY;
  // A holder may count on a registry that has no entry of it.
  if (!old || !now) return allAddresses(world);
  return listChangedHolders(old.index.byHolder, now.index.byHolder).map((each) =>
    exists(each, world) ? each : address,
  );
}

const exists = (address: Address, { size }: { readonly size: number }) => address >= 0 && address < size;

/** The first index that has this dead process; for a live registry, an entry of no process. */
function findDead<P extends ProtocolTypes, S, I extends Item>(
  address: Address,
  { listRegistries, asRegistry }: ExpectedRegistrations<P, S, I>,
  world: World<P>,
): Inaccuracy | null {
  const describe = (name: string) => `has ${name}, which is dead`;
  if (world.alive(address)) {
    const own = asRegistry(world.process(address).state);
    const holder = own === null ? undefined : addressesIn(own.index.byHolder).find((each) => !exists(each, world));
    return holder === undefined ? null : { registry: address, holder, describe };
  }
  const found = listRegistries(world).find(([, { index }]) => itemsOf(index, address) !== undefined);
  return found === undefined ? null : { registry: found[0], holder: address, describe };
}

/** @param isMiscounted whether to look only at a holder that is in too many or too few indexes, or only at any other. */
function findInaccurate<P extends ProtocolTypes, S, I extends Item>(
  holder: Address,
  isMiscounted: boolean,
  { listRegistries, asHolder, listHomes, takeInventory }: ExpectedRegistrations<P, S, I>,
  world: World<P>,
): Inaccuracy | null {
  const state = world.alive(holder) ? asHolder(world.process(holder).state) : null;
  if (state === null) return null;
  const homes = listHomes(state);
  const entries = listRegistries(world).map(([registry, { index }]) => ({ registry, known: itemsOf(index, holder) }));
  if ((entries.filter(({ known }) => known !== undefined).length !== homes.length) !== isMiscounted) return null;
  const inventory = takeInventory(state);
  for (const { registry, known } of entries) {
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

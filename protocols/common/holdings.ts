/** Which holders have which keys, and since when without a break: an immutable value that a judge keeps. */
import type { Address } from '../../sim/protocol.ts';
import { forEach, get, remove, set, type Trie } from './trie.ts';

/** Invariant: both tries contain the same pairs of holder and key, and no empty value. */
export interface Holdings {
  /** For each key its holders, and the virtual time since which each has been one. */
  readonly byKey: Trie<Trie<number>>;
  /** For each holder its keys. Most updates change none, and this list shows that without a lookup for each. */
  readonly byHolder: Trie<readonly string[]>;
}

export const NO_HOLDINGS: Holdings = { byKey: null, byHolder: null };

/** From now on, the holder has exactly these keys. Returns the same object if it had them before. */
export function setKeys(holdings: Holdings, holder: Address, keys: readonly string[], nowUs: number): Holdings {
  const before = get(holdings.byHolder, holder) ?? [];
  if (before.length === keys.length && before.every((key, i) => key === keys[i])) return holdings;
  const [had, has] = [new Set(before), new Set(keys)];
  let { byKey, byHolder } = holdings;
  for (const key of had.difference(has)) {
    const others = remove(get(byKey, key) ?? null, holder);
    byKey = others === null ? remove(byKey, key) : set(byKey, key, others);
  }
  for (const key of has.difference(had)) byKey = set(byKey, key, set(get(byKey, key) ?? null, holder, nowUs));
  byHolder = keys.length === 0 ? remove(byHolder, holder) : set(byHolder, holder, keys);
  return { byKey, byHolder };
}

/** Since when the holder has had the key; Infinity if it does not have it. */
export function heldSinceUs({ byKey }: Holdings, holder: Address, key: string): number {
  return get(get(byKey, key) ?? null, holder) ?? Infinity;
}

/**
 * The oldest holder that has had the key since that time, or null. Of equally old holders, it is
 * the one with the lowest address.
 */
export function findHolderSince({ byKey }: Holdings, key: string, sinceUs: number): Address | null {
  let oldest = { holder: Infinity, us: sinceUs };
  forEach(get(byKey, key) ?? null, (us, address) => {
    const holder = Number(address);
    if (us < oldest.us || (us === oldest.us && holder < oldest.holder)) oldest = { holder, us };
  });
  return oldest.holder === Infinity ? null : oldest.holder;
}

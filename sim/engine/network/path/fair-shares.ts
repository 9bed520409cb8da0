import { countEach, minOf } from '../../../base/collections.ts';

/** A bandwidth limit that several transfers share: one direction of an access link, or a link. */
export interface SharedLink {
  readonly name: string;
  readonly bitsPerSecond: number;
  /** The index of its entry in `network.access` or `network.links`; −1 for none. */
  readonly entry: number;
}

/**
 * Max-min fair sharing: the transfers on a saturated link get equal shares, and the bandwidth that
 * some cannot use, because of a slower link on their path, goes to the others.
 * @param paths the links that each transfer passes.
 * @returns the bits per second of each transfer; Infinity if its path has no limit.
 */
export function fairShares(paths: readonly (readonly SharedLink[])[]): readonly number[] {
  const shares = paths.map(({ length }) => (length === 0 ? Infinity : 0));
  const isOpen = (transfer: number) => shares[transfer] === 0;
  const left = new Map(paths.flat().map(({ name, bitsPerSecond }) => [name, bitsPerSecond]));
  for (let open = [...paths.keys()].filter(isOpen); open.length > 0; open = open.filter(isOpen)) {
    const users = countEach(open.flatMap((transfer) => paths[transfer].map(({ name }) => name)));
    const shareOf = (name: string) => Math.max(1, Math.floor((left.get(name) ?? 0) / (users.get(name) ?? 1)));
    const min = minOf([...users.keys()].map(shareOf));
    // The links with the smallest share are saturated now.
    const full = new Set([...users.keys()].filter((name) => shareOf(name) === min));
    for (const transfer of open) {
      if (!paths[transfer].some(({ name }) => full.has(name))) continue;
      shares[transfer] = min;
      for (const { name } of paths[transfer]) left.set(name, (left.get(name) ?? 0) - min);
    }
  }
  return shares;
}

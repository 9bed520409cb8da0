import { countEach } from '../../../base/collections.ts';

/** A bandwidth limit that several transfers share: one direction of an access link, or a link. */
export interface SharedLink {
  readonly name: string;
  readonly bitsPerSecond: number;
}

/**
 * Max-min fair sharing: the transfers on a saturated link get equal shares, and the bandwidth that
 * some cannot use, because of a slower link on their path, goes to the others.
 * @param ways the links that each transfer passes.
 * @returns the bits per second of each transfer.
 */
export function fairShares(ways: readonly (readonly SharedLink[])[]): readonly number[] {
  const shares = ways.map(() => 0);
  const left = new Map(ways.flat().map(({ name, bitsPerSecond }) => [name, bitsPerSecond]));
  for (let open = [...ways.keys()]; open.length > 0; open = open.filter((transfer) => shares[transfer] === 0)) {
    const users = countEach(open.flatMap((transfer) => ways[transfer].map(({ name }) => name)));
    const shareOf = (name: string) => Math.max(1, Math.floor((left.get(name) ?? 0) / (users.get(name) ?? 1)));
    const least = Math.min(...[...users.keys()].map(shareOf));
    // The links with the smallest share are saturated now.
    const full = new Set([...users.keys()].filter((name) => shareOf(name) === least));
    for (const transfer of open) {
      if (!ways[transfer].some(({ name }) => full.has(name))) continue;
      shares[transfer] = least;
      for (const { name } of ways[transfer]) left.set(name, (left.get(name) ?? 0) - least);
    }
  }
  return shares;
}

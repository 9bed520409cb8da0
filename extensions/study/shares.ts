/**
 * How the values within a run are distributed, if they are whole numbers: `path length = 5` is the
 * share of the lookups whose path has the length 5.
 */

import { countEach } from '../../sim/base/collections.ts';

const SHARE = /^(.+) = (\d+)$/;
/** With more different values, a share says little, and the journal would grow. */
const MAX_VALUES = 40;

export function computeShares(measures: ReadonlyMap<string, Float64Array>): Readonly<Record<string, number>> {
  const shares: Record<string, number> = {};
  for (const [name, numbers] of measures) {
    const counts = countEach(numbers);
    if (counts.size > MAX_VALUES || ![...counts.keys()].every(Number.isInteger)) continue;
    for (const [number, count] of counts) shares[`${name} = ${number}`] = count / numbers.length;
  }
  return shares;
}

export interface Share {
  /** The name of the distribution. */
  readonly of: string;
  readonly value: number;
}

/** What the name of a measure means; null if it is no share. */
export function parseShareName(name: string): Share | null {
  const [, of, value] = SHARE.exec(name) ?? [];
  return of === undefined ? null : { of, value: Number(value) };
}

/** Zero if the run has the shares of other values; null if it has none. */
export function missingShare(values: Readonly<Record<string, number>>, name: string): number | null {
  const share = parseShareName(name);
  return share !== null && Object.keys(values).some((key) => key.startsWith(`${share.of} = `)) ? 0 : null;
}

/** Reads the split of a scene. The web page imports this file, so it must import no code of the simulator. */
import { memoize } from '../../sim/base/collections.ts';
import type { Address } from '../../sim/index.ts';

/** What these functions need of a `ShownSplit`. */
interface Split {
  readonly regions: readonly { readonly members: readonly Address[] }[];
  readonly oneWay: boolean;
  readonly isHealed: boolean;
}

const indexRegions = memoize(
  (regions: Split['regions']) =>
    new Map<Address | undefined, number>(regions.flatMap(({ members }, index) => members.map((each) => [each, index]))),
);

/** The index of the region in which the process is drawn; −1 if it is in none, or if the scene is not split. */
export function findRegion(split: Pick<Split, 'regions'> | undefined, process: Address | undefined): number {
  return (split && indexRegions(split.regions).get(process)) ?? -1;
}

/** What the wall means, for the legend. Null without one. */
export function explainWall({ split }: { readonly split?: Split | undefined }): string | null {
  if (split === undefined || split.isHealed) return null;
  return split.oneWay ? 'messages pass only from B to A' : 'no message passes';
}

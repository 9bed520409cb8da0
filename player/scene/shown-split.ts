/** Reads the split of a scene. The web page imports this file, so it must import no code of the simulator. */
import { memoize } from '../../sim/base/collections.ts';
import type { Address, RichText } from '../../sim/index.ts';

/** A side of a partition. If the pointers of a side form several rings, each of those has a region. */
export interface ShownRegion {
  /** `side A`, or `ring 1` after the heal. */
  readonly name: string;
  /** The processes that are drawn in it. */
  readonly members: readonly Address[];
  /** How many processes its side had at the cut. The room depends on this, so that churn does not move the wall. */
  readonly size: number;
  /** Whether a wall stands between it and the region before it. */
  readonly hasWall: boolean;
  /** Its name and its score, from long to short. All regions have the same number of titles. */
  readonly titles: readonly RichText[];
}

export interface ShownSplit {
  readonly regions: readonly ShownRegion[];
  /** The wall blocks only the messages of the first side. */
  readonly oneWay: boolean;
  /** The network has healed, but the rings have not merged. */
  readonly isHealed: boolean;
  /** There for a ring whose pointers are known. */
  readonly rings?: Rings | undefined;
}

export interface Rings {
  /** For each region: whether its pointers form a ring. */
  readonly areClosed: readonly boolean[];
  /** The members whose successor runs on another side, and those that have none. */
  readonly across: readonly Address[];
  readonly stranded: readonly Address[];
  /** If several rings are closed: an example of what that means. The owners are in the order of the regions. */
  readonly disputed: { readonly key: number; readonly owners: readonly Address[] } | null;
}

const indexRegions = memoize(
  (regions: ShownSplit['regions']) =>
    new Map<Address | undefined, number>(regions.flatMap(({ members }, index) => members.map((each) => [each, index]))),
);

/** The index of the region in which the process is drawn; −1 if it is in none, or if the scene is not split. */
export function findRegion(split: Pick<ShownSplit, 'regions'> | undefined, process: Address | undefined): number {
  return (split && indexRegions(split.regions).get(process)) ?? -1;
}

/** What the wall means, for the legend. Null without one. */
export function explainWall({ split }: { readonly split?: ShownSplit | undefined }): string | null {
  if (split === undefined || split.isHealed) return null;
  return split.oneWay ? 'messages pass only from B to A' : 'no message passes';
}

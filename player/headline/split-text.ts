/** The sentence of a headline about a partition: what the sides have become. */
import { counted } from '../../sim/base/format.ts';
import { allProcesses, type Simulation } from '../../sim/index.ts';
import { findSide, type Split } from '../../sim/observers/recovery/splits.ts';
import { nameSide } from '../../sim/report/sides.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import type { Rings, ShownSplit } from '../scene/shown-split.ts';
import { MAX_REGIONS } from '../scene/sides.ts';
import { MAX_SCOUTED_NODES } from '../step-by-step/scout.ts';

/** No picture has more regions. */
const NUMBERS = ['no', 'one', 'two', 'three', 'four'];

/** As a clause. Null if there are no sides, or if the system has nothing to say about them. */
export function describeSplit({ split: shown }: ShownScene, simulation: Simulation): string | null {
  const split = simulation.observers.splits.list.at(-1);
  if (split === undefined) return null;
  if (shown?.rings !== undefined) return describeRings(shown.rings, shown);
  if (split.untilUs !== null) return null;
  if (split.sides.length > MAX_REGIONS) return `the network has ${counted(split.sides.length, 'side')}`;
  // Only the picture says which side has which letter.
  return shown === undefined ? null : describeSides(split, simulation);
}

function describeRings({ areClosed, across, disputed }: Rings, { regions, isHealed }: ShownSplit): string | null {
  const closed = regions.filter((_, index) => areClosed[index]);
  const count = NUMBERS[closed.length];
  if (closed.length > 1) {
    const rings = isHealed ? `${count} rings remain` : `the ring has split in ${count}`;
    return disputed === null ? rings : `${rings}: key ${disputed.key} has ${count} owners`;
  }
  if (isHealed) return null;
  if (across.length > 0) return `${counted(across.length, 'peer still points', 'peers still point')} across the cut`;
  return closed.length === 0 ? 'no side has a whole ring' : `only ${closed[0].name} has a whole ring`;
}

/** The system may look at each process, so a very large network does without. */
function describeSides(split: Split, { plan: { system }, world, judged }: Simulation): string | null {
  if (system.describe?.sides === undefined || world.size > MAX_SCOUTED_NODES) return null;
  const live = allProcesses(world).flatMap(({ address }) => (world.alive(address) ? address : []));
  const bySide = Map.groupBy(live, (address) => findSide(split, address));
  const sides = split.sides.map((_, index) => ({ name: `side ${nameSide(index)}`, members: bySide.get(index) ?? [] }));
  return system.describe.sides(sides, world, judged);
}

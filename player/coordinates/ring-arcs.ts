/** Under a partition, the line of a side's circle is drawn only where a successor pointer leads along it. */
import type { Address } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { listCycles, listMembers } from '../scene/side-rings.ts';
import { selectRight } from '../scene/split-ring.ts';
import { type Arc, turnOnRing, WHOLE_RING } from './geometry.ts';
import type { SceneLayout } from './scene-layout.ts';

/** The parts of one region's circle along which its pointers lead. */
export function listArcs(region: ShownScene, layout: SceneLayout): readonly Arc[] {
  const { ring } = layout;
  const members = listMembers(region);
  if (ring === null || listCycles(members).length > 0) return WHOLE_RING;
  // A terminal moves a node to the end of a row, where its label has room.
  const findTurn = (process: Address | null) => turnOnRing(ring, layout.findNode(process ?? -1) ?? ring);
  return selectRight(members).map(({ process, successor }) => ({
    start: findTurn(process),
    length: (findTurn(successor) - findTurn(process) + 1) % 1,
  }));
}

/** What stabilization changes: a peer's neighbours, and its fingers where the picture has their table. */
import type { ProcessView, StateChange, StateChangeContext } from '../../../sim/protocol.ts';
import type { Peer, PeerState } from '../state.ts';
import type { ChordTypes } from '../types.ts';
import { isExercise } from './finger-tables.ts';

export function describeChange(
  before: PeerState,
  { address, state }: ProcessView<ChordTypes>,
  { world, selected }: StateChangeContext<ChordTypes>,
): StateChange {
  const describe = (pointer: string, old: Peer | null = null, now: Peer | null = null) => {
    if (old?.address === now?.address) return [];
    if (now === null || now.address < 0) return [`clears its ${pointer}`];
    return [`makes ${world.process(now.address).name} its ${pointer}`];
  };
  // The first finger is the successor.
  const rows = isExercise(world) || address === selected ? state.fingers.map((_, index) => index).slice(1) : [];
  const changed = rows.filter((index) => before.fingers[index]?.address !== state.fingers[index]?.address);
  const [first] = changed;
  const fingers =
    changed.length > 1
      ? [`updates its fingers ${changed.map((index) => index + 1).join(', ')}`]
      : describe(`finger ${first + 1}`, before.fingers[first], state.fingers[first]);
  const neighbours = [
    ...describe('successor', before.successors[0], state.successors[0]),
    ...describe('predecessor', before.predecessor, state.predecessor),
  ];
  return { does: neighbours.length > 0 ? neighbours : fingers };
}

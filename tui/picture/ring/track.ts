/**
 * The cells of a ring, and which node gets which. The interesting peers are neighbours, so they
 * would share a cell. Each labelled node gets the end of a row instead, where its label can stand
 * right beside it. This moves it a little, but never changes the order of the nodes.
 */
import type { Point, Ring } from '../../../session/picture/scene-layout.ts';
import { firstIndex } from '../../../sim/base/collections.ts';

export interface Cell extends Point {
  readonly turn: number;
  /** The direction to its label, if it can have one. */
  readonly side: Point | undefined;
}

/** A line that is one cell thick. */
export function listCells(ring: Ring): readonly Cell[] {
  const { radius, stretch } = ring;
  const halfWidth = (down: number) => stretch * Math.sqrt(Math.max(0, radius ** 2 - down ** 2));
  const cells: Cell[] = [];
  for (let down = -radius; down <= radius; down += 2) {
    const far = Math.abs(down);
    const last = Math.max(Math.round(halfWidth(far)), Math.floor(halfWidth(far - 1)));
    const first = far === radius ? 0 : Math.min(last, Math.ceil(halfWidth(far + 1)));
    for (let across = -last; across <= last; across++) {
      if (Math.abs(across) < first) continue;
      const turn = (Math.atan2(across / stretch, -down) / (2 * Math.PI) + 1) % 1;
      const outward = across === 0 ? { x: 0, y: Math.sign(down) } : { x: Math.sign(across), y: 0 };
      const side = across === 0 || Math.abs(across) === last ? outward : undefined;
      cells.push({ x: ring.x + across, y: ring.y + down, turn, side });
    }
  }
  return cells;
}

/**
 * @param labelled their turns, in ascending order. They must not be more than the cells with a side.
 * @returns their cells, and a function that finds the cell of another node. If no cell is free between
 * its labelled neighbours, it shares one of theirs.
 */
export function assignCells(cells: readonly Cell[], labelled: readonly number[]) {
  // The ring is cut open in the widest gap, so that nodes can move past the top.
  const gaps = labelled.map((turn, index) => turn - (labelled[index - 1] ?? labelled[labelled.length - 1] - 1));
  const first = gaps.indexOf(Math.max(...gaps));
  const origin = first < 0 ? 0 : labelled[first] - gaps[first] / 2;
  const unroll = (turn: number) => (turn - origin + 1) % 1;
  const track = cells.toSorted((a, b) => unroll(a.turn) - unroll(b.turn));
  const turns = track.map(({ turn }) => unroll(turn));
  const slots = track.flatMap(({ side }, index) => (side === undefined ? [] : index));
  const slotTurns = slots.map((index) => turns[index]);
  const wanted = rotate(labelled, first).map(unroll);
  const taken = spread(
    wanted.map((turn) => findNearest(slotTurns, turn)),
    slots.length,
  ).map((slot) => slots[slot]);
  const findCell = (turn: number): Cell => {
    const next = firstIndex(wanted.length, (index) => wanted[index] >= unroll(turn));
    const [low, high] = [(taken[next - 1] ?? -1) + 1, (taken[next] ?? track.length) - 1];
    return track[Math.max(0, Math.min(high, Math.max(low, findNearest(turns, unroll(turn)))))];
  };
  return { ofLabelled: rotate(taken, -first).map((index) => track[index]), findCell };
}

const rotate = (numbers: readonly number[], by: number) => [...numbers.slice(by), ...numbers.slice(0, by)];

function findNearest(sorted: readonly number[], value: number): number {
  return firstIndex(sorted.length - 1, (index) => sorted[index] + sorted[index + 1] > 2 * value);
}

/** Different places from 0 to `count` − 1, in the same order, and as near to the wanted ones as possible. */
function spread(wanted: readonly number[], count: number): readonly number[] {
  const runs: { start: number; length: number; sum: number }[] = [];
  for (const place of wanted) {
    let run = { start: place, length: 1, sum: place };
    for (let last = runs.at(-1); last !== undefined && last.start + last.length > run.start; last = runs.at(-1)) {
      const [length, sum] = [last.length + run.length, last.sum + run.sum];
      run = { start: Math.max(0, Math.min(count - length, Math.round(sum / length - (length - 1) / 2))), length, sum };
      runs.pop();
    }
    runs.push(run);
  }
  return runs.flatMap(({ start, length }) => Array.from({ length }, (_, index) => start + index));
}

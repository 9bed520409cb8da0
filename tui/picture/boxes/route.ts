/** Finds a path at right angles between two processes, around all boxes and names. */
import type { Point } from '../../../player/picture/scene-layout.ts';
import { type Anchor, type Area, type Board, DIRECTIONS, joinCorners, type Path } from './board.ts';

/** Whether a path may enter a cell in one direction, and leave it in another. */
export type MayPass = (index: number, entering: number, leaving: number) => boolean;

/** A cell on the edge of an area, where a path can leave it in that direction. */
interface Port extends Point {
  readonly direction: number;
  readonly cost: number;
}

/** In addition to 1 for each cell. */
const COSTS = { bend: 4, bendAtStart: 12, besideBox: 1, offCentre: 2 };

/** The link on which messages between the two travel: the line of a client, or the bus. */
export function findTrack(from: Anchor, to: Anchor, { taps }: Board): Path | null {
  if (to.stalk?.box === from.area) return to.stalk.path;
  if (from.stalk?.box === to.area) return from.stalk.path.toReversed();
  const [a, b] = [taps.get(from.area), taps.get(to.area)];
  if (a === undefined || b === undefined) return null;
  return a === b ? [] : joinCorners({ x: a.x, y: from.area.y }, a, b, { x: b.x, y: to.area.y });
}

/** The cheapest path, by the A* algorithm. A state is a cell and the direction in which it is entered. */
export function findPath(from: Anchor, to: Anchor, board: Board, mayPass: MayPass): Path | null {
  const { columns } = board.surface;
  const toState = (x: number, y: number, direction: number) => 4 * (y * columns + x) + direction;
  const toPoint = (state: number) => ({ x: (state >> 2) % columns, y: Math.floor((state >> 2) / columns) });
  const goals = new Map(listPorts(to, from).map(({ x, y, direction, cost }) => [toState(x, y, direction ^ 2), cost]));
  const previous = new Map<number, number>();
  const queue: { state: number; before: number; cost: number }[][] = [];
  const advance = (at: Point, direction: number, before: number, sum: number) => {
    const [x, y] = [at.x + DIRECTIONS[direction].x, at.y + DIRECTIONS[direction].y];
    const state = toState(x, y, direction);
    const toll = board.isFree(x, y)
      ? rateCell(x, y, direction, board)
      : before >= 0 && measureDistance(x, y, to.area) === 0
        ? goals.get(state)
        : undefined;
    if (toll === undefined || previous.has(state)) return;
    const estimate = sum + 1 + toll + measureDistance(x, y, to.area);
    queue[estimate] ??= [];
    queue[estimate].push({ state, before, cost: sum + 1 + toll });
  };
  for (const port of listPorts(from, to)) advance(port, port.direction, -1 - toState(port.x, port.y, 0), port.cost);
  for (const bucket of queue)
    for (const { state, before, cost } of bucket ?? []) {
      if (previous.has(state)) continue;
      previous.set(state, before);
      if (goals.has(state)) {
        const states = listStates(state, previous);
        // A path can turn towards its end by crossing itself, which nobody could follow.
        if (new Set(states.map((each) => each >> 2)).size === states.length) return states.map(toPoint);
        continue;
      }
      const entering = state & 3;
      for (const leaving of [entering, (entering + 1) & 3, (entering + 3) & 3])
        if (
          mayPass(state >> 2, entering, leaving) &&
          (leaving === entering || isFreeAhead(toPoint(state), leaving, board))
        )
          advance(
            toPoint(state),
            leaving,
            state,
            cost + (leaving === entering ? 0 : before < 0 ? COSTS.bendAtStart : COSTS.bend),
          );
    }
  return null;
}

/** A bend needs a cell after it, because an arrowhead cannot turn a corner. */
const isFreeAhead = ({ x, y }: Point, direction: number, board: Board) =>
  board.isFree(x + DIRECTIONS[direction].x, y + DIRECTIONS[direction].y);

/** The first state is stored as −1 − state. */
function listStates(last: number, previous: ReadonlyMap<number, number>): readonly number[] {
  const states = [last];
  while (states[0] >= 0) states.unshift(previous.get(states[0]) ?? -1);
  return states.with(0, -1 - states[0]);
}

function measureDistance(x: number, y: number, area: Area): number {
  return Math.max(0, area.x - x, x - area.x - area.columns + 1) + Math.max(0, area.y - y, y - area.y - area.rows + 1);
}

/** A line that runs along a frame is hard to tell from the frame. */
function rateCell(x: number, y: number, direction: number, board: Board): number {
  return direction % 2 === 0 && !(board.isFree(x - 1, y) && board.isFree(x + 1, y)) ? COSTS.besideBox : 0;
}

/** Boxes of one row are joined above or below, where a label has room. A path within a box loops out on the right. */
function listPorts({ area, row }: Anchor, other: Anchor): readonly Port[] {
  const { x, y, columns, rows } = area;
  const isName = rows === 1;
  const inner = (first: number, length: number) => Array.from({ length: length - 2 }, (_, i) => first + 1 + i);
  const rate = (at: number, first: number, length: number) => Math.floor(Math.abs(at - first - (length - 1) / 2));
  const sides = (row !== undefined ? [row] : rows <= 2 ? [y] : inner(y, rows)).flatMap((at) => [
    { x: x + columns - 1, y: at, direction: 1, cost: rate(at, y, rows) },
    { x, y: at, direction: 3, cost: rate(at, y, rows) },
  ]);
  if (area === other.area) return sides.filter(({ direction }) => direction === 1);
  const isInRow = !isName && other.area.y === y && other.area.rows === rows && y >= 2;
  const isBeside = !isName && !isInRow && other.area.y < y + rows && y < other.area.y + other.area.rows;
  const ends = (isName ? [x, x + Math.min(3, columns - 1)] : inner(x, columns)).flatMap((at) => {
    const cost =
      (isBeside || (row !== undefined && row !== y) ? 12 : 3) + (isName ? 0 : COSTS.offCentre * rate(at, x, columns));
    return [
      { x: at, y, direction: 0, cost },
      { x: at, y: y + rows - 1, direction: 2, cost },
    ];
  });
  return isInRow ? ends : [...sides, ...ends];
}

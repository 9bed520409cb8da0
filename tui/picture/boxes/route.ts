/** Finds a path at right angles between two processes, around all boxes and names. */
import type { Point } from '../../../player/coordinates/geometry.ts';
import {
  type Anchor,
  type Area,
  type Board,
  DIRECTIONS,
  EAST,
  isVertical,
  joinCorners,
  NORTH,
  type Path,
  SOUTH,
  WEST,
} from './board.ts';

/** Whether a path may enter a cell in one direction, and leave it in another. */
export type MayPass = (index: number, entering: number, leaving: number) => boolean;

/** A cell on the edge of an area, where a path can leave it in that direction. */
interface Port extends Point {
  readonly direction: number;
  readonly cost: number;
}

/** In addition to 1 for each cell. */
const COSTS = { bend: 4, bendAtStart: 12, besideBox: 1, offCentre: 2, verticalPort: 3, awkwardPort: 12 };

/** A way to reach a state of the search. */
interface Candidate {
  readonly state: number;
  /** The state before it. A port, where the path starts, is stored as −1 − state. */
  readonly before: number;
  readonly cost: number;
}

const turnRight = (direction: number) => (direction + 1) % 4;
const turnAround = (direction: number) => (direction + 2) % 4;
const turnLeft = (direction: number) => (direction + 3) % 4;

// A state is a cell and the direction in which it is entered, packed into one number.
const cellOf = (state: number) => state >> 2;
const directionOf = (state: number) => state & 3;
const isPort = (state: number) => state < 0;

/** The link on which messages between the two travel: the line of a client, or the bus. */
export function findTrack(from: Anchor, to: Anchor, { taps }: Board): Path | null {
  if (to.stalk?.box === from.area) return to.stalk.path;
  if (from.stalk?.box === to.area) return from.stalk.path.toReversed();
  const [a, b] = [taps.get(from.area), taps.get(to.area)];
  if (a === undefined || b === undefined) return null;
  return a === b ? [] : joinCorners({ x: a.x, y: from.area.y }, a, b, { x: b.x, y: to.area.y });
}

/** The cheapest path, by the A* algorithm. */
export function findPath(from: Anchor, to: Anchor, board: Board, mayPass: MayPass): Path | null {
  return new PathSearch(to.area, listPorts(to, from), board, mayPass).findFrom(listPorts(from, to));
}

class PathSearch {
  private readonly target: Area;
  private readonly board: Board;
  private readonly mayPass: MayPass;
  /** The states in which a path can end, each with the cost of its port. */
  private readonly goals = new Map<number, number>();
  /** For each visited state: the state before it on the cheapest path. */
  private readonly previous = new Map<number, number>();
  /** A bucket queue: the index is the estimated cost of the whole path. */
  private readonly queue: Candidate[][] = [];

  constructor(target: Area, entrances: readonly Port[], board: Board, mayPass: MayPass) {
    this.target = target;
    this.board = board;
    this.mayPass = mayPass;
    for (const port of entrances) this.goals.set(this.toState(port, turnAround(port.direction)), port.cost);
  }

  findFrom(exits: readonly Port[]): Path | null {
    for (const port of exits) this.advance(port, port.direction, -1 - this.toState(port, NORTH), port.cost);
    // The queue and its buckets grow during these loops.
    for (const bucket of this.queue)
      for (const candidate of bucket ?? []) {
        const path = this.visit(candidate);
        if (path !== null) return path;
      }
    return null;
  }

  /** @returns the path, if the candidate completes one. */
  private visit(candidate: Candidate): Path | null {
    const { state, before } = candidate;
    if (this.previous.has(state)) return null;
    this.previous.set(state, before);
    if (this.goals.has(state)) return this.traceBack(state);
    this.expand(candidate);
    return null;
  }

  private expand({ state, before, cost }: Candidate): void {
    const at = this.toPoint(state);
    const entering = directionOf(state);
    if (this.mayPass(cellOf(state), entering, entering)) this.advance(at, entering, state, cost);
    const bendCost = isPort(before) ? COSTS.bendAtStart : COSTS.bend;
    for (const leaving of [turnRight(entering), turnLeft(entering)]) {
      const mayBend = this.mayPass(cellOf(state), entering, leaving) && isFreeAhead(at, leaving, this.board);
      if (mayBend) this.advance(at, leaving, state, cost + bendCost);
    }
  }

  /** Queues the next cell in that direction, if a path may enter it. */
  private advance(at: Point, direction: number, before: number, costSoFar: number): void {
    const next = { x: at.x + DIRECTIONS[direction].x, y: at.y + DIRECTIONS[direction].y };
    const state = this.toState(next, direction);
    const toll = this.findToll(next, direction, before);
    if (toll === undefined || this.previous.has(state)) return;
    const cost = costSoFar + 1 + toll;
    const estimate = cost + measureDistance(next, this.target);
    this.queue[estimate] ??= [];
    this.queue[estimate].push({ state, before, cost });
  }

  /** The extra cost of entering a cell; undefined if a path cannot enter it. */
  private findToll(cell: Point, direction: number, before: number): number | undefined {
    if (this.board.isFree(cell.x, cell.y)) return rateCell(cell, direction, this.board);
    // The arrowhead needs a free cell between the two ports.
    if (isPort(before)) return undefined;
    const isInTarget = measureDistance(cell, this.target) === 0;
    return isInTarget ? this.goals.get(this.toState(cell, direction)) : undefined;
  }

  /** A path can turn towards its end by crossing itself, which nobody could follow. It is then null. */
  private traceBack(goal: number): Path | null {
    const states = listStates(goal, this.previous);
    const crossesItself = new Set(states.map(cellOf)).size < states.length;
    return crossesItself ? null : states.map((state) => this.toPoint(state));
  }

  private toState(cell: Point, direction: number): number {
    return 4 * this.board.indexOf(cell) + direction;
  }

  private toPoint(state: number): Point {
    const { columns } = this.board.surface;
    return { x: cellOf(state) % columns, y: Math.floor(cellOf(state) / columns) };
  }
}

/** A bend needs a cell after it, because an arrowhead cannot turn a corner. */
const isFreeAhead = ({ x, y }: Point, direction: number, board: Board) =>
  board.isFree(x + DIRECTIONS[direction].x, y + DIRECTIONS[direction].y);

/** The first state is stored as −1 − state. */
function listStates(last: number, previous: ReadonlyMap<number, number>): readonly number[] {
  const states = [last];
  while (!isPort(states[0])) states.unshift(previous.get(states[0]) ?? -1);
  return states.with(0, -1 - states[0]);
}

function measureDistance({ x, y }: Point, area: Area): number {
  return Math.max(0, area.x - x, x - area.x - area.columns + 1) + Math.max(0, area.y - y, y - area.y - area.rows + 1);
}

/** A line that runs along a frame is hard to tell from the frame. */
function rateCell({ x, y }: Point, direction: number, board: Board): number {
  if (!isVertical(direction)) return 0;
  return board.isFree(x - 1, y) && board.isFree(x + 1, y) ? 0 : COSTS.besideBox;
}

/** Boxes of one row are joined above or below, where a label has room. A path within a box loops out on the right. */
function listPorts(anchor: Anchor, other: Anchor): readonly Port[] {
  const { area } = anchor;
  if (area === other.area) return listSidePorts(anchor).filter(({ direction }) => direction === EAST);
  const { y, rows } = area;
  const isInRow = !isName(area) && other.area.y === y && other.area.rows === rows && y >= 2;
  const isBeside = !isName(area) && !isInRow && other.area.y < y + rows && y < other.area.y + other.area.rows;
  const isListedInBox = anchor.row !== undefined && anchor.row !== y;
  const verticalPorts = listVerticalPorts(area, isBeside || isListedInBox ? COSTS.awkwardPort : COSTS.verticalPort);
  return isInRow ? verticalPorts : [...listSidePorts(anchor), ...verticalPorts];
}

function listSidePorts(anchor: Anchor): readonly Port[] {
  const { x, y, columns, rows } = anchor.area;
  return listPortRows(anchor).flatMap((row) => {
    const cost = measureOffCentre(row, y, rows);
    return [
      { x: x + columns - 1, y: row, direction: EAST, cost },
      { x, y: row, direction: WEST, cost },
    ];
  });
}

function listPortRows({ area, row }: Anchor): readonly number[] {
  if (row !== undefined) return [row];
  return area.rows <= 2 ? [area.y] : listInner(area.y, area.rows);
}

/** The ports in the upper and the lower edge. */
function listVerticalPorts(area: Area, baseCost: number): readonly Port[] {
  const { x, y, columns, rows } = area;
  const portColumns = isName(area) ? [x, x + Math.min(3, columns - 1)] : listInner(x, columns);
  return portColumns.flatMap((column) => {
    const cost = baseCost + (isName(area) ? 0 : COSTS.offCentre * measureOffCentre(column, x, columns));
    return [
      { x: column, y, direction: NORTH, cost },
      { x: column, y: y + rows - 1, direction: SOUTH, cost },
    ];
  });
}

const isName = ({ rows }: Area) => rows === 1;

/** The positions along an edge, without its two corners. */
const listInner = (first: number, length: number) => Array.from({ length: length - 2 }, (_, i) => first + 1 + i);

const measureOffCentre = (at: number, first: number, length: number) =>
  Math.floor(Math.abs(at - first - (length - 1) / 2));

/** The cells of a picture with boxes: which are taken, and where lines can reach each process. */
import type { Point } from '../../../player/coordinates/geometry.ts';
import type { Address } from '../../../sim/index.ts';
import { spansWidth } from '../../screen/spans.ts';
import type { Span, Style } from '../../screen/style.ts';
import { type Size, Surface } from '../../screen/surface.ts';

/** `x` and `y` are its top left cell. */
export interface Area extends Point, Size {}

/** Adjacent cells. The first and the last one belong to the two things that the path joins. */
export type Path = readonly Point[];

/** Where a process is drawn. */
export interface Anchor {
  /** Its box or its name. Several processes can share one. */
  readonly area: Area;
  /** If the box lists processes: the row of this one. */
  readonly row?: number;
  /** For a client: the line from the box of its server to it. */
  readonly stalk?: { readonly box: Area; readonly path: Path };
}

/** Clockwise from north. The sides of a cell are a set of bits in this order. */
export const DIRECTIONS: readonly Point[] = [
  { x: 0, y: -1 },
  { x: 1, y: 0 },
  { x: 0, y: 1 },
  { x: -1, y: 0 },
];

/** Indexes of `DIRECTIONS`. */
export const [NORTH, EAST, SOUTH, WEST] = [0, 1, 2, 3];

export const isVertical = (direction: number) => direction === NORTH || direction === SOUTH;

export function findDirection(from: Point, to: Point): number {
  if (to.y < from.y) return NORTH;
  if (to.x > from.x) return EAST;
  if (to.y > from.y) return SOUTH;
  return WEST;
}

export const contains = (area: Area, { x, y }: Point) =>
  x >= area.x && x < area.x + area.columns && y >= area.y && y < area.y + area.rows;

/** The cells from corner to corner. Consecutive corners are in one row or column. */
export function joinCorners(first: Point, ...corners: readonly Point[]): Path {
  const path = [first];
  for (const corner of corners)
    for (let { x, y } = path[path.length - 1]; x !== corner.x || y !== corner.y; path.push({ x, y }))
      [x, y] = [x + Math.sign(corner.x - x), y + Math.sign(corner.y - y)];
  return path;
}

/** By the sides that the line touches. */
export const LINES = {
  light: ' │─╰││╭├─╯─┴╮┤┬┼',
  dashed: ' ╎╌╰╎╎╭├╌╯╌┴╮┤┬┼',
  heavy: ' ┃━┗┃┃┏┣━┛━┻┓┫┳╋',
  bus: ' │═╘││╒╞═╛═╧╕╡╤╪',
};

export class Board {
  readonly surface: Surface;
  /** Boxes, names and labels. No two overlap. */
  readonly areas: Area[] = [];
  readonly anchors = new Map<Address | undefined, Anchor>();
  /** For each box on the bus: the cell of the bus above it. */
  readonly taps = new Map<Area, Point>();
  /** The sides of each cell that links touch, and those that arrows touch. */
  readonly sides: { readonly links: Uint8Array; readonly arrows: Uint8Array };
  private readonly taken: Uint8Array;

  constructor(size: Size) {
    this.surface = new Surface(size);
    const cells = this.surface.columns * this.surface.rows;
    this.taken = new Uint8Array(cells);
    this.sides = { links: new Uint8Array(cells), arrows: new Uint8Array(cells) };
  }

  indexOf({ x, y }: Point): number {
    return y * this.surface.columns + x;
  }

  /** The process of the row, the box or the name in that cell. A count of processes is none. */
  findProcess(cell: Point): Address | null {
    const inside = [...this.anchors].filter(([, { area }]) => contains(area, cell));
    const inRow = (y: number | undefined) => inside.find(([, { row }]) => row === y);
    return (inside.length === 1 ? inside[0] : (inRow(cell.y) ?? inRow(inside[0]?.[1].area.y ?? -1)))?.[0] ?? null;
  }

  /** The same key for all pairs of processes in the same two areas. */
  namePair({ from, to }: { readonly from: Address; readonly to: Address }): string {
    return [from, to]
      .map((end) => this.areas.indexOf(this.anchors.get(end)?.area as Area))
      .sort()
      .join();
  }

  isFree(x: number, y: number): boolean {
    const { columns, rows } = this.surface;
    return x >= 0 && y >= 0 && x < columns && y < rows && this.taken[y * columns + x] === 0;
  }

  hasRoom(area: Area, isUsable: (index: number) => boolean = () => true): boolean {
    for (let y = area.y; y < area.y + area.rows; y++)
      for (let x = area.x; x < area.x + area.columns; x++)
        if (!this.isFree(x, y) || !isUsable(y * this.surface.columns + x)) return false;
    return true;
  }

  take(area: Area): Area {
    for (let y = area.y; y < area.y + area.rows; y++) {
      const first = this.indexOf({ x: area.x, y });
      this.taken.fill(1, first, first + area.columns);
    }
    this.areas.push(area);
    return area;
  }

  /** Writes a row of at most `limit` columns, and takes its cells. */
  write({ x, y }: Point, spans: readonly Span[], limit: number): Area {
    const columns = Math.max(0, Math.min(limit, spansWidth(spans)));
    if (columns > 0) this.surface.spans(x, y, spans, columns);
    return this.take({ x, y, columns, rows: 1 });
  }

  /** Draws a path without its two ends. Lines of one layer join where they meet. */
  trace(path: Path, layer: keyof Board['sides'], glyphs: string, style: Style): void {
    const sides = this.sides[layer];
    for (let i = 1; i < path.length - 1; i++) {
      const [cell, index] = [path[i], this.indexOf(path[i])];
      sides[index] |= (1 << findDirection(cell, path[i - 1])) | (1 << findDirection(cell, path[i + 1]));
      this.surface.put(cell.x, cell.y, glyphs[sides[index]], style);
    }
  }
}

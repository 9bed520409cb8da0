/**
 * A scene with coordinates, ready to be painted. In both UIs, a character is 1 unit wide and 2
 * units high.
 */
import type {
  Address,
  Arrow,
  RichText,
  SceneCell,
  SceneGridCell,
  SceneLink,
  SceneTable,
  SceneTone,
} from '../../sim/index.ts';
import type { ShownBox } from '../scene/scene-parts.ts';
import type { ShownNode } from '../scene/shown-scene.ts';
import { ORDINARY } from '../scene/weight.ts';
import { clipText, plainText } from '../wording/rich-text.ts';
import { distanceToBox, overlaps, widen } from './collisions.ts';
import {
  type Arc,
  type Box,
  between,
  type Curve,
  distance,
  type Point,
  type Ring,
  subcurve,
  WHOLE_RING,
} from './geometry.ts';

export interface Viewport {
  readonly width: number;
  readonly height: number;
  /** True in a terminal, where symbols and characters fill whole cells. */
  readonly isTerminal: boolean;
  readonly widthOf: (text: string) => number;
  /** A ring that would be narrower becomes an ellipse of this width. */
  readonly minRingWidth?: number;
}

export interface PlacedRing extends Ring {
  readonly nodes: readonly PlacedNode[];
  /** Where its line is drawn. */
  readonly arcs: readonly Arc[];
}

export interface PlacedNode extends Point {
  readonly node: ShownNode;
  /** Its radius. */
  readonly size: number;
  /** The distance to its neighbours. */
  readonly space: number;
  /** The direction from the node to its label. */
  readonly side: Point;
}

export interface Stroke {
  readonly curve: Curve;
  readonly kind:
    | SceneLink['kind']
    | Arrow['fate']
    /** An arrow along which the wrong result came. */
    | 'misleading'
    /** From a process to the one that its reply has named. No message goes this way. */
    | 'referral'
    /** An arrow whose receiver had the message already. */
    | 'duplicate'
    /** A part of a curve in a chart, and of the band of a set. Both have a `tone`. */
    | 'series'
    | 'set'
    /** The part of a ring that a close-up shows. */
    | 'arc'
    /** An arrow that only carries the result back. */
    | 'response'
    /** From a node to its label. */
    | 'leader'
    /** The path of a labelled message in flight. */
    | 'route'
    /** A partition, and a link that leads up to it: from both sides, or from one. */
    | 'wall'
    | 'blocked'
    | 'one-way';
  readonly tone?: SceneTone;
  /** The width of a band. */
  readonly width?: number;
  /** The two processes that it connects, if it does. */
  readonly ends?: readonly [Address, Address];
  /** The next stroke continues it, so it has no arrowhead. */
  readonly isContinued?: boolean;
}

/** `align`: the share of its width that lies left of `x`. */
export interface PlacedText extends Point {
  readonly words: RichText;
  readonly align: number;
  readonly isLabel?: boolean;
  /** The title of a region. */
  readonly isTitle?: boolean;
  /** In a terminal, its tone is that of the background. */
  readonly isFilled?: boolean;
  /** The node whose label it is. */
  readonly of?: PlacedNode;
}

export interface PlacedGridCell extends Box {
  /** Null is an empty cell. Its text is shortened, or empty if only the group fits. */
  readonly cell: SceneGridCell | null;
  /** Undefined if its row has no commit mark. */
  readonly isCommitted: boolean | undefined;
  /** The group stands above the text, and not before it. */
  readonly isStacked: boolean;
  readonly hasBrackets: boolean;
}

/** A routing table or an index, at its middle. */
export interface PlacedTable extends Point {
  readonly table: SceneTable;
  readonly label: string;
  /** It stands below the ring, without a line to its node. */
  readonly isBelow?: boolean;
  /** The size of its font, as a share of that of a label. */
  readonly scale: number;
  readonly columnWidths: readonly number[];
  readonly rowHeight: number;
  readonly width: number;
  readonly height: number;
}

/** The frame around what a process holds, at its middle. */
export interface PlacedCard extends Point, Required<Pick<ShownBox, 'process' | 'timers'>> {
  readonly width: number;
  readonly height: number;
  readonly tone: SceneTone;
}

/** In a terminal, a node with less space than this is drawn with Braille dots. */
const MIN_SPACE_FOR_CELL = 0.9;
/** The radius of a node that has its group written inside, and the room for a timer around it. */
const [GROUP_RADIUS, TIMER_WIDTH] = [1.8, 0.8];

/** A line of text has this much free room above its letters, and below them. */
const LEADING = 0.08;

export class SceneLayout {
  /** At first the area of the nodes. It grows when the grid is added. */
  viewport: Viewport;
  readonly nodesWidth: number;
  readonly nodes: PlacedNode[] = [];
  readonly strokes: Stroke[] = [];
  /** What is painted of the strokes: they have gaps for texts. `isEnd`: it has the arrowhead. */
  lines: readonly (Stroke & { readonly isEnd: boolean })[] = [];
  readonly texts: PlacedText[] = [];
  readonly gridCells: PlacedGridCell[] = [];
  readonly tables: PlacedTable[] = [];
  readonly cards: PlacedCard[] = [];
  readonly commitMarks: Box[] = [];
  /** Nodes that a partition separates from the majority, where no wall can show it. */
  readonly fenced = new Set<PlacedNode>();
  /** The nodes fill their area, so labels stand close beside them. */
  isTight = false;
  /** Room around each node, for the bands of sets. */
  halo = 0;
  readonly cells: (Point & SceneCell & { readonly size: number; readonly tone: SceneTone })[] = [];
  /** Null if the layout has regions, which have their own. */
  ring: Ring | null = null;
  /** Where a line between two nodes bends. */
  bend = (from: PlacedNode, to: PlacedNode): Point => between(from, to, 0.5);
  /** Where a message between the two ends, if the wall of a region is in its way. */
  findWall = (_from: Address, _to: Address): Point | null => null;
  private readonly ringsOfRegions: PlacedRing[] = [];
  private readonly byProcess = new Map<Address | undefined, PlacedNode>();
  private readonly taken = new Set<number>();

  constructor(viewport: Viewport) {
    this.viewport = viewport;
    this.nodesWidth = viewport.width;
  }

  /** Its ring, or those of its regions. */
  get rings(): readonly PlacedRing[] {
    return this.ring === null ? this.ringsOfRegions : [{ ...this.ring, nodes: this.nodes, arcs: WHOLE_RING }];
  }

  findRing(process: Address | undefined): PlacedRing | undefined {
    return this.rings.find(({ nodes }) => nodes.some(({ node }) => node.process === process));
  }

  /** The middle of its cell, in a terminal. */
  snap({ x, y }: Point): Point {
    return this.viewport.isTerminal ? { x: Math.floor(x) + 0.5, y: 2 * Math.floor(y / 2) + 1 } : { x, y };
  }

  put(node: ShownNode, at: Point, side: Point, space: number): void {
    const full = node.label === '' ? 0.55 : { dot: 1, diamond: 1, square: 1.4, hub: 1.8 }[node.shape];
    const wanted = Math.min(full, Math.max(node.weight > ORDINARY ? 0.75 : 0, 0.28 * space));
    const size = this.viewport.isTerminal
      ? Math.min(0.5, space >= MIN_SPACE_FOR_CELL ? 1 : wanted)
      : Math.max(wanted, node.least ?? 0, node.group === undefined ? 0 : Math.min(GROUP_RADIUS, 0.3 * space));
    const { x, y } = size < 0.5 ? at : this.snap(at);
    const placed = { x, y, node, side, size, space };
    this.nodes.push(placed);
    this.byProcess.set(node.process, placed);
    const radius = Math.max(0.5, this.outerRadius(placed));
    // In a terminal, a text in the next column would touch the node.
    this.reserve(this.snap(at), radius + Number(this.viewport.isTerminal), radius);
    if (this.viewport.isTerminal && node.waits !== undefined) this.reserve(this.snap({ x: x - 2, y }), 0.5);
  }

  /** With room for a timer, also while that does not run: the label must not jump. */
  outerRadius({ node, size }: PlacedNode): number {
    return (
      size +
      this.halo +
      (!this.viewport.isTerminal && (node.timer ?? node.group ?? node.waits) !== undefined ? TIMER_WIDTH : 0)
    );
  }

  /** A copy with scaled coordinates. Symbols and texts keep their size. */
  zoom(scale: number): SceneLayout {
    const { viewport, ring } = this;
    const layout = new SceneLayout({ ...viewport, width: viewport.width * scale, height: viewport.height * scale });
    layout.halo = this.halo;
    const far = <T extends Point>(place: T): T => ({ ...place, x: place.x * scale, y: place.y * scale });
    const near = (placed: PlacedNode): PlacedNode => ({ ...placed, x: placed.x / scale, y: placed.y / scale });
    for (const placed of this.nodes) layout.put(placed.node, far(placed), placed.side, placed.space * scale);
    for (const text of this.texts)
      if (text.isTitle) layout.add(far(text));
      else layout.write(far(text));
    for (const cell of this.cells) layout.cells.push({ ...far(cell), size: Math.min(3, cell.size * scale) });
    layout.tables.push(...this.tables.map(far));
    for (const card of this.cards)
      layout.cards.push({ ...far(card), width: card.width * scale, height: card.height * scale });
    for (const stroke of this.strokes) {
      const [a, b, c] = stroke.curve;
      layout.strokes.push({ ...stroke, curve: [far(a), far(b), far(c)] });
    }
    layout.isTight = this.isTight;
    layout.ring = ring && { ...far(ring), radius: ring.radius * scale };
    layout.bend = (a, b) => far(this.bend(near(a), near(b)));
    return layout;
  }

  /**
   * Adds the layout of a region, with its top left corner there.
   * @param arcs what is drawn of its ring, if it has one.
   * @returns where its lines bend now.
   */
  absorb(part: SceneLayout, corner: Point, arcs: readonly Arc[]): SceneLayout['bend'] {
    const shift = <T extends Point>(place: T): T => ({ ...place, x: place.x + corner.x, y: place.y + corner.y });
    const unshift = (placed: PlacedNode) => ({ ...placed, x: placed.x - corner.x, y: placed.y - corner.y });
    const moved = new Map(part.nodes.map((placed) => [placed, shift(placed)]));
    this.halo = Math.max(this.halo, part.halo);
    for (const [before, placed] of moved) {
      this.nodes.push(placed);
      this.byProcess.set(placed.node.process, placed);
      this.reserve(placed, Math.max(0.5, this.outerRadius(placed)));
      if (part.fenced.has(before)) this.fenced.add(placed);
    }
    for (const text of part.texts) this.add({ ...shift(text), ...(text.of && { of: moved.get(text.of) ?? text.of }) });
    for (const stroke of part.strokes) {
      const [a, b, c] = stroke.curve;
      this.strokes.push({ ...stroke, curve: [shift(a), shift(b), shift(c)] });
    }
    this.tables.push(...part.tables.map(shift));
    this.cards.push(...part.cards.map(shift));
    if (part.ring !== null) this.ringsOfRegions.push({ ...shift(part.ring), nodes: [...moved.values()], arcs });
    return (a, b) => shift(part.bend(unshift(a), unshift(b)));
  }

  findNode(process: Address): PlacedNode | undefined {
    return this.byProcess.get(process);
  }

  /** The path of a message; null if the sender or the receiver is not drawn. */
  route(from: Address, to: Address): Curve | null {
    const [a, b] = [this.findNode(from), this.findNode(to)];
    return a === undefined || b === undefined || a === b ? null : [a, this.bend(a, b), b];
  }

  /** The same from the edge of one node to the edge of the other. */
  routeBetweenEdges(from: Address, to: Address): Curve | null {
    const [curve, a, b] = [this.route(from, to), this.findNode(from), this.findNode(to)];
    return curve === null || a === undefined || b === undefined ? null : this.trim(curve, a, b);
  }

  /** Shortens a curve from the middle of one node to that of another. */
  trim(curve: Curve, from: PlacedNode, to: PlacedNode): Curve {
    const gap = (end: PlacedNode) =>
      Math.min(0.3, (this.outerRadius(end) + (this.viewport.isTerminal ? 1.2 : 0.6)) / (2 * distance(end, curve[1])));
    return subcurve(curve, gap(from), 1 - gap(to));
  }

  /** Keeps texts away from this area. */
  reserve({ x, y }: Point, across: number, down = across): void {
    for (const key of coveredCells({ left: x - across, right: x + across, top: y - down, bottom: y + down }))
      this.taken.add(key);
  }

  /** The web UI uses a smaller font for everything except labels. */
  measure({ words, isLabel }: Pick<PlacedText, 'words' | 'isLabel'>): number {
    return this.viewport.widthOf(plainText(words)) * (this.viewport.isTerminal || isLabel ? 1 : 0.9);
  }

  /** How many letters of a text that is no label fit into this width. */
  countLetters(width: number): number {
    return width / this.measure({ words: ['x'] });
  }

  boxOf(text: PlacedText): Box {
    const length = this.measure(text);
    const left = text.x - text.align * length;
    return { left, right: left + length, top: text.y - 1, bottom: text.y + 1 };
  }

  /** The text at its final position inside the viewport; null if it would overlap something. */
  fit(whole: PlacedText): PlacedText | null {
    const { width, height, isTerminal } = this.viewport;
    const text = isTerminal ? { ...whole, words: clipText(whole.words, width) } : whole;
    const length = this.measure(text);
    const wanted = Math.max(0, Math.min(width - length, text.x - text.align * length));
    const placed = {
      ...text,
      x: (isTerminal ? Math.round(wanted) : wanted) + text.align * length,
      y: this.snap(text).y,
    };
    if (placed.y < 1 || placed.y > height - 1) return null;
    const box = this.boxOf(placed);
    // Cells are too coarse for tables: a text could squeeze into the gap between two of them.
    const covers = ({ x, y, width, height }: PlacedTable) =>
      Math.abs(placed.y - y) < height / 2 + 1 && box.left < x + width / 2 && box.right > x - width / 2;
    if (this.tables.some(covers)) return null;
    // A text that is narrower than a cell must not fall between two.
    const right = length === 0 ? box.right : Math.max(box.right, box.left + 1);
    if (coveredCells({ ...box, right }).some((key) => this.taken.has(key))) return null;
    return isTerminal || this.isClear(box) ? placed : null;
  }

  /** In the web UI, texts and nodes lie between the cells, so two with different cells may still overlap. */
  private isClear(line: Box): boolean {
    const letters = widen(line, 0, -LEADING);
    return (
      !this.texts.some((text) => overlaps(letters, widen(this.boxOf(text), 0, -LEADING))) &&
      !this.nodes.some((placed) => distanceToBox(letters, placed) < placed.size)
    );
  }

  /** Adds a text that fits. */
  add(text: PlacedText): PlacedText {
    const { left, right, top, bottom } = this.boxOf(text);
    for (const key of coveredCells({ left: left - 1, right: right + 1, top, bottom })) this.taken.add(key);
    this.texts.push(text);
    return text;
  }

  /** Adds a text unless it would overlap something. @returns it at its final position, or null. */
  write(text: PlacedText): PlacedText | null {
    const placed = this.fit(text);
    return placed && this.add(placed);
  }
}

function coveredCells({ left, right, top, bottom }: Box): readonly number[] {
  const keys = [];
  for (let x = Math.round(left); x < Math.round(right); x++)
    for (let y = Math.round(top); y < Math.round(bottom); y++) keys.push(y * 65_536 + x);
  return keys;
}

/**
 * The layout of a scene's grid: its share of the picture, which columns are shown and how much of
 * each cell, the headings, and the commit marks.
 */

import { maxOf } from '../../sim/base/collections.ts';
import type { RichText, SceneGridCell } from '../../sim/index.ts';
import type { ShownGrid, ShownGridRow } from '../scene/scene-parts.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { clipText, plainText } from '../wording/rich-text.ts';
import type { Box } from './geometry.ts';
import type { SceneLayout, Viewport } from './scene-layout.ts';

/** In layout units. A terminal has brackets around a cell, and a column between two. */
const SIZES = {
  terminal: { heading: 2, minPitch: 2, maxPitch: 2, padding: 2, gap: 1, minText: 1 },
  web: { heading: 2.4, minPitch: 2.6, maxPitch: 5, padding: 1.4, gap: 0.8, minText: 2 },
};
/** With less height, five servers would touch each other. */
const MIN_HEIGHT_OF_NODES = 15;
/** A higher picture always has its nodes, and leaves out rows of a long grid instead. */
const LOW_HEIGHT = 38;
const MIN_PITCH_FOR_TWO_LINES = 4.1;
const MIN_NOTE_WIDTH = 6;
/** A log without headings has at least these columns, so that it grows into a steady frame. */
const DEFAULT_COLUMNS = 10;
/** Texts are shortened to these lengths before columns are left out. */
const TEXT_LIMITS = [32, 24, 16, 14, 12, 10, 9, 8, 7];
const STATE_SIGNS: Partial<Record<ShownGridRow['state'], string>> = { stopped: ' ✕', gone: ' ∘', paused: ' ‖' };

const sizesOf = ({ isTerminal }: Viewport) => (isTerminal ? SIZES.terminal : SIZES.web);
/** Cells without groups have one line. */
const maxPitchOf = (grid: ShownGrid, viewport: Viewport) =>
  Math.min(sizesOf(viewport).maxPitch, hasGroups(grid) ? Infinity : 3.6);
const heightOf = ({ rows }: ShownGrid, pitch: number, viewport: Viewport) =>
  2 * sizesOf(viewport).heading + pitch * rows.length;
const minHeightOf = (grid: ShownGrid, viewport: Viewport) => heightOf(grid, sizesOf(viewport).minPitch, viewport);
const hasGroups = ({ rows }: ShownGrid) => rows.some(({ cells }) => cells.some((cell) => cell?.group !== undefined));

/** A picture that is too low for nodes and grid keeps one of them: a ring, or else a grid that is not empty. */
export function simplifyIfLow(scene: ShownScene, viewport: Viewport): ShownScene {
  const { grid } = scene;
  if (grid === undefined || viewport.height >= LOW_HEIGHT || standsBeside(grid, viewport)) return scene;
  if (viewport.height >= minHeightOf(grid, viewport) + MIN_HEIGHT_OF_NODES) return scene;
  const keepsGrid = scene.form !== 'ring' && grid.rows.some(({ cells }) => cells.length > 0);
  return keepsGrid ? { ...scene, marks: [] } : { ...scene, grid: undefined };
}

/** The grid stands below the nodes, or beside them in a flat picture. Null without a grid. */
export function findGridArea({ grid, marks }: ShownScene, viewport: Viewport): Box | null {
  if (grid === undefined || grid.rows.length === 0) return null;
  const { width, height, isTerminal } = viewport;
  const whole = { left: 0, right: width, top: 0, bottom: height };
  // The first row is for the facts.
  if (marks.length === 0) return { ...whole, top: Math.min(2, height) };
  if (standsBeside(grid, viewport)) return { ...whole, left: Math.round(width / 2) };
  const wanted = Math.min(
    heightOf(grid, maxPitchOf(grid, viewport), viewport),
    Math.max(0.47 * height, minHeightOf(grid, viewport)),
    0.6 * height,
  );
  return { ...whole, top: isTerminal ? 2 * Math.ceil((height - wanted) / 2) : height - wanted };
}

function standsBeside(grid: ShownGrid, viewport: Viewport): boolean {
  const { width, height } = viewport;
  return width >= 80 && width >= 1.9 * height && height < minHeightOf(grid, viewport) + 28;
}

/** Where the parts of a grid stand. */
interface GridGeometry {
  /** The rows and columns that fit. */
  readonly rows: readonly ShownGridRow[];
  readonly columns: readonly Column[];
  /** The left edge of each column. */
  readonly starts: readonly number[];
  readonly left: number;
  readonly top: number;
  /** The distance between two rows. */
  readonly pitch: number;
  /** The width of the area without its margin. */
  readonly width: number;
  /** The width of the names of the rows. */
  readonly names: number;
  /** The width of the names and the columns together. */
  readonly used: number;
  /** The width that remains for the notes. */
  readonly free: number;
  readonly isFramed: boolean;
  /** Whether a cell has room for two lines. */
  readonly isStacked: boolean;
}

export function placeGrid(grid: ShownGrid, area: Box, layout: SceneLayout): void {
  const geometry = measureGrid(grid, area, layout);
  if (geometry === null) return;
  const { rows, left, top, pitch, width } = geometry;
  const { heading } = sizesOf(layout.viewport);
  writeTitle(grid, grid.rows.length - rows.length, { x: left, y: top + heading / 2 }, width - 1, layout);
  writeHeadings(geometry, layout);
  for (const [index, row] of rows.entries()) {
    const y = top + 2 * heading + pitch * (index + 0.5);
    writeRowTexts(row, y, geometry, layout);
    placeCells(row, y, geometry, layout);
  }
}

/** Null if no row fits. */
function measureGrid(grid: ShownGrid, area: Box, layout: SceneLayout): GridGeometry | null {
  const { viewport } = layout;
  const { heading, minPitch, gap } = sizesOf(viewport);
  const room = area.bottom - area.top - 2 * heading;
  const rows = grid.rows.slice(0, Math.max(0, room / minPitch + 1e-9));
  if (rows.length === 0) return null;
  const pitch = Math.min(maxPitchOf(grid, viewport), room / rows.length);
  const isStacked = pitch >= MIN_PITCH_FOR_TWO_LINES;
  // The gap after the last column is the right margin.
  const width = area.right - area.left - 1;
  const names = Math.min(Math.floor((width - 1) / 3), maxOf(rows.map(({ label }) => viewport.widthOf(label))) + 3);
  const columns = chooseColumns(grid, width - names, isStacked, viewport);
  const used = names + columns.reduce((sum, column) => sum + column.width + gap, 0);
  const notes = maxOf(rows.map(({ note = [] }) => layout.measure({ words: note })));
  const left = area.left + 1 + Math.floor(Math.max(0, Math.min((width - used) / 2, width - used - notes - 1)));
  const spareHeight = room - pitch * rows.length;
  const top = area.top + (viewport.isTerminal ? 2 * Math.floor(spareHeight / 4) : spareHeight / 2);
  const starts = columns.map((_, place) =>
    columns.slice(0, place).reduce((x, each) => x + each.width + gap, left + names),
  );
  const free = area.right - left - used - 1;
  return { rows, columns, starts, left, top, pitch, width, names, used, free, isFramed: hasBrackets(grid), isStacked };
}

function writeHeadings({ columns, starts, top, isFramed }: GridGeometry, layout: SceneLayout): void {
  const y = top + 1.5 * sizesOf(layout.viewport).heading;
  const isTable = layout.viewport.isTerminal && !isFramed;
  if (columns[0]?.index > 0) layout.write({ words: [['…', 'quiet']], x: starts[0] - 1, y, align: 1 });
  for (const [place, { label, width }] of columns.entries())
    layout.write({
      words: clipText([[label, 'quiet']], width),
      x: starts[place] + (isTable ? 0 : width / 2),
      y,
      align: isTable ? 0 : 0.5,
    });
}

/** Writes the name before the cells, and the note after them. */
function writeRowTexts(row: ShownGridRow, y: number, geometry: GridGeometry, layout: SceneLayout): void {
  const { left, names, used, free } = geometry;
  const { isTerminal } = layout.viewport;
  const name: RichText = [[row.label + (STATE_SIGNS[row.state] ?? ''), row.tone]];
  layout.write({ words: clipText(name, names - 1), x: left, y, align: 0, isLabel: true });
  if (row.note === undefined || free < MIN_NOTE_WIDTH) return;
  layout.write({
    words: clipText(row.note, isTerminal ? free : free / 0.9 + 0.01),
    x: left + used + (isTerminal ? 0 : 0.5),
    y,
    align: 0,
  });
}

function placeCells(row: ShownGridRow, y: number, geometry: GridGeometry, layout: SceneLayout): void {
  const { columns, starts, pitch, isStacked, isFramed } = geometry;
  const { gap } = sizesOf(layout.viewport);
  const half = layout.viewport.isTerminal ? 1 : (pitch - 0.6) / 2;
  for (const [place, column] of columns.entries()) {
    const box = { left: starts[place], right: starts[place] + column.width, top: y - half, bottom: y + half };
    const isCommitted = row.committed === undefined ? undefined : column.index < row.committed;
    layout.gridCells.push({
      ...box,
      cell: shortenCell(row.cells[column.index], column.limit),
      isCommitted,
      isStacked,
      hasBrackets: isFramed,
    });
    if (column.index + 1 === row.committed)
      layout.commitMarks.push({ ...box, left: box.right, right: box.right + gap });
  }
}

function writeTitle(grid: ShownGrid, hidden: number, at: { x: number; y: number }, width: number, layout: SceneLayout) {
  const { title = '' } = grid;
  const parts = listKeyParts(grid, hidden, layout.viewport);
  const withKey = (name: string, count: number): RichText => {
    const key = parts.slice(0, count).join(' · ');
    return [
      [name, 'plain'],
      [name === '' || key === '' ? key : `  ${key}`, 'quiet'],
    ];
  };
  // The key matters more than the title.
  const untitled = parts.length > 1 ? [withKey('', parts.length)] : [];
  const choices = [withKey(title, parts.length), ...untitled, withKey(title, 1), withKey(title, 0)];
  const words = choices.find((each) => layout.measure({ words: each }) <= width) ?? clipText([title], width);
  if (plainText(words) !== '')
    layout.write({
      words,
      x: Math.min(at.x, layout.viewport.width - 1 - layout.measure({ words })),
      y: at.y,
      align: 0,
    });
}

/** The key that explains the grid, the most important part first. */
function listKeyParts({ groupWord, rows }: ShownGrid, hidden: number, { isTerminal }: Viewport): readonly string[] {
  const parts: string[] = [];
  if (hidden > 0) parts.push(`${hidden} more not shown`);
  if (groupWord !== undefined) parts.push(isTerminal ? `[${groupWord}:…]` : `bold: ${groupWord}`);
  if (rows.some(({ committed }) => committed !== undefined))
    parts.push(isTerminal ? '(uncommitted)' : 'dashed: uncommitted');
  return parts;
}

interface Column {
  readonly index: number;
  readonly label: string;
  readonly width: number;
  /** The length to which texts are shortened. With 0, a cell that has a group shows only that. */
  readonly limit: number;
}

/** All columns that have cells if they fit, with as much text as possible. */
function chooseColumns(grid: ShownGrid, width: number, isStacked: boolean, viewport: Viewport): readonly Column[] {
  const { gap } = sizesOf(viewport);
  const filled = Math.max(0, maxOf(grid.rows.map(({ cells }) => cells.length)));
  const fits = (some: readonly Column[]) => some.reduce((sum, column) => sum + column.width + gap, 0) <= width;
  const isLog = isLogLike(grid);
  // A long log is measured only at its end, since no more can be shown.
  const first = isLog ? Math.max(0, filled - Math.floor(width / 2)) : 0;
  const end = Math.max(filled, grid.columns?.length ?? DEFAULT_COLUMNS);

  let columns: readonly Column[] = [];
  for (const limit of hasGroups(grid) ? [...TEXT_LIMITS, 0] : TEXT_LIMITS) {
    columns = measureColumns(grid, [first, end], limit, isStacked, viewport);
    if (fits(columns.slice(0, filled - first))) break;
  }
  const isPlain = ({ index }: Column) => grid.rows.every(({ cells }) => cells[index]?.state === undefined);
  while (columns.length > 0 && !fits(columns)) {
    const isEmpty = columns[columns.length - 1].index >= filled;
    if (isEmpty) columns = columns.slice(0, -1);
    else if (isLog) columns = columns.slice(1);
    else columns = columns.toSpliced(columns.findLastIndex(isPlain), 1);
  }
  return columns;
}

/** In a log, the last columns matter most. In a table with named columns, the first ones do. */
const isLogLike = ({ columns = [] }: ShownGrid) => columns.every((heading) => /^\d+$/.test(heading));

/** Whether a terminal needs brackets: a plain table is easier to read without. */
const hasBrackets = (grid: ShownGrid) => hasGroups(grid) || grid.rows.some(({ committed }) => committed !== undefined);

function measureColumns(
  grid: ShownGrid,
  [first, end]: readonly [number, number],
  limit: number,
  isStacked: boolean,
  viewport: Viewport,
): readonly Column[] {
  const { columns: headings, rows } = grid;
  const { minText } = sizesOf(viewport);
  const padding = viewport.isTerminal && !hasBrackets(grid) ? 1 : sizesOf(viewport).padding;
  const columns = Array.from({ length: end - first }, (_, place): Column => {
    const index = first + place;
    const label = headings?.[index] ?? String(index + 1);
    const cells = rows.map((row) => measureCell(shortenCell(row.cells[index], limit), isStacked, viewport));
    const title = Math.min(viewport.widthOf(label), Math.max(limit, 5));
    return { index, label, limit, width: Math.max(title, Math.max(minText, maxOf(cells)) + padding) };
  });
  if (!isLogLike(grid)) return columns;
  // An empty column is as wide as it will probably be, so that the grid does not jump.
  const typical = Math.min(
    ...columns.filter(({ index }) => rows.some(({ cells }) => cells[index])).map(({ width }) => width),
  );
  return columns.map((column) => ({
    ...column,
    width: Math.max(column.width, typical === Infinity ? 3 + padding : typical),
  }));
}

function measureCell(cell: SceneGridCell | null, isStacked: boolean, { isTerminal, widthOf }: Viewport): number {
  if (cell === null) return 0;
  const [group, text] = [String(cell.group ?? '').length, widthOf(cell.text)];
  const inner = isStacked || group === 0 || text === 0 ? Math.max(group, text) : group + 1 + text;
  // A terminal has a sign for the state inside the brackets. The web UI has a smaller font.
  return isTerminal ? inner + Number(cell.state !== undefined && cell.state !== 'followed') : 0.95 * inner;
}

function shortenCell(cell: SceneGridCell | null | undefined, limit: number): SceneGridCell | null {
  if (cell === null || cell === undefined) return null;
  if (limit === 0 && cell.group !== undefined) return { ...cell, text: '' };
  return { ...cell, text: plainText(clipText([cell.text], limit || 4)) };
}

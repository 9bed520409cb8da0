/**
 * Which panels are shown, and how large. The picture has at least half of the screen, until the user
 * asks for another panel. A panel that would be too narrow beside it is stacked below it.
 */
import { hiddenParts } from '../../session/lesson/progress.ts';
import { isGraphWithSteps } from '../../session/picture/roster.ts';
import { listHighlights } from '../../session/view/highlights.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import type { PanelName, Ui } from '../model/ui.ts';
import { isDrawnWithBoxes } from '../picture/boxes/boxes.ts';
import { countRowsForBoxes } from '../picture/picture.ts';
import { countOverviewRows } from '../picture/routing-tables.ts';
import { aboutLines } from './about-lines.ts';
import type { Size } from './surface.ts';

export interface PanelLayout {
  readonly headerRows: number;
  /** Whether there is a row that sums up the checks. */
  readonly hasChecks: boolean;
  /** Whether there is a tab bar below the panels. */
  readonly hasTabs: boolean;
  /** Of all panels together. */
  readonly rows: number;
  /** From left to right. The first panel of the first column is the main one. */
  readonly columns: readonly Column[];
}

export interface Column {
  readonly width: number;
  /** From top to bottom, with their headings. */
  readonly panels: readonly { readonly name: PanelName; readonly rows: number }[];
}

/** Nothing useful can be drawn on a smaller screen. */
export const MIN_SIZE: Size = { columns: 40, rows: 12 };

const FOOTER_ROWS = 1;
const GAP = 1;
/** From this width on, there is a column beside the picture. */
const COLUMNS_FOR_SIDE = 78;
/** For the log, metrics and other panels with long lines. */
const COLUMNS_FOR_LONG_LINES = 60;
/** Of the figure of a lesson, to draw two runs side by side. */
export const COLUMNS_FOR_TWO_RUNS = 79;
/** From this height on, a column has room for a third panel. */
const TALL = 28;

type LayoutInputs = Pick<
  Ui,
  | 'size'
  | 'main'
  | 'focus'
  | 'showsFocus'
  | 'large'
  | 'selected'
  | 'lesson'
  | 'figure'
  | 'explanation'
  | 'introduces'
  | 'isNew'
>;
type Content = Pick<ViewModel, 'about' | 'scene' | 'answers' | 'chapters' | 'wrongResults' | 'events' | 'nowUs'>;

export function arrangePanels(size: Size, ui: LayoutInputs, view: Content): PanelLayout {
  const headerRows = size.rows >= 30 ? 3 : 2;
  const hasChecks = size.rows >= 16;
  // A lesson has its own use for the digits.
  const hasTabs = size.rows >= 20 && ui.lesson === null && !ui.large;
  const rows = Math.max(0, size.rows - headerRows - Number(hasTabs) - Number(hasChecks) - FOOTER_ROWS);
  return { headerRows, hasChecks, hasTabs, rows, columns: arrangeColumns({ columns: size.columns, rows }, ui, view) };
}

/** The panels that `tab` visits, whether or not the layout shows them. */
export function focusOrder({ columns, rows }: Size, ui: LayoutInputs): readonly PanelName[] {
  const { main, selected, large } = ui;
  const notes = findNotes(ui);
  const others = [...(selected === null ? [] : ['inspector']), 'answers', 'metrics', 'events'];
  if (columns < 100 || rows < TALL || large)
    return [...new Set(notes === null ? [main, ...others, 'log'] : [main, notes])];
  return [...new Set([main, 'log', notes ?? main, 'picture', ...others])];
}

function findNotes({ explanation, lesson }: LayoutInputs): PanelName | null {
  return explanation !== null ? 'why' : lesson !== null ? 'lesson' : null;
}

function arrangeColumns(size: Size, ui: LayoutInputs, view: Content): readonly Column[] {
  const { columns, rows } = size;
  const { main, focus } = ui;
  const notes = findNotes(ui);
  const asked = ui.showsFocus && focus !== main && focus !== notes ? [focus] : [];
  if (notes !== null) return arrangeWithNotes(size, ui, view, notes, asked);
  const introduction = ui.introduces && main === 'picture' && !ui.large ? arrangeIntroduction(size, ui, view) : null;
  if (introduction !== null) return introduction;
  const side = sidePanels(rows, ui, view);
  const isWide = isDrawnWithBoxes(view.scene, columns) || isGraphWithSteps(view.scene);
  if (main === 'picture' && isWide && (ui.selected === null || columns < 110))
    return [stackBelowBoxes(size, ui, asked, ui.large ? [] : side)];
  if (ui.large || side.length === 0 || columns < (main === 'picture' ? COLUMNS_FOR_SIDE : 110)) {
    const below = asked.length === 0 && main === 'picture' && rows >= 22 && !ui.large ? side.slice(0, 1) : asked;
    return [stackPanels(columns, rows, [main, ...below])];
  }
  const right = sideWidth(columns);
  const missing = asked.filter((name) => !side.includes(name));
  if (missing.length > 0 && columns - right < COLUMNS_FOR_LONG_LINES)
    return [stackPanels(columns, rows, [main, ...missing])];
  return [stackPanels(columns - right - GAP, rows, [main, ...missing]), stackSide(right, rows, side, ui, view)];
}

/** Boxes get the whole width. Other panels get the rows that boxes do not need, unless the user asks for them. */
function stackBelowBoxes(
  { columns, rows }: Size,
  ui: LayoutInputs,
  asked: readonly PanelName[],
  others: readonly PanelName[],
): Column {
  const rest = rows - countRowsForBoxes(ui.size) - 1;
  if (asked.length > 0 || others.length === 0 || rest < 3) return stackPanels(columns, rows, ['picture', ...asked]);
  const { panels } = stackPanels(columns, rest, others.slice(0, rest < 7 ? 1 : 2));
  return { width: columns, panels: [{ name: 'picture', rows: rows - rest }, ...panels] };
}

/** Without a selection, the routing tables of a small ring stand above the other panels. */
function stackSide(
  width: number,
  rows: number,
  names: readonly PanelName[],
  ui: LayoutInputs,
  { scene }: Content,
): Column {
  const showsTables = scene.showsAllTables === true && ui.selected === null && ui.main === 'picture';
  // A heading and a legend, and at least four rows for the rest.
  const lines = showsTables ? countOverviewRows(scene.tables ?? [], width - 1, rows - 6) : 0;
  if (lines === 0) return stackPanels(width, rows, names);
  const rest = rows - lines - 2;
  const wanted = ui.showsFocus && names.includes(ui.focus) ? ui.focus : names[0];
  const { panels } = stackPanels(width, rest, rest < 12 ? [wanted] : names);
  return { width, panels: [{ name: 'node', rows: lines + 2 }, ...panels] };
}

function sideWidth(columns: number): number {
  return Math.min(66, Math.max(30, Math.floor(columns * 0.36)));
}

/** An empty panel is left out, except below routing tables, which need the column anyway. */
function sidePanels(rows: number, { main, selected }: LayoutInputs, view: Content): readonly PanelName[] {
  const { scene, answers } = view;
  const lists = [
    ...(answers.length > 0 || scene.showsAllTables ? ['answers'] : []),
    ...(listHighlights(view).length > 0 ? ['events'] : []),
  ];
  const details = selected === null ? [] : [(scene.card?.length ?? 0) > 0 ? 'node' : 'inspector'];
  const all = ['picture', ...details, ...lists].filter((name) => name !== main);
  const isFirstLarge = all[0] !== 'answers' && all[0] !== 'events';
  return all.slice(0, rows < TALL && isFirstLarge ? 1 : rows < 44 ? 2 : 3);
}

/** An explanation or a lesson needs lines of at least 35 characters, or a place below the picture. */
function arrangeWithNotes(
  { columns, rows }: Size,
  ui: LayoutInputs,
  { scene }: Content,
  notes: PanelName,
  asked: readonly PanelName[],
): readonly Column[] {
  const { lesson, figure } = ui;
  // The other panels are about the lesson's run, and an exercise has runs of its own.
  const main = figure?.kind === 'exercise' ? 'picture' : ui.main;
  if (columns < 70) return [stackPanels(columns, rows, [main, notes])];
  const usual = Math.min(76, Math.floor(columns * (columns < 130 ? 0.5 : 0.38)));
  const besideTwoRuns = columns - COLUMNS_FOR_TWO_RUNS - GAP;
  const right = figure?.kind === 'comparison' && besideTwoRuns >= 38 ? Math.min(usual, besideTwoRuns) : usual;
  const hasCard = notes === 'lesson' && figure === null && rows >= 34 && !ui.large && (scene.card?.length ?? 0) > 0;
  // It could give away what the lesson hides for its question.
  const card = hasCard && lesson !== null && hiddenParts(lesson).length === 0 ? ['node'] : [];
  return [stackPanels(columns - right - GAP, rows, [main, ...asked]), stackPanels(right, rows, [notes, ...card])];
}

/**
 * The whole description of the scenario: above the other panels if there is room, or below boxes and
 * rings with routing tables. A new screen makes room for it. Null if it is not shown.
 */
function arrangeIntroduction({ columns, rows }: Size, ui: LayoutInputs, view: Content): readonly Column[] | null {
  const needs = (width: number) => aboutLines(view.about, width).length + 1;
  const beside = (right: number, panels: Column['panels']) => [
    stackPanels(columns - right - GAP, rows, ['picture']),
    { width: right, panels },
  ];
  const below = (width: number, own = needs(width)): Column => ({
    width,
    panels: [
      { name: 'picture', rows: rows - own },
      { name: 'about', rows: own },
    ],
  });
  const [usual, left] = [sideWidth(columns), rows - needs(columns)];
  const others = sidePanels(rows, ui, view);
  if (isDrawnWithBoxes(view.scene, columns)) {
    if (left > countRowsForBoxes(ui.size)) return [below(columns)];
    // The steps of the first request need the room.
    if (!ui.isNew || view.scene.arrows.length > 0 || view.answers.length > 0) return null;
    return [left < 8 ? stackPanels(columns, rows, ['about']) : below(columns)];
  }
  if (columns >= COLUMNS_FOR_SIDE && view.scene.showsAllTables === true) {
    const width = columns - usual - GAP;
    const own = Math.min(needs(width), rows - 12);
    return ui.isNew && own > 2 ? [below(width, own), stackSide(usual, rows, others, ui, view)] : null;
  }
  const rest = others.length === 0 ? 0 : rows - needs(usual);
  if (columns >= COLUMNS_FOR_SIDE && rows - needs(usual) >= 10)
    return beside(usual, [{ name: 'about', rows: rows - rest }, ...stackPanels(usual, rest, others).panels]);
  if (!ui.isNew) return null;
  const widths = [usual, usual + 4, usual + 8, usual + 12].filter((width) => columns - width > 36);
  const right = widths.find((width) => needs(width) <= rows);
  if (right !== undefined) return beside(right, [{ name: 'about', rows }]);
  return [left < 8 ? stackPanels(columns, rows, ['about']) : below(columns)];
}

/** Rows by weight: a picture and notes need many. */
const WEIGHTS: Readonly<Record<PanelName, number>> = {
  picture: 6,
  lesson: 6,
  why: 7,
  node: 5,
  inspector: 5,
  answers: 4,
};

function stackPanels(width: number, rows: number, names: readonly PanelName[]): Column {
  const weightOf = (name: PanelName) => WEIGHTS[name] ?? 3;
  const sum = names.reduce((total, name) => total + weightOf(name), 0);
  let left = rows;
  const panels = names.map((name, index) => {
    const isLast = index === names.length - 1;
    const height = isLast ? left : Math.floor((rows * weightOf(name)) / sum);
    left -= height;
    return { name, rows: height };
  });
  return { width, panels };
}

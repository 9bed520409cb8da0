/**
 * Which panels are shown, and how large. The picture has at least half of the screen, until the user
 * asks for another panel. A panel that would be too narrow beside it is stacked below it.
 */
import { hiddenParts } from '../../session/lesson/progress.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import type { PanelName, Ui } from '../model/ui.ts';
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
  'main' | 'focus' | 'showsFocus' | 'large' | 'selected' | 'lesson' | 'figure' | 'explanation' | 'introduces' | 'isNew'
>;
type Content = Pick<ViewModel, 'about' | 'scene'>;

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
  if (ui.large || columns < (main === 'picture' ? COLUMNS_FOR_SIDE : 110)) {
    const below = asked.length === 0 && main === 'picture' && rows >= 22 && !ui.large ? [side[0]] : asked;
    return [stackPanels(columns, rows, [main, ...below])];
  }
  const right = sideWidth(columns);
  const missing = asked.filter((name) => !side.includes(name));
  if (missing.length > 0 && columns - right < COLUMNS_FOR_LONG_LINES)
    return [stackPanels(columns, rows, [main, ...missing])];
  return [stackPanels(columns - right - GAP, rows, [main, ...missing]), stackSide(right, rows, side, ui, view)];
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

function sidePanels(rows: number, { main, selected }: LayoutInputs, { scene }: Content): readonly PanelName[] {
  const details = selected === null ? [] : [(scene.card?.length ?? 0) > 0 ? 'node' : 'inspector'];
  const all = ['picture', ...details, 'answers', 'events'].filter((name) => name !== main);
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
 * The whole description of the scenario: above the other panels if there is room. A new screen makes
 * room for it. Null if it is not shown.
 */
function arrangeIntroduction({ columns, rows }: Size, ui: LayoutInputs, view: Content): readonly Column[] | null {
  const needs = (width: number) => aboutLines(view.about, width).length + 1;
  const beside = (right: number, panels: Column['panels']) => [
    stackPanels(columns - right - GAP, rows, ['picture']),
    { width: right, panels },
  ];
  const usual = sideWidth(columns);
  const rest = rows - needs(usual);
  if (columns >= COLUMNS_FOR_SIDE && rest >= 10)
    return beside(usual, [
      { name: 'about', rows: needs(usual) },
      ...stackSide(usual, rest, ['answers', 'events'], ui, view).panels,
    ]);
  if (!ui.isNew) return null;
  const widths = [usual, usual + 4, usual + 8, usual + 12].filter((width) => columns - width > 36);
  const right = widths.find((width) => needs(width) <= rows);
  if (right !== undefined) return beside(right, [{ name: 'about', rows }]);
  const left = rows - needs(columns);
  if (left < 8) return [stackPanels(columns, rows, ['about'])];
  return [
    {
      width: columns,
      panels: [
        { name: 'picture', rows: left },
        { name: 'about', rows: rows - left },
      ],
    },
  ];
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

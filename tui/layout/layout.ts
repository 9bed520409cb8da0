/**
 * Which panels the detailed screen shows, and how large. The picture has at least half of the screen, until the user
 * asks for another panel. A panel that would be too narrow beside it is stacked below it.
 */

import { isGraphWithSteps } from '../../player/coordinates/roster.ts';
import { hiddenParts } from '../../player/lesson/progress.ts';
import { listHighlights } from '../../player/view-model/highlights.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { COLUMNS_FOR_SIDE, hasTables } from '../model/side-column.ts';
import { isCalm, type PanelName, type Ui } from '../model/ui.ts';
import { isDrawnWithBoxes } from '../picture/boxes/boxes.ts';
import { countRowsForBoxes, divideRows } from '../picture/picture.ts';
import type { Size } from '../screen/surface.ts';
import { arrangeCalmFrame, arrangeCalmly } from './calm-layout.ts';
import { listLectureRows } from './lecture-rows.ts';
import { type Column, type PanelLayout, sideWidth, stackLists, stackPanels, stackSide } from './lists.ts';

/** Nothing useful can be drawn on a smaller screen. */
export const MIN_SIZE: Size = { columns: 40, rows: 12 };

const GAP = 1;
/** For the log, metrics and other panels with long lines. */
const COLUMNS_FOR_LONG_LINES = 60;
/** Of the figure of a lesson, to draw two runs side by side. */
export const COLUMNS_FOR_TWO_RUNS = 79;
/** From this height on, a column has room for a third panel. */
const TALL = 28;
/** From this height on, the side column has three panels instead of two. */
const ROWS_FOR_FULL_SIDE = 44;
/** Of an explanation below boxes, with its heading. */
const MIN_WHY_ROWS = 8;
/** From this height on, routing tables alone are worth a column. */
const ROWS_FOR_TABLES = 12;
/** A narrower picture would cut its steps. */
const COLUMNS_FOR_STEPS = 70;

export function arrangePanels(size: Size, ui: Ui, view: ViewModel): PanelLayout {
  if (isCalm(ui, view)) {
    if (ui.main === 'picture') return arrangeCalmly(ui, view);
    const frame = arrangeCalmFrame(ui, view);
    return { ...frame, columns: arrangeColumns({ columns: size.columns, rows: frame.rows }, ui, view) };
  }
  const headerRows = size.rows >= 30 ? 3 : 2;
  const hasExpectations = size.rows >= 16 && (!view.isDemonstration || view.warnings.length > 0);
  const noteRows = listLectureRows(ui).length;
  // A lesson has its own use for the digits. A note of two rows leaves the panels as they are.
  const hasTabs = size.rows >= 20 && ui.lesson === null && !ui.large && noteRows < 2;
  const hasFooter = noteRows === 0 || ui.notice !== null;
  const rows = Math.max(
    0,
    size.rows - headerRows - Number(hasTabs) - Number(hasExpectations) - Number(hasFooter) - noteRows,
  );
  const frame = { headerRows, hasExpectations, hasTabs, hasFooter, rows };
  const room = { columns: size.columns, rows };
  return explainBelowBoxes(frame, room, ui, view) ?? { ...frame, ...arrangeWithSteps(room, ui, view) };
}

/** The steps of a narrow picture get the whole width. On a new screen, the description may stand there instead. */
function arrangeWithSteps(room: Size, ui: Ui, view: ViewModel): Pick<PanelLayout, 'columns' | 'bottom'> {
  const columns = arrangeColumns(room, ui, view);
  const [{ width, panels }] = columns;
  if (ui.main !== 'picture' || panels.length > 1 || findNotes(ui) !== null) return { columns };
  const { scene, steps } = divideRows(view, ui, { columns: width, rows: room.rows - 1 });
  const hasAbout = columns.some((column) => column.panels.some(({ name }) => name === 'about'));
  const introduces = ui.introduces && ui.isNew && !ui.large && !hasAbout && !view.scene.steps?.length;
  if (steps === 0 || !(introduces || (columns.length > 1 && width < COLUMNS_FOR_STEPS))) return { columns };
  const bottom = [stackPanels(room.columns, steps + 1, [introduces ? 'about' : 'steps'])];
  return { bottom, columns: shortenColumns(columns, room.rows - steps - 1, scene, ui, view) };
}

/** An explanation takes the place of the steps, so that boxes stay where they are. Null without boxes. */
function explainBelowBoxes(
  frame: Omit<PanelLayout, 'columns'>,
  room: Size,
  ui: Ui,
  view: ViewModel,
): PanelLayout | null {
  if (ui.explanation === null || ui.lesson !== null || ui.main !== 'picture') return null;
  if (ui.showsFocus && ui.focus !== 'why' && ui.focus !== 'picture') return null;
  const without = { ...ui, explanation: null, showsFocus: false };
  const columns = arrangeColumns(room, without, view);
  const [{ width, panels }] = columns;
  const { scene } = divideRows(view, without, { columns: width, rows: panels[0].rows - 1 });
  // The explanation also gets the rows of the tabs and the expectations.
  const rows = frame.rows + Number(frame.hasTabs) + Number(frame.hasExpectations);
  if (!isDrawnWithBoxes(view.scene, width) || rows - scene - 1 < MIN_WHY_ROWS) return null;
  const bottom = [stackPanels(room.columns, rows - scene - 1, ['why'])];
  const shortened = shortenColumns(columns, scene + 1, scene, without, view);
  return { ...frame, hasTabs: false, hasExpectations: false, rows, bottom, columns: shortened };
}

/** The picture without its steps, and the column beside it at the same height. */
function shortenColumns(
  [picture, ...sides]: readonly Column[],
  rows: number,
  sceneRows: number,
  ui: Ui,
  view: ViewModel,
): readonly Column[] {
  return [
    { width: picture.width, panels: [{ name: 'picture', rows, sceneRows }] },
    ...sides.map(({ width }) => stackSide(width, rows, sidePanels(picture.panels[0].rows, ui, view), ui, view)),
  ];
}

/** The room below the heading of a panel; null if the screen does not show it. */
export function measurePanel(name: PanelName, ui: Ui, view: ViewModel): Size | null {
  const { columns, bottom = [] } = arrangePanels(ui.size, ui, view);
  for (const { width, panels } of [...columns, ...bottom]) {
    const panel = panels.find((each) => each.name === name);
    if (panel !== undefined) return { columns: width, rows: panel.rows - 1 };
  }
  return null;
}

/** The panels that `tab` visits, whether or not the layout shows them. */
export function focusOrder({ columns, rows }: Size, ui: Ui): readonly PanelName[] {
  const { main, selected, large } = ui;
  const notes = findNotes(ui);
  const others = [...(selected === null ? [] : ['inspector']), 'requests', 'metrics', 'events'];
  if (columns < 100 || rows < TALL || large)
    return [...new Set(notes === null ? [main, ...others, 'log'] : [main, notes])];
  return [...new Set([main, 'log', notes ?? main, 'picture', ...others])];
}

function findNotes({ explanation, lesson }: Ui): PanelName | null {
  if (explanation !== null) return 'why';
  return lesson === null ? null : 'lesson';
}

function arrangeColumns(size: Size, ui: Ui, view: ViewModel): readonly Column[] {
  const { columns, rows } = size;
  const { main, focus } = ui;
  const notes = findNotes(ui);
  const asked = ui.showsFocus && focus !== main && focus !== notes ? [focus] : [];
  if (notes !== null) return arrangeWithNotes(size, ui, view, notes, asked);
  const side = sidePanels(rows, ui, view);
  const isWide = isDrawnWithBoxes(view.scene, columns) || isGraphWithSteps(view.scene);
  if (main === 'picture' && isWide && (ui.selected === null || columns < 110))
    return [stackBelowBoxes(size, ui, asked, side, view)];
  const hasSide =
    side.length > 0 || (hasTables(ui, view) && (rows >= ROWS_FOR_TABLES || view.scene.files !== undefined));
  if (!hasSide || columns < (main === 'picture' ? COLUMNS_FOR_SIDE : 110)) {
    const below = asked.length === 0 && main === 'picture' && rows >= 22 ? side.slice(0, 1) : asked;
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
  ui: Ui,
  asked: readonly PanelName[],
  others: readonly PanelName[],
  view: ViewModel,
): Column {
  const rest = rows - countRowsForBoxes(ui.size) - 1;
  if (asked.length > 0 || others.length === 0 || rest < 3) return stackPanels(columns, rows, ['picture', ...asked]);
  const { panels } = stackLists(columns, rest, others, view);
  return { width: columns, panels: [{ name: 'picture', rows: rows - rest }, ...panels] };
}

/** An empty panel is left out, except below routing tables, which need the column anyway. */
function sidePanels(rows: number, { main, selected, introduces, large }: Ui, view: ViewModel): readonly PanelName[] {
  if (large) return [];
  const { scene, answers } = view;
  const lists = [
    ...(answers.length > 0 || scene.showsAllTables ? ['requests'] : []),
    ...(listHighlights(view).length > 0 ? ['events'] : []),
  ];
  if (main === 'picture' && selected === null) {
    if (view.isDemonstration) return [];
    const names = [...(introduces ? ['about'] : []), ...lists];
    return names.length === 0 ? [] : [...names, 'curves'];
  }
  const details = selected === null ? [] : [(scene.card?.length ?? 0) > 0 ? 'node' : 'inspector'];
  const all = ['picture', ...details, ...lists].filter((name) => name !== main);
  const isFirstLarge = all[0] !== 'requests' && all[0] !== 'events';
  if (rows < TALL && isFirstLarge) return all.slice(0, 1);
  return all.slice(0, rows < ROWS_FOR_FULL_SIDE ? 2 : 3);
}

/** An explanation or a lesson needs lines of at least 35 characters, or a place below the picture. */
function arrangeWithNotes(
  { columns, rows }: Size,
  ui: Ui,
  { scene }: ViewModel,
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

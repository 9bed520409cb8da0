/**
 * The layout of the calm screen: a headline of two rows, the picture with its legend, and one list.
 * A tall screen has the tabs and two lists. A wide one also has the gauges and the requests that went wrong.
 *
 * What the user opens takes the place of these lists, so the header and the footer never move. A ring
 * leaves room beside it. Boxes and graphs need the whole width, and give up rows only on a low screen.
 */

import { isGraphWithSteps } from '../../player/coordinates/roster.ts';
import { listHighlights } from '../../player/view-model/highlights.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { isChurn } from '../../player/wording/fault-text.ts';
import { sumOf } from '../../sim/base/collections.ts';
import { COLUMNS_FOR_SIDE, hasCard, hasTables, needsWholeWidth } from '../model/side-column.ts';
import { type PanelName, scrollOf, type Ui } from '../model/ui.ts';
import { isDrawnWithBoxes } from '../picture/boxes/boxes.ts';
import { CLOSE_UP_ROWS, MIN_CLOSE_UP_ROWS, measureCloseUpColumns } from '../picture/ring/close-up.ts';
import { listBesideTitle } from './about-lines.ts';
import { coversResults, listLectureRows } from './lecture-rows.ts';
import { type Column, chooseCurves, type PanelLayout, sideWidth, stackLists, stackPanels, stackSide } from './lists.ts';

const HEADER_ROWS = 4;
/** The rows from which a screen has the tabs, and the columns from which it also has the side. */
const [TALL, WIDE] = [30, 110];
const ROWS_FOR_TWO_LISTS = 36;
/** The steps of a ring fit in this width. */
const STEPS_COLUMNS = 58;
/** With their headings. */
const [LIST_ROWS, TALL_LIST_ROWS] = [4, 6];
/** An explanation, or a panel that `tab` has reached, has at least this room: below the picture, or beside it. */
const [MIN_OPENED_ROWS, MIN_OPENED_COLUMNS] = [8, 40];
/** A picture with fewer rows shows nothing useful. */
const MIN_PICTURE_ROWS = 8;
/** From this height on, a large ring has a close-up beside it. */
const ROWS_FOR_PANES = 23;

type Frame = Omit<PanelLayout, 'columns' | 'bottom'>;
type Panels = Pick<PanelLayout, 'columns' | 'bottom'>;

/** What the user has opened: beside the picture or the lists, and in place of the lists. */
interface Opened {
  readonly aside: PanelName | null;
  readonly below: PanelName | null;
}

/** An audience needs neither tabs nor gauges. */
const hasExtras = (ui: Ui, view: ViewModel) => !ui.large && !view.isDemonstration && ui.lecture === null;
const hasSide = (ui: Ui, view: ViewModel) => ui.size.columns >= WIDE && ui.size.rows >= TALL && hasExtras(ui, view);
/** Whether a panel is open only because a node is selected. Then it must not make the picture smaller. */
const isCard = (name: PanelName, ui: Ui) => name !== 'why' && !(ui.showsFocus && ui.focus === name);
const column = (width: number, ...panels: Column['panels']): Column => ({ width, panels });

export const hasRoomForPanes = ({ size, large }: Pick<Ui, 'size' | 'large'>) =>
  size.columns >= COLUMNS_FOR_SIDE && size.rows >= ROWS_FOR_PANES && !large;

/** The rows around the panels. While another panel hides the picture, the tabs have the row of the results. */
export function arrangeCalmFrame(ui: Ui, view: ViewModel): Frame {
  const noteRows = listLectureRows(ui).length;
  const hasFooter = noteRows === 0 || ui.notice !== null;
  const hasExpectations = ui.size.rows >= TALL && hasExtras(ui, view);
  const hasRow = !coversResults(ui);
  const hasTabs = hasExpectations || (hasRow && ui.main !== 'picture' && !ui.large);
  const rows = ui.size.rows - HEADER_ROWS - Number(hasExpectations) - Number(hasRow) - Number(hasFooter) - noteRows;
  return { headerRows: HEADER_ROWS, hasExpectations, hasResults: hasRow && !hasTabs, hasTabs, hasFooter, rows };
}

/** The calm screen while the picture is the main panel. */
export function arrangeCalmly(ui: Ui, view: ViewModel): PanelLayout {
  const frame = arrangeCalmFrame(ui, view);
  const opened = placeOpened(ui, view);
  const usual = chooseLists(ui, view);
  // Beside a ring, the side is high, and the two lists stand side by side.
  const isBeside = hasSide(ui, view) && view.scene.form === 'ring';
  const usualRows = isBeside ? TALL_LIST_ROWS + 1 : sumOf(usual, (each) => each.rows);
  // A panel in place of a short list also gets the row of the results.
  const takesResults = opened.below !== null && frame.hasResults === true && usualRows < MIN_OPENED_ROWS;
  const rows = frame.rows + Number(takesResults);
  const wanted = opened.below === null || isCard(opened.below, ui) || isBeside ? 0 : MIN_OPENED_ROWS;
  const listRows = Math.max(usualRows + Number(takesResults), Math.min(wanted, rows - MIN_PICTURE_ROWS));
  const lists = opened.below === null ? usual : [{ name: opened.below, rows: listRows }];
  const hasHeading = ui.size.rows >= TALL;
  // The last row of the picture is its legend.
  const sceneRows = rows - listRows - 1 - Number(hasHeading);
  const picture = { name: 'picture', rows: rows - listRows, sceneRows, hasHeading };
  const arrange = leavesSide(ui, view) ? arrangeNarrow : arrangeWide;
  // A reader who turns the page gets all rows.
  const panels =
    (opened.below === 'why' || opened.below === 'node') && scrollOf(ui, opened.below) > 0
      ? { columns: [stackPanels(ui.size.columns, rows, [opened.below])] }
      : arrange({ picture, lists, listRows, opened }, ui, view);
  return { ...frame, hasResults: frame.hasResults === true && !takesResults, rows, ...panels };
}

/** The panels that are to be arranged, with their heights. */
interface Parts {
  readonly picture: Column['panels'][number];
  readonly lists: Column['panels'];
  readonly listRows: number;
  readonly opened: Opened;
}

/** A ring has a column beside it. On a small screen, it gets one only for what the user opens. */
function arrangeNarrow(parts: Parts, ui: Ui, view: ViewModel): Panels {
  const { picture, lists, listRows, opened } = parts;
  const whole = ui.size.columns;
  const isFree = opened.aside === null || isCard(opened.aside, ui);
  const hasPanes =
    isFree &&
    !needsWholeWidth(ui.size, view.scene) &&
    view.closeUp !== null &&
    view.scene.files === undefined &&
    picture.rows >= MIN_CLOSE_UP_ROWS;
  const right = hasPanes ? measureCloseUpColumns(whole) : Math.max(sideWidth(whole), isFree ? 0 : MIN_OPENED_COLUMNS);
  const left = whole - right - 1;
  // The user selects a peer to crash it, and then wants to see its neighbours.
  const hasStopped = ['down', 'gone'].includes(view.peers[ui.selected ?? -1]?.status);
  if (hasPanes && (opened.aside === null || hasStopped)) return arrangePanes(parts, right, ui, view);
  if (opened.aside === 'why' && view.closeUp?.kind === 'wrong result' && left >= measureCloseUpColumns(0))
    return { columns: [column(left, ...stackExplained(parts)), stackPanels(right, picture.rows + listRows, ['why'])] };
  // An explanation is long, and so is a finger table on a low screen. They get the whole height.
  if (opened.aside === 'why' || (opened.aside !== null && !hasSide(ui, view) && opened.below === null)) {
    const list = { name: opened.aside === 'events' ? 'steps' : lists[lists.length - 1].name, rows: listRows };
    return { columns: [column(left, picture, list), stackPanels(right, picture.rows + listRows, [opened.aside])] };
  }
  if (!hasSide(ui, view)) return arrangeWide(parts, ui, view);
  const own = listSide(view);
  // The ring must not move when the gauges get their first sample.
  const names = own.length === 0 && view.operations.length > 0 && !hasTables(ui, view) ? ['requests'] : own;
  const side =
    opened.aside === null
      ? stackSide(right, picture.rows, names, ui, view)
      : stackPanels(right, picture.rows, [opened.aside]);
  const isEmpty = opened.aside === null && names.length === 0 && !hasTables(ui, view);
  const columns = isEmpty ? [column(whole, picture)] : [column(left, picture), side];
  return { columns, bottom: placeListsAbreast(parts, whole) };
}

function placeListsAbreast({ lists, listRows }: Parts, whole: number): readonly Column[] {
  const widths = lists.length === 1 ? [whole] : [whole - STEPS_COLUMNS - 1, STEPS_COLUMNS];
  return lists.map(({ name }, index) => column(widths[index], { name, rows: listRows }));
}

/** A large ring and its close-up. On a tall screen, the gauges and the requests stand below the close-up. */
function arrangePanes(parts: Parts, right: number, ui: Ui, view: ViewModel): Panels {
  const { picture } = parts;
  const whole = ui.size.columns;
  const rest = picture.rows - CLOSE_UP_ROWS;
  const side = hasSide(ui, view) && rest >= LIST_ROWS ? listSide(view) : [];
  const below = side.length > 0 ? stackLists(right, rest, side, view).panels : [];
  const closeUp = { name: 'close-up', rows: picture.rows - sumOf(below, ({ rows }) => rows) };
  const columns = [column(whole - right - 1, { ...picture, isPane: true }), column(right, closeUp, ...below)];
  if (hasSide(ui, view)) return { columns, bottom: placeListsAbreast(parts, whole) };
  const { bottom = [] } = arrangeWide(parts, ui, view);
  const isSplit = bottom.length === columns.length;
  return {
    columns,
    bottom: isSplit ? bottom.map((each, index) => ({ ...each, width: columns[index].width })) : bottom,
  };
}

/** Beside the explanation of a wrong result: its close-up, below the ring if there is room, or else above the steps. */
function stackExplained({ picture, listRows }: Parts): Column['panels'] {
  const rest = picture.rows + listRows - CLOSE_UP_ROWS;
  const closeUp = { name: 'close-up', rows: CLOSE_UP_ROWS };
  if (rest < CLOSE_UP_ROWS)
    return [
      { ...closeUp, rows: picture.rows },
      { name: 'steps', rows: listRows },
    ];
  return [{ ...picture, rows: rest, sceneRows: rest - 1 - Number(picture.hasHeading), isPane: true }, closeUp];
}

/** The picture has the whole width, apart from its routing tables. The side stands beside the lists. */
function arrangeWide({ picture, lists, listRows, opened }: Parts, ui: Ui, view: ViewModel): Panels {
  const whole = ui.size.columns;
  const right = sideWidth(whole);
  const left = whole - right - 1;
  const columns = hasTables(ui, view)
    ? [column(left, picture), stackPanels(right, picture.rows, ['node'])]
    : [column(whole, picture)];
  const split = (side: Column) => ({ columns, bottom: [column(left, ...lists), side] });
  if (opened.aside !== null && hasSide(ui, view)) return split(stackPanels(right, listRows, [opened.aside]));
  const side = hasSide(ui, view) ? listSide(view) : [];
  if (opened.below === null && side.length > 0) return split(stackLists(right, listRows, side, view));
  // The events of a ring are short, and leave room for its gauges.
  const isShort = view.scene.form === 'ring' && lists[0].name === 'story' && whole >= COLUMNS_FOR_SIDE;
  if (isShort && ui.size.rows < TALL && hasExtras(ui, view) && chooseCurves(view).length > 0)
    return split(stackPanels(right, listRows, ['curves']));
  return { columns, bottom: [column(whole, ...lists)] };
}

/** Correct requests are only counted, in the row of the expectations. */
function listSide(view: ViewModel): readonly PanelName[] {
  const gauges = chooseCurves(view).length > 0 ? ['curves'] : [];
  return view.wrongResults.length > 0 ? [...gauges, 'requests'] : gauges;
}

/** Whether a column fits beside the picture. Boxes and graphs need the whole width, and a large screen has other room. */
function leavesSide(ui: Ui, view: ViewModel): boolean {
  const { scene } = view;
  if (ui.size.columns < COLUMNS_FOR_SIDE || ui.large) return false;
  if (scene.form === 'ring') return true;
  return !hasSide(ui, view) && !isDrawnWithBoxes(scene, ui.size.columns) && !isGraphWithSteps(scene);
}

/** First an explanation, then the panel that `tab` has reached, and then what the selected node knows. */
function placeOpened(ui: Ui, view: ViewModel): Opened {
  const { scene, isOwn, hasStep, held, hasPriority, followed } = view;
  const why = ui.explanation === null ? null : 'why';
  const asked = ui.showsFocus && ui.focus !== 'picture' && ui.focus !== 'why' ? ui.focus : null;
  const details = scene.card?.length ? 'node' : 'inspector';
  const card = hasCard(ui) && details !== asked ? details : null;
  if (leavesSide(ui, view)) {
    // The rows of the log are too long for the side.
    const isBelow = asked === 'log' || why !== null;
    return isBelow ? { aside: why ?? card, below: asked } : { aside: asked ?? card, below: null };
  }
  if (hasSide(ui, view)) return { aside: why === null ? card : asked, below: why ?? asked };
  // A node is also selected to act on it. The steps that the user or the script has asked for then stay.
  const keepsList = isOwn || hasStep || held !== null || (hasPriority && followed?.scripted === true);
  return { aside: null, below: why ?? asked ?? (keepsList ? null : card) };
}

/** The events and the steps. If only one list has room, it is about what the picture shows. */
function chooseLists(ui: Ui, view: ViewModel): Column['panels'] {
  const { rows } = ui.size;
  if (rows >= ROWS_FOR_TWO_LISTS && hasExtras(ui, view)) {
    // Beside the request of a turn, the events of churn would be a second subject.
    if (view.closeUp !== null && hasChurn(view)) return [{ name: chooseList(ui, view), rows: 2 * TALL_LIST_ROWS }];
    const upper = chooseUpperList(ui, view);
    if (upper === null) return [{ name: 'steps', rows: measureSingleList(rows) }];
    return [upper, 'steps'].map((name) => ({ name, rows: TALL_LIST_ROWS }));
  }
  return [{ name: chooseList(ui, view), rows: measureSingleList(rows) }];
}

/** Until the first key, the description stands in place of the events. Without either, the picture has the room. */
function chooseUpperList(ui: Ui, view: ViewModel): PanelName | null {
  if (hasEvents(view)) return 'story';
  return ui.introduces && ui.isNew && listBesideTitle(view.about).parts.length > 0 ? 'about' : null;
}

function measureSingleList(screenRows: number): number {
  if (screenRows < TALL) return LIST_ROWS;
  if (screenRows < ROWS_FOR_TWO_LISTS) return TALL_LIST_ROWS;
  return TALL_LIST_ROWS + 2;
}

function chooseList(ui: Ui, view: ViewModel): PanelName {
  const { story, scene, hasPriority, closeUp } = view;
  if (ui.introduces && ui.isNew && !ui.large && !hasEvents(view) && !scene.steps?.length) return 'about';
  // Without a close-up, requests change every second or two, which is too fast for a list of their steps.
  if (story !== null || (closeUp === null && !hasPriority && hasChurn(view))) return 'story';
  return scene.steps !== undefined || scene.detail.length > 0 ? 'steps' : 'story';
}

const hasEvents = (view: ViewModel) => listHighlights(view).length > 0;
const hasChurn = (view: ViewModel) => listHighlights(view).some((each) => each.kind === 'fault' && isChurn(each));

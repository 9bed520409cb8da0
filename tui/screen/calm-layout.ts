/**
 * The layout of the calm screen: a headline of two rows, the picture with its legend, and one list.
 * A tall screen has two lists and the tabs. A wide one also has the gauges and the latest requests.
 */
import { listHighlights } from '../../session/view/highlights.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import { sumOf } from '../../sim/base/collections.ts';
import type { Ui } from '../model/ui.ts';
import { coversResults, listLectureRows } from './lecture-rows.ts';
import { type Column, type PanelLayout, sideWidth, stackLists, stackSide } from './lists.ts';
import type { Size } from './surface.ts';

const HEADER_ROWS = 4;
const [TALL, WIDE] = [30, 110];
/** From this width on, the routing tables of a small ring have room beside it. */
const COLUMNS_FOR_TABLES = 78;
/** The steps of a ring fit in this width. */
const STEPS_COLUMNS = 58;
/** With their headings. */
const [LIST_ROWS, TALL_LIST_ROWS] = [4, 6];

export function arrangeCalmly(size: Size, ui: Ui, view: ViewModel): PanelLayout {
  const noteRows = listLectureRows(ui.lecture, size).length;
  const hasFooter = noteRows === 0 || ui.notice !== null;
  const isTall = size.rows >= TALL;
  const hasTabs = isTall && !ui.large && !view.isDemonstration && ui.lecture === null;
  const hasResults = !hasTabs && !coversResults(ui);
  const rows = size.rows - HEADER_ROWS - 2 * Number(hasTabs) - Number(hasResults) - Number(hasFooter) - noteRows;
  const frame = { headerRows: HEADER_ROWS, hasExpectations: hasTabs, hasResults, hasTabs, hasFooter, rows };
  const lists = isTall ? chooseTallLists(ui, view) : [chooseList(ui, view)];
  const hasSide = size.columns >= WIDE && hasTabs;
  const stacked = sumOf(lists, (each) => each.rows);
  // Only a ring leaves room beside it. Its two lists then stand side by side.
  const isBeside = hasSide && view.scene.form === 'ring';
  const listRows = isBeside ? stacked / 2 + 1 : stacked;
  // The first row is the heading, and the last one the legend.
  const sceneRows = rows - listRows - 1 - Number(isTall);
  const picture = { name: 'picture', rows: rows - listRows, sceneRows, hasHeading: isTall };
  const side = hasSide ? ['curves', ...(view.operations.length === 0 ? [] : ['requests'])] : [];
  const hasTables = view.scene.showsAllTables === true && size.columns >= COLUMNS_FOR_TABLES && !ui.large;
  const right = sideWidth(size.columns);
  const [whole, left] = [size.columns, size.columns - right - 1];
  const column = (width: number, ...panels: Column['panels']): Column => ({ width, panels });
  if (isBeside) {
    const widths = lists.length === 1 ? [whole] : [whole - STEPS_COLUMNS - 1, STEPS_COLUMNS];
    const bottom = lists.map(({ name }, index) => column(widths[index], { name, rows: listRows }));
    return { ...frame, columns: [column(left, picture), stackSide(right, picture.rows, side, ui, view)], bottom };
  }
  const columns = hasTables
    ? [column(left, picture), stackSide(right, picture.rows, [], ui, view)]
    : [column(whole, picture)];
  const bottom = hasSide
    ? [column(left, ...lists), stackLists(right, listRows, side, view)]
    : [column(whole, ...lists)];
  return { ...frame, columns, bottom };
}

/** The steps of what the picture is about, or else the events. */
function chooseList(ui: Ui, view: ViewModel): Column['panels'][number] {
  const { story, scene } = view;
  const introduces = ui.introduces && ui.isNew && !ui.large && !hasEvents(view) && !scene.steps?.length;
  const hasSteps = story === null && scene.steps !== undefined;
  return { name: introduces ? 'about' : hasSteps ? 'steps' : 'story', rows: LIST_ROWS };
}

/** Until something has happened, the description stands in place of the events. */
function chooseTallLists(ui: Ui, view: ViewModel): Column['panels'] {
  // The steps of a demonstration tell its events.
  if (view.isDemonstration || ui.lecture !== null) return [{ ...chooseList(ui, view), rows: TALL_LIST_ROWS + 2 }];
  const rows = ui.size.rows < TALL + 6 ? LIST_ROWS : TALL_LIST_ROWS;
  if (!hasEvents(view) && view.about.parts.length === 0) return [{ name: 'steps', rows: 2 * rows }];
  return [hasEvents(view) ? 'story' : 'about', 'steps'].map((name) => ({ name, rows }));
}

const hasEvents = (view: ViewModel) => listHighlights(view).length > 0;

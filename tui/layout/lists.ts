/** The form of a layout, and how the panels of one column share its rows. */
import type { Gauge } from '../../player/view-model/gauges.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { hasCard, hasTables } from '../model/side-column.ts';
import type { PanelName, Ui } from '../model/ui.ts';
import { drawFileTable } from '../picture/file-table.ts';
import { countOverviewRows } from '../picture/routing-tables.ts';
import type { Size } from '../screen/surface.ts';
import { aboutLines } from './about-lines.ts';

export interface Column {
  readonly width: number;
  /** From top to bottom, with their headings. For the other fields, see `PictureSize`. */
  readonly panels: readonly {
    readonly name: PanelName;
    readonly rows: number;
    readonly sceneRows?: number;
    readonly hasHeading?: boolean;
    readonly isPane?: boolean;
  }[];
}

export interface PanelLayout {
  readonly headerRows: number;
  /** Whether there is a row that sums up the expectations. */
  readonly hasExpectations: boolean;
  /** Whether there is a row that counts the results, in place of that one and the tabs. */
  readonly hasResults?: boolean;
  /** Whether there is a tab bar below the panels. */
  readonly hasTabs: boolean;
  /** False while the bookmark of a lecture needs its row. */
  readonly hasFooter: boolean;
  /** Of all panels together. */
  readonly rows: number;
  /** From left to right. The first panel of the first column is the main one. */
  readonly columns: readonly Column[];
  /** Below the columns: the steps of the picture, or what takes their place. */
  readonly bottom?: readonly Column[];
}

/** Beside other lists, and in a column of their own. */
const [USUAL_CURVES, MAX_CURVES] = [3, 8];
/** With their headings. */
const [MIN_ABOUT_ROWS, MIN_LIST_ROWS] = [5, 3];
/** The description grows only if each list has this many rows. */
const USUAL_LIST_ROWS = 6;
/** The table of files keeps this height, so that the lists below it do not move with each copy. */
const MIN_FILE_ROWS = 10;

/** The gauges that the system has marked, or else the first ones. If more rows are left over, the others follow. */
export function chooseCurves({ gauges }: Pick<ViewModel, 'gauges'>, rows = USUAL_CURVES): readonly Gauge[] {
  const marked = gauges.filter(({ definition }) => definition.curve !== undefined);
  const others = gauges.filter((gauge) => !marked.includes(gauge));
  return (marked.length > 0 && rows <= USUAL_CURVES ? marked : [...marked, ...others]).slice(
    0,
    Math.min(rows, MAX_CURVES),
  );
}

/** The description, the curves and the lists, as far as they are named and have room. */
export function stackLists(
  width: number,
  rows: number,
  names: readonly PanelName[],
  view: Pick<ViewModel, 'about' | 'gauges'>,
): Column {
  const lists = names.filter((name) => name !== 'about' && name !== 'curves');
  if (names.length === 1) return stackPanels(width, rows, names);
  const whole = names.includes('about') ? aboutLines(view.about, width).length + 1 : 0;
  const least = Math.min(whole, MIN_ABOUT_ROWS, rows);
  const count = names.includes('curves') ? chooseCurves(view).length : 0;
  const curves = count > 0 && rows - least - count > 2 * MIN_LIST_ROWS ? count + 1 : 0;
  const about = Math.max(least, Math.min(whole, rows - curves - USUAL_LIST_ROWS * lists.length));
  const rest = rows - about - curves;
  const shown = lists.slice(0, Math.max(Number(about === 0), Math.floor(rest / MIN_LIST_ROWS)));
  const panels = [
    { name: 'about', rows: shown.length === 0 ? about + rest : about },
    { name: 'curves', rows: curves },
    ...stackPanels(width, rest, shown).panels,
  ];
  return { width, panels: panels.filter((panel) => panel.rows > 0) };
}

/** Without a selection, the files or the routing tables of a ring stand above the other panels. */
export function stackSide(width: number, rows: number, names: readonly PanelName[], ui: Ui, view: ViewModel): Column {
  const showsTables = hasTables(ui, view) && !hasCard(ui);
  // A heading and a legend, and at least four rows for the rest.
  const lines = showsTables ? countTableRows(view, { columns: width - 1, rows: rows - 6 }) : 0;
  if (names.length === 0) return stackPanels(width, rows, ['node']);
  if (lines === 0) return stackLists(width, rows, names, view);
  const rest = rows - lines - 2;
  const wanted = ui.showsFocus && names.includes(ui.focus) ? ui.focus : names[0];
  const { panels } = stackLists(width, rest, rest < 12 ? [wanted] : names, view);
  return { width, panels: [{ name: 'node', rows: lines + 2 }, ...panels] };
}

function countTableRows({ scene, texts }: ViewModel, room: Size): number {
  if (scene.files === undefined) return countOverviewRows(scene.tables ?? [], room.columns, room.rows);
  const { length } = drawFileTable(scene.files, (process) => texts.name(process), room);
  return Math.max(0, Math.min(room.rows, Math.max(MIN_FILE_ROWS, length)));
}

export function sideWidth(columns: number): number {
  return Math.min(66, Math.max(30, Math.floor(columns * 0.36)));
}

/** Rows by weight: a picture and notes need many. */
const WEIGHTS: Readonly<Record<PanelName, number>> = {
  picture: 6,
  lesson: 6,
  why: 7,
  node: 5,
  inspector: 5,
  requests: 4,
};

export function stackPanels(width: number, rows: number, names: readonly PanelName[]): Column {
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

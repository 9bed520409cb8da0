/** Which panels are shown, and how large: the more room, the more panels. */
import type { ViewModel } from '../../session/view/view-model.ts';
import type { PanelName, Ui } from '../model/ui.ts';
import type { Size } from './surface.ts';
import { widthOf } from './width.ts';

export interface PanelLayout {
  readonly expectationRows: number;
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

/** Title, sentence and timeline. */
const HEADER_ROWS = 3;
const FOOTER_ROWS = 1;
const GAP = 1;

type LayoutInputs = Pick<Ui, 'main' | 'focus' | 'large' | 'selected' | 'lesson' | 'explanation' | 'introduces'>;

export function arrangePanels(
  size: Size,
  ui: LayoutInputs,
  { expectations }: Pick<ViewModel, 'expectations'>,
): PanelLayout {
  const { columns } = size;
  const width = expectations.reduce((sum, { text, note }) => sum + widthOf(text) + widthOf(note) + 5, 0);
  const wanted = ui.large ? expectations.length : Math.ceil(width / Math.max(1, columns - 10));
  const expectationRows = Math.min(wanted, size.rows >= 36 ? 3 : size.rows >= 20 ? 1 : 0);
  const rows = Math.max(0, size.rows - HEADER_ROWS - expectationRows - FOOTER_ROWS);
  return { expectationRows, rows, columns: arrangeColumns({ columns, rows }, ui) };
}

function arrangeColumns({ columns, rows }: Size, ui: LayoutInputs): readonly Column[] {
  const { main, large } = ui;
  // Notes stand beside everything that leaves room for them.
  const notes = ui.explanation !== null ? 'why' : ui.lesson !== null ? 'lesson' : null;
  const [first, ...others] = sidePanels(ui);
  const all = (...panels: readonly PanelName[]) => [stackPanels(columns, rows, panels)];
  // An exercise has runs of its own.
  if (notes === 'lesson' && ui.lesson?.state.isOver && ui.lesson.lesson.exercise !== null) return all(notes);
  // Notes need lines of at least 35 characters, or a place below the picture.
  if (notes !== null && columns < 70) return all(main, notes);
  if (large && notes === null) return all(main);
  if (columns < 70) return rows >= 22 ? all(main, first) : all(main);
  // Other panels have long lines: on a small screen they get all of it.
  if (main !== 'picture' && columns < 110 && notes === null) return all(main);
  const share = notes !== null && columns < 130 ? 0.5 : 0.38;
  const right = Math.min(76, Math.max(30, Math.floor(columns * share)));
  const left = columns - right - GAP;
  if (columns < 100 || rows < 24 || large) return [stackPanels(left, rows, [main]), stackPanels(right, rows, [first])];
  const below = main === 'log' ? first : 'log';
  const beside = [first, ...others].filter((name) => name !== below);
  return [stackPanels(left, rows, [main, below]), stackPanels(right, rows, beside.slice(0, rows >= 40 ? 3 : 2))];
}

/** What may stand beside the main panel, the most useful first. */
function sidePanels({ main, focus, selected, lesson, explanation, introduces }: LayoutInputs): readonly PanelName[] {
  const notes = explanation !== null ? ['why'] : lesson !== null ? ['lesson'] : introduces ? ['about'] : [];
  const defaults = selected === null ? ['answers', 'metrics', 'inspector'] : ['inspector', 'answers', 'metrics'];
  const all = [...notes, focus, 'picture', ...defaults, 'log', 'space-time', 'branches'];
  return [...new Set(all)].filter((name) => name !== main);
}

/** Rows by weight: a log needs few, a picture and notes need many. */
const WEIGHTS: Readonly<Record<PanelName, number>> = { log: 2, metrics: 3, picture: 5, lesson: 5, why: 6, about: 4 };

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

/** The screen of several runs: a row for each, and a menu of faults for all of them. */
import { Box } from 'ink';
import { speedText } from '../../player/pacing/speed.ts';
import type { Board } from '../../player/side-by-side/board.ts';
import { formatTime } from '../../player/side-by-side/format.ts';
import type { BoardRow } from '../../player/side-by-side/rows.ts';
import type { SideBySideState } from '../../player/side-by-side/session.ts';
import { maxOf, sumOf } from '../../sim/base/collections.ts';
import { Compositor } from '../components/compositor.tsx';
import { Dialog } from '../components/dialog.tsx';
import { CANCEL, CLOSE, type KeyHint, keySpans } from '../components/key-hints.ts';
import { Drawing, Lines } from '../components/text.tsx';
import type { DashboardProps } from '../dashboard.tsx';
import { accent, fitGroups, flowGroups, type Line, muted, plain, spansWidth, strong, warn } from '../screen/spans.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { pad, widthOf, wrap } from '../screen/width.ts';
import { FAULT_KEYS, type Overlay, type SideBySideControls } from './controls.ts';
import { Help } from './help.tsx';
import { BoardLines } from './lines.ts';

interface ScreenProps extends Pick<DashboardProps, 'onFrame'> {
  readonly controls: SideBySideControls;
}

/** A row needs no more lines below its strips. */
const MAX_BELOW = 4;
/** The head has them from the start, so that the rows do not move when a fault begins. */
const SENTENCE_ROWS = 3;

export function SideBySideScreen({ controls, onFrame }: ScreenProps) {
  const { size, theme, overlay } = controls;
  const { board } = controls.read();
  return (
    <Compositor size={size} onFrame={(frame) => onFrame(frame.styledRows(theme))}>
      {overlay?.kind === 'help' ? (
        <Help size={size} scroll={overlay.scroll} />
      ) : (
        <Drawing surface={drawScreen(controls)} />
      )}
      {overlay?.kind === 'what-if' && board !== null && <HostMenu menu={overlay} board={board} size={size} />}
      {overlay?.kind === 'facts' && board !== null && <Facts row={board.rows[controls.selected]} size={size} />}
    </Compositor>
  );
}

function drawScreen(controls: SideBySideControls): Surface {
  const { size, selected, overlay } = controls;
  const state = controls.read();
  const surface = new Surface(size);
  drawSplitRow(surface, 0, drawTitle(state.board), drawStatus(state));
  const quit = keySpans({ key: '?', does: 'help ' }, { key: 'q', does: 'quit ' });
  drawSplitRow(surface, size.rows - 1, drawFooter(state, overlay, size.columns - spansWidth(quit)), quit);
  if (state.board === null) return surface;
  const lines = new BoardLines(size.rows < 20 ? { ...state.board, terms: [] } : state.board, size.columns);
  const [head, legend] = [lines.drawHead(size.rows < 24 ? 0 : SENTENCE_ROWS), lines.drawLegend()];
  const { length } = state.board.rows;
  const room = size.rows - 2 - head.length;
  const spare = room - length * countStrips(state.board) - legend.length;
  // The columns have the colours of the marks, so the legend can give way. The traits leave each row some lines of facts.
  const below =
    spare < 0 ? [] : [...lines.drawTraits(Math.max(spare - 2 * length, Math.min(3, spare - length))), ...legend];
  const above = [...head, ...fitRows(state.board, lines, selected, room - below.length)];
  for (const [y, line] of above.entries()) surface.spans(0, 1 + y, line);
  for (const [y, line] of below.entries()) surface.spans(0, size.rows - 1 - below.length + y, line);
  return surface;
}

function drawSplitRow(surface: Surface, y: number, left: Line, right: Line): void {
  const start = surface.columns - spansWidth(right);
  surface.spans(0, y, left, start);
  surface.spans(start, y, right);
}

/**
 * Each run gets the same height, so that no row moves when another one has more to say. If the strips alone
 * do not fit, the rows scroll with the selection.
 */
function fitRows(board: Board, lines: BoardLines, selected: number, room: number): readonly Line[] {
  const strips = countStrips(board);
  const height = Math.max(strips, Math.min(strips + MAX_BELOW, Math.floor(room / board.rows.length)));
  const isCut = height * board.rows.length > room;
  const shown = Math.max(1, Math.floor((room - Number(isCut)) / height));
  const first = Math.max(0, selected - shown + 1);
  const rows = board.rows.slice(first, first + shown).flatMap((row, index) => {
    const drawn = lines.drawRow(row, first + index === selected, height);
    return [...drawn, ...Array<Line>(height - drawn.length).fill([])];
  });
  return isCut ? [...rows, [warn(` ↑↓ ${board.rows.length - shown} more`)]] : rows;
}

const countStrips = ({ rows }: Board) => maxOf(rows.map(({ strips }) => strips.length));

function drawTitle(board: Board | null): Line {
  return board === null ? [muted(' Starting the runs…')] : [strong(` ${board.title}`), plain(`  ${board.subject}`)];
}

function drawStatus({ board, endUs, isPlaying, isSeeking, direction, speed }: SideBySideState): Line {
  const nowUs = board?.nowUs ?? 0;
  const playing = `${direction === 1 ? '▶' : '◀'} ${speedText(speed)}`;
  const resting = nowUs >= endUs ? '■ ended' : `‖ paused ${speedText(speed)}`;
  return [
    accent(` ${isSeeking ? '» seeking' : isPlaying ? playing : resting}  `),
    strong(`${formatTime(nowUs).replace(/:\d\d$/, '$&.0')} `),
  ];
}

function drawFooter(
  { isPlaying, hasInjections, notice }: SideBySideState,
  overlay: Overlay | null,
  columns: number,
): Line {
  if (overlay?.kind === 'go-to') {
    const hint = overlay.isRefused
      ? warn('  Expected a time such as 1:30 or 90s.')
      : muted('  a time such as 1:30 or 90s');
    return [accent(' Go to: '), plain(`${overlay.text}▮`), hint];
  }
  const hints = [
    { key: 'space', does: isPlaying ? 'pause' : 'play' },
    { key: '↑↓', does: 'run' },
    { key: '⏎', does: 'more' },
    { key: 'x', does: 'what if' },
    ...(hasInjections ? [{ key: 't', does: 'undo' }] : []),
    { key: '←→', does: '1s' },
    { key: '+-', does: 'speed' },
    { key: 'g', does: 'go to' },
    { key: 'G', does: 'end' },
    { key: 'r', does: 'backwards' },
  ];
  return fitGroups(
    [...(notice === null ? [] : [[warn(` ${notice}`)]]), ...hints.map((hint) => keySpans(hint))],
    columns,
  );
}

interface SheetProps {
  readonly title: string;
  readonly keys: readonly KeyHint[];
  readonly lines: readonly Line[];
  readonly columns: number;
  readonly cursor?: number;
  readonly size: Size;
}

/** A dialog above the footer. */
function Sheet({ title, keys, lines, columns, cursor = -1, size }: SheetProps) {
  return (
    <Box position="absolute" width={size.columns} height={size.rows - 1} justifyContent="center" alignItems="flex-end">
      <Dialog title={title} keys={keys} size={{ columns, rows: Math.min(size.rows - 1, lines.length + 2) }}>
        <Lines lines={lines} columns={columns - 4} cursor={cursor} />
      </Dialog>
    </Box>
  );
}

function Facts({ row, size }: { readonly row: BoardRow; readonly size: Size }) {
  const all = [...row.own, ...row.cause, ...row.facts];
  const texts = (all.length > 0 ? all : ['No request has failed.']).flatMap((fact) => wrap(fact, size.columns - 4));
  const keys = [{ key: '⏎', does: 'open the run' }, CLOSE];
  return (
    <Sheet
      title={row.label}
      keys={keys}
      lines={texts.map((text) => [plain(text)])}
      columns={size.columns}
      size={size}
    />
  );
}

const MENU_COLUMNS = 72;

interface HostMenuProps {
  readonly menu: Overlay & { readonly kind: 'what-if' };
  readonly board: Board;
  readonly size: Size;
}

/** It shows what each run has on a host, and so what a fault there means for it. */
function HostMenu({ menu: { hosts, cursor, marked }, board, size }: HostMenuProps) {
  const choices = Object.entries(FAULT_KEYS).map(([key, fault]) => [accent(key), plain(` ${fault}`)]);
  const faults = flowGroups(choices, Math.min(size.columns, MENU_COLUMNS) - 4);
  const shown = Math.max(1, Math.min(hosts.length, size.rows - 7 - faults.length));
  const first = Math.max(0, cursor - shown + 1);
  const differing = [...board.rows.keys()].filter((run) => hosts.some(({ own }) => own[run].length > 0));
  const cells = [
    ['host', 'in all', ...differing.map((run) => board.rows[run].label)],
    ...hosts
      .slice(first, first + shown)
      .map(({ host, common, own }) => [host, common.join(', '), ...differing.map((run) => own[run].join(', '))]),
  ];
  const widths = cells[0].map((_, at) => 2 + maxOf(cells.map((row) => widthOf(row[at]))));
  const lines = cells.map((row, index): Line => {
    const text = row
      .map((cell, at) => pad(cell, widths[at]))
      .join('')
      .trimEnd();
    if (index === 0) return [muted(hosts.length === 0 ? 'The runs have no host in common.' : `  ${text}`)];
    return [marked.includes(row[0]) ? accent(`◆ ${text}`) : plain(`  ${text}`)];
  });
  const keys = [{ key: 'v', does: 'mark' }, CANCEL];
  const columns = Math.min(size.columns, Math.max(MENU_COLUMNS, sumOf(widths, Number) + 4));
  const title = `What if, in all runs at ${formatTime(board.nowUs)}, …`;
  return (
    <Sheet
      title={title}
      keys={keys}
      lines={[...lines, ...faults]}
      columns={columns}
      cursor={cursor - first + 1}
      size={size}
    />
  );
}

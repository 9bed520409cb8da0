/**
 * The top of the screen: the scenario, what happens now, the time, and how the expectations stand.
 */

import { Box } from 'ink';
import type { EventMarker } from '../../session/playback/event-markers.ts';
import { speedText } from '../../session/playback/speed.ts';
import type { Activity } from '../../session/state.ts';
import type { ExpectationStatus } from '../../session/view/expectations.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import { formatNumber, formatTitle } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Ui } from '../model/ui.ts';
import { toSpans } from '../picture/glyphs.ts';
import { ACCENT, BAD, bold, FAINT, GOOD, INFO, inverted, MUTED, PLAIN, STRONG, style, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { widthOf } from '../screen/width.ts';
import { FALSE_FOR_NOW, RATING_SYMBOLS } from './symbols.ts';
import { Lines, SplitRow, spansWidth, TextRow } from './text.tsx';
import { timeText } from './time-text.ts';

export interface HeaderProps {
  readonly ui: Ui;
  readonly view: ViewModel;
  readonly activity: Activity;
  readonly columns: number;
  /** Rows for the expectations. */
  readonly rows: number;
}

export function Header(props: HeaderProps) {
  const { view, activity, columns, rows } = props;
  const now = view.scene.now.length > 0 ? view.scene.now : [view.sentence];
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Title view={view} activity={activity} />
      <TextRow spans={toSpans([' ', ...now]).map(([text, style]) => [text, bold(style)])} />
      <TimeBar {...props} />
      <Expectations expectations={view.expectations} columns={columns} rows={rows} />
    </Box>
  );
}

function Title({ view, activity }: Pick<HeaderProps, 'view' | 'activity'>) {
  const { system, variant, seed } = view.about;
  const left: readonly Span[] = [
    [` ${system}`, bold(ACCENT)],
    [` ${variant}  `, ACCENT],
    [formatTitle(view.about), PLAIN],
  ];
  return <SplitRow left={left} right={[...badgeSpans(view, activity), [`seed ${seed} `, MUTED]]} />;
}

/**
 * Which timeline this is, whether it is recorded, and whether it differs from what was recorded.
 */
function badgeSpans({ timeline }: ViewModel, { recording, differs }: Activity): readonly Span[] {
  const badge = (text: string, tone: 'warn' | 'bad'): Span[] => [
    [` ${text} `, inverted(style(tone))],
    [' ', PLAIN],
  ];
  return [
    ...(differs ? badge('✗ differs', 'bad') : []),
    ...(recording === 'failing' ? badge('✗ not recorded', 'bad') : []),
    ...(recording === 'kept' ? badge('● rec', 'bad') : []),
    ...(timeline.id === 0 ? [] : badge(timeline.name, 'warn')),
  ];
}

function TimeBar({ ui, view, activity, columns }: HeaderProps) {
  const { about, nowUs, events } = view;
  const left: readonly Span[] = [
    [' ', PLAIN],
    ...paceSpans(ui, activity),
    [`  ${timeText(nowUs, ui, view)}  `, STRONG],
  ];
  const count = ui.lesson !== null ? '' : `  #${formatNumber(events)}`;
  const right: readonly Span[] = [[`  ${formatDuration(about.durationUs)}${count} `, MUTED]];
  const room = columns - spansWidth(left) - spansWidth(right);
  return <TextRow spans={[...left, ...track(view, Math.max(0, room)), ...right]} />;
}

function paceSpans({ pace }: Ui, { searching, seekProgress, lagging }: Activity): readonly Span[] {
  if (searching) return [['… searching', INFO]];
  if (seekProgress !== null) return [[`… ${Math.floor(seekProgress * 100)}% done`, INFO]];
  const speed: Span = [` ${speedText(pace.speed)}${lagging ? ' (as fast as possible)' : ''}`, MUTED];
  if (!pace.playing) return [['‖ paused', WARN], speed];
  return [[pace.direction === 1 ? '▶ playing' : '◀ playing back', GOOD], speed];
}

/** How far the run is, with its faults, violations and bookmarks. What lies ahead is faint. */
function track(view: ViewModel, columns: number): readonly Span[] {
  const { about, nowUs, events, finished } = view;
  const cellOf = (us: number) => Math.min(columns - 1, Math.floor((us / about.durationUs) * columns));
  const now = cellOf(nowUs);
  const cells = Array.from({ length: columns }, (_, cell): Span => (cell <= now ? ['━', ACCENT] : ['─', FAINT]));
  const rankOf = ([glyph]: Span) => ['━', '─', '◇', '▾', '⚑', '✗'].indexOf(glyph);
  for (const marker of view.chapters) {
    const symbol = markerSpan(marker);
    const cell = cellOf(marker.timeUs);
    if (symbol === null || columns === 0 || rankOf(cells[cell]) > rankOf(symbol)) continue;
    cells[cell] = marker.event > events ? [symbol[0], FAINT] : symbol;
  }
  if (columns > 0) cells[now] = [finished ? '┫' : '●', bold(ACCENT)];
  return cells;
}

function markerSpan(marker: EventMarker): Span | null {
  if (marker.kind === 'violated') return marker.meaning === 'allowed' ? FALSE_FOR_NOW : RATING_SYMBOLS[marker.meaning];
  if (marker.kind === 'bookmark') return ['⚑', INFO];
  return marker.kind === 'fault' && marker.changed > 0 ? ['▾', WARN] : null;
}

/** The most interesting ones first. */
const RANK: readonly ExpectationStatus['rating'][] = ['wrong', null, 'shown', 'right'];

function Expectations({
  expectations,
  columns,
  rows,
}: {
  readonly expectations: readonly ExpectationStatus[];
  readonly columns: number;
  readonly rows: number;
}) {
  const ordered = [...expectations].sort((a, b) => RANK.indexOf(a.rating) - RANK.indexOf(b.rating));
  const lines: Span[][] = [];
  let used = columns;
  let shown = 0;
  for (const { text, rating, note } of ordered) {
    const [glyph, style] = rating === null ? (['…', MUTED] as const) : RATING_SYMBOLS[rating];
    const spans: Span[] = [
      [` ${glyph} `, style],
      [text, rating === 'wrong' ? BAD : PLAIN],
      [note === '' ? ' ' : ` – ${note} `, MUTED],
    ];
    const isLast = shown === ordered.length - 1;
    const width = spansWidth(spans);
    if (used + width + (lines.length === rows && !isLast ? 9 : 0) > columns) {
      if (lines.length === rows) break;
      lines.push([]);
      used = 0;
    }
    lines[lines.length - 1].push(...spans);
    used += width;
    shown++;
  }
  if (shown < ordered.length && lines.length > 0) {
    const text = ` +${ordered.length - shown} more`;
    if (used + widthOf(text) <= columns) lines[lines.length - 1].push([text, MUTED]);
  }
  return (
    <Box height={rows}>
      <Lines lines={lines} columns={columns} />
    </Box>
  );
}

/** The top of the screen: the scenario, what happens now, the time, and how the expectations stand. */

import { Box } from 'ink';
import type { Marker } from '../../session/playback/event-markers.ts';
import { speedText } from '../../session/playback/speed.ts';
import type { Activity } from '../../session/state.ts';
import type { ExpectationStanding } from '../../session/view/expectations.ts';
import { clockText, type Moment } from '../../session/view/view-model.ts';
import { capitalize, formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Ui } from '../model/ui.ts';
import { spansOf } from '../picture/glyphs.ts';
import { ACCENT, BAD, bold, FAINT, GOOD, INFO, inverted, MUTED, PLAIN, STRONG, style, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { widthOf } from '../screen/width.ts';
import { FALSE_FOR_NOW, MARKS } from './symbols.ts';
import { Ends, Lines, lengthOf, TextRow } from './text.tsx';

export interface HeaderProps {
  readonly ui: Ui;
  readonly moment: Moment;
  readonly activity: Activity;
  readonly columns: number;
  /** Rows for the expectations. */
  readonly rows: number;
}

export function Header(props: HeaderProps) {
  const { moment, activity, columns, rows } = props;
  const now = moment.scene.now.length > 0 ? moment.scene.now : [moment.sentence];
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Title moment={moment} activity={activity} />
      <TextRow spans={spansOf([' ', ...now]).map(([text, look]) => [text, bold(look)])} />
      <Timeline {...props} />
      <Expectations standings={moment.standings} columns={columns} rows={rows} />
    </Box>
  );
}

function Title({ moment, activity }: Pick<HeaderProps, 'moment' | 'activity'>) {
  const { system, variant, seed, title } = moment.about;
  const left: readonly Span[] = [
    [` ${system}`, bold(ACCENT)],
    [` ${variant}  `, ACCENT],
    [capitalize(title), PLAIN],
  ];
  return <Ends left={left} right={[...badgesOf(moment, activity), [`seed ${seed} `, MUTED]]} />;
}

/** Which line this is, whether it is recorded, and whether it differs from what was recorded. */
function badgesOf({ line }: Moment, { recording, differs }: Activity): readonly Span[] {
  const badge = (text: string, tone: 'warn' | 'bad'): Span[] => [
    [` ${text} `, inverted(style(tone))],
    [' ', PLAIN],
  ];
  return [
    ...(differs ? badge('✗ differs', 'bad') : []),
    ...(recording === 'failing' ? badge('✗ not recorded', 'bad') : []),
    ...(recording === 'kept' ? badge('● rec', 'bad') : []),
    ...(line.id === 0 ? [] : badge(line.name, 'warn')),
  ];
}

function Timeline({ ui, moment, activity, columns }: HeaderProps) {
  const { about, nowUs, events } = moment;
  const left: readonly Span[] = [
    [' ', PLAIN],
    ...paceSpans(ui, activity),
    [`  ${clockText(nowUs, about.durationUs)}  `, STRONG],
  ];
  const right: readonly Span[] = [[`  ${formatDuration(about.durationUs)}  #${formatNumber(events)} `, MUTED]];
  const room = columns - lengthOf(left) - lengthOf(right);
  return <TextRow spans={[...left, ...track(moment, Math.max(0, room)), ...right]} />;
}

function paceSpans({ pace }: Ui, { searching, travelling, lagging }: Activity): readonly Span[] {
  if (searching) return [['… searching', INFO]];
  if (travelling !== null) return [[`… ${Math.floor(travelling * 100)}% done`, INFO]];
  const speed: Span = [` ${speedText(pace.speed)}${lagging ? ' (as fast as possible)' : ''}`, MUTED];
  if (!pace.playing) return [['‖ paused', WARN], speed];
  return [[pace.direction === 1 ? '▶ playing' : '◀ playing back', GOOD], speed];
}

/** How far the run is, with its faults, violations and bookmarks. What lies ahead is faint. */
function track(moment: Moment, columns: number): readonly Span[] {
  const { about, nowUs, events, finished } = moment;
  const cellOf = (us: number) => Math.min(columns - 1, Math.floor((us / about.durationUs) * columns));
  const now = cellOf(nowUs);
  const cells = Array.from({ length: columns }, (_, cell): Span => (cell <= now ? ['━', ACCENT] : ['─', FAINT]));
  const rankOf = ([glyph]: Span) => ['━', '─', '◇', '▾', '⚑', '✗'].indexOf(glyph);
  for (const marker of moment.chapters) {
    const sign = signOf(marker);
    const cell = cellOf(marker.timeUs);
    if (sign === null || columns === 0 || rankOf(cells[cell]) > rankOf(sign)) continue;
    cells[cell] = marker.event > events ? [sign[0], FAINT] : sign;
  }
  if (columns > 0) cells[now] = [finished ? '┫' : '●', bold(ACCENT)];
  return cells;
}

function signOf(marker: Marker): Span | null {
  if (marker.kind === 'violated') return marker.meaning === 'allowed' ? FALSE_FOR_NOW : MARKS[marker.meaning];
  if (marker.kind === 'bookmark') return ['⚑', INFO];
  return marker.kind === 'fault' && marker.changed > 0 ? ['▾', WARN] : null;
}

/** The most interesting ones first. */
const RANK: readonly ExpectationStanding['mark'][] = ['wrong', null, 'shown', 'right'];

function Expectations({
  standings,
  columns,
  rows,
}: {
  readonly standings: readonly ExpectationStanding[];
  readonly columns: number;
  readonly rows: number;
}) {
  const ordered = [...standings].sort((a, b) => RANK.indexOf(a.mark) - RANK.indexOf(b.mark));
  const lines: Span[][] = [];
  let used = columns;
  let shown = 0;
  for (const { text, mark, note } of ordered) {
    const [glyph, look] = mark === null ? (['…', MUTED] as const) : MARKS[mark];
    const spans: Span[] = [
      [` ${glyph} `, look],
      [text, mark === 'wrong' ? BAD : PLAIN],
      [note === '' ? ' ' : ` – ${note} `, MUTED],
    ];
    const isLast = shown === ordered.length - 1;
    const width = lengthOf(spans);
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

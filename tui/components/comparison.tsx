/** The comparison of two branches: its progress, then its summary, and below that the table and the first event that differs. */

import type { Balance } from '../../player/branch-comparison/balance.ts';
import type { Comparison as ComparisonData, Difference } from '../../player/branch-comparison/compare.ts';
import type { ComparedRow } from '../../player/branch-comparison/outcomes.ts';
import { formatTime } from '../../player/branch-comparison/summary.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { arrangePanels } from '../layout/layout.ts';
import type { Ui } from '../model/ui.ts';
import { accent, faint, type Line, muted, plain, spansWidth, strong, styled } from '../screen/spans.ts';
import { BAD, GOOD, MUTED, PLAIN, STRONG, WARN } from '../screen/style.ts';
import type { Size, Span } from '../screen/surface.ts';
import { pad, wrap } from '../screen/width.ts';
import { Dialog } from './dialog.tsx';
import { CANCEL, CLOSE, SCROLL } from './key-hints.ts';
import { Lines } from './text.tsx';
import { clockText } from './time-text.ts';

type Names = ComparisonData['lines'];

interface ComparisonProps {
  readonly comparison: ComparisonData;
  readonly view: ViewModel;
  readonly size: Size;
  /** 0 shows the summary, and 1 the top of the details. */
  readonly scroll?: number | undefined;
}

const MAX_COLUMNS = 96;
const SUMMARY_COLUMNS = 76;
const MARK_STYLES = { '✓': GOOD, '✗': BAD, '?': WARN };
const TONE_STYLES = { info: PLAIN, good: GOOD, bad: BAD, warn: MUTED };

export function Comparison({ comparison, view, size, scroll = 0 }: ComparisonProps) {
  const { difference } = comparison;
  const title = comparison.lines.join(' and ');
  const summary = listSummary(comparison, Math.min(SUMMARY_COLUMNS, size.columns - 4));
  if (difference === null || scroll === 0) {
    const columns = Math.min(SUMMARY_COLUMNS + 4, size.columns);
    const lines = summary.slice(0, size.rows - 2);
    const keys = difference === null ? [CANCEL] : [{ key: '↓', does: 'table' }, CLOSE];
    return (
      <Dialog title={title} keys={keys} size={{ columns, rows: lines.length + 2 }}>
        <Lines lines={lines} columns={columns - 4} />
      </Dialog>
    );
  }
  const { lines, table } = listDetails(comparison.lines, difference, view, size.columns);
  const columns = Math.min(size.columns, Math.max(title.length + 4, ...lines.map(spansWidth)) + 4);
  const rows = Math.min(lines.length, size.rows - 2);
  const first = Math.min(scroll - 1, lines.length - rows);
  const shown = lines.slice(first, first + rows);
  // The headings stay above the rows of their table.
  if (table.indexOf(shown[0]) > 0) shown[0] = table[0];
  const below = lines.length - first - rows;
  if (below > 0) shown[rows - 1] = [faint(`${below + 1} more ↓`)];
  return (
    <Dialog
      title={title}
      keys={[rows < lines.length ? SCROLL : { key: '↑', does: 'summary' }, CLOSE]}
      size={{ columns, rows: rows + 2 }}
    >
      <Lines lines={shown} columns={columns - 4} />
    </Dialog>
  );
}

/** How far the open comparison can scroll. It lies between the header and the footer, in a frame. */
export function countHiddenLines(ui: Ui, view: ViewModel): number {
  const { overlay, size } = ui;
  if (overlay?.kind !== 'difference' || overlay.difference === null) return 0;
  const rows = size.rows - arrangePanels(size, ui, view).headerRows - 3;
  return 1 + Math.max(0, listDetails(overlay.lines, overlay.difference, view, size.columns).lines.length - rows);
}

const toParagraph = (text: string, style: Span[1], width: number) =>
  wrap(text, width).map((line) => [styled(line, style)]);

function listSummary(comparison: ComparisonData, width: number): readonly Line[] {
  const { lines: names, injected, shared, percent, difference } = comparison;
  const changes = names.flatMap((name, index) => {
    const texts = injected[index].map(({ label, atUs }) =>
      atUs === undefined ? label : `${label} at ${formatTime(atUs)}`,
    );
    return texts.length === 0 ? [] : toParagraph(`${name}: ${texts.join(', ')}`, STRONG, width);
  });
  const sentences = difference?.summary ?? [{ text: `Simulating both runs… ${percent}%`, tone: 'info' } as const];
  return [
    ...changes,
    ...(shared.length === 0 ? [] : toParagraph(`both: ${shared.join(', ')}`, STRONG, width)),
    ...(difference?.balance ? describeBalance(difference.balance, width) : []),
    ...sentences.flatMap(({ text, tone }) => toParagraph(text, TONE_STYLES[tone], width)),
  ];
}

function describeBalance({ gains, costs }: Balance, width: number): readonly Line[] {
  const describe = (name: string, entries: readonly string[], style: Span[1]) =>
    toParagraph(`${name}: ${entries.join('; ') || 'none'}`, entries.length === 0 ? MUTED : style, width);
  return [...describe('Gain', gains, GOOD), ...describe('Cost', costs, BAD)];
}

function listDetails(names: Names, difference: Difference, view: ViewModel, columns: number) {
  const { main, numbers, omitsRecoveries } = difference;
  const width = Math.min(MAX_COLUMNS, columns - 4);
  const table = main.length + numbers.length === 0 ? [] : formatTable(names, difference, width);
  const omission = omitsRecoveries
    ? ' Times of convergence and failover are left out, because the runs have different faults.'
    : '';
  const lines = [
    ...toParagraph(describeTime(difference) + omission, MUTED, width),
    ...table,
    [],
    ...describeEvents(names, difference, view.about.durationUs),
  ];
  return { lines, table };
}

function describeTime({ numbersAtUs, isPartial }: Difference): string {
  const until = formatTime(numbersAtUs);
  return isPartial
    ? `Compared from the start to ${until}, before the end.`
    : `Compared from the start to the end, at ${until}.`;
}

/** The first line has the headings. A long name wraps, so that the values stay in view. */
function formatTable(names: Names, { main, numbers }: Difference, width: number): readonly Line[] {
  const heading: ComparedRow = { name: '', values: names };
  const rows = [heading, ...main, ...numbers];
  const listCells = ({ values, marks }: ComparedRow) =>
    values.map((value, index) => `${value} ${marks?.[index] ?? ''}`.trim());
  const valueWidth = Math.max(...rows.flatMap(listCells).map((cell) => cell.length));
  const nameWidth = Math.min(
    Math.max(...rows.map(({ name }) => name.length)),
    Math.max(12, width - 2 * valueWidth - 6),
  );
  const format = (row: ComparedRow, isMain: boolean): readonly Line[] => {
    const [first = '', ...rest] = wrap(row.name, nameWidth);
    const nameStyle = isMain ? PLAIN : MUTED;
    const valueStyle = isMain ? STRONG : PLAIN;
    const cells = listCells(row).map((cell, index) =>
      styled(`  ${pad(cell, valueWidth, 'right')}`, row.marks ? MARK_STYLES[row.marks[index]] : valueStyle),
    );
    return [
      [styled(`  ${pad(first, nameWidth)}`, nameStyle), ...cells],
      ...rest.map((line) => [styled(`    ${line}`, nameStyle)]),
    ];
  };
  const divider: readonly Line[] = main.length > 0 && numbers.length > 0 ? [[muted('Other metrics that differ')]] : [];
  return [
    ...[heading, ...main].flatMap((row) => format(row, true)),
    ...divider,
    ...numbers.flatMap((row) => format(row, false)),
  ];
}

function describeEvents(names: Names, difference: Difference, durationUs: number): readonly Line[] {
  const { lastCommonEvent, lastCommonUs, same, first } = difference;
  const width = Math.max(...names.map((name) => name.length));
  const events = (first ?? []).map((event, index) => {
    const when = event === null ? '' : `#${formatNumber(event.event)} ${clockText(event.timeUs, durationUs)}  `;
    return [accent(`  ${names[index].padEnd(width)}  `), muted(when), strong(event?.text ?? 'no more events')];
  });
  const common = [
    muted('The last common event is '),
    strong(`#${formatNumber(lastCommonEvent)}`),
    muted(` at ${clockText(lastCommonUs, durationUs)}.`),
  ];
  return [common, [plain(same)], ...events];
}

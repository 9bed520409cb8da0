/** The comparison of two branches: their changes, the effect on expectations and metrics, and the first event that differs. */

import type { Difference } from '../../session/view/compare.ts';
import type { ComparedRow } from '../../session/view/outcomes.ts';
import { clockText, type ViewModel } from '../../session/view/view-model.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Ui } from '../model/ui.ts';
import { arrangePanels } from '../screen/layout.ts';
import { spansWidth } from '../screen/spans.ts';
import { ACCENT, BAD, FAINT, GOOD, MUTED, PLAIN, STRONG, WARN } from '../screen/style.ts';
import type { Size, Span } from '../screen/surface.ts';
import { pad, wrap } from '../screen/width.ts';
import { Dialog } from './dialog.tsx';
import { Lines } from './text.tsx';

type Spans = readonly Span[];

interface ComparisonProps {
  readonly difference: Difference;
  readonly view: ViewModel;
  readonly size: Size;
  readonly scroll?: number | undefined;
}

const CLOSE = ['esc', 'close'] as const;
const MAX_COLUMNS = 96;
const MARK_STYLES = { '✓': GOOD, '✗': BAD, '?': WARN };

const formatTime = (us: number) => formatDuration(us - (us % 1000));

export function Comparison({ difference, view, size, scroll = 0 }: ComparisonProps) {
  const { lines, table } = listLines(difference, view, size.columns);
  const title = difference.lines.join(' and ');
  const columns = Math.min(size.columns, Math.max(title.length + 4, ...lines.map(spansWidth)) + 4);
  const rows = Math.min(lines.length, size.rows - 2);
  const first = Math.min(scroll, lines.length - rows);
  const shown = lines.slice(first, first + rows);
  // The headings stay above the rows of their table.
  if (table.indexOf(shown[0]) > 0) shown[0] = table[0];
  const below = lines.length - first - rows;
  if (below > 0) shown[rows - 1] = [[`${below + 1} more ↓`, FAINT]];
  return (
    <Dialog
      title={title}
      keys={rows < lines.length ? [['↑↓', 'scroll'], CLOSE] : [CLOSE]}
      size={{ columns, rows: rows + 2 }}
    >
      <Lines lines={shown} columns={columns - 4} />
    </Dialog>
  );
}

/** By how many lines the open comparison can scroll. It lies between the header and the footer, in a frame. */
export function countHiddenLines(ui: Ui, view: ViewModel): number {
  if (ui.overlay?.kind !== 'difference') return 0;
  const rows = ui.size.rows - arrangePanels(ui.size, ui, view).headerRows - 3;
  return Math.max(0, listLines(ui.overlay.difference, view, ui.size.columns).lines.length - rows);
}

function listLines(difference: Difference, view: ViewModel, columns: number) {
  const { lines: names, injected, main, numbers, chance } = difference;
  const width = Math.min(MAX_COLUMNS, columns - 4);
  const paragraph = (text: string, style: Span[1]) => wrap(text, width).map((line): Spans => [[line, style]]);
  const changes = names.flatMap((name, index) =>
    injected[index].map(
      ({ label, atUs }): Spans => [
        [`${name}: `, MUTED],
        ['▾ ', WARN],
        [label, PLAIN],
        [atUs === undefined ? '' : ` at ${formatTime(atUs)}`, MUTED],
      ],
    ),
  );
  const caveat = `The runs also differ by chance: each has its own random draws for ${chance.join(', ')}. Not every difference is an effect of the change.`;
  const table = main.length + numbers.length === 0 ? [] : formatTable(difference, width);
  const lines = [
    ...changes,
    ...(difference.expected === 0 ? [] : paragraph(describeVerdicts(difference), STRONG)),
    ...paragraph(describeTime(difference) + (table.length === 0 ? ' No metric differs.' : ''), PLAIN),
    ...(chance.length === 0 ? [] : paragraph(caveat, WARN)),
    ...table,
    [],
    ...describeEvents(difference, view.about.durationUs),
  ];
  return { lines, table };
}

function describeVerdicts({ lines, expected, failing, isPartial }: Difference): string {
  const counts = lines.map((name, index) => `${failing[index]} of ${expected} in ${name}`);
  return `Failed expectations${isPartial ? ' so far' : ''}: ${counts.join(', ')}.`;
}

function describeTime({ numbersAtUs, isPartial }: Difference): string {
  const until = formatTime(numbersAtUs);
  return isPartial
    ? `Compared from the start to ${until}, before the end.`
    : `Compared from the start to the end, at ${until}.`;
}

/** The first line has the headings. A long name wraps, so that the values stay in view. */
function formatTable({ lines, main, numbers }: Difference, width: number): readonly Spans[] {
  const heading: ComparedRow = { name: '', values: lines };
  const rows = [heading, ...main, ...numbers];
  const listCells = ({ values, marks }: ComparedRow) =>
    values.map((value, index) => `${value} ${marks?.[index] ?? ''}`.trim());
  const valueWidth = Math.max(...rows.flatMap(listCells).map((cell) => cell.length));
  const nameWidth = Math.min(
    Math.max(...rows.map(({ name }) => name.length)),
    Math.max(12, width - 2 * valueWidth - 6),
  );
  const format = (row: ComparedRow, isMain: boolean): readonly Spans[] => {
    const [first = '', ...rest] = wrap(row.name, nameWidth);
    const nameStyle = isMain ? PLAIN : MUTED;
    const cells = listCells(row).map(
      (cell, index): Span => [
        `  ${pad(cell, valueWidth, 'right')}`,
        row.marks ? MARK_STYLES[row.marks[index]] : isMain ? STRONG : PLAIN,
      ],
    );
    return [
      [[`  ${pad(first, nameWidth)}`, nameStyle], ...cells],
      ...rest.map((line): Spans => [[`    ${line}`, nameStyle]]),
    ];
  };
  const divider: readonly Spans[] =
    main.length > 0 && numbers.length > 0 ? [[['Other metrics that differ', MUTED]]] : [];
  return [
    ...[heading, ...main].flatMap((row) => format(row, true)),
    ...divider,
    ...numbers.flatMap((row) => format(row, false)),
  ];
}

function describeEvents(difference: Difference, durationUs: number): readonly Spans[] {
  const { lines: names, lastCommonEvent, lastCommonUs, same, first } = difference;
  const width = Math.max(...names.map((name) => name.length));
  const events = (first ?? []).map((event, index): Spans => {
    const when = event === null ? '' : `#${formatNumber(event.event)} ${clockText(event.timeUs, durationUs)}  `;
    return [
      [`  ${names[index].padEnd(width)}  `, ACCENT],
      [when, MUTED],
      [event?.text ?? 'no more events', STRONG],
    ];
  });
  const common: Spans = [
    ['The last common event is ', MUTED],
    [`#${formatNumber(lastCommonEvent)}`, STRONG],
    [` at ${clockText(lastCommonUs, durationUs)}.`, MUTED],
  ];
  return [common, [[same, PLAIN]], ...events];
}

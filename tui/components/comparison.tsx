/** The comparison of two branches: their changes, the effect on the metrics, and the first event that differs. */

import type { Difference } from '../../session/view/compare.ts';
import { clockText, type ViewModel } from '../../session/view/view-model.ts';
import { formatNumber } from '../../sim/base/format.ts';
import type { Ui } from '../model/ui.ts';
import { arrangePanels } from '../screen/layout.ts';
import { spansWidth } from '../screen/spans.ts';
import { ACCENT, FAINT, MUTED, PLAIN, STRONG, WARN } from '../screen/style.ts';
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

function listLines(difference: Difference, { about }: ViewModel, columns: number) {
  const { lines: names, injected, numbers, numbersAtUs, chance } = difference;
  const changes = names.flatMap((name, index) =>
    injected[index].map(
      (label): Spans => [
        [`${name}: `, MUTED],
        ['▾ ', WARN],
        [label, PLAIN],
      ],
    ),
  );
  const caveat = `The runs also differ by chance: each has its own random draws for ${chance.join(', ')}. Not every difference is an effect of the change.`;
  const caveats =
    chance.length === 0 ? [] : wrap(caveat, Math.min(72, columns - 4)).map((line): Spans => [[line, WARN]]);
  const table = numbers.length === 0 ? [] : formatTable([{ name: '', values: names }, ...numbers]);
  const finding = numbers.length === 0 ? 'no metric differs.' : 'these metrics differ:';
  const caption: Spans = [[`At ${clockText(numbersAtUs, about.durationUs)}, ${finding}`, PLAIN]];
  const lines = [...changes, ...caveats, [], caption, ...table, [], ...describeEvents(difference, about.durationUs)];
  return { lines, table };
}

function formatTable(rows: Difference['numbers']): readonly Spans[] {
  const nameWidth = Math.max(...rows.map(({ name }) => name.length));
  const valueWidth = Math.max(...rows.flatMap(({ values }) => values.map((value) => value.length)));
  return rows.map(({ name, values }) => [
    [`  ${pad(name, nameWidth)}`, MUTED],
    ...values.map((value): Span => [`  ${pad(value, valueWidth, 'right')}`, STRONG]),
  ]);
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

/**
 * Pages over the whole screen: all keys with the symbols of the picture, and what the numbers mean.
 */

import { buildLegend } from '../../session/picture/legend.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import { BINDINGS, type BindingGroup, keyText, LESSON_BINDINGS } from '../keys/bindings.ts';
import type { Ui } from '../model/ui.ts';
import { legendSpan } from '../picture/glyphs.ts';
import { ACCENT, bold, MUTED, PLAIN, STRONG } from '../screen/style.ts';
import type { Size, Span } from '../screen/surface.ts';
import { pad, wrap } from '../screen/width.ts';
import { Dialog } from './dialog.tsx';
import { listDefinitions } from './metrics.tsx';
import { ScrollView } from './panel.tsx';

type Spans = readonly Span[];

interface PageProps {
  readonly view: ViewModel;
  readonly ui: Ui;
  readonly size: Size;
  readonly scroll: number;
}

const KEYS = [
  ['↑↓', 'scroll'],
  ['esc', 'close'],
] as const;

const EXTRA_LEGEND = [
  { text: '1▶', word: 'a message of the followed request, and its step' },
  { text: '×', word: 'a message was lost here' },
  { text: '◈', word: 'the selected message' },
  { text: '▸ ◆', word: 'before a name: selected, and marked for a partition' },
];

export function Help({ view, ui, size, scroll }: PageProps) {
  const columns = size.columns - 6;
  const groups = ui.lesson === null ? BINDINGS : [LESSON_BINDINGS, ...BINDINGS];
  const legend = [...buildLegend(view.scene), ...EXTRA_LEGEND].map(
    (entry): Spans => [legendSpan(entry), [entry.word, PLAIN]],
  );
  const lines = [
    ...groups.flatMap((group) => groupLines(group, columns)),
    [['Signs in the picture', bold(ACCENT)]] satisfies Spans,
    ...legend.map(
      ([symbol, ...words]): Spans => [[pad(symbol[0], KEY_WIDTH, 'right'), symbol[1]], ['  ', PLAIN], ...words],
    ),
  ];
  return (
    <Dialog title="Keys" keys={KEYS} size={size}>
      <ScrollView lines={lines} first={scroll} size={innerSize(size)} />
    </Dialog>
  );
}

/** The room in a dialog of that size. */
const innerSize = ({ columns, rows }: Size): Size => ({ columns: columns - 4, rows: rows - 2 });

const KEY_WIDTH = 10;

function groupLines({ title, bindings }: BindingGroup, columns: number): readonly Spans[] {
  const rows = bindings.flatMap(({ keys, help }) =>
    wrap(help, columns - KEY_WIDTH - 2).map(
      (part, index): Spans => [
        [pad(index === 0 ? keys.map(keyText).join(' ') : '', KEY_WIDTH, 'right'), ACCENT],
        [`  ${part}`, PLAIN],
      ],
    ),
  );
  return [[[title, bold(ACCENT)]], ...rows, []];
}

export function Definitions({ view, size, scroll }: PageProps) {
  const lines = listDefinitions(view).flatMap(([name, means]): Spans[] => [
    [[name, STRONG]],
    ...wrap(means, size.columns - 8).map((part): Spans => [[`  ${part}`, MUTED]]),
  ]);
  return (
    <Dialog title="What the numbers mean" keys={KEYS} size={size}>
      <ScrollView lines={lines} first={scroll} size={innerSize(size)} />
    </Dialog>
  );
}

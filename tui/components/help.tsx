/** Pages over the whole screen: all keys with the signs of the picture, and what the numbers mean. */

import { legendOf } from '../../session/picture/legend.ts';
import type { Moment } from '../../session/view/view-model.ts';
import { BINDINGS, type BindingGroup, keyText, LESSON_BINDINGS } from '../keys/bindings.ts';
import type { Ui } from '../model/ui.ts';
import { spanOf } from '../picture/glyphs.ts';
import { ACCENT, bold, MUTED, PLAIN, STRONG } from '../screen/style.ts';
import type { Size, Span } from '../screen/surface.ts';
import { padded, wrapped } from '../screen/width.ts';
import { Dialog } from './dialog.tsx';
import { definitionsOf } from './metrics.tsx';
import { Scrolled } from './panel.tsx';

type Spans = readonly Span[];

interface PageProps {
  readonly moment: Moment;
  readonly ui: Ui;
  readonly size: Size;
  readonly scroll: number;
}

const KEYS = [
  ['↑↓', 'scroll'],
  ['esc', 'close'],
] as const;

const SIGNS = [
  { text: '1▶', word: 'a message of the followed request, and its step' },
  { text: '×', word: 'a message was lost here' },
  { text: '◈', word: 'the selected message' },
  { text: '▸ ◆', word: 'before a name: selected, and marked for a partition' },
];

export function Help({ moment, ui, size, scroll }: PageProps) {
  const columns = size.columns - 6;
  const groups = ui.lesson === null ? BINDINGS : [LESSON_BINDINGS, ...BINDINGS];
  const signs = [...legendOf(moment.scene), ...SIGNS].map((sign): Spans => [spanOf(sign), [sign.word, PLAIN]]);
  const lines = [
    ...groups.flatMap((group) => groupLines(group, columns)),
    [['Signs in the picture', bold(ACCENT)]] satisfies Spans,
    ...signs.map(([sign, ...words]): Spans => [[padded(sign[0], KEY, 'right'), sign[1]], ['  ', PLAIN], ...words]),
  ];
  return (
    <Dialog title="Keys" keys={KEYS} size={size}>
      <Scrolled lines={lines} first={scroll} size={within(size)} />
    </Dialog>
  );
}

/** The room in a dialog of that size. */
const within = ({ columns, rows }: Size): Size => ({ columns: columns - 4, rows: rows - 2 });

const KEY = 10;

function groupLines({ title, bindings }: BindingGroup, columns: number): readonly Spans[] {
  const rows = bindings.flatMap(({ keys, help }) =>
    wrapped(help, columns - KEY - 2).map(
      (part, index): Spans => [
        [padded(index === 0 ? keys.map(keyText).join(' ') : '', KEY, 'right'), ACCENT],
        [`  ${part}`, PLAIN],
      ],
    ),
  );
  return [[[title, bold(ACCENT)]], ...rows, []];
}

export function Definitions({ moment, size, scroll }: PageProps) {
  const lines = definitionsOf(moment).flatMap(([name, means]): Spans[] => [
    [[name, STRONG]],
    ...wrapped(means, size.columns - 8).map((part): Spans => [[`  ${part}`, MUTED]]),
  ]);
  return (
    <Dialog title="What the numbers mean" keys={KEYS} size={size}>
      <Scrolled lines={lines} first={scroll} size={within(size)} />
    </Dialog>
  );
}

/** A panel: a heading with its keys, and below it whatever the panel shows. */

import { Box } from 'ink';
import type { ReactNode } from 'react';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { keyLabel } from '../keys/bindings.ts';
import type { PanelName, Ui } from '../model/ui.ts';
import { faint, type Line, spansWidth, styled } from '../screen/spans.ts';
import { ACCENT, bold, STRONG } from '../screen/style.ts';
import type { Size } from '../screen/surface.ts';
import { type KeyHint, keySpans } from './key-hints.ts';
import { Lines } from './text.tsx';

export interface PanelProps {
  readonly ui: Ui;
  readonly view: ViewModel;
  /** The room below the heading. */
  readonly size: Size;
}

interface PanelFrameProps extends PanelProps {
  readonly name: PanelName;
  readonly title: string;
  /** What part of everything it shows. */
  readonly note?: Line;
  /** Keys that act in this panel; shown while it has the focus. */
  readonly keys?: readonly KeyHint[];
  readonly children?: ReactNode;
}

export function Panel({ ui, name, title, note = [], keys = [], size, children }: PanelFrameProps) {
  const isFocused = ui.focus === name;
  const left = [
    styled(`${isFocused ? '▸' : ' '}${title} `, isFocused ? bold(ACCENT) : STRONG),
    ...note,
    faint(note.length > 0 ? ' ' : ''),
  ];
  const hints = isFocused ? keySpans(...keys) : [];
  const right = spansWidth(left) + spansWidth(hints) <= size.columns ? hints : [];
  const room = size.columns - spansWidth(left) - spansWidth(right);
  const line = faint('─'.repeat(Math.max(0, room)));
  return (
    <Box flexDirection="column" width={size.columns} height={size.rows + 1}>
      <Lines lines={[[...(room < 0 ? left.slice(0, -1) : left), line, ...right]]} columns={size.columns} />
      <Box flexDirection="column" height={size.rows}>
        {children}
      </Box>
    </Box>
  );
}

/** The page of a text that Page Down turns, and the note for its heading. */
export function cutPage(lines: readonly Line[], scroll: number, rows: number) {
  const first = Math.max(0, Math.min(scroll, lines.length - rows));
  const below = lines.length - first - rows;
  const note = below > 0 ? keySpans({ key: keyLabel('page down'), does: `${below} more` }) : [];
  return { shown: lines.slice(first, first + rows), note };
}

/** The visible part of a long list, and the number of lines below it. */
export function ScrollView({
  lines,
  first,
  size,
}: {
  readonly lines: readonly Line[];
  readonly first: number;
  readonly size: Size;
}) {
  const { rows } = size;
  const from = Math.max(0, Math.min(first, lines.length - rows));
  const below = lines.length - from - rows;
  const shown = lines.slice(from, from + (below > 0 ? rows - 1 : rows));
  const more = below > 0 ? [[faint(`${below + 1} more ↓`)]] : [];
  return <Lines lines={[...shown, ...more].map((spans) => [faint(' '), ...spans])} columns={size.columns} />;
}

/** The selected node: what its last event changed, its state, its timers, and what it waits for. */

import type { ProcessDetails, ViewModel } from '../../player/view-model/view-model.ts';
import { changesBetween, listChildren, type TreeLine, tabulate, treeLines } from '../../player/wording/state-tree.ts';
import { maxOf } from '../../sim/base/collections.ts';
import { keyLabel } from '../keys/bindings.ts';
import { isCalm, scrollOf, type Ui } from '../model/ui.ts';
import { accent, bad, faint, good, type Line, muted, plain, strong, styled, warn } from '../screen/spans.ts';
import { MESSAGE, MUTED, PLAIN, WARN } from '../screen/style.ts';
import { pad } from '../screen/width.ts';
import { keySpans } from './key-hints.ts';
import { entrySymbol } from './log.tsx';
import { Panel, type PanelProps } from './panel.tsx';
import { Lines, TextRow } from './text.tsx';
import { shortDuration, timeText } from './time-text.ts';

interface InspectorRow {
  readonly spans: Line;
  /** The part of the state that this row can open or close. */
  readonly path: string | null;
}

const STATUS = { up: good('● '), paused: warn('◐ '), down: bad('✕ '), gone: faint('○ ') } as const;

export function Inspector(props: PanelProps) {
  const { ui, view, size } = props;
  const { inspected } = view;
  const rows = inspected === null ? [] : inspectorRows(ui, view, inspected);
  const isFocused = ui.focus === 'inspector';
  const cursor = cursorIn(rows, ui);
  // The cursor stays in view, and near the middle of a long list.
  const first = isFocused ? Math.max(0, Math.min(cursor - (size.rows >> 1), rows.length - size.rows)) : 0;
  const omitted = isFocused || !isCalm(ui, view) ? 0 : rows.length - size.rows;
  const more = omitted > 0 ? keySpans({ key: keyLabel('enter'), does: `${omitted} more` }) : [];
  return (
    <Panel
      {...props}
      name="inspector"
      title="Inspector"
      note={inspected === null ? [] : [...titleSpans(inspected), ...more]}
      keys={[
        { key: keyLabel('next node'), does: 'node' },
        { key: '↑↓', does: 'move' },
        { key: '⏎', does: 'open' },
      ]}
    >
      {inspected === null && (
        <TextRow
          spans={[
            muted(` No node is selected. ${keyLabel('next node')} next node, ${keyLabel('select node')} by name`),
          ]}
        />
      )}
      <Lines
        lines={rows.slice(first, first + size.rows).map(({ spans }) => spans)}
        columns={size.columns}
        cursor={isFocused ? cursor - first : -1}
      />
    </Panel>
  );
}

export function titleSpans({ peer }: ProcessDetails): Line {
  return [STATUS[peer.status], strong(peer.name), muted(` ${peer.role}, ${peer.status}`)];
}

function cursorIn(rows: readonly InspectorRow[], ui: Ui): number {
  return Math.max(0, Math.min(scrollOf(ui, 'inspector'), rows.length - 1));
}

/** The part of the state at the cursor, if it can be opened or closed. */
export function pathAtCursor(ui: Ui, view: ViewModel): string | null {
  if (view.inspected === null) return null;
  const rows = inspectorRows(ui, view, view.inspected);
  return rows[cursorIn(rows, ui)]?.path ?? null;
}

function inspectorRows(ui: Ui, view: ViewModel, inspected: ProcessDetails): readonly InspectorRow[] {
  const [step, state] = [lastStepRows(ui, view, inspected), stateRows(ui, inspected)];
  // The changes of a database would push its tables off the screen.
  const isDatabase = (listChildren(inspected.state) ?? []).filter(([, part]) => tabulate(part) !== null).length > 2;
  return [
    ...queueRows(inspected),
    ...(isDatabase ? [...state, ...step] : [...step, ...state]),
    ...timerRows(inspected),
    ...waitRows(view, inspected),
  ];
}

const row = (...spans: Line): InspectorRow => ({ spans: [plain(' '), ...spans], path: null });
const title = (words: string): InspectorRow => row(accent(words));
const EMPTY = row();

function lastStepRows(
  ui: Ui,
  { texts, events, about }: ViewModel,
  { lastStep, state }: ProcessDetails,
): readonly InspectorRow[] {
  if (lastStep === null) return [];
  const { entry, before } = lastStep;
  const [glyph, style] = entrySymbol(entry);
  const from = entry.peer >= 0 ? ` from ${texts.name(entry.peer)}` : '';
  const changes = changesBetween(before, state);
  return [
    title(entry.event === events ? 'This event' : 'Its last event'),
    row(
      styled(`  ${glyph} `, style),
      plain(texts.entry(entry)),
      muted(from),
      faint(`  ${timeText(entry.timeUs, ui, { about })}`),
    ),
    ...(changes.length === 0 ? [row(muted('  changed nothing'))] : []),
    ...changes.map(({ path, before: was, after }) =>
      row(warn('  Δ '), muted(`${path} `), muted(was), muted(' → '), warn(after)),
    ),
    EMPTY,
  ];
}

function stateRows(ui: Ui, { state, lastStep, incarnation, peer, host }: ProcessDetails): readonly InspectorRow[] {
  const facts = [
    ...(incarnation > 1 ? [`started ${incarnation} times`] : []),
    ...(host === peer.name ? [] : [`on ${host}`]),
  ];
  const lines = treeLines(state, { toggled: ui.toggled, before: lastStep?.before, opensTables: true });
  return [row(accent('State'), faint(`  ${facts.join(', ')}`)), ...lines.map(toStateRow), EMPTY];
}

const BRANCH_SIGNS = { open: '▾', shut: '▸' };

function toStateRow({ branch, depth, name, value, changed, isHeading, path }: TreeLine): InspectorRow {
  const sign = branch === null ? ' ' : BRANCH_SIGNS[branch];
  const unchangedStyle = isHeading ? MUTED : PLAIN;
  const { spans } = row(
    faint(`  ${'  '.repeat(depth)}${sign} `),
    muted(`${name} `),
    styled(branch === 'open' ? '' : value, changed ? WARN : unchangedStyle),
    warn(changed ? ' Δ' : ''),
  );
  return { spans, path: branch === null ? null : path };
}

function queueRows({ queue }: ProcessDetails): readonly InspectorRow[] {
  if (queue === null) return [];
  return [
    title(`Queue length: ${queue.length}`),
    ...queue.first.map(({ text, sinceUs }) => row(muted(`  for ${shortDuration(sinceUs)}  `), plain(text))),
    EMPTY,
  ];
}

function timerRows({ timers }: ProcessDetails): readonly InspectorRow[] {
  if (timers.length === 0) return [];
  const width = Math.min(24, maxOf(timers.map(({ text }) => text.length)));
  return [
    title('Timers'),
    ...timers.map(({ text, leftUs }) =>
      row(muted('  ◔ '), plain(pad(text, width)), strong(`  in ${shortDuration(leftUs)}`)),
    ),
    EMPTY,
  ];
}

function waitRows({ texts }: ViewModel, { waits, operations }: ProcessDetails): readonly InspectorRow[] {
  if (waits.length + operations.length === 0) return [];
  return [
    title('Waits for'),
    ...waits.map(({ to, text }) =>
      row(styled('  ▹ ', MESSAGE), strong(texts.name(to)), muted(' to respond to '), plain(text)),
    ),
    ...operations.map(({ text, sinceUs }) =>
      row(accent('  ▷ '), plain(text), muted(`  for ${shortDuration(sinceUs)}`)),
    ),
  ];
}

/** The help page of several runs: their keys, how to read a row, and all facts of the selected one. */
import type { BoardRow } from '../../player/side-by-side/board.ts';
import { Dialog } from '../components/dialog.tsx';
import { innerSize, sectionLines } from '../components/help.tsx';
import { CLOSE, SCROLL } from '../components/key-hints.ts';
import { ScrollView } from '../components/panel.tsx';
import type { Line } from '../screen/spans.ts';
import type { Size } from '../screen/surface.ts';

const KEYS = [
  ['space', 'Play or pause all runs.'],
  ['↑ ↓', 'Select a run.'],
  ['⏎', 'Open the selected run in the dashboard. Esc returns.'],
  ['x', 'What if? Crash, restart or partition hosts, in all runs.'],
  ['t', 'Take back your faults.'],
  ['← → < >', 'One second, or ten, back or forward.'],
  ['g 0 G', 'Go to a time, to the start, or to the end.'],
  ['+ - f r', 'Faster, slower, as fast as possible, or backwards.'],
  ['q', 'Quit, and print the table.'],
] as const;

const MARKS = [
  ['·', 'All requests that began in this period were correct.'],
  ['▂ ▄ ▆ █', 'Up to 25, 50, 75 or 100% of them were wrong. Fewer may have had no result.'],
  ['o O', 'Less than a third had no result, or more. None was wrong.'],
  ['Ø', 'Some were wrong, and more had no result.'],
  ['…', 'Most still wait, or waited until the fault had ended.'],
  ['total', 'The requests that the shares count. Waiting ones are not among them.'],
] as const;

function listLines(row: BoardRow | undefined, size: Size): readonly Line[] {
  const columns = size.columns - 6;
  const facts = row?.facts.map((fact) => ['-', fact] as const) ?? [];
  return [
    ...sectionLines('Keys', KEYS, columns),
    ...sectionLines('A mark in a row', MARKS, columns),
    ...(facts.length === 0 ? [] : sectionLines(`All facts about ${row?.label}`, facts, columns)),
  ];
}

/** How far the page can scroll. */
export function countHiddenHelp(row: BoardRow | undefined, size: Size): number {
  return listLines(row, size).length - innerSize(size).rows;
}

interface HelpProps {
  readonly row: BoardRow | undefined;
  readonly size: Size;
  readonly scroll: number;
}

export function Help({ row, size, scroll }: HelpProps) {
  return (
    <Dialog title="Help" keys={[SCROLL, CLOSE]} size={size}>
      <ScrollView lines={listLines(row, size)} first={scroll} size={innerSize(size)} />
    </Dialog>
  );
}

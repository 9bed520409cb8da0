/** The help page of several runs: their keys, and how to read a row. */
import { Dialog } from '../components/dialog.tsx';
import { innerSize, sectionLines } from '../components/help.tsx';
import { CLOSE, SCROLL } from '../components/key-hints.ts';
import { ScrollView } from '../components/panel.tsx';
import type { Line } from '../screen/spans.ts';
import type { Size } from '../screen/surface.ts';

const KEYS = [
  ['space', 'Play or pause all runs.'],
  ['↑ ↓', 'Select a run.'],
  ['⏎', 'List all causes of the selected run. Again, open it in the dashboard.'],
  ['x', 'What if? Crash, pause or partition hosts, or harm their links, in all runs.'],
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
  ['latency', 'The mean of the correct results only. Gossip needs no message for one.'],
  ['msgs', 'What all processes sent, servers included, for each running peer and second.'],
] as const;

function listLines({ columns }: Size): readonly Line[] {
  return [...sectionLines('Keys', KEYS, columns - 6), ...sectionLines('A row', MARKS, columns - 6)];
}

/** How far the page can scroll. */
export const countHiddenHelp = (size: Size) => listLines(size).length - innerSize(size).rows;

export function Help({ size, scroll }: { readonly size: Size; readonly scroll: number }) {
  return (
    <Dialog title="Help" keys={[SCROLL, CLOSE]} size={size}>
      <ScrollView lines={listLines(size)} first={scroll} size={innerSize(size)} />
    </Dialog>
  );
}

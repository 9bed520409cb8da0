/** The last row: a notice if there is one, and the keys that act now. */
import { type ActionName, findBinding, findLessonAction, keyLabel } from '../keys/bindings.ts';
import { isReading } from '../keys/press.ts';
import type { Ui } from '../model/ui.ts';
import { BAD, GOOD, INFO, type Style, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { keySpans, type PanelProps } from './panel.tsx';
import { SplitRow, spansWidth } from './text.tsx';

const TONES: Readonly<Record<'info' | 'good' | 'warn' | 'bad', Style>> = {
  info: INFO,
  good: GOOD,
  warn: WARN,
  bad: BAD,
};

export function Footer({ ui, view, size }: PanelProps) {
  const always = keySpans([keyHint('help', ui), isReading(ui) ? [keyLabel('quit'), 'close'] : keyHint('quit', ui)]);
  let left: readonly Span[] = noticeSpans(ui, view.held);
  // A dialog shows its own keys.
  if (ui.overlay === null) {
    for (const name of availableActions(ui, view)) {
      // The lesson has its own use for this key.
      if (ui.focus === 'lesson' && findLessonAction(findBinding(name)?.keys[0] ?? '') !== null) continue;
      const longer = [...left, ...keySpans([keyHint(name, ui)])];
      if (spansWidth(longer) + spansWidth(always) + 2 > size.columns) break;
      left = longer;
    }
  }
  return <SplitRow left={left} right={always} />;
}

function noticeSpans({ notice }: Ui, held: string | null): readonly Span[] {
  if (notice === null) return held === null ? [] : [...keySpans([['( )', 'message']]), [` ${held} `, INFO]];
  const back = notice.next?.kind === 'switchTo' ? ` Back with ${keyLabel('to the trunk')}.` : '';
  return [[` ${notice.text}${back} `, TONES[notice.tone]]];
}

function keyHint(name: ActionName, { pace }: Ui): readonly [key: string, does: string] {
  const does = name === 'play or pause' && pace.playing ? 'pause' : findBinding(name)?.short;
  return [keyLabel(name), does ?? ''];
}

/** The most useful ones first: the row is cut where the screen ends. */
function availableActions(ui: Ui, { flights, finished }: PanelProps['view']): readonly ActionName[] {
  if (ui.pace.playing) {
    return ['play or pause', 'faster', 'slower', 'next node', 'what if', 'next chapter', 'filter'];
  }
  return [
    ...(ui.lesson === null ? [] : (['next panel'] as const)),
    ...(finished ? [] : (['play or pause', 'event forward'] as const)),
    'event back',
    'next marker',
    'go to',
    'what if',
    ...(ui.selected === null ? (['next node'] as const) : (['enter', 'mark'] as const)),
    ...(flights.length > 0 ? (['next message'] as const) : []),
    'bookmark',
    'filter',
    'show space-time',
    'faster',
    'slower',
    'record',
  ];
}

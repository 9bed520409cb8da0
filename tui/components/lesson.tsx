/** The notes of a lesson: what to look at here, then a question. Its keys are at its foot. */
import { Box } from 'ink';
import type { LessonProgress } from '../../session/lesson.ts';
import type { Moment } from '../../session/moment.ts';
import { lessonPanel } from '../../sim/recording/lesson.ts';
import { formatNumber } from '../../sim/report/format.ts';
import { keyOf } from '../keys/bindings.ts';
import { scrollOf } from '../model/ui.ts';
import { ACCENT, bold, GOOD, MUTED, PLAIN, type Style, WARN } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { wrapped } from '../screen/width.ts';
import { keySpans, Panel, type PanelProps, Scrolled } from './panel.tsx';
import { TextRow } from './text.tsx';

export function Lesson(props: PanelProps) {
  const { ui, moment, size } = props;
  const { lesson } = ui;
  if (lesson === null)
    return (
      <Panel {...props} name="lesson" title="Lesson">
        {null}
      </Panel>
    );
  const columns = Math.max(1, size.columns - 2);
  const { told, asked } = pageOf(lesson, moment);
  const note = told.flatMap((paragraph) => linesOf(paragraph, columns));
  // The question is always in view; the note is scrolled if there is no room for both.
  const question = asked.flatMap((paragraph) => linesOf(paragraph, columns)).slice(0, Math.max(0, size.rows - 4));
  const rows = Math.max(1, size.rows - 1 - (question.length === 0 ? 0 : question.length + 1));
  return (
    <Panel {...props} name="lesson" title="Lesson" note={[[placeIn(lesson), MUTED]]}>
      <Box flexDirection="column" height={Math.min(rows, note.length)}>
        <Scrolled lines={note} first={scrollOf(ui, 'lesson')} size={{ columns: size.columns, rows }} />
      </Box>
      {question.length > 0 && (
        <Box flexDirection="column" marginTop={1}>
          <Scrolled lines={question} first={0} size={{ columns: size.columns, rows: question.length }} />
        </Box>
      )}
      <Box flexGrow={1} />
      <TextRow
        spans={
          ui.focus === 'lesson'
            ? keySpans(keysNow(lesson))
            : keySpans([[keyOf('next panel'), 'moves here, and shows the keys']])
        }
      />
    </Panel>
  );
}

function placeIn({ state, isOver, from, lesson }: LessonProgress): string {
  if (isOver) return 'the end';
  return `${from === null ? '' : 'to '}stop ${state.stop + 1} of ${lesson.stops.length}`;
}

type Paragraph = readonly [text: string, style: Style];

function linesOf([text, style]: Paragraph, columns: number): readonly (readonly Span[])[] {
  return wrapped(text, columns).map((line) => [[line, style]]);
}

interface Page {
  readonly told: readonly Paragraph[];
  /** The question, and what one can choose from. */
  readonly asked: readonly Paragraph[];
}

const GAP: Paragraph = ['', PLAIN];

function pageOf({ lesson, state, from, isOver, agreed }: LessonProgress, moment: Moment): Page {
  if (isOver) {
    const told: readonly Paragraph[] = [
      ['The end of the lesson.', bold(ACCENT)],
      GAP,
      ['You can go on with this run: step back, play it further, or ask "what if?".', PLAIN],
    ];
    const checked: Paragraph = [`All ${agreed} fingerprints of the recording agree.`, GOOD];
    return { told: agreed === null ? told : [...told, GAP, checked], asked: [] };
  }
  if (from !== null) {
    const question = from.phase === 'asks' ? (lesson.stops[from.stop]?.ask ?? null) : null;
    const told: Paragraph = [`The run goes to stop ${state.stop + 1} …`, MUTED];
    return { told: [told], asked: question === null ? [] : [[question, WARN]] };
  }
  const panel = lessonPanel(lesson, state);
  if (panel === null) return { told: [], asked: [] };
  const stop = lesson.stops[state.stop];
  const choices = panel.choices.map(({ letter, peer }) => `${letter} ${peer}`).join('   ');
  const isHere = moment.events === stop.event && moment.nowUs === stop.us;
  return {
    told: [
      [stop.title, bold(ACCENT)],
      [panel.place.replace(/\d+$/, (event) => `#${formatNumber(Number(event))}`), MUTED],
      ...(isHere ? [] : [[`The run is elsewhere. ${state.stop + 1} goes back.`, WARN] satisfies Paragraph]),
      ...panel.paragraphs.flatMap((paragraph): Paragraph[] => [GAP, [paragraph, PLAIN]]),
    ],
    asked: [panel.question ?? '', choices].filter((text) => text !== '').map((text) => [text, bold(WARN)]),
  };
}

function keysNow({ lesson, state, from, isOver }: LessonProgress): readonly (readonly [string, string])[] {
  const numbers = [`1-${Math.min(9, lesson.stops.length)}`, 'stop'] as const;
  const back = [keyOf('lesson back'), 'back'] as const;
  if (isOver) return [back, numbers, [keyOf('quit'), 'quit']];
  if (from !== null) return [[keyOf('lesson on'), 'jump there'], back];
  return [[keyOf('lesson on'), lessonPanel(lesson, state)?.hint ?? ''], back, numbers];
}

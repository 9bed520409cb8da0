/** The notes of a lesson: what to look at here, then a question. Its keys are at its foot. */

import { Box } from 'ink';
import type { ExercisePanel } from '../../player/lesson/exercise.ts';
import { currentExercise, lessonPanel, nextActionFor } from '../../player/lesson/lesson.ts';
import { locatePart } from '../../player/lesson/parts.ts';
import { type LessonProgress, stopBeingAnswered } from '../../player/lesson/progress.ts';
import {
  codeLines,
  feedbackLines,
  GAP,
  type LessonLine,
  questionLines,
  resultLines,
  settingLines,
  taskLines,
} from '../../player/lesson/text-lines.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { keyLabel } from '../keys/bindings.ts';
import { wrapLessonLine } from '../layout/lesson-line.ts';
import { scrollOf } from '../model/ui.ts';
import { muted } from '../screen/spans.ts';
import { type KeyHint, keySpans } from './key-hints.ts';
import { Panel, type PanelProps, ScrollView } from './panel.tsx';
import { TextRow } from './text.tsx';

export function Lesson(props: PanelProps) {
  const { ui, view, size } = props;
  const { lesson } = ui;
  if (lesson === null) return <Panel {...props} name="lesson" title="Lesson" />;
  const columns = Math.max(1, size.columns - 2);
  const page = buildPage(lesson, view);
  const [above, below] = [page.note, page.question].map((lines) =>
    lines.flatMap((line) => wrapLessonLine(line, columns)),
  );
  // The question stays in view while the note is scrolled. If it has no room itself, both are
  // scrolled together.
  const fits = below.length <= size.rows - 4;
  const [note, question] = fits ? [above, below] : [[...above, [], ...below], []];
  const rows = Math.max(1, size.rows - 1 - (question.length === 0 ? 0 : question.length + 1));
  return (
    <Panel {...props} name="lesson" title="Lesson" note={[muted(progressText(lesson))]}>
      <Box flexDirection="column" height={Math.min(rows, note.length)}>
        <ScrollView lines={note} first={scrollOf(ui, 'lesson')} size={{ columns: size.columns, rows }} />
      </Box>
      {question.length > 0 && (
        <Box flexDirection="column" marginTop={1}>
          <ScrollView lines={question} first={0} size={{ columns: size.columns, rows: question.length }} />
        </Box>
      )}
      <Box flexGrow={1} />
      <TextRow
        spans={
          ui.focus === 'lesson'
            ? keySpans(...availableKeys(lesson))
            : keySpans({ key: keyLabel('next panel'), does: 'moves here, and shows the keys' })
        }
      />
    </Panel>
  );
}

function progressText(progress: LessonProgress): string {
  const part = locatePart(progress.lesson);
  return `${part === null ? '' : `part ${part.n} of ${part.all}, `}${stepText(progress)}`;
}

function stepText(progress: LessonProgress): string {
  const { state, lesson } = progress;
  if (state.isOver) return lesson.exercise === null ? 'the end' : 'the exercise';
  return `${stopBeingAnswered(progress) === null ? '' : 'to '}step ${state.stop + 1} of ${lesson.stops.length}`;
}

interface Page {
  readonly note: readonly LessonLine[];
  /** The question with its choices, or the settings of the exercise. */
  readonly question: readonly LessonLine[];
}

function buildPage(progress: LessonProgress, view: ViewModel): Page {
  const { lesson, state, from } = progress;
  const exercise = currentExercise(lesson, state);
  if (exercise !== null) return exercisePage(exercise, progress);
  if (state.isOver) return endPage(progress);
  const answered = stopBeingAnswered(progress);
  const { title, paragraphs, code, question } = lessonPanel(lesson, { ...state, stop: answered ?? state.stop });
  const asked = question === null ? [] : [...questionLines(question), ...feedbackLines(question)];
  if (answered !== null)
    return { note: [{ text: `The run goes to step ${state.stop + 1} …`, tone: 'dim' }], question: asked };
  const { event, us } = lesson.stops[state.stop];
  const isHere = from !== null || (view.events === event && view.nowUs === us);
  const elsewhere: LessonLine = { text: `The run is elsewhere. Press ${state.stop + 1} to return.`, tone: 'warning' };
  const note = paragraphs.flatMap((text): LessonLine[] => [GAP, { text, tone: 'plain' }]).slice(1);
  return {
    note: [{ text: title, tone: 'heading' }, ...(isHere ? [] : [elsewhere]), ...note, ...codeLines(code)],
    question: asked,
  };
}

function exercisePage(exercise: ExercisePanel, progress: LessonProgress): Page {
  const { goal, trying } = progress;
  const running: LessonLine = { text: `Running: ${trying} of ${exercise.seeds.length} …`, tone: 'dim' };
  const result = trying === null ? resultLines(exercise) : [running];
  return {
    note: taskLines(exercise, goal),
    question: [...settingLines(exercise.settings), GAP, ...result, ...(exercise.passes ? nextLines(progress) : [])],
  };
}

function endPage(progress: LessonProgress): Page {
  const note: readonly LessonLine[] = [
    { text: 'The end of the lesson.', tone: 'heading' },
    GAP,
    { text: 'You can go on with this run: step back, play it further, or ask "what if?".', tone: 'plain' },
  ];
  return { note, question: nextLines(progress) };
}

function nextLines({ lesson: { details } }: LessonProgress): readonly LessonLine[] {
  return details.next === undefined ? [] : [{ text: `Next: ${details.next.title}`, tone: 'heading' }];
}

function availableKeys(progress: LessonProgress): readonly KeyHint[] {
  const { lesson, state } = progress;
  const back = { key: keyLabel('lesson back'), does: 'back' };
  const goOn = (does: string) => ({ key: keyLabel('lesson on'), does });
  if (stopBeingAnswered(progress) !== null) return [goOn('jump there'), back];
  const { question } = lessonPanel(lesson, state);
  if (!state.isOver && question?.typed && question.isOpen) return [goOn('type the answer'), back];

  const hints: KeyHint[] = [];
  const choices = !state.isOver && question?.isOpen ? question.choices : [];
  const letters = (currentExercise(lesson, state)?.settings ?? choices).map(({ letter }) => letter.toLowerCase());
  if (letters.length > 0) hints.push({ key: letters.join(' '), does: state.isOver ? 'next value' : 'choose' });
  const nextAction = nextActionFor(lesson, state);
  if (nextAction !== null && nextAction !== 'a guess')
    hints.push(goOn(nextAction === 'an attempt' ? 'run it' : nextAction));
  const jump = state.isOver
    ? { key: keyLabel('lesson again'), does: 'start again' }
    : { key: `1-${Math.min(9, lesson.stops.length)}`, does: 'step' };
  return [...hints, back, jump];
}

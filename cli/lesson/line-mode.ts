/**
 * A lesson in line mode, without the dashboard: prints each step, and reads answers line by line.
 */
import { createInterface } from 'node:readline';
import { formatSettingValue } from '../../player/lesson/exercise.ts';
import { describeGoal, runAttemptToEnd } from '../../player/lesson/exercise-runs.ts';
import { figureLines } from '../../player/lesson/figure-text.ts';
import {
  actionForLetter,
  currentExercise,
  findRightAnswer,
  hiddenAt,
  initialLessonState,
  type Lesson,
  type LessonAction,
  type LessonState,
  lessonPanel,
  lessonReducer,
  nextActionFor,
  openTypedQuestion,
  refusalReason,
} from '../../player/lesson/lesson.ts';
import { stripMarkup } from '../../player/lesson/markup.ts';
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
import { Figures } from '../../player/session/lesson-figures.ts';
import { openSession } from '../../player/session/session.ts';
import { escapeDeep, escapeText } from '../../sim/base/escape.ts';
import { formatTitle } from '../../sim/base/format.ts';
import { formatDuration, type Plan } from '../../sim/index.ts';
import type { StudentProgress } from '../../sim/recording/lesson/progress.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import type { Replay } from '../../sim/recording/replay.ts';
import type { Scenario } from '../../sim/scenario/load.ts';
import type { Shell } from '../shell/shell.ts';
import { hangingIndent, type Layout, widthOf } from '../text/layout.ts';
import { LessonRun, processStateLines } from './lesson-run.ts';

export interface LineReader {
  /** Shows the prompt and waits for a line; null at the end of the input. */
  ask(prompt: string): Promise<string | null>;
}

export interface LessonOutput extends Layout {
  readonly write: (text: string) => void;
}

export interface LoadedLesson {
  readonly lesson: Lesson;
  readonly recording: Recording;
  readonly plan: Plan;
  readonly scenario: Scenario;
  readonly work?: StudentProgress;
}

/**
 * @param input null if the input is not interactive: the lesson is then printed with the correct
 * answers.
 * @returns the final state: at the end of the lesson, at a divergence, or when the user quits.
 */
export async function playLesson(
  loaded: LoadedLesson,
  input: LineReader | null,
  output: LessonOutput,
): Promise<{ readonly replay: Replay; readonly state: LessonState }> {
  const { lesson, recording, plan, work } = loaded;
  let run = new LessonRun(recording, plan);
  let state = initialLessonState(lesson, work);
  output.write(
    `${output.palette.heading(escapeText(formatTitle({ title: lesson.title, file: recording.scenario.file })))}\n`,
  );
  const isInteractive = input !== null;
  let before: LessonState | null = null;
  while (state.leaves === 0) {
    if (before !== null && stepIndexOf(state) < stepIndexOf(before)) run = new LessonRun(recording, plan);
    if (before !== null && stepIndexOf(state) === stepIndexOf(before))
      print(isInteractive ? changeLines(lesson, before, state) : answerLines(lesson, state), output);
    else if (!showStep(loaded, state, run, output)) break;
    if (isAtEnd(lesson, state, isInteractive)) break;
    const action = isInteractive ? await readAction(lesson, state, input, output) : automaticAction(lesson, state);
    if (action === null) break;
    before = state;
    state = applyAction(loaded, state, action, output);
  }
  return { replay: run.replay, state };
}

const stepIndexOf = ({ stop, isOver }: LessonState) => stop + Number(isOver);

/** After the last step, a student may still have an exercise or another action left. */
function isAtEnd(lesson: Lesson, state: LessonState, isInteractive: boolean): boolean {
  if (!state.isOver) return false;
  return !isInteractive || (lesson.exercise === null && nextActionFor(lesson, state) === null);
}

function applyAction(
  { lesson, plan }: LoadedLesson,
  state: LessonState,
  action: LessonAction,
  output: LessonOutput,
): LessonState {
  const refusal = refusalReason(lesson, state, action);
  if (refusal !== null) print([{ text: refusal, tone: 'warning' }], output);
  else if (action.kind === 'next' && nextActionFor(lesson, state) === 'an attempt' && lesson.exercise !== null)
    return lessonReducer(lesson, state, {
      kind: 'tried',
      result: runAttemptToEnd(lesson.exercise, state.values, plan.system),
    });
  return lessonReducer(lesson, state, action);
}

/**
 * Plays to a step or to the end, and prints it.
 * @returns false if the run diverges from the recording.
 */
function showStep(loaded: LoadedLesson, state: LessonState, run: LessonRun, output: LessonOutput): boolean {
  const { lesson, plan } = loaded;
  const { stops, exercise } = lesson;
  if (state.isOver) run.playToEnd();
  else if (!run.playTo(state.stop)) return false;
  output.write(run.lines(output).join('\n'));
  const panel = currentExercise(lesson, state);
  if (panel !== null && exercise !== null) {
    output.write(`\n${output.palette.heading('The exercise')}\n\n`);
    print([...taskLines(panel, describeGoal(exercise, plan.system)), GAP, ...settingLines(panel.settings)], output);
  } else if (state.isOver) {
    output.write(output.palette.heading('The end of the lesson.\n'));
  } else {
    const { title, paragraphs, code, question } = escapeDeep(lessonPanel(lesson, state));
    output.write(`\n${output.palette.heading(`Step ${state.stop + 1} of ${stops.length}: ${title}`)}\n`);
    output.write(`${output.palette.dim(`Simulated time: ${formatDuration(stops[state.stop].us)}`)}\n`);
    print(
      paragraphs.flatMap((text) => [GAP, { text, tone: 'plain' }]),
      output,
    );
    const figure = new Figures(loaded, openSession).forStep(stops[state.stop], stops[state.stop].us);
    print([...codeLines(code), ...(figure === null ? [] : figureLines(figure))], output);
    // The state of a process could reveal what the step hides, such as its fingers.
    const look = hiddenAt(lesson, state).length === 0 ? stops[state.stop].look : null;
    output.write(processStateLines(look, run.replay.simulation, output).join('\n'));
    if (question !== null) print([GAP, ...questionLines(question)], output);
  }
  return true;
}

/** The lines for what an action changed within one step. */
function changeLines(lesson: Lesson, before: LessonState, state: LessonState): readonly LessonLine[] {
  const exercise = currentExercise(lesson, state);
  const { question } = lessonPanel(lesson, state);
  if (state === before) return [];
  if (exercise !== null) return state.work === before.work ? settingLines(exercise.settings) : resultLines(exercise);
  if (question === null) return [];
  return question.feedback === null ? questionLines(question) : feedbackLines(question);
}

/** In print nobody has chosen, so the correct choice is named. */
function answerLines(lesson: Lesson, state: LessonState): readonly LessonLine[] {
  const { choices = [], feedback } = lessonPanel(lesson, state).question ?? {};
  const right = choices.find(({ mark }) => mark === 'right');
  if (feedback == null) return [];
  const text = right === undefined ? feedback.answer : `${right.letter} (${right.text})`;
  const reason: readonly LessonLine[] = feedback.because ? [{ text: feedback.because, tone: 'plain' }] : [];
  return [GAP, { prefix: 'Answer: ', text, tone: 'good' }, ...reason];
}

function print(lines: readonly LessonLine[], { write, palette, width }: LessonOutput): void {
  for (const { text, tone, prefix = '', isCode } of escapeDeep(lines)) {
    const written = text.split('\n');
    const rows = written.flatMap((line, row) => {
      if (line === '') return [''];
      const before = (row === 0 ? prefix : ' '.repeat(prefix.length)) + ' '.repeat(line.search(/[^ ]|$/));
      const shown = isCode ? line.trim() : stripMarkup(line.trim());
      const whole = `  ${before}${shown}`;
      // Wrapping joins words with one space, which would destroy the columns of a table.
      return written.length > 1 && widthOf(whole) <= width ? [whole] : hangingIndent(before, shown, 2, width);
    });
    for (const row of rows) write(`${tone === 'plain' ? row : palette[tone](row)}\n`);
  }
}

function automaticAction(lesson: Lesson, state: LessonState): LessonAction {
  const right = findRightAnswer(lesson, state.work, state.stop);
  const waits = nextActionFor(lesson, state) === 'a guess';
  return waits && right !== null ? { kind: 'choose', text: right } : { kind: 'next' };
}

/** Null to quit. */
async function readAction(
  lesson: Lesson,
  state: LessonState,
  input: LineReader,
  output: LessonOutput,
): Promise<LessonAction | null> {
  for (;;) {
    const line = await input.ask(output.palette.dim(prompt(lesson, state)));
    const text = line?.trim().toLowerCase() ?? 'q';
    if (text === 'q' || text === 'quit') return null;
    const action = parseAction(text, lesson, state);
    if (action !== null) return action;
    print([{ text: `There is no "${text}" here.`, tone: 'warning' }], output);
  }
}

function prompt(lesson: Lesson, state: LessonState): string {
  const nextAction = nextActionFor(lesson, state);
  const { question } = lessonPanel(lesson, state);
  const [setting] = currentExercise(lesson, state)?.settings ?? [];
  const letters = !state.isOver && question?.isOpen ? question.choices.map(({ letter }) => letter.toLowerCase()) : [];
  const parts = [
    setting !== undefined && `[a ${formatSettingValue(setting.following)}] set a value`,
    openTypedQuestion(lesson, state) !== null && 'your answer, or',
    letters.length > 0 && `[${letters.join(' ')}] choose`,
    nextAction !== null && nextAction !== 'a guess' && `[enter] ${nextAction === 'an attempt' ? 'run it' : nextAction}`,
  ];
  return `${[...parts.filter(Boolean), '[p] previous', '[q] quit'].join('  ')} > `;
}

function parseAction(text: string, lesson: Lesson, state: LessonState): LessonAction | null {
  if (text === 'p' || text === 'previous' || text === 'back') return { kind: 'back' };
  if (text !== '' && openTypedQuestion(lesson, state) !== null) return { kind: 'choose', text };
  if (text === '0') return { kind: 'again' };
  if (/^\d{1,3}$/.test(text)) return { kind: 'goTo', stop: Number(text) - 1 };
  const [, letter, wanted] = /^([a-z])(?:[ =]+(.+))?$/.exec(text) ?? [];
  const setting = currentExercise(lesson, state)?.settings.find((each) => each.letter.toLowerCase() === letter);
  const value = setting?.values.find((each) => formatSettingValue(each).toLowerCase() === wanted);
  if (setting !== undefined && value !== undefined) return { kind: 'set', key: setting.key, value };
  if (letter !== undefined && wanted === undefined) return actionForLetter(lesson, state, letter);
  // Any other text counts as a free-form answer.
  return text === '' || !state.isOver ? { kind: 'next' } : null;
}

/** Reads from the terminal; null without one. */
export function openLineReader({ out }: Pick<Shell, 'out'>): (LineReader & { close(): void }) | null {
  if (process.stdin.isTTY !== true || !out.isTerminal) return null;
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  return {
    ask: (prompt) =>
      new Promise((resolve) => {
        const onClose = () => resolve(null);
        lines.once('close', onClose);
        lines.question(prompt, (answer) => {
          lines.off('close', onClose);
          resolve(answer);
        });
      }),
    close: () => lines.close(),
  };
}

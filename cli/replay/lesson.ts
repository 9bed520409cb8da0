/** A lesson in a plain terminal: stops with notes and questions, and the events between them. */
import { createInterface } from 'node:readline';
import { formatDuration, type Plan, type Simulation } from '../../sim/index.ts';
import { Highlights } from '../../sim/recording/highlights.ts';
import {
  LESSON_START,
  type Lesson,
  type LessonAction,
  type LessonPanel,
  type LessonState,
  lessonPanel,
  lessonReducer,
} from '../../sim/recording/lesson.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { capitalized, counted } from '../../sim/report/format.ts';
import { readableState, textContextOf } from '../../sim/steps/words.ts';
import { visible, visibleIn, visibleText } from '../../sim/visible.ts';
import type { Shell } from '../shell/shell.ts';
import { flowWithin } from '../text/flow.ts';
import { hanging, type Layout, paragraph } from '../text/layout.ts';

export interface Keys {
  /** Shows the prompt and waits for a line; null at the end of the input. */
  ask(prompt: string): Promise<string | null>;
}

export interface LessonPage extends Layout {
  readonly write: (text: string) => void;
}

/** @returns the replay at the point where the lesson ended: at its end, a divergence, or a quit. */
export async function playLesson(
  lesson: Lesson,
  recording: Recording,
  plan: Plan,
  keys: Keys,
  page: LessonPage,
): Promise<Replay> {
  let run = new LessonRun(recording, plan);
  let state = LESSON_START;
  page.write(`${page.palette.heading(visibleText(capitalized(lesson.title)))}\n`);
  for (let action: LessonAction = { kind: 'next' }; ; ) {
    const next = lessonReducer(lesson, state, action);
    if (next === state && action.kind === 'next') break;
    if (next.stop < state.stop) run = new LessonRun(recording, plan);
    if (next.stop !== state.stop || action.kind === 'goTo') {
      if (!run.playTo(next.stop)) return run.replay;
      page.write(run.lines(page).join('\n'));
      page.write(`${panelLines(lessonPanel(lesson, next), page).join('\n')}\n`);
      page.write(lookLines(lesson, next, run.replay.simulation, page).join('\n'));
    } else if (next.phase === 'asks') {
      page.write(questionLines(lessonPanel(lesson, next), page).join('\n'));
    }
    state = next;
    const answer = await keys.ask(prompt(lessonPanel(lesson, state), page));
    const chosen = actionOf(answer, state);
    if (chosen === null) return run.replay;
    action = chosen;
  }
  run.toTheEnd();
  page.write(run.lines(page).join('\n'));
  page.write(page.palette.heading('The end of the lesson.\n'));
  return run.replay;
}

/** Plays the run from stop to stop. */
class LessonRun {
  readonly replay: Replay;
  private readonly highlights = new Highlights();
  private stop = -1;

  constructor(recording: Recording, plan: Plan) {
    this.replay = new Replay(recording, plan, this.highlights);
    // The first starts and checks are no news.
    this.highlights.take();
  }

  /** False if the run diverges from the recording before this stop. */
  playTo(stop: number): boolean {
    for (; this.stop < stop; this.stop++) this.replay.play(Number.POSITIVE_INFINITY, true);
    return this.replay.divergence === null;
  }

  toTheEnd(): void {
    while (!this.replay.finished) this.replay.play();
  }

  lines({ palette, width }: LessonPage): readonly string[] {
    const { shown, more } = visibleIn(this.highlights.take());
    const lines = shown.flatMap(({ us, text, bad }) =>
      hanging(`${formatDuration(us)}  `, text, 4, width).map(bad ? palette.bad : palette.dim),
    );
    const rest = Object.entries(more).filter(([, count]) => count > 0);
    const words = rest.map(([kind, count]) => counted(count, `more ${MORE[kind as keyof typeof MORE]}`));
    const last = rest.length === 0 ? [] : [palette.dim(`    and ${words.join(', ')}`)];
    return lines.length === 0 ? [] : ['', ...lines, ...last, ''];
  }
}

const MORE = {
  fault: 'fault',
  property: 'property change',
  operation: 'failed operation',
  note: 'note',
} as const;

function panelLines(given: LessonPanel | null, { palette, width }: LessonPage): readonly string[] {
  if (given === null) return [];
  const panel = visibleIn(given);
  return [
    '',
    palette.heading(panel.heading),
    palette.dim(panel.place),
    ...panel.paragraphs.flatMap((text) => ['', ...paragraph(text, 2, width)]),
  ];
}

function questionLines(panel: LessonPanel | null, { palette, width }: LessonPage): readonly string[] {
  if (panel?.question === null || panel === null) return [];
  const choices = panel.choices.map(({ letter, peer }) => `${letter} ${visible(peer)}`).join(', ');
  const lines = [visibleText(panel.question), ...(choices === '' ? [] : [choices])];
  return ['', ...lines.flatMap((line) => paragraph(line, 2, width)).map(palette.warning), ''];
}

const STATE_CHARACTERS = 600;

/** The state of the process that the stop looks at. */
function lookLines(
  { stops }: Lesson,
  { stop }: LessonState,
  simulation: Simulation,
  { palette, width }: LessonPage,
): readonly string[] {
  const name = stops[stop]?.look ?? null;
  const process = name === null ? undefined : simulation.world.named(name);
  if (process === undefined) return [''];
  const shown = flowWithin(readableState(process.state, textContextOf(simulation)), STATE_CHARACTERS);
  const status = process.status === 'up' ? '' : ` (${process.status})`;
  return ['', ...hanging(`${visible(process.name)}${status}: `, shown, 2, width).map(palette.dim), ''];
}

function prompt(panel: LessonPanel | null, { palette }: LessonPage): string {
  return palette.dim(`[enter] ${panel?.hint ?? 'begin'}  [b] back  [q] quit > `);
}

/** Null to quit. */
function actionOf(answer: string | null, { stop }: LessonState): LessonAction | null {
  const word = answer?.trim().toLowerCase() ?? 'q';
  if (word === 'q' || word === 'quit') return null;
  if (word === 'b' || word === 'back') return { kind: 'back' };
  // A number goes to that stop. Any other text is an answer to the question.
  return /^\d{1,3}$/.test(word) && Number(word) !== stop + 1
    ? { kind: 'goTo', stop: Number(word) - 1 }
    : { kind: 'next' };
}

/** Reads from the terminal. Without one, the lesson plays without waiting. */
export function keysOf({ out }: Pick<Shell, 'out'>): Keys & { close(): void } {
  if (process.stdin.isTTY !== true || !out.isTerminal) return { ask: async () => '', close: () => {} };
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

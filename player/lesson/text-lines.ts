/** Formats a question and an exercise as lines of text, for the dashboard and for line mode. */
import { counted, formatNumber } from '../../sim/base/format.ts';
import { DIFF_SIGNS, parseDiff } from '../../sim/recording/lesson/code-diff.ts';
import type { CodeFigure } from '../../sim/recording/lesson/figures.ts';
import { feedbackText, type QuestionView } from '../../sim/recording/lesson/question.ts';
import { describeFormat } from '../../sim/recording/lesson/typed-answer.ts';
import { type AttemptView, type ExercisePanel, formatSettingValue, type SettingView } from './exercise.ts';

export interface LessonLine {
  readonly text: string;
  readonly tone: 'plain' | 'dim' | 'heading' | 'warning' | 'good' | 'bad';
  /** Printed before the text, such as the letter of a choice. */
  readonly prefix?: string;
  /** Printed in bold before the text, and wrapped with it. It has no markup. */
  readonly title?: string;
  /** Whether the text is shown as it is. Otherwise it may have markup. */
  readonly isCode?: boolean;
}

export const GAP: LessonLine = { text: '', tone: 'plain' };

export function questionLines({ text, choices, typed, isOpen }: QuestionView): readonly LessonLine[] {
  return [
    { text, tone: 'warning' },
    ...(typed?.given ?? []).map((text): LessonLine => ({ prefix: '> ', text, tone: 'plain' })),
    ...(typed && isOpen ? [{ text: describeFormat(typed), tone: 'dim' } as const] : []),
    ...choices.map(({ letter, text, mark }): LessonLine => {
      if (mark === null) return { prefix: `${letter}  `, text, tone: 'plain' };
      return mark === 'right'
        ? { prefix: `${letter}✓ `, text, tone: 'good' }
        : { prefix: `${letter}✗ `, text, tone: 'dim' };
    }),
  ];
}

export function feedbackLines({ feedback }: QuestionView): readonly LessonLine[] {
  return feedback === null ? [] : [{ text: feedbackText(feedback), tone: feedback.kind === 'right' ? 'good' : 'bad' }];
}

const DIFF_TONES = { added: 'good', removed: 'bad', context: 'plain', gap: 'dim' } as const;

export function codeLines(code: CodeFigure | null): readonly LessonLine[] {
  if (code === null) return [];
  const lines = parseDiff(code.diff).map(({ kind, text }) => ({
    // The indentation is part of the prefix, because wrapping trims a text.
    prefix: `${DIFF_SIGNS[kind]} ${' '.repeat(text.length - text.trimStart().length)}`,
    text: text.trimStart(),
    tone: DIFF_TONES[kind],
    isCode: true,
  }));
  return [GAP, { text: code.file, tone: 'dim', isCode: true }, ...lines];
}

export function taskLines({ task, seeds }: ExercisePanel, goal: readonly string[]): readonly LessonLine[] {
  return [
    { text: task, tone: 'plain' },
    { prefix: `Goal (${counted(seeds.length, 'seed')}): `, text: goal.join(' '), tone: 'warning' },
  ];
}

/** `A  config.stabilize   1s [5s] 10s` */
export function settingLines(settings: readonly SettingView[]): readonly LessonLine[] {
  const width = Math.max(...settings.map(({ label }) => label.length));
  return settings.map(({ letter, label, values, value }) => ({
    prefix: `${letter}  ${label.padEnd(width)}  `,
    text: values.map((each) => (each === value ? `[${formatSettingValue(each)}]` : formatSettingValue(each))).join(' '),
    tone: 'plain',
  }));
}

/** The last attempt, followed by the hint or the explanation of the solution. */
export function resultLines({ tries, hint, solved }: ExercisePanel): readonly LessonLine[] {
  const last = tries.at(-1);
  if (last === undefined) return [];
  const missed = last.runs.find(({ passed }) => !passed);
  const lines: readonly (LessonLine | null)[] = [
    { text: `Attempt ${tries.length}: ${attemptText(last)}`, tone: missed === undefined ? 'good' : 'bad' },
    missed === undefined ? null : { text: `With seed ${missed.seed}, ${missed.finding}`, tone: 'dim' },
    hint === null ? null : { text: `Hint: ${hint}`, tone: 'warning' },
    solved === null ? null : { text: `✓ Solved. ${solved}`, tone: 'good' },
  ];
  return lines.filter((line) => line !== null);
}

function attemptText({ passed, runs }: AttemptView): string {
  const [{ seed, messages }] = runs;
  const cost = `${formatNumber(messages)} message${messages === 1 ? '' : 's'} with seed ${seed}`;
  return `the goal is reached in ${passed} of ${counted(runs.length, 'run')}; ${cost}.`;
}

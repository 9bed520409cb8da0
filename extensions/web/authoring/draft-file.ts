/** Converts a recording to a draft, and back. It uses the validation and writer of recordings. */

import { validateAnswers } from '../../../player/lesson/instance.ts';
import { validateFigures } from '../../../player/lesson/validate-figures.ts';
import { collectCues } from '../../../player/recording/cues.ts';
import { readCues } from '../../../player/recording/parts.ts';
import type { Bookmark } from '../../../player/timeline/bookmarks.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import type { Plan } from '../../../sim/index.ts';
import { choiceText, listChoices } from '../../../sim/recording/lesson/question.ts';
import { type ChoiceRule, zChoices } from '../../../sim/recording/lesson/schema.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { type BookmarkText, recordRun, UnknownProcess } from '../../../sim/recording/recorder.ts';
import { type Choices, lacksQuestion, type Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import type { Draft, DraftStop } from './draft.ts';
import { type AnswerError, parseDraftAnswer, toDraftAnswer } from './draft-answer.ts';
import {
  type FigureError,
  type FigureField,
  findFigureErrors,
  NO_FIGURES,
  toDraftFigures,
  toStepFigures,
} from './draft-figures.ts';

export interface DraftError {
  /** The id of the stop. */
  readonly stop: number;
  readonly rule: DraftRule;
  /** The index of the choice; null if it is not about one. */
  readonly choice: number | null;
  /** Only for the rule `figure`. */
  readonly figure?: FigureError;
  /** Only for the rule `answer`. */
  readonly answer?: AnswerError;
}

/**
 * A UI has its own message for each rule, because the schema's messages name keys of the file,
 * which the author never sees.
 */
export type DraftRule = ChoiceRule | 'count' | 'title' | 'question' | 'process' | 'figure' | 'answer';

/** @param engine the version of this program, which will record it. */
export function parseDraft(recording: Recording, plan: Plan, engine: string): Draft {
  const { scenario, seed, overrides, ended, lesson = {} } = recording;
  const { injections, bookmarks } = readCues(recording, plan);
  const origin = { engine, scenario, seed, overrides };
  return { origin, changes: injections, ended, details: lesson, stops: bookmarks.map(toDraftStop) };
}

function toDraftStop({ event, injections, timeUs, text }: Bookmark, index: number): DraftStop {
  const { title, note = '', ask, choices = null, look = null, panel = null, hide = [] } = text;
  const figures = toDraftFigures(text);
  return {
    id: index + 1,
    place: { event, injections, timeUs, look },
    title,
    note: note.trim(),
    ask: ask ?? '',
    choices: listChoices(choices).map((choice) => ({
      text: choiceText(choice),
      isPeer: choice.peer !== undefined,
      right: choice.right === true,
      because: choice.because ?? '',
    })),
    ...(text.answer && { answer: toDraftAnswer(text.answer) }),
    isShort: choices !== null && 'peers' in choices,
    panel,
    hide,
    ...(figures.kinds.length > 0 && { figures }),
  };
}

function toBookmarkText(stop: DraftStop): BookmarkText {
  const { title, note, ask, place, panel, hide, figures = NO_FIGURES } = stop;
  const texts = { title: title.trim(), note: note.trim(), ask: ask.trim() || null, choices: toChoices(stop) };
  const answer = stop.answer && parseDraftAnswer(stop.answer);
  return {
    ...texts,
    ...(answer && 'kind' in answer && { answer }),
    look: place.look,
    panel,
    ...(hide.length > 0 && { hide }),
    ...toStepFigures(figures),
  };
}

function toChoices({ choices, isShort }: DraftStop): Choices | null {
  const all = choices.map((choice) => ({ ...choice, text: choice.text.trim(), because: choice.because.trim() }));
  if (all.length === 0) return null;
  if (isShort && all.every(({ isPeer, because }) => isPeer && because === ''))
    return { peers: all.map(({ text }) => text), right: all.find(({ right }) => right)?.text ?? '' };
  return all.map(({ text, isPeer, right, because }) => ({
    ...(text !== '' && (isPeer ? { peer: text } : { text })),
    ...(right && { right }),
    ...(because !== '' && { because }),
  }));
}

/** The errors that can be found without a run. */
export function validateStop(stop: DraftStop): readonly DraftError[] {
  const { title, ask = null, choices = null, answer } = toBookmarkText(stop);
  const typed = stop.answer && parseDraftAnswer(stop.answer);
  const at = (rule: DraftRule, choice: unknown = null): DraftError => ({
    stop: stop.id,
    rule,
    choice: typeof choice === 'number' ? choice : null,
  });
  const issues = choices === null ? [] : (zChoices.safeParse(choices).error?.issues ?? []);
  return [
    ...(title === '' ? [at('title')] : []),
    ...(lacksQuestion({ ask, choices, answer }) ? [at('question')] : []),
    ...(typed && 'field' in typed ? [{ ...at('answer'), answer: typed }] : []),
    // An issue without a rule is about the number of choices.
    ...issues.map((issue) => at((issue.code === 'custom' && issue.params?.rule) || 'count', issue.path[0])),
    ...findFigureErrors(stop.figures ?? NO_FIGURES).map((figure) => ({ ...at('figure'), figure })),
  ];
}

/** Plays the draft's run and records it. @returns the text of the file, or what is wrong. */
export function serializeDraft(draft: Draft, plan: Plan): string | readonly DraftError[] {
  const errors = draft.stops.flatMap(validateStop);
  if (errors.length > 0) return errors;
  const texts = draft.stops.map(toBookmarkText);
  try {
    const recording = recordDraft(draft, texts, plan);
    const problems = checkRuns(recording, draft, plan);
    if (problems.length > 0) return problems;
    const text = recordingText(recording);
    // Throws if a reader could not open it.
    readRecording(new TextEncoder().encode(text), draft.origin.scenario.file);
    return text;
  } catch (error) {
    if (!(error instanceof UnknownProcess)) throw error;
    const { id, choices } = draft.stops[texts.indexOf(error.bookmark)];
    const choice = choices.findIndex(({ text, isPeer }) => isPeer && text.trim() === error.process);
    return [{ stop: id, rule: 'process', choice: choice < 0 ? null : choice }];
  }
}

/** A browser cannot read the source file of changed code, so that is not checked. */
function checkRuns(recording: Recording, { stops }: Draft, plan: Plan): readonly DraftError[] {
  const problem = validateAnswers(recording, plan.system) ?? validateFigures(recording, plan, () => undefined);
  if (problem === null) return [];
  const [, moment, key, field] = problem.path;
  const index = recording.moments.slice(0, Number(moment)).filter(({ kind }) => kind === 'bookmark').length;
  if (key === 'answer')
    return [
      { stop: stops[index].id, rule: 'answer', choice: null, answer: { field: 'scenario', message: problem.what } },
    ];
  const figure = { field: field as FigureField, message: problem.what };
  return [{ stop: stops[index].id, rule: 'figure', choice: null, figure }];
}

function recordDraft({ origin, changes, ended, details, stops }: Draft, texts: readonly BookmarkText[], plan: Plan) {
  const bookmarks = stops.map(
    ({ place, title }, index): Bookmark => ({ kind: 'bookmark', ...place, label: title, text: texts[index] }),
  );
  const cues = collectCues({ ...TRUNK, injections: changes }, bookmarks, { event: Infinity, injections: Infinity });
  // An end before the last cue is passed already, and changes nothing.
  const recording = recordRun(plan, origin, cues, ended ?? { event: 0, us: 0 }, ended?.how ?? 'stopped');
  const lesson = { ...details, title: details.title?.trim() || undefined };
  return Object.values(lesson).some((value) => value !== undefined) ? { ...recording, lesson } : recording;
}

/**
 * Changes the overrides of each scenario in a stored file. The texts of the scenarios stay, because a
 * lesson's id and the grading depend on them.
 */
import { fillIn, type TypedAnswer } from '../recording/lesson/typed-answer.ts';
import type { RecordedBranch, RecordedEntry, Recording, RecordingOrigin } from '../recording/recording.ts';
import { parseRawScenario } from '../scenario/load.ts';
import { pathOf } from '../scenario/play.ts';
import { asRawMap, type RawMap } from '../scenario/syntax/raw.ts';

/** A recording, or the origin alone, as a link has it. */
export type StoredRuns = RecordingOrigin & Partial<Pick<Recording, 'lesson' | 'lecture' | 'moments'>>;

type Change = (scenario: string, overrides: readonly string[]) => readonly string[];

export function mapOverrides<T extends StoredRuns>(stored: T, change: Change): T {
  const { scenario, overrides, lesson, lecture, moments } = stored;
  const exercise = lesson?.exercise;
  const renewTask = <Task extends Pick<TypedAnswer, 'set'>>(task: Task, text: string): Task => {
    const set = change(text, task.set ?? []);
    return set.length === 0 ? task : { ...task, set };
  };
  const renewEntry = (entry: RecordedEntry): RecordedEntry => {
    if (entry.kind !== 'bookmark' || entry.answer === undefined) return entry;
    return { ...entry, answer: renewTask(entry.answer, exampleScenario(entry.answer)) };
  };
  const renewBranch = <B extends RecordedBranch>(each: B): B => ({ ...each, moments: each.moments.map(renewEntry) });
  return {
    ...stored,
    overrides: change(scenario.text, overrides),
    ...(exercise && { lesson: { ...lesson, exercise: renewTask(exercise, exercise.scenario ?? scenario.text) } }),
    ...(moments && { moments: moments.map(renewEntry) }),
    ...(lecture && {
      lecture: { ...lecture, earlier: lecture.earlier.map(renewBranch), later: lecture.later.map(renewBranch) },
    }),
  };
}

/** Empty if the text or an override is invalid; the loader then says why. */
export function readScenario(text: string, overrides: readonly string[]): RawMap {
  const raw = parseRawScenario(text, { file: '', overrides });
  return asRawMap(raw.ok ? raw.scenario : null);
}

/** Adds an override of a key in `config`, behind the overrides that would remove it again. */
export function addSetting(overrides: readonly string[], setting: string): readonly string[] {
  const last = overrides.findLastIndex((each) => ['config', pathOf(setting)].includes(pathOf(each)));
  return overrides.toSpliced(last + 1, 0, setting);
}

/** The scenario of a typed question is valid YAML only with numbers in its placeholders. */
function exampleScenario({ scenario, draw }: TypedAnswer): string {
  return fillIn(scenario, Object.fromEntries(Object.keys(draw).map((name) => [name, '1'])));
}

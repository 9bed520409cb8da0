/**
 * Before 0.21.0, the timers of servers started together by default. This migration writes that
 * value into the overrides of each scenario in a stored file. The texts of the scenarios stay,
 * because a lesson's id and the grading depend on them.
 */

import type { System } from '../contract/system.ts';
import { fillIn, type TypedAnswer } from '../recording/lesson/typed-answer.ts';
import type { RecordedBranch, RecordedEntry, Recording, RecordingOrigin } from '../recording/recording.ts';
import { parseRawScenario } from '../scenario/load.ts';
import { pathOf } from '../scenario/play.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITH_RANDOM_PHASE = '0.21.0';

const TOGETHER = 'config.phase=together';
const SYSTEMS_WITH_SERVERS = ['news', 'supernode', 'superpeer'];

/** A recording, or the origin alone, as a link has it. */
type Stored = RecordingOrigin & Partial<Pick<Recording, 'lesson' | 'lecture' | 'moments'>>;

/** @param systems the user's modification of a system has its own name, so only these tell its base. */
export function withFormerPhase<T extends Stored>(stored: T, systems?: ReadonlyMap<string, System>): T {
  const { engine, scenario, overrides, lesson, lecture, moments } = stored;
  if (engine === '' || !isEarlier(engine, FIRST_WITH_RANDOM_PHASE)) return stored;
  const name = String(readScenario(scenario.text, overrides).system);
  const system = systems?.get(name) ?? systems?.get(name.toLowerCase());
  if (!SYSTEMS_WITH_SERVERS.includes(system?.modification?.base ?? name.toLowerCase())) return stored;

  const exercise = lesson?.exercise;
  const renewBranch = <B extends RecordedBranch>(each: B): B => ({ ...each, moments: each.moments.map(renewEntry) });
  return {
    ...stored,
    overrides: addPhase(scenario.text, overrides),
    ...(exercise && { lesson: { ...lesson, exercise: withPhase(exercise, exercise.scenario ?? scenario.text) } }),
    ...(moments && { moments: moments.map(renewEntry) }),
    ...(lecture && {
      lecture: { ...lecture, earlier: lecture.earlier.map(renewBranch), later: lecture.later.map(renewBranch) },
    }),
  };
}

/** Whether this override of a stored run is the migration's, and so no student's edit. */
export function isFormerPhase(override: string, { engine, scenario }: RecordingOrigin): boolean {
  return override === TOGETHER && isEarlier(engine, FIRST_WITH_RANDOM_PHASE) && !setsPhase(scenario.text, []);
}

function renewEntry(entry: RecordedEntry): RecordedEntry {
  if (entry.kind !== 'bookmark' || entry.answer === undefined) return entry;
  return { ...entry, answer: withPhase(entry.answer, exampleScenario(entry.answer)) };
}

/** The scenario of a typed question is valid YAML only with numbers in its placeholders. */
function exampleScenario({ scenario, draw }: TypedAnswer): string {
  return fillIn(scenario, Object.fromEntries(Object.keys(draw).map((name) => [name, '1'])));
}

function withPhase<T extends Pick<TypedAnswer, 'set'>>(task: T, text: string): T {
  const set = addPhase(text, task.set ?? []);
  return set.length === 0 ? task : { ...task, set };
}

function addPhase(text: string, overrides: readonly string[]): readonly string[] {
  if (setsPhase(text, overrides)) return overrides;
  // These overrides would remove the setting again.
  const last = overrides.findLastIndex((each) => ['config', 'config.phase'].includes(pathOf(each)));
  return overrides.toSpliced(last + 1, 0, TOGETHER);
}

function setsPhase(text: string, overrides: readonly string[]): boolean {
  return readScenario(text, overrides).config?.phase != null;
}

/** Empty if the text or an override is invalid; the loader then says why. */
function readScenario(text: string, overrides: readonly string[]): { system?: unknown; config?: { phase?: unknown } } {
  const raw = parseRawScenario(text, { file: '', overrides });
  return Object(raw.ok && raw.scenario);
}

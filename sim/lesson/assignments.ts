/** The teacher's lessons and scenarios, and which of them a submission belongs to. */
import { parse } from 'yaml';
import { memoize } from '../base/collections.ts';
import type { Recording, RecordingOrigin } from '../recording/recording.ts';
import { createLesson } from './lesson.ts';
import { hasTasks } from './submission.ts';

export interface Assignments {
  /**
   * Whether the teacher chose them with `--against`. Otherwise they are those that ship with
   * Peerscope.
   */
  readonly areNamed: boolean;
  readonly lessons: readonly Recording[];
  readonly scenarios: readonly AssignedScenario[];
}

/** With `moments` if it is a recording, such as a lesson without questions. */
export type AssignedScenario = Omit<RecordingOrigin, 'engine'> & Partial<Pick<Recording, 'moments' | 'lesson'>>;

/** @param files the teacher's scenarios and recordings. */
export function createAssignments(files: readonly (AssignedScenario | Recording)[], areNamed: boolean): Assignments {
  // Submissions may be in the teacher's folder, and must not count as assignments.
  const own = files.filter((each) => !('sheet' in each));
  const isLesson = (each: AssignedScenario | Recording): each is Recording => 'engine' in each && hasTasks(each);
  // For the same reason, a plain recording in the teacher's folder counts only if it is alone.
  const isPlain = ({ moments, lesson }: AssignedScenario) => moments !== undefined && lesson === undefined;
  const others = own.filter((each) => !isLesson(each) && !(areNamed && own.length > 1 && isPlain(each)));
  // The first match wins, and a recording may have the text of a scenario.
  const scenarios = [...others.filter(({ moments }) => !moments), ...others.filter(({ moments }) => moments)];
  return { areNamed, lessons: own.filter(isLesson), scenarios };
}

/** Does not load the scenario, because its system may be unknown here. */
export function titleOf({ scenario, lesson }: AssignedScenario): string {
  return lesson?.title ?? String(parseTitle(scenario.text) ?? scenario.file.replace(/.*[\\/]/s, ''));
}

function parseTitle(text: string): unknown {
  try {
    return parse(/^title:.*/m.exec(text)?.[0] ?? '').title;
  } catch {
    return null;
  }
}

/** The submitted lesson itself, or else the assigned lesson that it was derived from. */
export function findAssignedLesson(submission: Recording, { lessons }: Assignments): Recording | undefined {
  const stopsOf = (each: Recording) => JSON.stringify(lessonOf(each).stops.map(({ title }) => title));
  return findMatch(submission, lessons, [(each) => lessonOf(each).id, stopsOf, titleOf]);
}

/** Each submission of a class is compared with each lesson. */
const lessonOf = memoize((recording: Recording) => createLesson(recording, ''));

export function findAssignedScenario(submission: Recording, { scenarios }: Assignments): AssignedScenario | undefined {
  const startOf = ({ scenario, moments }: AssignedScenario) => `${moments?.[0]?.fingerprint}\n${scenario.text}`;
  return findMatch<AssignedScenario>(submission, scenarios, [startOf, ({ scenario }) => scenario.text, titleOf]);
}

function findMatch<T>(one: T, all: readonly T[], traits: readonly ((each: T) => string)[]): T | undefined {
  for (const trait of traits) {
    const wanted = trait(one);
    const found = all.find((each) => trait(each) === wanted);
    if (found !== undefined) return found;
  }
  return undefined;
}

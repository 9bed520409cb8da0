/** The teacher's lessons and scenarios, and which of them a submission belongs to. */
import { parse } from 'yaml';
import type { Recording, RecordingOrigin } from '../recording/recording.ts';
import { createLesson } from './lesson.ts';

export interface Assignments {
  /**
   * Whether the teacher chose them with `--against`. Otherwise they are those that ship with
   * Peerscope.
   */
  readonly areNamed: boolean;
  readonly lessons: readonly Recording[];
  readonly scenarios: readonly AssignedScenario[];
}

export type AssignedScenario = Omit<RecordingOrigin, 'engine'>;

/** Does not load the scenario, because its system may be unknown here. */
export function titleOf({ scenario, lesson }: AssignedScenario & Partial<Recording>): string {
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
  const stopsOf = (each: Recording) => JSON.stringify(createLesson(each, '').stops.map(({ title }) => title));
  return findMatch(submission, lessons, [(each) => createLesson(each, '').id, stopsOf, titleOf]);
}

export function findAssignedScenario(submission: Recording, { scenarios }: Assignments): AssignedScenario | undefined {
  return findMatch<AssignedScenario>(submission, scenarios, [({ scenario }) => scenario.text, titleOf]);
}

function findMatch<T>(one: T, all: readonly T[], traits: readonly ((each: T) => string)[]): T | undefined {
  for (const trait of traits) {
    const wanted = trait(one);
    const found = all.find((each) => trait(each) === wanted);
    if (found !== undefined) return found;
  }
  return undefined;
}

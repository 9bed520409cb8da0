/** A lesson about several runs has one part for each. This file says where a part stands, and where it leads. */

import type { Lesson, LessonPart, LessonState } from './lesson.ts';
import { findNextPart, listEarlierParts, partNumber } from './part-order.ts';

/** As in "part 3 of 5". Null for a lesson without other parts. */
export function locatePart(lesson: Lesson): { readonly n: number; readonly all: number } | null {
  const { length } = lesson.otherParts;
  return length === 0 ? null : { n: listEarlierParts(lesson).length + 1, all: length + 1 };
}

/** Another lesson, or another part of this one. */
export interface Destination {
  /** The name of its file; null for a part of a submission. */
  readonly name: string | null;
  /** Null for another lesson, and for a part that is not at hand. */
  readonly part: number | null;
}

const toDestination = ({ name, lesson }: LessonPart): Destination => ({ name, part: partNumber(lesson.details) });

/** Where the student leaves for. Unless that is an earlier part, it is what follows. */
export function findDestination(lesson: Lesson, { returnsTo }: LessonState): Destination | null {
  const part = returnsTo ?? findNextPart(lesson);
  if (part !== null) return toDestination(part);
  return lesson.details.next === undefined ? null : { name: lesson.details.next.name, part: null };
}

/** Where a student who has finished this part goes on: the first later part that is open, or else the last. */
export function findPartToResume(lesson: Lesson, state: LessonState): Destination | null {
  const later = lesson.otherParts.slice(listEarlierParts(lesson).length);
  const part = later.find(({ work }) => !work.isDone) ?? later.at(-1);
  return state.work.isDone && part !== undefined ? toDestination(part) : null;
}

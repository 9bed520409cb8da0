/** The order of the parts of a lesson. */

import type { LessonDetails } from '../../sim/recording/lesson/course.ts';

interface Part {
  readonly lesson: { readonly details: LessonDetails };
}

/** One part, with the others in order. */
interface Among<Other extends Part> {
  readonly details: LessonDetails;
  readonly otherParts: readonly Other[];
}

export const partNumber = ({ part = 1 }: LessonDetails): number => part;

export const listEarlierParts = <Other extends Part>({ details, otherParts }: Among<Other>): readonly Other[] =>
  otherParts.filter((part) => partNumber(part.lesson.details) < partNumber(details));

export const findPreviousPart = <Other extends Part>(lesson: Among<Other>): Other | null =>
  listEarlierParts(lesson).at(-1) ?? null;

export const findFirstPart = <Other extends Part>(lesson: Among<Other>): Other | null =>
  listEarlierParts(lesson).at(0) ?? null;

export const findNextPart = <Other extends Part>(lesson: Among<Other>): Other | null =>
  lesson.otherParts.at(listEarlierParts(lesson).length) ?? null;

/**
 * What a lesson's file has besides its steps: its position in a course, and its exercise. All of it
 * is serializable.
 */
import type { TimeText } from './figures.ts';

/** The key `lesson` of a recording. */
export interface LessonDetails {
  /** Default: the title of the scenario. */
  readonly title?: string | undefined;
  /** What it teaches, in the terms of the field. Its card on the site shows it. */
  readonly topic?: string | undefined;
  /** Its position in a course, from 1. The parts of a lesson have the same number. */
  readonly number?: number | undefined;
  /** A recording has one run. So a lesson about several runs has parts, each in its own file. */
  readonly part?: number | undefined;
  readonly minutes?: number | undefined;
  /** The run plays up to the first step when the lesson opens. */
  readonly autoplay?: boolean | undefined;
  readonly next?: NextLesson | undefined;
  readonly exercise?: Exercise | undefined;
}

export interface NextLesson {
  /** The name of a file without `.recording`: in the same folder, or in one of this name beside it. */
  readonly name: string;
  readonly title: string;
}

export interface Exercise {
  readonly task: string;
  /** What the student may change. */
  readonly change: readonly ExerciseSetting[];
  /** How many of these may differ from their given values. Default: all. */
  readonly atMost?: number | undefined;
  /** The goal must hold with each of them, so that luck does not solve the exercise. */
  readonly seeds: readonly number[];
  readonly hint?: string | undefined;
  /** What the student can learn from the solution. */
  readonly solved?: string | undefined;
  /**
   * The text of a scenario for the lesson's system. Its `expect` is the goal. Default: that of the
   * lesson.
   */
  readonly scenario?: string | undefined;
  /** The time that its picture shows. Default: the first failure, or else the end. */
  readonly at?: TimeText | undefined;
  /** Overrides of its scenario, as for `--set`. The student's values come after them. */
  readonly set?: readonly string[] | undefined;
}

export type SettingValue = string | number | boolean;

export interface ExerciseSetting {
  /** A path in the scenario, as for `--set`. */
  readonly key: string;
  /** Default: the key. */
  readonly label?: string | undefined;
  readonly values: readonly SettingValue[];
  /** The value at the start. Default: the first one. */
  readonly given?: SettingValue | undefined;
}

/**
 * Sorts lessons for a list.
 * @returns the lessons with a number, in order, each as a list of its parts; and the others.
 */
export function arrangeCourse<T extends { readonly details: LessonDetails }>(
  lessons: readonly T[],
): { course: T[][]; extras: T[] } {
  const numbers = [...new Set(lessons.flatMap(({ details }) => details.number ?? []))].sort((a, b) => a - b);
  const byPart = (a: T, b: T) => (a.details.part ?? 1) - (b.details.part ?? 1);
  return {
    course: numbers.map((number) => lessons.filter(({ details }) => details.number === number).sort(byPart)),
    extras: lessons.filter(({ details }) => details.number === undefined),
  };
}

/**
 * All parts of the lesson that `own` belongs to, in order: `next` joins them, and they have the same
 * number. A lesson in one file is its only part.
 */
export function listLessonParts<T extends { readonly name: string; readonly details: LessonDetails }>(
  own: T,
  neighbours: readonly T[],
): readonly T[] {
  const leadsTo = ({ details }: T, later: T) =>
    details.next?.name === later.name &&
    details.number === later.details.number &&
    (details.part ?? Infinity) < (later.details.part ?? 0);
  const before = (part: T): readonly T[] => {
    const found = neighbours.find((each) => leadsTo(each, part));
    return found === undefined ? [] : [...before(found), found];
  };
  const after = (part: T): readonly T[] => {
    const found = neighbours.find((each) => leadsTo(part, each));
    return found === undefined ? [] : [found, ...after(found)];
  };
  return [...before(own), own, ...after(own)];
}

/**
 * Shortens a counterexample in which steps repeat. Only counters and times are lost: one of many similar
 * steps may be the one that stores a duplicate. A faulty step, a fault and a lost packet always keep their lines.
 */

import { sumOf } from '../../base/collections.ts';
import { counted } from '../../base/format.ts';
import { formatDuration } from '../../base/time.ts';
import { MAX_ALIKE, MAX_TRACE_STEPS } from './sizes.ts';

export interface TraceLine {
  readonly us: number;
  readonly event: number;
  readonly text: string;
  /** How often this happened in a row. */
  readonly times: number;
  readonly details: readonly string[];
  readonly faulty: boolean;
}

export interface UnfoldedLine extends TraceLine {
  /** Whether it is a fault or a lost packet, or an aimed fault fires in it. */
  readonly hasFault: boolean;
  /** Whether a timer has led to it. */
  readonly isTimed?: boolean;
}

/** So many similar steps keep their lines, since their summary would be no shorter. */
const MAX_SIMILAR = 2;

export function foldLines(lines: readonly UnfoldedLine[]): readonly TraceLine[] {
  const joined = groupSimilarLines(lines).flatMap(joinLines);
  const folded = foldHeartbeats(
    joined.map((line) => (line.times > 1 || line.faulty ? { ...line, isTimed: false } : line)),
  );
  return omitRepetitions(folded).map(({ hasFault: _, isTimed: _isTimed, ...line }) => line);
}

type Line = Pick<UnfoldedLine, 'text' | 'details' | 'isTimed'>;

/**
 * Heartbeats and retries are steps that a timer repeats, and that differ only in numbers that grow,
 * such as counters and times. Of each series, this keeps the last, and the first, which counts the others.
 */
export function foldHeartbeats<Step extends Line>(steps: readonly Step[]): readonly Step[] {
  const timed = steps.filter(({ isTimed }) => isTimed);
  const alike = Map.groupBy(timed, (step) => `${subjectOf(step)}${contentOf(step).replace(/\d+/g, '#')}`);
  const series = [...alike.values()].filter((each) => each.length > MAX_ALIKE && onlyGrows(each));
  const omitted = new Set(series.flatMap((each) => each.slice(1, -1)));
  const counts = new Map(series.map((each) => [each[0], each.length - 2]));
  return steps.flatMap((step) => (omitted.has(step) ? [] : withOmission(step, counts.get(step) ?? 0)));
}

/** `a → b` or `timer of a`. Names may have digits, so only the rest is compared without its numbers. */
const subjectOf = ({ text }: Line) => text.split(': ')[0];

/** Only some steps of a series show their lines of code. */
function contentOf(step: Line): string {
  const changes = step.details.filter((detail) => !detail.startsWith('code: '));
  return [step.text.slice(subjectOf(step).length), ...changes].join('\n');
}

function onlyGrows(series: readonly Line[]): boolean {
  const rows = series.map((step) => listNumbers(contentOf(step)));
  const [first, ...later] = rows;
  return first.every(
    (number, at) =>
      later.every((row) => row[at] === number) || later.every((row, before) => row[at] > rows[before][at]),
  );
}

const listNumbers = (text: string) => (text.match(/\d+/g) ?? []).map(Number);

function withOmission<Step extends Line>(step: Step, count: number): Step {
  return count === 0
    ? step
    : { ...step, details: [...step.details, `(${counted(count, 'later repetition')} not shown)`] };
}

const standsAlone = ({ faulty, hasFault }: UnfoldedLine) => faulty || hasFault;

/** Lines in a row with the same text, whose details differ at most in their numbers, such as a counter. */
function groupSimilarLines(lines: readonly UnfoldedLine[]): readonly (readonly UnfoldedLine[])[] {
  const shapeOf = (line: UnfoldedLine) =>
    standsAlone(line) ? line : `${line.text}\n${line.details.join('\n').replace(/\d+/g, '#')}`;
  const groups: UnfoldedLine[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last !== undefined && shapeOf(last[0]) === shapeOf(line)) last.push(line);
    else groups.push([line]);
  }
  return groups;
}

function joinLines(similar: readonly UnfoldedLine[]): readonly UnfoldedLine[] {
  const [first] = similar;
  const details = first.details.flatMap((_, index) => joinDetail(similar, index));
  const areEqual = details.every((detail, index) => detail === first.details[index]);
  return areEqual || similar.length > MAX_SIMILAR ? [{ ...first, times: similar.length, details }] : similar;
}

/** One detail of similar lines. Unless the first and the last tell all others, each is listed with its time. */
function joinDetail(similar: readonly UnfoldedLine[], index: number): readonly string[] {
  const texts = similar.map(({ details }) => details[index]);
  if (new Set(texts).size === 1) return [texts[0]];
  const numbers = texts.map(listNumbers);
  const increments = numbers.slice(1).map((row, before) => row.map((each, at) => each - numbers[before][at]).join());
  if (new Set(increments).size === 1) return [texts[0], `and so on in equal steps, to ${texts.at(-1)}`];
  return similar.map(({ us }, at) => `at ${formatDuration(us)}, ${texts[at]}`);
}

/** A long trace is mostly a periodic exchange. Of equal lines, it keeps the last, and the first, which counts the others. */
function omitRepetitions(lines: readonly UnfoldedLine[]): readonly UnfoldedLine[] {
  if (lines.length <= MAX_TRACE_STEPS) return lines;
  const keyOf = (line: UnfoldedLine) => (standsAlone(line) ? line : [line.text, ...line.details].join('\n'));
  const equal = Map.groupBy(lines, keyOf);
  return lines.flatMap((line) => {
    const [first, ...later] = equal.get(keyOf(line)) ?? [];
    const omitted = later.slice(0, -1);
    if (line !== first || omitted.length === 0) return omitted.includes(line) ? [] : line;
    const count = sumOf(omitted, ({ times }) => times);
    return withOmission(line, count);
  });
}

/**
 * Shortens a counterexample in which steps repeat. No detail is lost: one of many similar steps may be
 * the one that stores a duplicate. A faulty step, a fault and a lost packet always keep their lines.
 */

import { sumOf } from '../../base/collections.ts';
import { counted } from '../../base/format.ts';
import { formatDuration } from '../../base/time.ts';
import { MAX_TRACE_STEPS } from './sizes.ts';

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
}

/** So many similar steps keep their lines, since their summary would be no shorter. */
const MAX_SIMILAR = 2;

export function foldLines(lines: readonly UnfoldedLine[]): readonly TraceLine[] {
  return omitRepetitions(groupSimilarLines(lines).flatMap(joinLines)).map(({ hasFault: _, ...line }) => line);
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
  const numbers = texts.map((text) => (text.match(/\d+/g) ?? []).map(Number));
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
    return { ...line, details: [...line.details, `(${counted(count, 'later repetition')} not shown)`] };
  });
}

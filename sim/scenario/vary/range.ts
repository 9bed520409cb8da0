/** Ranges of quantities, whatever their unit: `{ from: 1s, to: 9s, step: 2s }`. */

import { describeValue, type Problems } from '../errors/problem.ts';
import { isRawMap, type RawMap } from '../syntax/raw.ts';
import type { Path } from '../syntax/tree.ts';

export interface Range {
  readonly low: number;
  readonly high: number;
  /** What follows the numbers: `ms`, `/s`, `%`, or nothing. */
  readonly unit: string;
  /** The next value; null for a range without a step. */
  readonly next: ((value: number) => number) | null;
}

export function isRange(written: unknown): boolean {
  return isRawMap(written) && 'from' in written && 'to' in written;
}

const QUANTITY = /^(\d+(?:\.\d+)?)(.*)$/;

/** Null if problems were added. */
export function parseRange({ from, to, step, times, ...others }: RawMap, at: Path, problems: Problems): Range | null {
  for (const key of Object.keys(others)) problems.name([...at, key], 'key', key, ['from', 'to', 'step', 'times']);
  const units = new Set<string>();
  const numberIn = (key: string, value: unknown) => {
    const [, digits, unit] = QUANTITY.exec(String(value)) ?? [];
    if (digits === undefined) problems.value([...at, key], describeValue(value), 'a number, with or without a unit');
    else units.add(unit);
    return Number(digits);
  };
  const [low, high] = [numberIn('from', from), numberIn('to', to)];
  const add = step === undefined ? null : numberIn('step', step);
  const factor = times === undefined ? null : Number(times);
  if (!problems.none) return null;
  const [unit] = units;
  if (units.size > 1) problems.value(at, null, 'the values of a range have the same unit');
  else if (low >= high) problems.value(at, null, 'a range goes up: `from` is less than `to`');
  else if (add === 0) problems.value([...at, 'step'], describeValue(step), 'a step greater than 0');
  else if (factor !== null && !(factor > 1 && low > 0))
    problems.value([...at, 'times'], describeValue(times), 'a factor greater than 1, and a range that begins above 0');
  else return { low, high, unit, next: nextBy(add, factor) };
  return null;
}

function nextBy(add: number | null, factor: number | null): Range['next'] {
  if (add === null && factor === null) return null;
  // Twelve digits remove what is left over from binary fractions.
  return (value) => Number((value * (factor ?? 1) + (add ?? 0)).toPrecision(12));
}

/**
 * One more than the maximum number of cells, so that a longer range is rejected and not truncated.
 */
const MAX_STEPS = 10_001;

/** The values of a range with a step; none without. */
export function expandRange({ low, high, unit, next }: Range): readonly unknown[] {
  const steps: unknown[] = [];
  if (next === null) return steps;
  for (let value = low; value <= high && steps.length < MAX_STEPS; value = next(value))
    steps.push(withUnit(value, unit));
  return steps;
}

/** @param quantile from 0 to 1. */
export function valueAt({ low, high, unit }: Range, quantile: number): unknown {
  const value = low + quantile * (high - low);
  const isWhole = unit === '' && Number.isInteger(low) && Number.isInteger(high);
  return withUnit(isWhole ? Math.round(value) : Number(value.toPrecision(3)), unit);
}

function withUnit(value: number, unit: string): unknown {
  return unit === '' ? value : `${value}${unit}`;
}

/**
 * The factors of a study or of a scenario, each with its levels:
 *
 *     vary:
 *       nodes: [64, 256]                                   # a setting of the scenario, and its values
 *       period: { config.stabilize: [1s, 5s] }             # the same, with a name of its own
 *       load: { workload.0.lookup.rate: { from: 1/s, to: 9/s, step: 2/s } }
 *       size: { nodes: { from: 64, to: 1024, times: 2 } }
 *       churn:                                             # a level may set several keys
 *         low: { churn.joins: 0.02/s, churn.crashes: 0.02/s }
 *         high: { churn.joins: 0.2/s, churn.crashes: 0.2/s }
 */

import { stringify } from 'yaml';
import { escapeLine } from '../../base/escape.ts';
import { describeValue, type Problems } from '../errors/problem.ts';
import { parseDuration, parsePercentage, parseRate, parseSize } from '../language/quantities.ts';
import { isRawMap, type RawMap } from '../syntax/raw.ts';
import { listInOrder, type Path } from '../syntax/tree.ts';
import { expandRange, isRange, parseRange, valueAt } from './range.ts';

/** One edit of the scenario, and where the file has its value. */
export interface Edit {
  readonly path: string;
  readonly value: unknown;
  readonly at: Path;
}

export interface Level {
  readonly label: string;
  /** The label as a number, for an axis; null for words. */
  readonly number: number | null;
  readonly edits: readonly Edit[];
}

export interface Factor {
  readonly name: string;
  /** In order. Empty for a range of which a design draws values. */
  readonly levels: readonly Level[];
  /** Of the numbers of such a range; otherwise empty. */
  readonly unit: string;
  /** The level at a quantile from 0 to 1. */
  readonly levelAt: (place: number) => Level;
}

/** Only a design other than the grid can draw values from a range without a step. */
interface Design {
  readonly kind: string;
}

/** Each level of each factor is combined with all others. */
export const GRID: Design = { kind: 'grid' };

/** The key under which a study lists its scenarios. They are a factor too. */
export const SCENARIO_FACTOR = 'scenario';

/** Null if problems were added. */
export function parseFactor(name: string, written: unknown, design: Design, problems: Problems): Factor | null {
  const at: Path = ['vary', name];
  if (Array.isArray(written) || isRange(written))
    return parsePathFactor(name, { path: name, value: written, at }, design, problems);
  if (!isRawMap(written) || Object.keys(written).length === 0) {
    problems.value(at, describeValue(written), EXPECTED);
    return null;
  }
  const entries = listInOrder(written, problems.root, at);
  const [[path, values]] = entries;
  if (entries.length === 1 && (Array.isArray(values) || isRange(values)))
    return parsePathFactor(name, { path, value: values, at: [...at, path] }, design, problems);
  const wrong = entries.find(([, edits]) => !isRawMap(edits));
  if (wrong !== undefined) {
    problems.value([...at, wrong[0]], describeValue(wrong[1]), EXPECTED);
    return null;
  }
  const numbers = parseNames(entries.map(([label]) => label));
  const levels = entries.map(([label, edits], index) => ({
    label: escapeLine(label),
    number: numbers?.[index] ?? null,
    edits: Object.entries(edits as object).map(([key, value]) => ({ path: key, value, at: [...at, label, key] })),
  }));
  return fromLevels(name, levels);
}

const EXPECTED =
  'a list of values, a range such as { from: 1s, to: 9s, step: 2s }, one setting with these, or named levels such as { low: { nodes: 8 }, high: { nodes: 99 } }';

function parsePathFactor(name: string, { path, value: values, at }: Edit, design: Design, problems: Problems) {
  const level = (value: unknown, place: Path): Level => ({
    label: escapeLine(typeof value === 'object' ? JSON.stringify(value) : String(value)),
    number: numericValue(value),
    edits: [{ path, value, at: place }],
  });
  if (Array.isArray(values) && values.length > 0) {
    const levels = values.map((value, index) => level(value, [...at, index]));
    return fromLevels(name, levels);
  }
  if (Array.isArray(values)) {
    problems.value(at, 'an empty list', 'at least one value');
    return null;
  }
  const range = parseRange(values as RawMap, at, problems);
  if (range === null) return null;
  const steps = expandRange(range).map((value) => level(value, at));
  if (steps.length > 0) return fromLevels(name, steps);
  if (design.kind !== 'grid') {
    const levelAt = (place: number) => {
      const value = valueAt(range, place);
      return { ...level(value, at), number: Number.parseFloat(String(value)) };
    };
    return { name: escapeLine(name), levels: [], unit: range.unit, levelAt };
  }
  problems.value(at, 'a range without a step', 'a step to add (step: 2s) or to multiply by (times: 2)');
  return null;
}

export function fromLevels(name: string, levels: readonly Level[]): Factor {
  return { name: escapeLine(name), levels, unit: '', levelAt: (place) => levels[Math.floor(place * levels.length)] };
}

function numericValue(value: unknown): number | null {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return null;
  return parseDuration(value) ?? parseRate(value) ?? parsePercentage(value) ?? parseSize(value);
}

/** The numbers of named levels such as `10%` and `90%`. Null unless all are different quantities of one kind. */
function parseNames(names: readonly string[]): readonly number[] | null {
  const parsePlain = (name: string) => (/^-?\d+(\.\d+)?$/.test(name) ? Number(name) : null);
  for (const parse of [parsePlain, parseDuration, parseRate, parsePercentage, parseSize]) {
    const numbers = names.flatMap((name) => (name === '0' ? 0 : (parse(name) ?? [])));
    if (new Set(numbers).size === names.length) return numbers;
  }
  return null;
}

/** Whether the edit removes an entry of a list, such as one fault. Null would leave an invalid entry there. */
export function removesEntry({ path, value }: Pick<Edit, 'path' | 'value'>): boolean {
  return value === null && /^(faults|script|churn|workload)\.\d+$/.test(path);
}

export function toOverride({ path, value }: Pick<Edit, 'path' | 'value'>): string {
  if (removesEntry({ path, value })) return `${path}=`;
  const text = typeof value === 'string' ? stringify(value, { lineWidth: 0 }).trim() : JSON.stringify(value);
  return `${path}=${text}`;
}

/** All combinations of one level of each factor. */
export function combineLevels(factors: readonly Factor[]): readonly (readonly Level[])[] {
  return factors.reduce<readonly Level[][]>(
    (all, factor) => all.flatMap((levels) => factor.levels.map((level) => [...levels, level])),
    [[]],
  );
}

/** What a step changed in a state, field by field: `log [a, b] → [a]`. */

import { countEach } from '../../base/collections.ts';
import { formatFlow, formatFlowWithin } from '../../base/flow-style.ts';
import { counted } from '../../base/format.ts';
import { isRawMap } from '../../scenario/syntax/raw.ts';
import { type TextContext, tracedState } from '../../steps/text.ts';
import { findDifferences } from '../compare/differences.ts';
import { MAX_PARTS, MAX_RECORD_CHARACTERS } from './sizes.ts';

export interface FieldChange {
  readonly field: string;
  /** Undefined if the field does not exist then. */
  readonly before: unknown;
  readonly after: unknown;
}

type Fields = Readonly<Record<string, unknown>>;

/** A change fits on one line if its two values have at most this many characters together. */
const MAX_PAIR = 48;
/** The characters of one value. Of a longer one, the reader needs only enough to recognize it. */
const MAX_VALUE = 56;

/** The part of a state that the system wants to show. */
export function tracedFields(state: unknown, context: TextContext): Fields {
  const shown = tracedState(state, context);
  return isRawMap(shown) ? shown : { state: shown };
}

export function findFieldChanges(before: Fields, after: Fields): readonly FieldChange[] {
  return [...new Set([...Object.keys(after), ...Object.keys(before)])]
    .filter((field) => findDifferences(before[field], after[field], 1).length > 0)
    .map((field) => ({ field, before: before[field], after: after[field] }));
}

/** Of a large value, only the part that differs. */
export function formatChange({ field, before, after }: FieldChange): string {
  const isShort = formatFlow(before).length + formatFlow(after).length <= MAX_PAIR;
  const whole = `${field} ${formatValue(before)} → ${formatValue(after)}`;
  if (Array.isArray(before) && Array.isArray(after)) {
    if (isShort) return whole;
    // In a list of records, the same entries have probably changed.
    const isUpdate = before.length === after.length && [...before, ...after].every(isRawMap);
    return isUpdate ? formatNested(field, { ...before }, { ...after }) : `${field} ${formatListChange(before, after)}`;
  }
  return !isShort && isRawMap(before) && isRawMap(after) ? formatNested(field, before, after) : whole;
}

function formatNested(parent: string, before: object, after: object): string {
  const nested = findFieldChanges(before as Fields, after as Fields);
  const texts = nested
    .slice(0, MAX_PARTS)
    .map((change) => formatChange({ ...change, field: `${parent}.${change.field}` }));
  return [...texts, ...(nested.length > MAX_PARTS ? ['…'] : [])].join('; ');
}

/** An empty slot, as in a finger table, is no entry. */
function formatListChange(before: readonly unknown[], after: readonly unknown[]): string {
  const distinct = (entries: readonly unknown[]) => [...new Set(entries)].filter((entry) => entry !== null);
  const [lost, gained] = [distinct(subtract(before, after)), distinct(subtract(after, before))];
  const parts = [
    { verb: 'loses', entries: showDifference(lost, gained) },
    { verb: 'gains', entries: showDifference(gained, lost.length > 0 ? lost : before) },
  ].filter(({ entries }) => entries.length > 0);
  const texts = parts.map(({ verb, entries }) => `${verb} ${formatValue(entries.length > 1 ? entries : entries[0])}`);
  return (
    texts.join(' and ') ||
    (before.length === after.length ? 'is reordered' : `now has ${counted(after.length, 'slot')}`)
  );
}

const isLongRecord = (value: unknown): value is Fields => isRawMap(value) && formatFlow(value).length > MAX_VALUE;

/** The text of a list ends within its first long record, so only that one is compared with all others. */
function showDifference(entries: readonly unknown[], others: readonly unknown[]): readonly unknown[] {
  const index = entries.findIndex(isLongRecord);
  return index < 0 ? entries : entries.with(index, withChangesFirst(entries[index], others));
}

/** A long record is cut off. So it begins with the fields in which it differs from the most similar of the others. */
function withChangesFirst(value: unknown, others: readonly unknown[]): unknown {
  if (!isLongRecord(value)) return value;
  const differences = others.filter(isRawMap).map((other) => findFieldChanges(other, value));
  const [changes = []] = differences.sort((one, other) => one.length - other.length);
  const changed = changes
    .filter(({ field }) => field in value)
    .map(({ field, before, after }) => [field, withChangesFirst(after, [before])]);
  const same = Object.entries(value).filter(([name]) => changes.every(({ field }) => field !== name));
  return Object.fromEntries([...changed, ...same]);
}

/** Compares by content, and counts equal entries. */
function subtract(all: readonly unknown[], some: readonly unknown[]): readonly unknown[] {
  const counts = countEach(some.map(formatFlow));
  return all.filter((entry) => {
    const text = formatFlow(entry);
    const count = counts.get(text) ?? 0;
    counts.set(text, count - 1);
    return count <= 0;
  });
}

/** What a restarted process found on its disk. */
export function formatDisk(saved: unknown): string {
  return saved === null ? 'its disk was empty' : `its disk held ${formatFlowWithin(saved, MAX_RECORD_CHARACTERS)}`;
}

export function formatValue(value: unknown): string {
  return value === undefined ? '(none)' : formatFlowWithin(value, MAX_VALUE);
}

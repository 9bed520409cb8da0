/**
 * Differences between two JSON values as a JSON Patch (RFC 6902). Processes save their durable
 * state as a whole; writing all of it each time would make traces very large. States share
 * unchanged parts, so the comparison stops at equal references.
 */
import { isRawMap, type RawMap } from '../scenario/syntax/raw.ts';

export type PatchOperation =
  | { readonly op: 'add' | 'replace'; readonly path: string; readonly value: unknown }
  | { readonly op: 'remove'; readonly path: string };

export type Patch = readonly PatchOperation[];

/** The patch that changes `before` into `after`; empty if they are equal. */
export function createPatch(before: unknown, after: unknown): Patch {
  const patch: PatchOperation[] = [];
  compare('', before, after, patch);
  return patch;
}

/** Returns a patched copy. @throws RangeError if the patch does not fit the value. */
export function applyPatch(value: unknown, patch: Patch): unknown {
  return patch.reduce((current, operation) => apply(current, parsePointer(operation.path), operation), value);
}

function compare(path: string, before: unknown, after: unknown, patch: PatchOperation[]): void {
  if (before === after) return;
  if (Array.isArray(before) && Array.isArray(after)) compareArrays(path, before, after, patch);
  else if (isRawMap(before) && isRawMap(after)) compareObjects(path, before, after, patch);
  else patch.push({ op: 'replace', path, value: after });
}

function compareObjects(path: string, before: RawMap, after: RawMap, patch: PatchOperation[]): void {
  for (const key of Object.keys(before)) {
    if (!Object.hasOwn(after, key)) patch.push({ op: 'remove', path: `${path}/${escapeKey(key)}` });
  }
  for (const key of Object.keys(after)) {
    const inner = `${path}/${escapeKey(key)}`;
    if (Object.hasOwn(before, key)) compare(inner, before[key], after[key], patch);
    else patch.push({ op: 'add', path: inner, value: after[key] });
  }
}

/**
 * Most changes affect one element or the end. After larger ones, a copy is shorter than a patch.
 */
function compareArrays(path: string, before: unknown[], after: unknown[], patch: PatchOperation[]): void {
  const common = Math.min(before.length, after.length);
  let changed = 0;
  for (let i = 0; i < common; i++) if (before[i] !== after[i]) changed++;
  const removed = before.length - common;
  if (changed + removed > 1 && changed + removed > common / 2) {
    patch.push({ op: 'replace', path, value: after });
    return;
  }
  for (let i = 0; i < common; i++) compare(`${path}/${i}`, before[i], after[i], patch);
  for (let i = before.length - 1; i >= common; i--) patch.push({ op: 'remove', path: `${path}/${i}` });
  for (let i = common; i < after.length; i++) patch.push({ op: 'add', path: `${path}/-`, value: after[i] });
}

function escapeKey(key: string): string {
  return key.replaceAll('~', '~0').replaceAll('/', '~1');
}

function parsePointer(path: string): readonly string[] {
  return path
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
}

function apply(value: unknown, [key, ...rest]: readonly string[], operation: PatchOperation): unknown {
  if (key === undefined) {
    if (operation.op === 'remove') throw new RangeError('the whole value cannot be removed');
    return operation.value;
  }
  if (Array.isArray(value)) return applyToArray(value, key, rest, operation);
  if (!isRawMap(value)) throw patchError(operation);
  const isLast = rest.length === 0;
  if (!Object.hasOwn(value, key) && !(isLast && operation.op === 'add')) throw patchError(operation);
  if (isLast && operation.op === 'remove')
    return Object.fromEntries(Object.entries(value).filter(([name]) => name !== key));
  return { ...value, [key]: apply(value[key], rest, operation) };
}

function applyToArray(value: unknown[], key: string, rest: readonly string[], operation: PatchOperation): unknown {
  const isLast = rest.length === 0;
  const index = key === '-' && isLast && operation.op === 'add' ? value.length : Number(key);
  const isAppended = index === value.length && isLast && operation.op === 'add';
  if (!Number.isInteger(index) || index < 0 || (index >= value.length && !isAppended)) throw patchError(operation);
  if (isLast && operation.op === 'remove') return value.toSpliced(index, 1);
  if (isLast && operation.op === 'add') return value.toSpliced(index, 0, operation.value);
  return value.with(index, apply(value[index], rest, operation));
}

function patchError({ op, path }: PatchOperation): RangeError {
  return new RangeError(`there is nothing to ${op} at ${path}`);
}

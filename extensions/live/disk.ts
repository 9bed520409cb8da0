/** The saved data of a process, as one JSON file. A crash leaves the old content or the new. */
import { closeSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { ANY_VERSION, writeWhole } from '../../loader/disk/write.mjs';

/** Returns when the data is on the disk. */
export function writeDurably(file: string, value: unknown): void {
  writeWhole(file, JSON.stringify(value), ANY_VERSION, { flush: true });
  // The new name is part of the folder, which Windows cannot flush.
  if (process.platform === 'win32') return;
  const folder = openSync(dirname(file), 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** Null if nothing was saved. */
export function readSaved<T>(file: string): T | null {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw new Error(`${file}: the saved data cannot be read: ${(error as Error).message}`);
  }
}

/**
 * Returns a check for each save, which warns once of each kind of value that JSON cannot restore.
 * Such data is still saved, because the program may not need that part after a restart.
 */
export function createLossCheck(warn: (text: string) => void): (data: unknown) => void {
  const reported = new Set<string>();
  return (data) => {
    for (const [kind, key] of findJsonLosses(data)) {
      if (reported.has(kind)) continue;
      const loss = `a restart will lose saved data: JSON cannot restore the ${kind} in "${key}"`;
      warn(`${loss}. Use arrays, plain objects and null`);
      reported.add(kind);
    }
  };
}

/** The kinds of such values, as `Map` or `NaN`, each with a key that has one. */
function findJsonLosses(data: unknown): ReadonlyMap<string, string> {
  const losses = new Map<string, string>();
  JSON.stringify({ data }, function (this: Record<string, unknown>, key, converted) {
    // An undefined field reads the same when it is missing. In an array, it becomes null.
    const isAbsent = this[key] === undefined && !Array.isArray(this);
    const kind = isAbsent ? null : nameIfNotJson(this[key]);
    if (kind !== null) losses.set(kind, key);
    return converted;
  });
  return losses;
}

function nameIfNotJson(value: unknown): string | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') return Number.isFinite(value) ? null : String(value);
  if (typeof value !== 'object') return typeof value;
  const name = Object.getPrototypeOf(value)?.constructor?.name ?? 'Object';
  return name === 'Object' || name === 'Array' ? null : name;
}

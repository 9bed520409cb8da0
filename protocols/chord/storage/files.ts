/** A peer's files as a sorted list: by key, then by name. These functions send no messages. */
import { type Directory, NONE, type SharedFile } from '../state.ts';

export function byKey(a: SharedFile, b: SharedFile): number {
  if (a.key !== b.key) return a.key - b.key;
  if (a.name === b.name) return 0;
  return a.name < b.name ? -1 : 1;
}

/** How many files of a sorted list come before this key and name. */
export function countBefore(files: readonly SharedFile[], key: number, name: string): number {
  let low = 0;
  let high = files.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const file = files[middle];
    if (file.key === key ? file.name < name : file.key < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function fileIn(store: readonly SharedFile[], key: number, name: string): SharedFile | null {
  const file = store[countBefore(store, key, name)];
  return file !== undefined && file.name === name ? file : null;
}

/** The files of a sorted list whose keys are in (after, last]. */
export function filesInArc(files: readonly SharedFile[], after: number, last: number): readonly SharedFile[] {
  const from = countBefore(files, after + 1, '');
  const to = countBefore(files, last + 1, '');
  return after < last ? files.slice(from, to) : [...files.slice(0, to), ...files.slice(from)];
}

/** Whether `kept` is this file, or a later version of it. The size decides a tie. */
function covers(kept: SharedFile, file: SharedFile): boolean {
  if (kept.name !== file.name) return false;
  if (file.version === undefined) return true;
  const { key, bytes, version = 0 } = kept;
  return key === file.key && (version === file.version ? bytes >= file.bytes : version > file.version);
}

/** Whether the store has this file, or a later version of it. */
export function holds(store: readonly SharedFile[], file: SharedFile): boolean {
  const kept = fileIn(store, file.key, file.name);
  return kept !== null && covers(kept, file);
}

/** The file with a version that is later than the version in the store. */
export function asNewest(file: SharedFile, store: readonly SharedFile[]): SharedFile {
  const stored = fileIn(store, file.key, file.name)?.version ?? 0;
  return stored < (file.version ?? 0) ? file : { ...file, version: stored + 1 };
}

/** The store with these files in place of earlier versions; the same object if it had them all. */
export function withFiles(store: readonly SharedFile[], files: readonly SharedFile[]): readonly SharedFile[] {
  const added = files.filter((file) => !holds(store, file));
  if (added.length === 0) return store;
  if (added.length === 1) return withFile(store, added[0]);
  // The sort is stable, so a new version comes right after the version that it replaces.
  const all = [...store, ...added].sort(byKey);
  return all.filter((file, i) => i + 1 === all.length || byKey(file, all[i + 1]) !== 0);
}

function withFile(store: readonly SharedFile[], file: SharedFile): readonly SharedFile[] {
  const at = countBefore(store, file.key, file.name);
  return store.toSpliced(at, at < store.length && byKey(store[at], file) === 0 ? 1 : 0, file);
}

/** The store without these files, but with later versions; the same object if nothing changes. */
export function withoutFiles(store: readonly SharedFile[], files: readonly SharedFile[]): readonly SharedFile[] {
  if (files.length === 0) return store;
  const byName = Map.groupBy(files, ({ name }) => name);
  const kept = store.filter((stored) => !byName.get(stored.name)?.some((file) => covers(file, stored)));
  return kept.length === store.length ? store : kept;
}

/**
 * Whether the peer has the file itself, shared or not. What it keeps for the ring does not count.
 */
export function hasFile({ shared, downloaded, unshared = NONE }: Directory, name: string): boolean {
  return [shared, downloaded, unshared].some((files) => files.some((file) => file.name === name));
}

export function totalBytes(files: readonly SharedFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** A peer's files as a sorted list: by key, then by name. These functions send no messages. */
import { type Directory, NONE, type SharedFile } from '../state.ts';

export function byKey(a: SharedFile, b: SharedFile): number {
  if (a.key !== b.key) return a.key - b.key;
  return a.name === b.name ? 0 : a.name < b.name ? -1 : 1;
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

/** The store with these files too; the same object if it had them all. */
export function withFiles(store: readonly SharedFile[], files: readonly SharedFile[]): readonly SharedFile[] {
  const added = files.filter((file) => fileIn(store, file.key, file.name) === null);
  return added.length === 0 ? store : [...store, ...added].sort(byKey);
}

/** The store without these files; the same object if it has none of them. */
export function withoutFiles(store: readonly SharedFile[], files: readonly SharedFile[]): readonly SharedFile[] {
  const kept = store.filter((file) => !files.some(({ name }) => name === file.name));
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

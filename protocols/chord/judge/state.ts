import { entriesOf, get, set, type Trie } from '../../common/trie.ts';
import type { SharedFile } from '../state.ts';
import { fileIn } from '../storage/files.ts';
import type { MembershipTimeline } from './timeline.ts';

export interface JudgeState {
  readonly timeline: MembershipTimeline;
  /** In place at the start, sorted by key. */
  readonly placed: readonly SharedFile[];
  /** Stored since then, by the order of their storing. */
  readonly added: Trie<SharedFile>;
  readonly addedCount: number;
  /** The same by name. */
  readonly byName: Trie<SharedFile>;
  /** Uploads that have begun: numbers the files of a workload. */
  readonly uploads: number;
  /** How often a live member was taken for dead. The proof of `correct` assumes that this stays 0. */
  readonly falseDeaths: number;
}

export function withFile(judged: JudgeState, file: SharedFile): JudgeState {
  if (isStored(judged, file.key, file.name)) return judged;
  const added = set(judged.added, judged.addedCount, file);
  return { ...judged, added, addedCount: judged.addedCount + 1, byName: set(judged.byName, file.name, file) };
}

/** Whether the file was ever acknowledged as stored. */
export function isStored(judged: JudgeState, key: number, name: string): boolean {
  return get(judged.byName, name) !== undefined || fileIn(judged.placed, key, name) !== null;
}

/** How many files were ever stored; `storedFile` gives them by index. */
export function storedCount(judged: JudgeState): number {
  return judged.placed.length + judged.addedCount;
}

export function storedFile(judged: JudgeState, index: number): SharedFile {
  const { placed } = judged;
  return index < placed.length ? placed[index] : (get(judged.added, index - placed.length) as SharedFile);
}

const lists = new WeakMap<JudgeState, readonly SharedFile[]>();

/** Every file that was ever acknowledged as stored. */
export function storedFiles(judged: JudgeState): readonly SharedFile[] {
  const files = lists.get(judged) ?? judged.placed.concat(entriesOf(judged.added).map(([, file]) => file));
  lists.set(judged, files);
  return files;
}

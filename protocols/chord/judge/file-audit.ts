/**
 * The stored files that fail a test, kept up to date incrementally. An update compares the state
 * with that of the last update, and tests a file again only if a copy, an upload or the holders of
 * it have changed. The two states may be any of one run, in either order.
 */
import type { Address } from '../../../sim/protocol.ts';
import { compareKeys, forEach, forEachDifference } from '../../common/trie.ts';
import { NONE, type Peer, type SharedFile } from '../state.ts';
import { byKey, countBefore, fileIn, filesInArc } from '../storage/files.ts';
import type { ChordWorld } from '../types.ts';
import { parseIdentity } from './contents.ts';
import type { JudgeState } from './state.ts';

type Files = readonly SharedFile[];

/** The keys in (after, last]. */
export type Arc = readonly [after: number, last: number];

export interface FileTest {
  passes(file: SharedFile, judgeState: JudgeState, world: ChordWorld): boolean;
  /** Where a change of the members can change the result, even if all copies stay. */
  findMovedArcs?(before: readonly Peer[], after: readonly Peer[], world: ChordWorld): readonly Arc[];
}

export class FileAudit {
  private readonly test: FileTest;
  private readonly world: ChordWorld;
  private last: JudgeState | null = null;
  /** The members' stores, by address. The length reveals a handler that changes one in place. */
  private readonly stores: ({ readonly files: Files; readonly length: number } | undefined)[] = [];
  /** All stored files, sorted by key. */
  private files: SharedFile[] = [];
  /** The index of each file in `JudgeState.added`. */
  private readonly indexes = new Map<SharedFile, number>();
  /** The files that this update must test. */
  private readonly dirty = new Set<SharedFile>();
  private readonly failing = new Set<SharedFile>();
  /** The failing files in the order of `storedFiles`. */
  private ordered: Files = NONE;

  constructor(test: FileTest, world: ChordWorld) {
    this.test = test;
    this.world = world;
  }

  /** The files that fail the test now, in the order of `storedFiles`. */
  update(judgeState: JudgeState): Files {
    this.followUploads(judgeState);
    this.followStores(judgeState);
    this.followMembers(judgeState);
    this.last = judgeState;
    this.retest(judgeState);
    return this.ordered;
  }

  private retest(judgeState: JudgeState): void {
    const { failing, dirty } = this;
    const fresh: SharedFile[] = [];
    for (const file of dirty) {
      if (this.test.passes(file, judgeState, this.world)) failing.delete(file);
      else if (!failing.has(file)) fresh.push(file);
    }
    dirty.clear();
    if (failing.size < this.ordered.length) this.ordered = this.ordered.filter((file) => failing.has(file));
    for (const file of fresh) failing.add(file);
    if (fresh.length > 0) this.ordered = this.ordered.concat(fresh).sort((a, b) => this.compare(a, b));
  }

  private followUploads(judgeState: JudgeState): void {
    const { placed, added, contents, hasOverwrites } = this.last ?? judgeState;
    let isContinued = this.last !== null && placed === judgeState.placed && hasOverwrites === judgeState.hasOverwrites;
    forEachDifference(added, judgeState.added, (index, before, file) => {
      if (before !== undefined || file === undefined) isContinued = false;
      else this.add(file, Number(index));
    });
    forEachDifference(contents, judgeState.contents, (identity) => this.markDirty([parseIdentity(String(identity))]));
    if (!isContinued) this.restart(judgeState);
  }

  private add(file: SharedFile, index: number): void {
    this.files.splice(countBefore(this.files, file.key, file.name), 0, file);
    this.indexes.set(file, index);
    this.dirty.add(file);
  }

  private restart({ placed, added }: JudgeState): void {
    for (const collection of [this.indexes, this.dirty, this.failing]) collection.clear();
    forEach(added, (file, index) => this.indexes.set(file, Number(index)));
    this.files = [...placed, ...this.indexes.keys()].sort(byKey);
    for (const file of this.files) this.dirty.add(file);
  }

  private followStores({ timeline }: JudgeState): void {
    for (const { address } of timeline.members) this.setStore(address, this.world.process(address).state.store);
  }

  private followMembers({ timeline: { members } }: JudgeState): void {
    const before = this.last?.timeline.members ?? members;
    if (before === members) return;
    const staying = new Set(members.map(({ address }) => address));
    for (const { address } of before) if (!staying.has(address)) this.setStore(address, NONE);
    for (const arc of this.test.findMovedArcs?.(before, members, this.world) ?? NONE)
      this.markDirty(filesInArc(this.files, ...arc));
  }

  private setStore(address: Address, files: Files): void {
    const old = this.stores[address] ?? { files: NONE, length: 0 };
    if (old.files === files && old.length === files.length) return;
    this.markDirty(old.length === old.files.length ? findDifference(old.files, files) : this.files);
    this.stores[address] = { files, length: files.length };
  }

  private markDirty(copies: readonly Pick<SharedFile, 'key' | 'name'>[]): void {
    if (this.dirty.size === this.files.length) return;
    for (const { key, name } of copies) {
      const file = fileIn(this.files, key, name);
      if (file !== null) this.dirty.add(file);
    }
  }

  /** The files of the start come first. */
  private compare(a: SharedFile, b: SharedFile): number {
    const first = this.indexes.get(a) ?? -1;
    const second = this.indexes.get(b) ?? -1;
    return first < 0 || second < 0 ? first - second || byKey(a, b) : compareKeys(first, second);
  }
}

/** The copies that are in only one of two sorted stores. */
function findDifference(a: Files, b: Files): Files {
  const different: SharedFile[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      i++;
      j++;
    } else different.push(byKey(a[i], b[j]) < 0 ? a[i++] : b[j++]);
  }
  return different.concat(a.slice(i), b.slice(j));
}

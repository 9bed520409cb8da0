/**
 * The judge of Chord. It knows which peers were members when, and which files were stored.
 *
 * A lookup is right if its answer was successor(key) at some instant between its start and its end.
 * A peer is a member from the end of its own join until it stops. So, as in the papers, the answers
 * of peers that have not noticed it yet are wrong.
 */

import { type Address, counted, type Judge, type Judgement, type OfKind } from '../../../sim/protocol.ts';
import { entriesOf, get, set, type Trie } from '../../common/trie.ts';
import { successorIndex } from '../identifiers.ts';
import { isKnown, isMember, NONE, type Peer, type SharedFile } from '../state.ts';
import { fileIn, hasFile } from '../storage/files.ts';
import type { ChordTypes, ChordWorld, Note, Operation, Outcome, Route } from '../types.ts';
import { isLiveMember, liveMembers, nameOf } from './ground-truth.ts';
import { type MembershipTimeline, wasSuccessor, withMember, withoutMember } from './timeline.ts';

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

export const judge: Judge<ChordTypes, JudgeState> = {
  init(world) {
    const timeline = { members: liveMembers(world), changes: null };
    return {
      timeline,
      placed: findInitialFiles(world),
      added: null,
      addedCount: 0,
      byName: null,
      uploads: 0,
      falseDeaths: 0,
    };
  },

  watches: (before, after) => before.phase !== after.phase,
  begins: ({ kind }) => kind === 'upload',

  observe(judged, seen, world) {
    switch (seen.kind) {
      case 'started':
      case 'changed':
      case 'stopped': {
        const { state, boot } = world.process(seen.address);
        const isIn = seen.kind !== 'stopped' && isMember(state);
        const timeline = (isIn ? withMember : withoutMember)(judged.timeline, boot.me);
        return timeline === judged.timeline ? judged : { ...judged, timeline };
      }
      case 'noted':
        return withNote(judged, seen.note, world);
      case 'began':
        return { ...judged, uploads: judged.uploads + 1 };
    }
  },

  verdict(judged, atStart, { issuer, operation, outcome }, world) {
    if (outcome === null) return { verdict: 'failed', why: 'it ended without an outcome' };
    const judgement = judgeSubject(operation, outcome) ?? verdictOn(outcome, { judged, atStart, issuer, world });
    const measures = measureOutcome(outcome, world.config.verifies);
    if (measures === null) return judgement;
    // Nearly all are correct, and a spread is slow.
    return judgement === CORRECT ? { verdict: 'correct', measures } : { ...judgement, measures };
  },

  stretch: {
    metric: 'lookup stretch',
    found: (outcome) => (outcome.kind === 'found' ? outcome.owner.address : null),
  },

  verdicts: {
    correct: {
      good: true,
      description: 'as the membership, and what was stored, had it at some instant while it ran.',
    },
    stale: { good: false, description: 'the peer that was named had left the ring before the operation began.' },
    wrong: {
      good: false,
      description:
        'the peer that was named is on the ring, and was never the successor meanwhile; or the answer is about another key or file.',
    },
    failed: { good: false, description: 'no answer: time-outs, or no peer left to ask.' },
    'false negative': {
      good: false,
      description:
        'the file was not found although a live member has it, or a member knows no peer for a place in its tables although there is one.',
    },
    lost: { good: false, description: 'the file was not found, and no live member has it any more.' },
  },
};

function withNote(judged: JudgeState, note: Note, world: ChordWorld): JudgeState {
  if (note.kind === 'stored') return withFile(judged, note.file);
  if (note.kind !== 'successorDead' && note.kind !== 'takenForDead') return judged;
  const dead = note.kind === 'successorDead' ? note.peer.address : note.at;
  return isLiveMember(world, dead) ? { ...judged, falseDeaths: judged.falseDeaths + 1 } : judged;
}

// Files

function findInitialFiles(world: ChordWorld): readonly SharedFile[] {
  for (let address = 0; address < world.size; address++) {
    const { boot } = world.process(address);
    if (boot.members !== null) return boot.placed;
  }
  return NONE;
}

function withFile(judged: JudgeState, file: SharedFile): JudgeState {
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

// Verdicts

/** What an outcome is judged by: `atStart` is the judge's state when the operation began. */
interface Evidence {
  readonly judged: JudgeState;
  readonly atStart: JudgeState;
  /** The peer that answers. */
  readonly issuer: Address;
  readonly world: ChordWorld;
}

const CORRECT: Judgement = { verdict: 'correct' };

/** Whether the answer is about the key and the file that the client asked for; null if it is. */
function judgeSubject(operation: Operation, outcome: Outcome): Judgement | null {
  const asked = operation.kind === 'upload' ? operation.file : operation;
  if (!('key' in asked) || !('route' in outcome)) return null;
  const { key } = outcome.route;
  if (key !== asked.key) return wrong(`the client asked for key ${asked.key}, the answer is about key ${key}`);
  const file = 'file' in outcome ? outcome.file.name : asked.name;
  return file === asked.name ? null : wrong(`the client asked for ${asked.name}, the answer is about ${file}`);
}

function wrong(why: string): Judgement {
  return { verdict: 'wrong', why };
}

function verdictOn(outcome: Outcome, evidence: Evidence): Judgement {
  switch (outcome.kind) {
    case 'found':
      return judgeOwner(outcome.owner, outcome.route.key, evidence);
    case 'stored':
      return judgeOwner(outcome.at, outcome.route.key, evidence);
    case 'notFound':
    case 'notStored':
      return { verdict: 'failed', why: `no answer for key ${outcome.route.key} after ${attemptsText(outcome.route)}` };
    case 'noSuchFile':
    case 'notFetched':
      return judgeMissing(outcome, evidence);
    case 'fingerTable':
      return judgeTable(outcome.fingers, evidence);
    case 'info':
      return judgeTable(neighbourEntries(outcome, evidence.world), evidence);
    case 'files':
      return judgeFiles(outcome.files, evidence);
    case 'notInDirectory':
      return judgeAbsence(outcome.name, evidence);
    case 'fetched':
      return CORRECT;
  }
}

function attemptsText({ hops, timeouts }: Route): string {
  return `${counted(hops, 'hop')} and ${counted(timeouts, 'time-out')}`;
}

function judgeOwner(owner: Peer, key: number, { judged, atStart, world }: Evidence): Judgement {
  if (wasSuccessor(judged.timeline, atStart.timeline, key, owner)) return CORRECT;
  const { members } = judged.timeline;
  const expected = members.length === 0 ? 'no member' : nameOf(world, members[successorIndex(members, key)]);
  const isThere = isLiveMember(world, owner.address);
  const why = `key ${key} belongs to ${expected}, the answer was ${nameOf(world, owner)}${isThere ? '' : ', which is gone'}`;
  return { verdict: isThere ? 'wrong' : 'stale', why };
}

/** A peer that should be the successor of `start`; null: the table has none there. */
interface TableEntry {
  readonly start: number;
  readonly peer: Peer | null;
}

/** Each successor follows the one before it, and the peer itself follows its predecessor. */
function neighbourEntries(info: OfKind<Outcome, 'info'>, world: ChordWorld): readonly TableEntry[] {
  const { me, predecessor, successors } = info;
  if (!isMember(world.process(me.address).state)) return [];
  const after = ({ id }: Peer) => (id + 1) % world.config.ringSize;
  const known = successors.filter(isKnown);
  const places: TableEntry[] = known.map((peer, i) => ({ start: after(i === 0 ? me : known[i - 1]), peer }));
  if (known.length === 0) places.push({ start: after(me), peer: null });
  if (predecessor === null) return [...places, { start: me.id, peer: null }];
  return [...places, { start: predecessor.id, peer: predecessor }, { start: after(predecessor), peer: me }];
}

/** A table is as good as the worst of its places. An empty one is right only where there is no other member. */
function judgeTable(places: readonly TableEntry[], evidence: Evidence): Judgement {
  for (const { start, peer } of places) {
    const judgement = peer === null ? CORRECT : judgeOwner(peer, start, evidence);
    if (judgement !== CORRECT) return judgement;
  }
  const isComplete = places.every(({ peer }) => peer !== null);
  if (isComplete || evidence.judged.timeline.members.length <= 1) return CORRECT;
  return { verdict: 'false negative', why: 'a place in its tables is empty, though there are other members' };
}

/** A peer's list of files must name those that it keeps. */
function judgeFiles(files: readonly SharedFile[], { issuer, world }: Evidence): Judgement {
  const { name, state } = world.process(issuer);
  const isSame = files.length === state.store.length && files.every((file, i) => file.name === state.store[i].name);
  return isSame ? CORRECT : wrong(`these are not the files that ${name} keeps`);
}

/** The peer refused to upload the file. */
function judgeAbsence(file: string, { issuer, world }: Evidence): Judgement {
  const { name, state } = world.process(issuer);
  return hasFile(state.directory, file) ? wrong(`${name} has ${file}`) : CORRECT;
}

type Missing = OfKind<Outcome, 'noSuchFile' | 'notFetched'>;

function judgeMissing({ kind, name, route }: Missing, { judged, atStart, world }: Evidence): Judgement {
  const wasStored = isStored(atStart, route.key, name);
  if (!wasStored && kind === 'noSuchFile') return CORRECT;
  const holder = judged.timeline.members.find(
    ({ address }) => fileIn(world.process(address).state.store, route.key, name) !== null,
  );
  if (wasStored && holder === undefined) return { verdict: 'lost', why: `no peer has ${name} any more` };
  const where = holder === undefined ? 'no peer has it' : `${nameOf(world, holder)} has it`;
  const verdict = kind === 'noSuchFile' ? 'false negative' : 'failed';
  return { verdict, why: `${name} was not found after ${attemptsText(route)}; ${where}` };
}

function measureOutcome(outcome: Outcome, verifies: boolean): Readonly<Record<string, number>> | null {
  switch (outcome.kind) {
    case 'found': {
      const { hops, timeouts, deadAnswers } = outcome.route;
      if (!verifies) return { 'path length': hops, 'time-outs': timeouts };
      return { 'path length': hops, 'time-outs': timeouts, 'dead answers': deadAnswers };
    }
    case 'notFound':
      return { 'time-outs': outcome.route.timeouts };
    case 'stored':
      return { holders: outcome.holders };
    default:
      return null;
  }
}

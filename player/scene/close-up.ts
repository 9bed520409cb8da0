/** A few neighbours on a large ring, with their pointers and the sentences about them. Both UIs draw this. */
import { sumOf } from '../../sim/base/collections.ts';
import { counted } from '../../sim/base/format.ts';
import { formatDuration, SECOND } from '../../sim/base/time.ts';
import type { Address, RichText, SceneTone } from '../../sim/index.ts';
import {
  findOwner,
  hasStopped,
  isWrongPointer,
  listDamage,
  type Pointer,
  type RingPeer,
  type RingState,
} from './ring-pointers.ts';

/**
 * - `peer`: the present pointers around one process.
 * - `key`: those around the owner of the followed key.
 * - `wrong result`: the same, as they were when the followed request got its wrong result.
 */
export type Subject = { readonly kind: 'peer'; readonly process: Address } | { readonly kind: 'key' | 'wrong result' };

export interface CloseUp {
  readonly kind: Subject['kind'];
  readonly caption: RichText;
  /** In the order of the ring. Empty if the ring has no peer. */
  readonly peers: readonly Neighbour[];
  /** The process of the subject, or the owner of the key. */
  readonly centre: Address | undefined;
  /** The name of the centre's region, if the scene is split. */
  readonly side?: string | undefined;
  /** What is said about the key, before the pointers. */
  readonly notes: readonly RichText[];
  /** How many pointers of the whole ring are wrong. */
  readonly wrongCount: number;
  /** See `listDamage`. */
  readonly damage: readonly Address[];
}

export interface Neighbour extends Pick<RingPeer, 'process' | 'label' | 'note' | 'isMember'> {
  /** Its state or its part in the lookup, or empty. */
  readonly word: string;
  readonly tone: SceneTone;
  /** Whether the key lies between it and the peer before it. */
  readonly followsKey: boolean;
  readonly pointers: readonly ShownPointer[];
}

export interface ShownPointer extends Pick<Pointer, 'kind' | 'to'> {
  /** Why it is wrong; null if it is right. */
  readonly flaw: string | null;
  /** `right` only if it begins at the centre, ends at it or passes over it. */
  readonly tone: 'wrong' | 'right' | 'quiet';
}

/** On each side of the centre. */
const MAX_NEIGHBOURS = 2;

const STATE_WORDS: Partial<Record<RingPeer['state'], readonly [string, SceneTone]>> = {
  new: ['joining', 'plain'],
  leaving: ['leaving', 'plain'],
  paused: ['paused', 'wrong'],
  stopped: ['crashed', 'wrong'],
  stale: ['crashed', 'wrong'],
  gone: ['left', 'plain'],
};

export function buildCloseUp(ring: RingState, subject: Subject): CloseUp {
  const { kind } = subject;
  const own = ring.peers.find(({ process }) => subject.kind === 'peer' && process === subject.process);
  const key = own === undefined ? ring.key : undefined;
  const centre = own ?? findOwner(ring, key?.at ?? 0) ?? ring.peers.at(0);
  const wrongCount = sumOf(ring.peers, ({ pointers }) => pointers.filter(isWrongPointer).length);
  const whole = { kind, wrongCount, damage: listDamage(ring).map(({ process }) => process), centre: centre?.process };
  if (centre === undefined) return { ...whole, caption: [], peers: [], notes: [] };
  const focus = { ...ring, key, centre, returned: kind === 'wrong result' ? ring.returned : undefined };
  const row = listRow(focus);
  const next = key && findNearest(row, key.at);
  const caption: RichText = kind === 'wrong result' ? [['at the wrong result', 'wrong']] : writeCaption(focus);
  return {
    ...whole,
    caption: centre.side === undefined ? caption : [centre.side, ': ', ...caption],
    side: centre.side,
    peers: row.map((peer) => toNeighbour(peer, peer === next, focus)),
    notes: describeKey(focus, kind === 'wrong result'),
  };
}

type Focus = RingState & { readonly centre: RingPeer };

/** A peer outside the ring, or on another side, is shown only if it is the subject, or if something leads to it. */
function listRow({ peers, centre, returned }: Focus): readonly RingPeer[] {
  const own = peers.filter(({ side }) => side === centre.side);
  const targets = own.flatMap(({ pointers }) => pointers.filter(isWrongPointer).map(({ to }) => to));
  const wanted = new Set([centre.process, returned, ...targets]);
  const all = peers.filter(({ process, isMember, side }) => (isMember && side === centre.side) || wanted.has(process));
  const length = Math.min(all.length, 2 * MAX_NEIGHBOURS + 1);
  const first = all.indexOf(centre) - (length >> 1) + all.length;
  return Array.from({ length }, (_, place) => all[(first + place) % all.length]);
}

function findNearest(peers: readonly RingPeer[], at: number): RingPeer {
  const distanceTo = (peer: RingPeer) => (peer.at - at + 1) % 1;
  return peers.reduce((nearest, peer) => (distanceTo(peer) < distanceTo(nearest) ? peer : nearest));
}

function toNeighbour(peer: RingPeer, followsKey: boolean, focus: Focus): Neighbour {
  const { process, label, note, isMember } = peer;
  const [word, tone] = describeRole(peer, focus);
  const own = peer.side === focus.centre.side ? peer.pointers : [];
  const pointers = own.map((pointer) => toShownPointer(pointer, peer, focus));
  return { process, label, note, isMember, word, tone, followsKey, pointers };
}

function describeRole(peer: RingPeer, { centre, key, returned }: Focus): readonly [string, SceneTone] {
  if (peer === centre && key !== undefined && peer.isMember) return ['owner', 'sought'];
  if (peer.process === returned) return ['result', 'wrong'];
  if (peer.side !== centre.side && peer.isMember) return [peer.side ?? '', 'wrong'];
  return STATE_WORDS[peer.state] ?? ['', peer === centre ? 'plain' : 'quiet'];
}

function toShownPointer(pointer: Pointer, from: RingPeer, focus: Focus): ShownPointer {
  const { kind, to } = pointer;
  if (isWrongPointer(pointer)) return { kind, to, flaw: describeFlaw(pointer, from, focus), tone: 'wrong' };
  const { centre, peers } = focus;
  const target = peers.find(({ process }) => process === to) as RingPeer;
  const [first, last] = kind === 'successor' ? [from, target] : [target, from];
  const isCentral = (centre.at - first.at + 1) % 1 <= (last.at - first.at + 1) % 1;
  return { kind, to, flaw: null, tone: isCentral && !isChanging(centre) ? 'right' : 'quiet' };
}

/** Whether the pointers around it are still to change. */
const isChanging = ({ state }: RingPeer) => state === 'new' || state === 'leaving' || state === 'paused';

function describeFlaw({ kind, to, right }: Pointer, { label, side }: RingPeer, { peers }: RingState): string {
  if (to === null) return `${label} has no ${kind}.`;
  const [target, skipped] = [to, right].map((address) => peers.find(({ process }) => process === address));
  if (target?.isMember && target.side !== side) return `${label}'s ${kind} is cut off.`;
  if (target?.isMember) return `${label}'s ${kind} skips ${skipped?.label}.`;
  if (target === undefined || !hasStopped(target)) return `${label}'s ${kind} is not a member.`;
  return `${label}'s ${kind} has ${target.state === 'gone' ? 'left' : 'crashed'}.`;
}

function writeCaption({ centre, key, timeUs }: Focus): RichText {
  const { label, state, changedUs, hasRestarted } = centre;
  if (key !== undefined) return [`around ${key.label}`];
  const [word, tone] = STATE_WORDS[state] ?? [hasRestarted ? 'restarted' : 'joined', 'plain'];
  if (isChanging(centre)) return [[`${label} is ${word}`, tone]];
  if (changedUs === null) return [`around ${label}`];
  const seconds = Math.floor((timeUs - changedUs) / SECOND);
  return [[`${label} ${word}`, tone], seconds === 0 ? ' just now' : ` ${formatDuration(seconds * SECOND)} ago`];
}

function describeKey(focus: Focus, isPast: boolean): readonly RichText[] {
  const { centre, key, returned, peers } = focus;
  if (key === undefined || !centre.isMember) return [];
  const rivals = listRivals(focus, key).map(({ label, side }): RichText => [`On ${side}, ${label} comes next.`]);
  if (!isPast) return [[[`◆ ${key.label} belongs to ${centre.label}.`, 'sought']], ...rivals];
  const involved = [centre, ...peers.filter(({ process }) => process === returned)];
  const causes = involved.flatMap((peer) => describeChange(peer, peer === centre));
  return [[[`◆ ${key.label} belonged to ${centre.label}.`, 'sought']], ...rivals, ...causes.map((text) => [text])];
}

/** The first member after the key on each other side. */
function listRivals(focus: Focus, { at }: { readonly at: number }): readonly RingPeer[] {
  const others = Map.groupBy(
    focus.peers.filter(({ side }) => side !== focus.centre.side),
    ({ side }) => side,
  );
  return [...others.values()].flatMap((peers) => findOwner({ ...focus, peers }, at) ?? []);
}

/** What was unusual about the owner or the returned peer. That the returned one was new or leaving explains nothing. */
function describeChange(peer: RingPeer, isOwner: boolean): readonly string[] {
  const { label, state, changedUs, hasRestarted } = peer;
  if (hasStopped(peer)) return [`${label} had ${state === 'gone' ? 'left' : 'crashed'}.`];
  if (!isOwner) return [];
  if (isChanging(peer)) return [`${label} was ${STATE_WORDS[state]?.[0]}.`];
  return changedUs === null ? [] : [`${label} had just ${hasRestarted ? 'restarted' : 'joined'}.`];
}

/** For a UI with little room: without the peer at one end, preferably one that has nothing to show. */
export function dropEnd(closeUp: CloseUp): CloseUp {
  const { peers, centre } = closeUp;
  const middle = peers.findIndex(({ process }) => process === centre);
  const isLinked = (from: Neighbour, { process }: Neighbour) =>
    from.pointers.some(({ to, flaw }) => to === process && flaw !== null);
  const weigh = (index: number) => {
    const peer = peers[index];
    const isDamaged = peer.pointers.some(({ flaw }) => flaw !== null) || peers.some((other) => isLinked(other, peer));
    return Number(isDamaged || peer.word !== '') / 2 - Math.abs(index - middle);
  };
  return { ...closeUp, peers: weigh(0) < weigh(peers.length - 1) ? peers.slice(1) : peers.slice(0, -1) };
}

/** The sentences below the peers, the most important first. */
export function listSentences({ kind, peers, centre, notes, wrongCount, side }: CloseUp): readonly RichText[] {
  const flaws = peers.flatMap(({ pointers }) => pointers.flatMap(({ flaw }) => flaw ?? []));
  const wrong = flaws.map((flaw): RichText => [[`! ${flaw}`, 'wrong']]);
  if (kind === 'wrong result') return [...notes, ...wrong];
  const isSettled = peers.some(({ pointers }) => pointers.some(({ tone }) => tone === 'right'));
  const verdict = side === undefined ? '✓ These pointers are right.' : `✓ Right within ${side}.`;
  const right: RichText[] = flaws.length === 0 && isSettled ? [[[verdict, 'right']]] : [];
  const others = wrongCount - flaws.length;
  const elsewhere = others === 0 ? [] : [[`Elsewhere: ${counted(others, 'wrong pointer')}.`]];
  return centre === undefined ? [['The ring has no peer.']] : [...notes, ...wrong, ...right, ...elsewhere];
}

/** The view model: known versions, how an update spreads, and messages. */
import type { Address, ProcessView } from '../../../sim/protocol.ts';
import { addressesIn, get, has, sizeOf } from '../../common/trie.ts';
import { find } from '../by-origin.ts';
import { EMPTY_HISTORY, findVersionIndex, MILESTONES, type OriginHistory } from '../judge/ground-truth.ts';
import { at } from '../judge/sequence.ts';
import { type JudgeState, MAX_DRAWN_PEERS } from '../judge/state.ts';
import { ageBoundUs } from '../judge/time-limits.ts';
import { carriedIn, type GossipMessage } from '../messages.ts';
import { UNPUBLISHED, versionText } from '../metadata.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';

export interface GossipView {
  readonly peers: readonly PeerView[];
  readonly matrix: Matrix;
  /** For each column of the matrix: how far the newest version has spread. */
  readonly updates: readonly UpdateView[];
  /** Messages in flight. */
  readonly talk: readonly MessageView[];
}

export interface PeerView {
  readonly address: Address;
  /** The files in its folder. */
  readonly folder: readonly string[];
  /** The files that its newest version names. */
  readonly published: readonly string[];
}

/**
 * A row for each peer, dead ones included, and a column for each peer that has published. It shows
 * at most `MAX_MATRIX_SIDE` of each, around the selected peer.
 */
export interface Matrix {
  readonly rows: readonly Address[];
  readonly columns: readonly Address[];
  readonly cells: readonly (readonly Cell[])[];
}

/**
 * What a peer knows of an origin.
 * - `own`: the peer is the origin; `down`: the peer is dead; `nothing`: it has no version, which is
 *   right if the origin is dead or has not published;
 * - `held`: it has a version.
 */
export type Cell =
  | { readonly kind: 'down' | 'nothing' }
  | { readonly kind: 'own'; readonly version: string }
  | {
      readonly kind: 'held';
      readonly version: string;
      /** How many versions it is behind the newest. */
      readonly behind: number;
      /** It should have expired, and been deleted. */
      readonly overdue: boolean;
      readonly suspected: boolean;
    };

export interface UpdateView {
  readonly origin: Address;
  readonly name: string;
  readonly version: string;
  readonly madeAtUs: number;
  /** How many of the `live` peers hold it, its origin included. */
  readonly reached: number;
  readonly live: number;
  /** The S-curve up to now: when it first reached each share. */
  readonly curve: readonly { readonly afterUs: number; readonly share: number }[];
}

export interface MessageView {
  readonly to: Address;
  /** What it carries. */
  readonly versions: readonly { readonly origin: Address; readonly version: string }[];
}

/** The greatest number of rows, and of columns. */
export const MAX_MATRIX_SIDE = 64;

/** The view of a window of peers around `around`, and of the peers in `more`. */
export function viewWith(
  world: GossipWorld,
  judgeState: JudgeState,
  around: Address,
  more: readonly Address[],
  flying = world.inFlight(),
): GossipView {
  const sorted = (...peers: readonly Address[]) => [...new Set(peers)].sort((a, b) => a - b);
  const shown = sorted(...windowAround(world.size, around), ...more);
  const origins = sorted(
    ...publishedAround(judgeState, around, world.size),
    ...more.filter((peer) => get(judgeState.origins, peer)),
  );
  const truths = origins.map((origin) => get(judgeState.origins, origin) ?? EMPTY_HISTORY);
  const cells = shown.map((row) => origins.map((origin, i) => makeCell(world, row, origin, truths[i])));
  return {
    peers: shown.map((address) => peerView(world.process(address))),
    matrix: { rows: shown, columns: origins, cells },
    updates: origins.map((origin) => updateView(world, judgeState, origin)),
    talk: flying.map(({ to, message }) => ({ to, versions: versionsIn(message) })),
  };
}

/** At most `MAX_MATRIX_SIDE` indexes below `size`, with the focus in the middle if possible. */
function windowAround(size: number, focus: number): readonly number[] {
  const length = Math.min(size, MAX_MATRIX_SIDE);
  const first = Math.max(0, Math.min(size - length, focus - (length >> 1)));
  return Array.from({ length }, (_, i) => first + i);
}

function publishedAround({ origins }: JudgeState, focus: Address, size: number): readonly Address[] {
  const walk = (from: Address, step: 1 | -1) => {
    const found: Address[] = [];
    for (let peer = from; peer >= 0 && peer < size && found.length < MAX_MATRIX_SIDE; peer += step)
      if (has(origins, peer)) found.push(peer);
    return found;
  };
  // Few publishers are quicker to list than to find.
  const isFew = sizeOf(origins) <= MAX_DRAWN_PEERS;
  const published = isFew ? addressesIn(origins) : [...walk(focus - 1, -1).reverse(), ...walk(focus, 1)];
  const index = published.findIndex((address) => address >= focus);
  return windowAround(published.length, index < 0 ? published.length : index).map((i) => published[i]);
}

export function makeCell(world: GossipWorld, row: Address, origin: Address, truth: OriginHistory): Cell {
  if (!world.alive(row)) return { kind: 'down' };
  const { state } = world.process(row);
  if (row === origin) {
    return state.own.version === UNPUBLISHED ? { kind: 'nothing' } : { kind: 'own', version: versionText(state.own) };
  }
  const entry = find(state.store, origin);
  const index = entry === undefined ? -1 : findVersionIndex(truth, entry.metadata);
  if (entry === undefined || index < 0) return { kind: 'nothing' };
  const boundUs = ageBoundUs(world.config);
  return {
    kind: 'held',
    version: versionText(entry.metadata),
    behind: truth.made.length - 1 - index,
    overdue: boundUs !== null && world.nowUs - at(truth.made, index).madeAtUs > boundUs,
    suspected: find(state.suspects, origin) !== undefined,
  };
}

function updateView(world: GossipWorld, judgeState: JudgeState, origin: Address): UpdateView {
  const { made } = get(judgeState.origins, origin) ?? EMPTY_HISTORY;
  const { metadata, madeAtUs, reached, milestonesUs } = at(made, made.length - 1);
  return {
    origin,
    name: world.process(origin).name,
    version: versionText(metadata),
    madeAtUs,
    reached,
    live: judgeState.live,
    curve: milestonesUs.map((afterUs, i) => ({ afterUs, share: MILESTONES[i] / 100 })),
  };
}

function peerView({ address, state }: ProcessView<GossipTypes>): PeerView {
  return { address, folder: state.folder, published: state.own.files };
}

function versionsIn(message: GossipMessage): MessageView['versions'] {
  return carriedIn(message).map(({ metadata }) => ({ origin: metadata.origin, version: versionText(metadata) }));
}

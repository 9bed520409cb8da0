/**
 * The layer above Chord (ToN, section IV-A): upload, download, and the keys of a newcomer.
 *
 * A file lives at successor(its key) and on the members that follow, `replicas` in all. It is
 * stored along the chain of successors, and acknowledged when the chain has ended.
 *
 * While a ring heals, a key may still be with a neighbour. A peer that is asked for a key before
 * its predecessor names the predecessor. If the owner lacks a file, a reader tries the peers behind
 * it.
 *
 * A message with files is as large as they are, so it shares the network's links with others. With
 * the setting `bandwidth`, the peer that was asked also waits size / bandwidth before it answers.
 */

import type { Address, OfKind, OperationId, RequestId } from '../../../sim/protocol.ts';
import { saveAndConfirm, trySave } from '../../common/disk.ts';
import { complete } from '../../common/replies.ts';
import { findSuccessor } from '../chord.ts';
import { betweenOrLast } from '../identifiers.ts';
import { newLookup, toRoute } from '../lookup.ts';
import type { FetchLookup, FetchProgress, Store, StoreLookup, Tag, Transfer } from '../messages.ts';
import { ask, reply } from '../sending.ts';
import { transferUs } from '../setup/config.ts';
import {
  isKnown,
  isOther,
  isResponsible,
  NONE,
  type Peer,
  type PeerState,
  type SharedFile,
  samePeer,
} from '../state.ts';
import type { ChordContext, Datagrams, GoalHandlers, Requests, Response, ResponseHandlers, Timer } from '../types.ts';
import { fileIn, hasFile, totalBytes, withFiles, withoutFiles } from './files.ts';

/** How many neighbours may be named in place of the peer that was asked. */
const REDIRECTS = 4;

function keep(state: PeerState, files: readonly SharedFile[]): PeerState {
  const store = withFiles(state.store, files);
  return store === state.store ? state : { ...state, store };
}

export function dropFiles(state: PeerState, files: readonly SharedFile[], ctx: ChordContext): PeerState {
  const store = withoutFiles(state.store, files);
  if (store === state.store) return state;
  ctx.note({ kind: 'droppedKeys', files: state.store.length - store.length });
  return { ...state, store };
}

// Upload

/**
 * A client's file is the peer's own from now on: it comes back after a crash, and is published
 * again.
 */
export function upload(state: PeerState, operation: OperationId, file: SharedFile, ctx: ChordContext): PeerState {
  const { directory } = state;
  if (!ctx.config.sharesAtJoin && !hasFile(directory, file.name)) {
    ctx.complete(operation, { kind: 'notInDirectory', name: file.name });
    return state;
  }
  const shared = withFiles(directory.shared, [file]);
  const { unshared } = directory;
  const rest = unshared === undefined ? {} : { unshared: withoutFiles(unshared, [file]) };
  const next = shared === directory.shared ? state : { ...state, directory: { ...directory, shared, ...rest } };
  if (next !== state && !trySave(next.directory, ctx))
    return complete(state, operation, { kind: 'diskFull', name: file.name }, ctx);
  return findSuccessor(next, newLookup({ kind: 'upload', operation, file }, file.key), ctx);
}

/** Puts all that this peer shares into the ring: after it joined. */
export function publishAll(state: PeerState, ctx: ChordContext): PeerState {
  return state.directory.shared.reduce((next, _, index) => publish(next, index, ctx), state);
}

export function publish(state: PeerState, index: number, ctx: ChordContext): PeerState {
  const file = state.directory.shared[index];
  return findSuccessor(state, newLookup({ kind: 'publish', file }, file.key), ctx);
}

/** The owner of a file has been looked up: sends it there. */
function storeAt(state: PeerState, found: StoreLookup, ctx: ChordContext): PeerState {
  return found.owner === null ? failStore(state, found, ctx) : sendToOwner(state, found.owner, found, REDIRECTS, ctx);
}

function sendToOwner(state: PeerState, at: Peer, found: StoreLookup, redirects: number, ctx: ChordContext): PeerState {
  const { file } = found.goal;
  const { replicas: copies } = ctx.config;
  const { me } = state;
  if (at.address !== me.address) {
    const order = { files: [file], copies, first: at.address, forOwner: true };
    return sendStore(state, at, order, { kind: 'store', found, at, redirects }, ctx);
  }
  const next = nextInChain(state, me.address, copies);
  if (next === null) completeStore(state, found, me, 1, ctx);
  else sendStore(state, next, replicaRequest([file], copies - 1, me), { kind: 'storeCopies', found }, ctx);
  return keep(state, [file]);
}

type StoreRequest = Omit<Store, 'kind'>;

/** A request to keep files, even if the receiver is not their owner. */
export function replicaRequest(files: readonly SharedFile[], copies: number, first: Peer): StoreRequest {
  return { files, copies, first: first.address, forOwner: false };
}

export function sendStore(state: PeerState, to: Peer, order: StoreRequest, tag: Tag, ctx: ChordContext): PeerState {
  const { rpcTimeoutUs, transferTimeoutUs, bandwidth, filesUseLinks } = ctx.config;
  const roundTripUs = filesUseLinks ? transferTimeoutUs : rpcTimeoutUs;
  // Each copy is a round trip and a transfer more.
  const timeoutUs = order.copies * (roundTripUs + transferUs(totalBytes(order.files), bandwidth));
  return ask(state, to, withContents({ kind: 'store', ...order }, ctx), tag, ctx, timeoutUs);
}

function completeStore(state: PeerState, found: StoreLookup, at: Peer, holders: number, ctx: ChordContext): PeerState {
  const { goal } = found;
  const { file } = goal;
  ctx.note({ kind: 'stored', file, at, holders });
  if (goal.kind === 'upload') {
    ctx.complete(goal.operation, { kind: 'stored', file, at, holders, route: toRoute(found, ctx.config) });
  }
  return state;
}

/** A client gets the failure. A file that the peer publishes by itself is tried again. */
function failStore(state: PeerState, found: StoreLookup, ctx: ChordContext): PeerState {
  const { goal } = found;
  const { file } = goal;
  if (goal.kind === 'upload') {
    ctx.complete(goal.operation, { kind: 'notStored', file, route: toRoute(found, ctx.config) });
    return state;
  }
  const index = state.directory.shared.findIndex((one) => one.name === file.name);
  ctx.setTimer({ kind: 'publish', index }, ctx.config.joinRetryUs, index);
  return state;
}

// Transfers

type TransferTimer = OfKind<Timer, 'transferred'>;

function contentBytesOf(message: Store | Transfer): number {
  return totalBytes(message.kind === 'file' ? [message.file] : message.files);
}

function withContents<M extends Store | Transfer>(message: M, { config }: ChordContext): M {
  return config.filesUseLinks ? { ...message, contentBytes: contentBytesOf(message) } : message;
}

/** Continues when the transfer has ended: at once if that takes no time. */
function afterTransfer(state: PeerState, id: RequestId, message: Store | Transfer, ctx: ChordContext): PeerState {
  const us = transferUs(contentBytesOf(message), ctx.config.bandwidth);
  const timer: TransferTimer = { kind: 'transferred', request: id, message };
  if (us === 0) return onTransferred(state, timer, ctx);
  ctx.setTimer(timer, us, id);
  return state;
}

/** Files have arrived, or an answer with files has been sent. */
export function onTransferred(state: PeerState, { request: id, message }: TransferTimer, ctx: ChordContext): PeerState {
  if (message.kind !== 'store') return reply(state, id, withContents(message, ctx), ctx);
  const { files, copies, first } = message;
  const next = nextInChain(state, first, copies);
  if (next === null) ctx.reply(id, { kind: 'stored', holders: 1 });
  else sendStore(state, next, { ...message, copies: copies - 1, forOwner: false }, { kind: 'chain', request: id }, ctx);
  return keep(state, files);
}

function nextInChain({ me, successors }: PeerState, first: Address, copies: number): Peer | null {
  const next = copies <= 1 ? undefined : successors.find(isKnown);
  return isOther(me, next) && next.address !== first ? next : null;
}

/** The predecessor, if the key lies before it: then this peer is not the one to ask. */
function peerBefore(state: PeerState, key: number): Peer | null {
  return isResponsible(state, key) === false ? state.predecessor : null;
}

/** How long a peer waits for an answer that brings files. */
function transferTimeoutUs({ config }: ChordContext): number {
  return config.bandwidth === null && !config.filesUseLinks ? config.rpcTimeoutUs : config.transferTimeoutUs;
}

// Download

/**
 * Fetches the file from this peer, or from those that follow. @param from null: there is no other
 * to ask.
 */
function fetchFrom(state: PeerState, from: Peer | null, fetching: FetchProgress, ctx: ChordContext): PeerState {
  const { found, tried, silent } = fetching;
  const { key, goal } = found;
  const { name, operation } = goal;
  if (from === null) {
    ctx.complete(operation, { kind: silent ? 'notFetched' : 'noSuchFile', name, route: toRoute(found, ctx.config) });
    return state;
  }
  const next = { ...fetching, tried: [...tried, from.address] };
  if (from.address !== state.me.address) {
    const tag: Tag = { kind: 'fetch', from, ...next };
    return ask(state, from, { kind: 'fetch', key, name }, tag, ctx, transferTimeoutUs(ctx));
  }
  const file = fileIn(state.store, key, name);
  if (file === null) return fetchFrom(state, holderAfter(from, fetching, ctx), next, ctx);
  return completeFetch(state, found, file, from, ctx);
}

/** The file stays in the peer's directory. Only what it uploads itself is published again. */
function completeFetch(
  state: PeerState,
  found: FetchLookup,
  file: SharedFile,
  from: Peer,
  ctx: ChordContext,
): PeerState {
  const { operation } = found.goal;
  const fetched = { kind: 'fetched', file, from, route: toRoute(found, ctx.config) } as const;
  const { shared, downloaded } = state.directory;
  const isKept = [shared, downloaded].some((files) => fileIn(files, file.key, file.name) !== null);
  if (isKept) return complete(state, operation, fetched, ctx);
  const directory = { ...state.directory, downloaded: withFiles(downloaded, [file]) };
  const isSaved = saveAndConfirm(directory, () => ctx.complete(operation, fetched), ctx);
  return isSaved ? { ...state, directory } : complete(state, operation, { kind: 'diskFull', name: file.name }, ctx);
}

/**
 * The next peer to try: those that keep copies, and one more, which a newcomer gets its keys from.
 */
function holderAfter(last: Peer, { found, tried }: FetchProgress, { config }: ChordContext): Peer | null {
  const first = found.candidates.findIndex((peer) => samePeer(peer, found.owner));
  const all = found.candidates.slice(first, first + config.replicas + 1);
  return all.find((peer) => isKnown(peer) && peer.address !== last.address && !tried.includes(peer.address)) ?? null;
}

// Moving keys

/** A newcomer asks its successor for its keys. */
export function takeKeys(state: PeerState, ctx: ChordContext): PeerState {
  const { me, successors } = state;
  const from = successors[0];
  if (!isOther(me, from)) return state;
  return ask(state, from, { kind: 'takeKeys', peer: me }, { kind: 'takeKeys', from }, ctx, transferTimeoutUs(ctx));
}

/**
 * Without replicas it drops them, if it can send readers on to the newcomer. Otherwise repair does.
 */
export const onKeysTaken: Datagrams['keysTaken'] = (state, { message: { peer, files } }, ctx) =>
  ctx.config.replicas === 1 && samePeer(state.predecessor, peer) ? dropFiles(state, files, ctx) : state;

// Handlers

export const requests = {
  store(state, { id, message }, ctx) {
    const peer = message.forOwner ? peerBefore(state, message.files[0].key) : null;
    return peer === null ? afterTransfer(state, id, message, ctx) : reply(state, id, { kind: 'elsewhere', peer }, ctx);
  },

  fetch(state, { id, message }, ctx) {
    const file = fileIn(state.store, message.key, message.name);
    if (file !== null) return afterTransfer(state, id, { kind: 'file', file }, ctx);
    const peer = peerBefore(state, message.key);
    return reply(state, id, peer === null ? { kind: 'noFile' } : { kind: 'elsewhere', peer }, ctx);
  },

  /**
   * The newcomer gets all keys outside (newcomer, me]: its own, and those that it keeps copies of.
   */
  takeKeys(state, { id, message }, ctx) {
    const files = state.store.filter((file) => !betweenOrLast(message.peer.id, file.key, state.me.id));
    return afterTransfer(state, id, { kind: 'keys', files }, ctx);
  },
} satisfies Partial<Requests>;

/** This peer, and the rest of the chain if that has answered. */
const countHolders = (answer: Response) => 1 + (answer.kind === 'stored' ? answer.holders : 0);

export const responses = {
  store(state, { found, at, redirects }, answer, ctx) {
    if (answer.kind === 'stored') return completeStore(state, found, at, answer.holders, ctx);
    if (answer.kind === 'elsewhere' && redirects > 0) return sendToOwner(state, answer.peer, found, redirects - 1, ctx);
    // The owner is dead: the next peer is the owner now, even if it does not know that yet.
    const position = found.candidates.findIndex((peer) => samePeer(peer, at));
    const heir = position < 0 ? null : found.candidates[position + 1];
    if (redirects === 0 || !isOther(state.me, heir)) return failStore(state, found, ctx);
    const again: Tag = { kind: 'store', found, at: heir, redirects: redirects - 1 };
    return sendStore(state, heir, replicaRequest([found.goal.file], ctx.config.replicas, heir), again, ctx);
  },

  storeCopies: (state, { found }, answer, ctx) => completeStore(state, found, state.me, countHolders(answer), ctx),

  chain: (state, { request }, answer, ctx) =>
    reply(state, request, { kind: 'stored', holders: countHolders(answer) }, ctx),

  fetch(state, { kind: _, from, ...fetching }, answer, ctx) {
    const { found, tried, redirects } = fetching;
    if (answer.kind === 'file') return completeFetch(state, found, answer.file, from, ctx);
    if (answer.kind === 'elsewhere' && redirects > 0 && !tried.includes(answer.peer.address)) {
      return fetchFrom(state, answer.peer, { ...fetching, redirects: redirects - 1 }, ctx);
    }
    const silent = fetching.silent || ['gone', 'noAnswer', 'notMember'].includes(answer.kind);
    return fetchFrom(state, holderAfter(from, fetching, ctx), { ...fetching, silent }, ctx);
  },

  takeKeys(state, { from }, answer, ctx) {
    if (answer.kind !== 'keys' || answer.files.length === 0) return state;
    const { files } = answer;
    ctx.note({ kind: 'tookKeys', from, files: files.length });
    ctx.send(from.address, { kind: 'keysTaken', peer: state.me, files });
    return keep(state, files);
  },
} satisfies Partial<ResponseHandlers>;

export const goalHandlers = {
  upload: storeAt,
  publish: storeAt,
  download: (state, found, ctx) =>
    fetchFrom(state, found.owner, { found, tried: NONE, redirects: REDIRECTS, silent: found.owner === null }, ctx),
} satisfies Partial<GoalHandlers>;

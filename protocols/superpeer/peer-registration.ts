/**
 * How a peer finds a superpeer (or two partners), registers there, notices its end, and finds
 * another one.
 *
 * Every `keepAliveEvery` a peer sends its superpeer a keep-alive. Each request that fails counts as
 * a miss. After a refused or broken connection the superpeer is certainly dead, and its index is
 * gone. Time-outs prove that only after `strikes` in a row. The answer "unknown peer" means that
 * the superpeer has restarted, or has removed the peer as dead.
 *
 * A superpeer that does not answer may be alive, behind a partition, and still have the peer
 * registered. But a peer must never be registered with two superpeers. So it waits until the old
 * one must have removed it, since the peer misses pings too.
 */

import type { Address, DatagramInput, FailureReason } from '../../sim/protocol.ts';
import { trySave } from '../common/disk.ts';
import { reply } from '../common/replies.ts';
import { versioned } from '../common/versioned.ts';
import { probesFirst, sendProbes } from './discovery.ts';
import * as legacy from './legacy.ts';
import type { Message } from './messages.ts';
import { evictionBoundUs, groupCount, groupOf, membersOf } from './setup/config.ts';
import type { Partner, PeerState } from './state.ts';
import type { Incoming, PeerTag, SuperpeerContext, SuperpeerTypes } from './types.ts';

// --- Finding a superpeer ---

/** Asks the balancer for a superpeer, or takes the next group of its list. */
export function seek(state: PeerState, ctx: SuperpeerContext): PeerState {
  const homeless: PeerState = { ...state, phase: 'seeking', partners: [], wasRegistered: false };
  const { balancer, requestTimeoutUs } = ctx.config;
  if (balancer === null) return takeFromList(homeless, ctx);
  ctx.request(balancer, { kind: 'assign' }, { kind: 'assign' }, requestTimeoutUs);
  return homeless;
}

/** If its last superpeers never registered the peer, the balancer may assign unreachable ones again. */
export function seekAgain(state: PeerState, ctx: SuperpeerContext): PeerState {
  const wasMisled = state.partners.length > 0 && !state.wasRegistered;
  return probesFirst(ctx) && (wasMisled || ctx.config.balancer === null) ? probe(state, ctx) : seek(state, ctx);
}

function probe(state: PeerState, ctx: SuperpeerContext): PeerState {
  return waitToSeek(sendProbes({ ...state, partners: [], wasRegistered: false }, ctx), ctx.config.retryEveryUs, ctx);
}

/** A superpeer has responded to a probe. A peer with partners has a home, or waits until that expires. */
export function onAvailable(
  state: PeerState,
  { from }: DatagramInput<SuperpeerTypes>,
  ctx: SuperpeerContext,
): PeerState {
  if (state.partners.length > 0 || state.phase === 'leaving') return state;
  return moveTo(state, membersOf(ctx.config, groupOf(ctx.config, from)), ctx);
}

export function onAssigned(state: PeerState, answer: Message, ctx: SuperpeerContext): PeerState {
  if (answer.kind !== 'assigned') return onAssignmentFailed(state, ctx);
  return state.phase === 'seeking' ? moveTo(state, answer.superpeers, ctx) : state;
}

/**
 * The balancer gave no superpeer: the peer uses its list (trait `rehomes`), or tries again later.
 */
export function onAssignmentFailed(state: PeerState, ctx: SuperpeerContext): PeerState {
  if (state.phase !== 'seeking') return state;
  if (probesFirst(ctx)) return probe(state, ctx);
  return ctx.config.traits.rehomes ? takeFromList(state, ctx) : waitToSeek(state, ctx.config.retryEveryUs, ctx);
}

function takeFromList(state: PeerState, ctx: SuperpeerContext): PeerState {
  const nextGroup = (state.nextGroup + 1) % groupCount(ctx.config);
  return moveTo({ ...state, nextGroup }, membersOf(ctx.config, state.nextGroup), ctx);
}

/**
 * The peer belongs to these superpeers now. Saved first: it may crash before they answer. If the
 * disk is full it waits, since after a restart it would also register with its old superpeers.
 */
function moveTo(state: PeerState, superpeers: readonly Address[], ctx: SuperpeerContext): PeerState {
  const home = withHome(state, superpeers, ctx);
  const mustWait = !save(home, ctx) && ctx.config.traits.waitsOutRegistration;
  return mustWait ? waitToSeek(state, ctx.config.retryEveryUs, ctx) : registerAll(home, ctx);
}

/** The same at a start. The next start would choose these superpeers too, even with a full disk. */
export function returnTo(state: PeerState, superpeers: readonly Address[], ctx: SuperpeerContext): PeerState {
  const home = withHome(state, superpeers, ctx);
  save(home, ctx);
  return registerAll(home, ctx);
}

function withHome(state: PeerState, superpeers: readonly Address[], ctx: SuperpeerContext): PeerState {
  const partners = superpeers.map(
    (superpeer): Partner => ({
      superpeer,
      sending: null,
      confirmed: null,
      epoch: 0,
      misses: 0,
      lost: false,
      gone: false,
      lastContactUs: ctx.nowUs,
    }),
  );
  return { ...state, phase: 'home', partners, wasRegistered: false };
}

function waitToSeek(state: PeerState, delayUs: number, ctx: SuperpeerContext): PeerState {
  ctx.setTimer({ kind: 'seek' }, delayUs);
  return { ...state, phase: 'waiting' };
}

/** Writes to disk what must survive a crash. @returns false if the disk is full. */
export function save({ resources, starts, partners }: PeerState, ctx: SuperpeerContext): boolean {
  return trySave({ resources, starts, home: partners.map((partner) => partner.superpeer) }, ctx);
}

// --- Registering ---

/** Registers with each partner that does not have its present version. */
export function registerAll(state: PeerState, ctx: SuperpeerContext): PeerState {
  return state.partners
    .filter((partner) => partner.sending === null && partner.confirmed !== state.version)
    .reduce((now, partner) => register(now, partner, ctx), state);
}

function register(state: PeerState, partner: Partner, ctx: SuperpeerContext): PeerState {
  const { requestTimeoutUs, traits } = ctx.config;
  const { name, resources } = state;
  const epoch = partner.epoch + 1;
  const version = traits.ordersRegistrations ? state.version : null;
  const message = { kind: 'register', name, version, resources } as const;
  ctx.request(partner.superpeer, message, { kind: 'register', epoch }, requestTimeoutUs, 'idle');
  // The superpeer may receive this message at the end of the time-out, and register the peer then.
  const lastContactUs = ctx.nowUs + requestTimeoutUs;
  return withPartner(state, { ...partner, sending: state.version, epoch, gone: false, lastContactUs });
}

/** A registration has ended. Over a slow link it may have arrived only now, after its timeout. */
const endSending = versioned((partner: Partner, ctx: SuperpeerContext): Partner => {
  return { ...partner, sending: null, lastContactUs: Math.max(partner.lastContactUs, ctx.nowUs) };
}, legacy.endSending);

/**
 * A restarted partner has copied the peer's registration. To confirm the copy is like sending a
 * registration: the peer must wait for it to expire, and failures of earlier requests do not count.
 */
export function confirmCopy(
  state: PeerState,
  { id, from, message }: Incoming<'confirmCopy'>,
  ctx: SuperpeerContext,
): PeerState {
  const partner = state.phase === 'home' ? partnerOf(state, from) : undefined;
  const isCurrent = message.version === null || message.version === state.version;
  if (partner === undefined || partner.sending !== null || !isCurrent)
    return reply(state, id, { kind: 'notYours' }, ctx);
  ctx.reply(id, { kind: 'pong', peers: 0 });
  const lastContactUs = ctx.nowUs + ctx.config.requestTimeoutUs;
  return withPartner(state, { ...partner, epoch: partner.epoch + 1, gone: false, lastContactUs });
}

/** A partner has confirmed the registration. */
export function becomeRegistered(
  state: PeerState,
  superpeer: Address,
  epoch: number,
  ctx: SuperpeerContext,
): PeerState {
  const partner = currentPartner(state, superpeer, epoch);
  if (partner === undefined) return state;
  const confirmed = { ...endSending(partner, ctx), confirmed: partner.sending, misses: 0, lost: false };
  return registerAll(completeChanges({ ...withPartner(state, confirmed), wasRegistered: true }, ctx), ctx);
}

/**
 * Completes the operations whose changes all live partners have registered. There is at least one.
 */
function completeChanges(state: PeerState, ctx: SuperpeerContext): PeerState {
  const versions = state.partners.filter((partner) => !partner.lost).map((partner) => partner.confirmed ?? 0);
  const known = Math.min(...versions);
  const pendingChanges = state.pendingChanges.filter((change) => change.version > known);
  for (const { operation, version } of state.pendingChanges) {
    if (version <= known) ctx.complete(operation, { kind: 'indexed' });
  }
  return { ...state, pendingChanges };
}

// --- Noticing the end of a superpeer ---

/** Sends each partner a keep-alive, or a registration if it does not have the present version. */
export function keepAlive(state: PeerState, ctx: SuperpeerContext): PeerState {
  const { keepAliveEveryUs, pingTimeoutUs } = ctx.config;
  ctx.setTimer({ kind: 'keepAlive' }, keepAliveEveryUs);
  if (state.phase !== 'home') return state;
  for (const { superpeer, epoch, sending, confirmed } of state.partners) {
    if (sending !== null || confirmed !== state.version) continue;
    ctx.request(superpeer, { kind: 'keepAlive' }, { kind: 'keepAlive', epoch }, pingTimeoutUs);
  }
  return registerAll(state, ctx);
}

export function onKeepAliveReply(
  state: PeerState,
  superpeer: Address,
  answer: Message,
  epoch: number,
  ctx: SuperpeerContext,
): PeerState {
  if (answer.kind !== 'unknownPeer') return onPartnerReply(state, superpeer);
  const partner = currentPartner(state, superpeer, epoch);
  if (partner === undefined) return state;
  if (!ctx.config.traits.rehomes) return losePartner(state, partner, true, ctx);
  return registerAll(withPartner(state, { ...partner, confirmed: null }), ctx);
}

/** A partner has answered, so it has no more misses in a row. */
export function onPartnerReply(state: PeerState, superpeer: Address): PeerState {
  const partner = partnerOf(state, superpeer);
  return partner === undefined || partner.misses === 0 ? state : withPartner(state, { ...partner, misses: 0 });
}

/** A request to a partner has failed. */
export function onPartnerFailure(
  state: PeerState,
  superpeer: Address,
  reason: FailureReason,
  { kind, epoch }: Extract<PeerTag, { readonly epoch: number }>,
  ctx: SuperpeerContext,
): PeerState {
  const partner = currentPartner(state, superpeer, epoch);
  if (partner === undefined) return state;
  const ended = kind === 'register' ? endSending(partner, ctx) : partner;
  const isCertain = (reason === 'refused' || reason === 'reset') && ended.sending === null;
  const misses = partner.misses + 1;
  if (!isCertain && misses < ctx.config.strikes) return withPartner(state, { ...ended, misses });
  return losePartner(state, ended, isCertain, ctx);
}

/** A partner is leaving. */
export function onGoodbye(state: PeerState, { from }: DatagramInput<SuperpeerTypes>, ctx: SuperpeerContext): PeerState {
  const partner = partnerOf(state, from);
  if (partner === undefined || state.phase !== 'home') return state;
  return losePartner(state, partner, partner.sending === null, ctx);
}

function losePartner(state: PeerState, partner: Partner, gone: boolean, ctx: SuperpeerContext): PeerState {
  const after = withPartner(state, { ...partner, confirmed: null, misses: 0, lost: true, gone });
  return after.partners.every((one) => one.lost) ? becomeOrphan(after, ctx) : completeChanges(after, ctx);
}

/** No partner is left: the peer shuts down (trait `rehomes`), or looks for another superpeer. */
function becomeOrphan(state: PeerState, ctx: SuperpeerContext): PeerState {
  const superpeers = state.partners.map((partner) => partner.superpeer);
  if (state.wasRegistered && !ctx.config.traits.rehomes) {
    ctx.note({ kind: 'shutDown', superpeers });
    ctx.exit();
    return { ...state, phase: 'leaving' };
  }
  if (state.wasRegistered) ctx.note({ kind: 'orphaned', superpeers });
  // The assigned superpeer was dead already: the balancer needs some time to notice that too.
  const pauseUs = state.wasRegistered ? 0 : ctx.config.retryEveryUs;
  const delayUs = Math.max(pauseUs, waitingTimeUs(state, ctx));
  return delayUs > 0 ? waitToSeek(state, delayUs, ctx) : seekAgain(state, ctx);
}

/** How long a partner may still have the peer registered. */
function waitingTimeUs(state: PeerState, ctx: SuperpeerContext): number {
  if (!ctx.config.traits.waitsOutRegistration) return 0;
  const lastContactUs = state.partners.filter((partner) => !partner.gone).map((partner) => partner.lastContactUs);
  return Math.max(0, clampContact(Math.max(...lastContactUs), ctx) + evictionBoundUs(ctx.config) - ctx.nowUs);
}

/** A contact is never further ahead than one timeout, unless the clock was set back. */
const clampContact = versioned((contactUs: number, ctx: SuperpeerContext) => {
  return Math.min(contactUs, ctx.nowUs + ctx.config.requestTimeoutUs);
}, legacy.clampContact);

// --- Partners ---

export function partnerOf(state: PeerState, superpeer: Address): Partner | undefined {
  return state.partners.find((partner) => partner.superpeer === superpeer);
}

/** The partner, unless the peer has registered there again since the request was sent. */
function currentPartner(state: PeerState, superpeer: Address, epoch: number): Partner | undefined {
  const partner = partnerOf(state, superpeer);
  return partner?.epoch === epoch && state.phase === 'home' ? partner : undefined;
}

export function withPartner(state: PeerState, partner: Partner): PeerState {
  const partners = state.partners.map((one) => (one.superpeer === partner.superpeer ? partner : one));
  return { ...state, partners };
}

/** The partners that have registered the peer. A lost one has no confirmed version. */
export function livePartners(state: PeerState): readonly Partner[] {
  if (state.phase !== 'home') return [];
  return state.partners.filter((partner) => partner.confirmed !== null);
}

// The checks of the superpeers, each with a mutant that it must catch.

import { balancer } from '../../../protocols/superpeer/balancer.ts';
import { superpeer as system } from '../../../protocols/superpeer/index.ts';
import type { Message } from '../../../protocols/superpeer/messages.ts';
import { peer } from '../../../protocols/superpeer/peer.ts';
import { superpeer } from '../../../protocols/superpeer/superpeer.ts';
import type { PeerRole, SuperpeerOutcome } from '../../../protocols/superpeer/types.ts';
import { type Machine, MINUTE, passOn, SECOND, startOf } from '../../../sim/index.ts';
import { at, crash, operation } from '../../support/protocols/runs.ts';
import { peers } from '../superpeer/runs.ts';
import { answering, believing, ignoring, neverSaving, withEffects, withState } from './mutants.ts';
import type { Judges } from './table.ts';

const filmIsSought = { actions: [at(10 * SECOND, operation('search', 'peer-1', { resource: 'film' }))] };
const newFile = { actions: [at(12 * SECOND, operation('addResource', 'peer-1', { resource: 'new' }))] };
const superpeerDies = { actions: [at(20 * SECOND, crash('superpeer-3'))] };

/** Confirms registrations, but keeps only the first of each peer. */
const takesFirstOnly = withState(superpeer, (after, { before, input }) => {
  const isRegistration = input.kind === 'request' && input.message.kind === 'register';
  return isRegistration && before.lastRegistration >= 2 ? before : after;
});

/** A superpeer that answers other superpeers with this instead of a hit. */
function insteadOfHit(value: Message) {
  return withEffects(superpeer, (effect) =>
    effect.kind === 'reply' && (effect.value as Message).kind === 'hit' ? { ...effect, value } : effect,
  );
}

const keepsFilesSecret = insteadOfHit({ kind: 'miss', incomplete: false });

const ignoresLoss = ignoring(
  peer,
  (input) => input.kind === 'failure' || (input.kind === 'reply' && input.message.kind === 'unknownPeer'),
);

const neverRegisters: Machine<PeerRole> = {
  ...peer,
  start(boot, durable, ctx) {
    const { state, effects } = startOf(peer, boot, durable, ctx);
    if (boot.name !== 'peer-2') passOn(effects, ctx);
    return state;
  },
};

/** Peers that give clients this answer. */
function saying(outcome: SuperpeerOutcome) {
  return { peer: answering(peer, () => outcome) };
}

export const superpeerJudges: Judges = {
  system,
  parts: {
    participants: peers(8, { 'peer-1': [], 'peer-2': ['film'], 'peer-3': [], 'peer-4': [], 'peer-5': [] }),
    variant: 'hardened',
    durationUs: MINUTE,
    settings: { catalogue: 40, numFiles: 3, phase: 'together' },
  },

  properties: {
    'indexes accurate': {
      by: 'a superpeer that takes only the first registrations',
      machines: { superpeer: takesFirstOnly },
      parts: newFile,
      finds: '12s: superpeer-1 has a wrong list of the resources of peer-1',
    },
    'registered once': {
      by: 'a peer that changes to another superpeer without a word',
      machines: {
        peer: {
          ...peer,
          handle(state, input, ctx) {
            const isLate = input.kind === 'timer' && input.timer.kind === 'keepAlive' && ctx.nowUs > 30 * SECOND;
            if (!isLate || ctx.self % 2 === 0) return peer.handle(state, input, ctx);
            const left = { ...state, phase: 'waiting' as const, partners: [] };
            return peer.handle(left, { kind: 'timer', timer: { kind: 'seek' } }, ctx);
          },
        } satisfies typeof peer,
      },
      parts: { traits: { pingsPeers: false, waitsOutRegistration: false } },
      finds: '31.009s: peer-5 is registered with superpeer-1 and with superpeer-2',
    },
    'no false negative': {
      by: 'a superpeer that tells others of none of its files',
      machines: { superpeer: keepsFilesSecret },
      parts: filmIsSought,
      finds: '10.4s: film was not found, but peer-2 had it all the time',
    },
    'no wrong peer': {
      by: 'a superpeer that names any peer',
      machines: { superpeer: insteadOfHit({ kind: 'hit', peer: 5, superpeer: 0 }) },
      parts: filmIsSought,
      finds: '10.4s: peer-1 never had film',
    },
    'no peer goes dark': {
      by: 'a peer that ends with its superpeer',
      machines: { peer: believing(peer, ({ traits }) => ({ traits: { ...traits, rehomes: false } })) },
      parts: superpeerDies,
      finds: '20.759s: peer-7 shut down: it had lost superpeer-3 (2 such cases, this is the first)',
    },
    're-homed in time': {
      by: 'a peer that does not notice the end of its superpeer',
      machines: { peer: ignoresLoss },
      parts: superpeerDies,
      finds: '54.05s: peers that were not registered again within 34s: peer-3, peer-7',
    },
    'every live peer registered': {
      by: 'a peer that does not notice the end of its superpeer',
      machines: { peer: ignoresLoss },
      parts: superpeerDies,
      finds: '20s: live peers that no live superpeer has registered: peer-3, peer-7',
    },
    'superpeers know each other': {
      by: 'a superpeer that takes others for dead for ever',
      machines: {
        superpeer: ignoring(
          superpeer,
          (input) => input.kind === 'reply' && input.message.kind === 'pong' && input.tag.kind === 'ping',
        ),
      },
      parts: { actions: [at(25 * SECOND, crash('superpeer-3', 10 * SECOND))] },
      finds: '35s: superpeer-1 believes that superpeer-3 is dead, but it is not',
    },
    'hands out evenly': {
      by: 'a balancer that always chooses the first group',
      machines: {
        balancer: withState(balancer, (after, { before }) => (after === before ? before : { ...after, next: 0 })),
      },
      finds: '150ms: peers that the balancer assigned to each live group: 8, 0, 0, 0',
    },
    'found elsewhere': {
      by: 'a superpeer that tells others of none of its files',
      machines: { superpeer: keepsFilesSecret },
      parts: filmIsSought,
      finds: '0us: no search has found a resource through another superpeer yet',
    },
    'files survive restarts': {
      by: 'a peer that saves nothing',
      machines: { peer: neverSaving(peer) },
      parts: {
        actions: [
          at(5 * SECOND, operation('addResource', 'peer-1', { resource: 'new' })),
          at(12 * SECOND, crash('peer-1', SECOND)),
        ],
      },
      finds: '13s: peer-1 restarted without new',
    },
  },

  answers: [
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a peer that finds nothing',
      machines: saying({ kind: 'notFound', incomplete: false }),
      finds: 'false negative: film was not found, but peer-2 had it all the time',
    },
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a peer that finds nothing, and says that superpeers are missing',
      machines: saying({ kind: 'notFound', incomplete: true }),
      finds: 'incomplete: film was not found, but peer-2 had it all the time',
    },
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a peer that never registers',
      machines: { peer: neverRegisters },
      finds: 'unregistered: film was not found: peer-2 had it, but no superpeer had ever registered it',
    },
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a superpeer that restarts, and has forgotten its peers',
      parts: { settings: { keepAliveEvery: '10s' } },
      faults: [at(14.8 * SECOND, crash('superpeer-2', 0.1 * SECOND))],
      finds: 'forgotten: film was not found, but peer-2 had it all the time, and had registered it',
    },
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a peer that names a peer without the file',
      machines: saying({ kind: 'found', peer: 7, superpeer: 0 }),
      finds: 'wrong: peer-3 never had film',
    },
    {
      asks: ['search', 'peer-1', { resource: 'film' }],
      by: 'a peer that names a peer that has deleted the file',
      machines: saying({ kind: 'found', peer: 6, superpeer: 1 }),
      parts: { actions: [at(12 * SECOND, operation('removeResource', 'peer-2', { resource: 'film' }))] },
      finds: 'stale: peer-2 no longer serves film',
    },
    {
      asks: ['download', 'peer-1', { resource: 'film' }],
      by: 'a peer that sends no files',
      machines: { peer: ignoring(peer, (input) => input.kind === 'request' && input.message.kind === 'fetch') },
      finds: 'failed',
    },
    {
      asks: ['download', 'peer-1', { resource: 'film' }],
      by: 'a peer that says so without downloading',
      machines: saying({ kind: 'downloaded', from: 7 }),
      finds: 'wrong: the peer never had it',
    },
    {
      asks: ['upload', 'peer-1', { resource: 'new' }],
      by: 'a peer that says so without uploading',
      machines: saying({ kind: 'uploaded', peer: 6 }),
      finds: 'lost: no live superpeer knows that peer-2 has it',
    },
    {
      asks: ['addResource', 'peer-1', { resource: 'new' }],
      by: 'a superpeer that takes only the first registrations',
      machines: { superpeer: takesFirstOnly },
      finds: 'lost: a live superpeer does not know that peer-1 changed new',
    },
    {
      asks: ['removeResource', 'peer-2', { resource: 'film' }],
      by: 'a superpeer that takes only the first registrations',
      machines: { superpeer: takesFirstOnly },
      finds: 'lost: a live superpeer does not know that peer-2 changed film',
    },
    {
      asks: ['changeResource', 'peer-2', { resource: 'film', into: 'new' }],
      by: 'a superpeer that takes only the first registrations',
      machines: { superpeer: takesFirstOnly },
      finds: 'lost: a live superpeer does not know that peer-2 changed film',
    },
    {
      asks: ['listResources', 'peer-2'],
      by: 'a peer that leaves out all resources',
      machines: saying({ kind: 'resources', superpeer: 1, entries: [] }),
      finds: 'false negative: its peers had file-13, file-19, file-4, film all the time',
    },
    {
      asks: ['listSuperpeers', 'peer-1'],
      by: 'a peer that takes a live superpeer for dead',
      machines: saying({ kind: 'superpeers', active: [0, 1, 2], silent: [3] }),
      finds: 'stale: wrong about superpeer-4',
    },
    {
      asks: ['whichSuperpeer', 'peer-1'],
      by: 'a peer that names another superpeer',
      machines: saying({ kind: 'home', superpeers: [3] }),
      finds: 'stale: superpeer-1 has registered it',
    },
  ],
};

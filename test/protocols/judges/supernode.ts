// The checks of the supernodes, each with a mutant that it must catch.

import { sizeOf } from '../../../protocols/common/trie.ts';
import { supernode as system } from '../../../protocols/supernode/index.ts';
import { node } from '../../../protocols/supernode/node.ts';
import { supernode } from '../../../protocols/supernode/supernode.ts';
import type { SupernodeOutcome } from '../../../protocols/supernode/types.ts';
import { MINUTE, passOn, SECOND, startOf } from '../../../sim/index.ts';
import { at, crash, operation } from '../../support/protocols/runs.ts';
import { DEMONSTRATION, idFor } from '../supernode/runs.ts';
import { answering, believing, ignoring, neverSaving, withEffects, withState } from './mutants.ts';
import type { Judges } from './table.ts';

const filmIsSought = { actions: [at(10 * SECOND, operation('find', 'node-2', { resource: 'film.avi' }))] };
const oneCrashes = { actions: [at(20 * SECOND, crash('node-1'))] };

/** Confirms registrations, but keeps only the first of each node. */
const takesFirstOnly = withState(supernode, (after, { before, input }) => {
  const isRegistration = input.kind === 'request' && input.message.kind === 'register';
  return isRegistration && sizeOf(after.registrations) === sizeOf(before.registrations) ? before : after;
});

const deafToGroup = ignoring(supernode, ({ kind }) => kind === 'datagram');

/** The third node starts, but does nothing of its own accord. */
const neverRegisters = {
  ...node,
  start(boot, durable, ctx) {
    const { state, effects } = startOf(node, boot, durable, ctx);
    if (boot.name !== 'node-3') passOn(effects, ctx);
    return state;
  },
} satisfies typeof node;

/** Nodes and supernodes that give clients this answer. */
function saying(outcome: SupernodeOutcome) {
  return { node: answering(node, () => outcome), supernode: answering(supernode, () => outcome) };
}

const film = idFor('film.avi');

export const supernodeJudges: Judges = {
  system,
  parts: { ...DEMONSTRATION, settings: { ...DEMONSTRATION.settings, phase: 'together' }, durationUs: MINUTE },

  properties: {
    'indexes accurate': {
      by: 'a supernode that keeps only the first registration of a node',
      machines: { supernode: takesFirstOnly },
      parts: { actions: [at(12 * SECOND, operation('addResource', 'node-2', { resource: 'new.txt' }))] },
      finds: '12s: supernode-1 has a wrong list of the resources of node-2',
    },
    'no location of a removed node': {
      by: 'a supernode that removes a node, but not its locations',
      machines: {
        supernode: withState(supernode, (after, { before }) => {
          const isRemoved = sizeOf(after.registrations) < sizeOf(before.registrations);
          return isRemoved ? { ...after, index: { ...after.index, byKey: before.index.byKey } } : after;
        }),
      },
      parts: oneCrashes,
      finds: '25.1s: supernode-1 has a location of node-1, which is not registered',
    },
    'no wrong location': {
      by: 'a supernode that names the location of another file',
      machines: {
        supernode: withEffects(supernode, (effect) =>
          effect.kind === 'multicast'
            ? { ...effect, value: JSON.parse(JSON.stringify(effect.value).replace('film.avi', 'song.mp3')) }
            : effect,
        ),
      },
      parts: filmIsSought,
      finds: '10.2s: http://host-3:8001/files/song.mp3 never had film.avi',
    },
    'no false negative': {
      by: 'a supernode that does not hear the group',
      machines: { supernode: deafToGroup },
      parts: filmIsSought,
      finds: '11.2s: film.avi was not found, but node-3 had it all the time',
    },
    'crashed nodes removed in time': {
      by: 'a supernode that does not count missed checks',
      machines: { supernode: ignoring(supernode, ({ kind }) => kind === 'failure') },
      parts: oneCrashes,
      finds: '35s: supernode-1 still has node-1, which died more than 11s ago',
    },
    'live nodes kept': {
      by: 'a supernode that takes answers to its checks for missed ones',
      machines: {
        supernode: {
          ...supernode,
          handle: (state, input, ctx) =>
            supernode.handle(
              state,
              input.kind === 'reply' ? { kind: 'failure', to: input.from, reason: 'timeout', tag: input.tag } : input,
              ctx,
            ),
        } satisfies typeof supernode,
      },
      finds: '10.2s: live nodes that were removed as dead: 3',
    },
    'removed only after strikes': {
      by: 'a supernode that removes a node at the first missed check',
      machines: { supernode: believing(supernode, () => ({ strikes: 1 })) },
      parts: oneCrashes,
      finds: '20.1s: removed too early: node-1',
    },
    'every live node registered': {
      by: 'a node that never registers',
      machines: { node: neverRegisters },
      finds: '0us: live nodes that no live supernode has registered: node-3',
    },
    'found through the group': {
      by: 'a supernode that does not hear the group',
      machines: { supernode: deafToGroup },
      parts: filmIsSought,
      finds: '0us: no search has found a resource through the group yet',
    },
    'files survive restarts': {
      by: 'a node that saves nothing',
      machines: { node: neverSaving(node) },
      parts: {
        actions: [
          at(5 * SECOND, operation('addResource', 'node-2', { resource: 'new' })),
          at(12 * SECOND, crash('node-2', SECOND)),
        ],
      },
      finds: '13s: node-2 restarted without new',
    },
  },

  answers: [
    {
      asks: ['find', 'node-2', { resource: 'film.avi' }],
      by: 'a node that finds nothing',
      machines: saying({ kind: 'notFound' }),
      finds: 'false negative: film.avi was not found, but node-3 had it all the time',
    },
    {
      asks: ['find', 'node-2', { resource: 'film.avi' }],
      by: 'a node that names another file',
      machines: saying({ kind: 'found', location: 'http://host-3:8001/files/song.mp3', via: 'group' }),
      finds: 'wrong: http://host-3:8001/files/song.mp3 never had film.avi',
    },
    {
      asks: ['find', 'node-2', { resource: 'film.avi' }],
      by: 'a node that names a file that was removed',
      machines: saying({ kind: 'found', location: 'http://host-3:8001/files/film.avi', via: 'group' }),
      parts: { actions: [at(12 * SECOND, operation('removeResource', 'node-3', { resource: 'film.avi' }))] },
      finds: 'stale: http://host-3:8001/files/film.avi no longer serves film.avi',
    },
    {
      asks: ['find', 'node-2', { resource: 'film.avi' }],
      by: 'a node that never registers',
      machines: { node: neverRegisters },
      finds: 'unregistered: film.avi was not found: node-3 had it, but no supernode had ever registered it',
    },
    {
      asks: ['find', 'node-2', { resource: 'film.avi' }],
      by: 'a supernode that does not answer searches',
      machines: {
        supernode: ignoring(supernode, (input) => input.kind === 'request' && input.message.kind === 'search'),
      },
      finds: 'failed: its supernode did not answer: timeout',
    },
    {
      asks: ['findMany', 'node-2', { resources: ['film.avi', 'song.mp3'] }],
      by: 'a node that finds only one of two files',
      machines: saying({
        kind: 'foundMany',
        findings: [
          { id: idFor('song.mp3'), location: 'http://host-2:8000/files/song.mp3' },
          { id: film, location: null },
        ],
      }),
      finds: 'false negative: film.avi was not found, but node-3 had it all the time',
    },
    {
      asks: ['search', 'supernode-1', { resource: 'film.avi' }],
      by: 'a supernode that finds nothing',
      machines: saying({ kind: 'notFound' }),
      finds: 'false negative: film.avi was not found, but node-3 had it all the time',
    },
    {
      asks: ['searchMany', 'supernode-1', { resources: ['film.avi'] }],
      by: 'a supernode that makes up a location',
      machines: saying({ kind: 'foundMany', findings: [{ id: film, location: 'http://nowhere/film.avi' }] }),
      finds: 'wrong: http://nowhere/film.avi never had film.avi',
    },
    {
      asks: ['list', 'node-2'],
      by: 'a node that lists the files of another',
      machines: saying({ kind: 'listed', files: [{ id: film, name: 'film.avi' }] }),
      finds: 'wrong: this is not the list of resources of node-2',
    },
    {
      asks: ['register', 'node-3'],
      by: 'a node that says so without registering',
      machines: {
        node: {
          ...neverRegisters,
          handle(state, input, ctx) {
            if (input.kind !== 'operation') return node.handle(state, input, ctx);
            ctx.complete(input.id, { kind: 'registered' });
            return state;
          },
        } satisfies typeof node,
      },
      finds: 'lost: no live supernode has registered node-3',
    },
    {
      asks: ['addResource', 'node-2', { resource: 'new.txt' }],
      by: 'a supernode that keeps only the first registration of a node',
      machines: { supernode: takesFirstOnly },
      finds: 'lost: no live supernode knows that node-2 has it',
    },
    {
      asks: ['removeResource', 'node-2', { resource: 'notes.txt' }],
      by: 'a supernode that keeps only the first registration of a node',
      machines: { supernode: takesFirstOnly },
      finds: 'stale: a live supernode still has it in its index for node-2',
    },
    {
      asks: ['alive', 'node-2'],
      by: 'a node that leaves out another one',
      machines: saying({ kind: 'aliveNodes', nodes: [3] }),
      finds: 'false negative: leaves out live, registered nodes: node-1',
    },
    {
      asks: ['alive', 'supernode-2'],
      by: 'a node that never registers',
      machines: { node: neverRegisters },
      finds: 'unregistered: leaves out live nodes that no supernode has registered: node-3',
    },
    {
      asks: ['evaluate', 'supernode-1'],
      by: 'a supernode that leaves out a node',
      machines: saying({ kind: 'aliveNodes', nodes: [3] }),
      finds: 'false negative: leaves out live, registered nodes: node-1',
    },
  ],
};

/**
 * An election that is too simple: a peer that hears no leader for a while makes itself the leader
 * of the next term. It shows notes, a judge that remembers them, both forms of a property, and
 * metrics.
 */
import {
  type Address,
  defineMachine,
  defineSystem,
  liveProcesses,
  type ProtocolTypes,
  SECOND,
} from 'peerscope/protocol';

export interface LeaderTypes extends ProtocolTypes {
  State: { readonly term: number; readonly leads: boolean };
  Message: { readonly kind: 'lead'; readonly term: number };
  Timer: { readonly kind: 'tick' };
  Note: { readonly kind: 'elected'; readonly term: number };
}

const peer = defineMachine<LeaderTypes>({
  start(_boot, _saved, ctx) {
    ctx.joinGroup('all');
    ctx.setTimer({ kind: 'tick' }, (3 + ctx.self) * SECOND);
    return { term: 0, leads: false };
  },
  onTimer(state, { timer }, ctx) {
    const term = state.leads ? state.term : state.term + 1;
    if (!state.leads) {
      ctx.note(`no leader for term ${term}`);
      ctx.note({ kind: 'elected', term });
    }
    ctx.multicast('all', { kind: 'lead', term });
    ctx.setTimer(timer, SECOND);
    return state.leads ? state : { term, leads: true };
  },
  onDatagram(state, { from, message }, ctx) {
    if (from === ctx.self || message.term < state.term) return state;
    ctx.setTimer({ kind: 'tick' }, (3 + ctx.self) * SECOND);
    return { term: message.term, leads: false };
  },
});

/** What the judge remembers: each election of the run. */
type Elections = readonly { readonly term: number; readonly leader: Address }[];

export const leaders = defineSystem<LeaderTypes, Elections>()({
  name: 'leaders',
  roles: { peer },
  judge: {
    init: () => [],
    observe: (elections, seen) =>
      seen.kind === 'noted' && seen.note.kind === 'elected'
        ? [...elections, { term: seen.note.term, leader: seen.address }]
        : elections,
  },
  properties: {
    'one leader now': {
      description: 'At most one live peer leads.',
      check(world) {
        const all = Array.from({ length: world.size }, (_, address) => world.process(address));
        const leading = all.filter(({ address, state }) => world.alive(address) && state.leads);
        return leading.length < 2 ? null : `${leading.map(({ name }) => name).join(' and ')} lead`;
      },
    },
    'one leader a term': {
      description: 'No term has had two elections.',
      check(_world, elections) {
        for (const { term } of elections) {
          const processes = elections.filter((each) => each.term === term).map(({ leader }) => leader);
          if (processes.length > 1) return { message: `term ${term} has had ${processes.length} leaders`, processes };
        }
        return null;
      },
    },
  },
  metrics: {
    'highest term': {
      unit: 'terms',
      description: 'The highest term that a live peer knows.',
      gauge: ({ world }) => liveProcesses(world).reduce((max, { state }) => Math.max(max, state.term), 0),
    },
    elections: {
      unit: 'elections',
      description: 'How often a peer made itself the leader.',
      summary: (run) => run.judged.length - run.before.judged.length,
    },
  },
});

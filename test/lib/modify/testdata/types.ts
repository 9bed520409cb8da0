/** What must compile against the package, and what must not. This file never runs. */
import { type ChangesOf, modify } from 'peerscope';
import { chord, gossip, news } from 'peerscope/systems';

const name = 'mine';
const everyRule: ChangesOf<typeof chord> = {
  name,
  rules: {
    knownOwner: ({ me }, { key }) => (key === me.id ? me : null),
    closestPrecedingNode: ({ successors }, { avoid }) => successors.find((one) => !avoid.includes(one.address)) ?? null,
    finish: (state, result, ctx, original) => original(state, { ...result, owner: result.owner ?? state.me }, ctx),
    stabilize: (state, ctx, original) => (ctx.config.successors > 1 ? original(state, ctx) : state),
    notify: (state, other) => ({ ...state, predecessor: other }),
  },
};
modify(modify(chord, everyRule), {
  name: 'twice',
  messages: { peer: { neighbours: (state, { message }) => ({ ...state, successors: message.successors }) } },
});
modify(news, {
  name,
  messages: { client: { unavailable: (state, { tag }) => ({ ...state, token: tag.attempt.token }) } },
});

// @ts-expect-error: a private rule
modify(chord, { name, rules: { fallbackFinger: () => null } });
// @ts-expect-error: a state for a peer
modify(chord, { name, rules: { knownOwner: (state) => state } });
// @ts-expect-error: only Chord has rules
modify(gossip, { name, rules: {} });
// @ts-expect-error: a datagram has no id
modify(gossip, { name, messages: { peer: { pull: (state, { id }) => (id ? state : state) } } });
// @ts-expect-error: the request of another role
modify(news, { name, messages: { client: { transact: (state) => state } } });

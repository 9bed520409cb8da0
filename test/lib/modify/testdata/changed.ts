/** A student's changes to the five systems. `why` must name each line that is marked with a system. */
import { modify } from 'peerscope';
import { chord, gossip, news, supernode, superpeer } from 'peerscope/systems';

export const greedy = modify(chord, {
  name: 'greedy',
  rules: {
    knownOwner(state, target, ctx, original) {
      if (target.key % 7 === 0) return state.me; // greedy
      return original(state, target, ctx);
    },
  },
});

export const keyless = modify(news, {
  name: 'keyless',
  messages: {
    node: {
      perform(state, input, ctx, original) {
        const request = { ...input.message.request, key: null };
        return original(state, { ...input, message: { ...input.message, request } }, ctx); // keyless
      },
    },
  },
});

export const lazy = modify(supernode, {
  name: 'lazy',
  messages: {
    supernode: {
      register(state, input, ctx) {
        ctx.reply(input.id, { kind: 'registered' }); // lazy
        return state;
      },
    },
  },
});

export const selfish = modify(superpeer, {
  name: 'selfish',
  messages: {
    superpeer: {
      lookup(state, input, ctx) {
        ctx.reply(input.id, { kind: 'miss', incomplete: false }); // selfish
        return state;
      },
    },
  },
});

export const deaf = modify(gossip, { name: 'deaf', messages: { peer: { metadata: (state) => state } } }); // deaf

/** The built-in Chord and gossip, each with a bug. */
import { passOn, stepOf } from 'peerscope';
import * as systems from 'peerscope/systems';

function withEffects(system, change) {
  const { peer } = system.roles;
  const handle = (before, input, ctx) => {
    const { state, effects } = stepOf(peer.machine, before, input, ctx);
    const changed = effects.flatMap((effect) => change(effect, state));
    passOn(changed, ctx);
    return state;
  };
  return { ...system, roles: { peer: { ...peer, machine: { ...peer.machine, handle } } } };
}

/** For every fourth key, a lookup returns its own peer. */
export const chord = withEffects(systems.chord, (effect, { me }) =>
  effect.kind === 'complete' && effect.value.route.key % 4 === 0
    ? { ...effect, value: { ...effect.value, owner: me } }
    : effect,
);

/** No peer sends anything to n1. */
export const gossip = withEffects(systems.gossip, (effect) =>
  effect.kind === 'send' && effect.target === 1 ? [] : effect,
);

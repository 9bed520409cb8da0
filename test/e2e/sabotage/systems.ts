/** The systems of the matrix, as the module that `--systems` names. */
import { hosted } from 'peerscope/hosted';
import { defineSystem } from 'peerscope/protocol';
import { chord, gossip, news, supernode, superpeer } from 'peerscope/systems';
import { saboteurs } from '../../support/systems/saboteurs.ts';

export { saboteurs };

export const swallowers = defineSystem({
  name: 'swallowers',
  roles: { peer: hosted(new URL('./testdata/swallower.mjs', import.meta.url)) },
  properties: { safe: { description: 'Always true.', check: () => null } },
});

/** The system in which each second operation ends at once with a failure, for ever. */
function failHalf(system, name: string, fail: (operation) => object) {
  const roles = Object.entries(system.roles).map(([role, { machine, ...rest }]) => {
    const handle = (state, input, ctx) => {
      if (input.kind !== 'operation' || input.id % 2 !== 1) return machine.handle(state, input, ctx);
      ctx.complete(input.id, fail(input.operation));
      return state;
    };
    return [role, { ...rest, machine: { ...machine, handle } }];
  });
  return { ...system, name, roles: Object.fromEntries(roles) };
}

const FAILED = { kind: 'failed', reason: 'on purpose' };
const ROUTE = { hops: 0, timeouts: 0, deadAnswers: 0, path: [] };
const judge = {
  ...saboteurs.judge,
  verdict: (_now, _atStart, { outcome }) => ({ verdict: outcome.kind === 'ok' ? 'correct' : 'failed' }),
  verdicts: { ...saboteurs.judge.verdicts, failed: { good: false, noResult: true, description: 'No result.' } },
};

export const halfSaboteurs = failHalf({ ...saboteurs, judge }, 'halfSaboteurs', () => FAILED);
export const halfChord = failHalf(chord, 'halfChord', ({ key }) => ({ kind: 'notFound', route: { ...ROUTE, key } }));
export const halfGossip = failHalf(gossip, 'halfGossip', () => ({ kind: 'noQuorum' }));
export const halfNews = failHalf(news, 'halfNews', () => ({
  ...FAILED,
  retries: 0,
  by: null,
  at: 'agent',
  executed: 'no',
}));
export const halfSupernode = failHalf(supernode, 'halfSupernode', () => FAILED);
export const halfSuperpeer = failHalf(superpeer, 'halfSuperpeer', () => FAILED);

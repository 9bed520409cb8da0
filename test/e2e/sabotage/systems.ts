/** The systems of the matrix, as the module that `--systems` names. */
import { hosted } from 'peerscope/hosted';
import { defineSystem } from 'peerscope/protocol';
import { chord, gossip, news, supernode, superpeer } from 'peerscope/systems';
import { failHalf, notFound } from '../../support/systems/half-failing.ts';
import { saboteurs } from '../../support/systems/saboteurs.ts';

export { saboteurs };

export const swallowers = defineSystem({
  name: 'swallowers',
  roles: { peer: hosted(new URL('./testdata/swallower.mjs', import.meta.url)) },
  properties: { safe: { description: 'Always true.', check: () => null } },
});

const FAILED = { kind: 'failed', reason: 'on purpose' };
const judge = {
  ...saboteurs.judge,
  verdict: (_now, _atStart, { outcome }) => ({ verdict: outcome.kind === 'ok' ? 'correct' : 'failed' }),
  verdicts: { ...saboteurs.judge.verdicts, failed: { good: false, noResult: true, description: 'No result.' } },
};

export const halfSaboteurs = failHalf({ ...saboteurs, judge }, 'halfSaboteurs', () => FAILED);
export const halfChord = failHalf(chord, 'halfChord', notFound);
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

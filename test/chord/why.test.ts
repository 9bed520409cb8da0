/** What a screen says about wrong answers of Chord. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { SECOND } from '../../sim/index.ts';
import { at, crash, operation } from '../support/protocols/runs.ts';
import { type Case, whyInAll } from '../support/protocols/why.ts';

/** Peer 10 is asked for the successor of 15. It believes in 20. */
const asked = at(7 * SECOND, operation('lookup', '10', { key: 15 }));
const crashes = at(6 * SECOND, crash('20'));
const joins = at(6 * SECOND, { kind: 'join', arguments: { id: 18 }, count: 1 });
const checkedAs = (settings: NonNullable<Case['settings']>, variant = 'paper'): Case => ({
  variant,
  settings,
  actions: [crashes, asked],
});

const CASES: Readonly<Record<string, Case>> = {
  'a peer has crashed': { actions: [crashes, asked] },
  'a peer has just crashed': { actions: [at(7 * SECOND, crash('20')), asked] },
  'a peer has just joined': { actions: [joins, asked] },
  'another peer named the answer': {
    actions: [at(6 * SECOND, crash('40')), at(7 * SECOND, operation('lookup', '10', { key: 35 }))],
  },
  'peers check at random times': checkedAs({ stabilize: { exponential: '1m' } }),
  'peers check within a range of times': checkedAs({ stabilize: { uniform: ['15s', '45s'] } }),
  'peers do not check': checkedAs({ stabilize: 'off' }),
  'peers check no more': checkedAs({ maintenance: { until: '7s' } }),
  'peers only ping': checkedAs({ ping: '20s', replicas: 1 }, 'described'),
};

test('the reasons have not changed', async () => {
  const common = {
    variant: 'paper',
    durationUs: 8 * SECOND,
    settings: { idBits: 6, ids: [10, 20, 30, 40], successors: 2, replicas: 2 },
  };
  await expect(whyInAll(chord, common, CASES)).toMatchFileSnapshot('why.txt');
});

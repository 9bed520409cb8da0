import { expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import { explain } from '../../../../protocols/superpeer/judge/explain.ts';
import type { SuperpeerTypes } from '../../../../protocols/superpeer/types.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { isLong } from '../../../support/long.ts';
import { at, crash, named, operation, partition } from '../../../support/protocols/runs.ts';
import { recordOf } from '../../../support/protocols/scenarios.ts';
import { type Case, whyInAll } from '../../../support/protocols/why.ts';
import { peers } from '../runs.ts';
import { ANA, EVA, moment, ZOE } from './fixture.ts';

test('only an answer that names a dead peer has a reason', () => {
  const { world } = moment(3 * SECOND, '{ at: 1s, crash: eva }');
  const why = (peer: number, startUs = 2 * SECOND) =>
    explain(
      {
        ...recordOf<SuperpeerTypes>(ZOE, { kind: 'search', name: 'c' }, { kind: 'found', peer, superpeer: 1 }),
        startUs,
      },
      world,
    );
  const sentences = ['eva stopped 2s earlier, but superpeer-2 still had it in its index.'];
  expect([why(EVA), why(ANA)]).toEqual([{ sentences, processes: [EVA, 1] }, null]);
  expect(why(EVA, 0)?.sentences).toEqual(['eva stopped 2s earlier, during the search.']);
});

// What a screen says about wrong answers and broken promises of superpeers. `-u` writes the new text.

const asks = (name: string, atUs: number, peer = 'peer-1') => at(atUs, operation(name, peer, { resource: 'song' }));
const crashed = [
  at(6 * SECOND, crash('peer-2')),
  asks('search', 6 * SECOND),
  asks('download', 8 * SECOND),
  asks('download', 8 * SECOND, 'peer-3'),
];

/** Peer 2 has the song. Each peer has a superpeer of its own. */
const CASES: Readonly<Record<string, Case>> = {
  'a peer has crashed': { actions: crashed, properties: ['indexes accurate'] },
  'a peer has crashed, and superpeers ping their peers': {
    actions: crashed,
    traits: { pingsPeers: true },
    properties: ['indexes accurate'],
  },
  'superpeers are cut off': {
    actions: [at(3 * SECOND, partition(named('superpeer-1', 'peer-1'), 10 * SECOND)), asks('search', 9 * SECOND)],
  },
  'a superpeer has crashed': {
    actions: [
      at(6 * SECOND, crash('superpeer-2')),
      asks('search', 6 * SECOND + 1),
      asks('download', 6 * SECOND + 1, 'peer-2'),
    ],
    properties: ['no peer goes dark', 'every live peer registered'],
  },
  'a superpeer of several peers has crashed': {
    participants: peers(4, { 'peer-2': ['song'] }),
    settings: { superpeers: 1, balancer: false },
    actions: [at(6.5 * SECOND, crash('superpeer-1')), asks('download', 6.5 * SECOND, 'peer-2')],
    properties: ['no peer goes dark'],
  },
  'a peer is just registering': { properties: ['indexes accurate'] },
};

test.runIf(isLong)('each bad answer and violated property is explained', async () => {
  const common = {
    participants: peers(4, { 'peer-2': ['song'] }),
    durationUs: 10 * SECOND,
    network: { latency: { kind: 'constant', us: 50 * MILLISECOND } },
    settings: { numFiles: 0, phase: 'together' },
  } as const;
  await expect(whyInAll(superpeer, common, CASES)).toMatchFileSnapshot('testdata/why.txt');
});

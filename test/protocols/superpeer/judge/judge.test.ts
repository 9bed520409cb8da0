// How the judge rates an answer that names nothing, or too little.

import { describe, expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import { liveSuperpeers } from '../../../../protocols/superpeer/judge/ground-truth.ts';
import type { PeerState } from '../../../../protocols/superpeer/state.ts';
import { SECOND } from '../../../../sim/index.ts';
import { at, crash, named, operation, type Parts, partition } from '../../../support/protocols/runs.ts';
import { StillWorld } from '../../../support/protocols/stub-world.ts';
import { stateAfter } from '../machines.ts';
import { configOf, peers, run } from '../runs.ts';
import { moment } from './fixture.ts';

/** Peers 1 and 5 belong to the first superpeer. They check it only every ten seconds. */
const base: Parts = {
  variant: 'hardened',
  participants: peers(8, { 'peer-1': ['film'] }),
  durationUs: 60 * SECOND,
  settings: { numFiles: 0, wanted: ['new'], keepAliveEvery: '10s' },
};

const search = (second: number, node: string) => at(second * SECOND, operation('search', node, { resource: 'film' }));
const restart = at(20 * SECOND, crash('superpeer-1', 0.1 * SECOND));

test('"not found" is rated as forgotten if a restarted superpeer has forgotten the live peer with the file', () => {
  const result = run({ ...base, actions: [restart, search(20.2, 'peer-5'), search(50, 'peer-2')] });
  expect(result.simulation.history.map(({ outcome, judgement }) => [outcome?.kind, judgement])).toEqual([
    [
      'notFound',
      { verdict: 'forgotten', why: 'film was not found, but peer-1 had it all the time, and had registered it' },
    ],
    ['found', { verdict: 'correct' }],
  ]);
});

test('a list of resources must also name those that the superpeer has forgotten', () => {
  const result = run({ ...base, actions: [restart, at(20.2 * SECOND, operation('listResources', 'peer-5'))] });
  expect(result.outcomes('listResources')).toEqual([{ kind: 'resources', superpeer: 0, entries: [] }]);
  expect(result.verdicts('listResources')).toEqual({ forgotten: 1 });
});

test('a live peer that was removed during a partition is missing until it registers again', () => {
  const parted = at(20 * SECOND, partition(named('peer-1'), 15 * SECOND));
  const result = run({ ...base, actions: [parted, search(34, 'peer-2'), search(58, 'peer-2')] });
  expect(result.verdicts('search')).toEqual({ forgotten: 1, correct: 1 });
});

test('a peer may be missing if it has left, is dead, or has lost the file', () => {
  const leave = at(20 * SECOND, { kind: 'leave', who: named('peer-1'), guard: false });
  const remove = at(20 * SECOND, operation('removeResource', 'peer-1', { resource: 'film' }));
  for (const gone of [leave, at(20 * SECOND, crash('peer-1')), remove]) {
    const result = run({ ...base, actions: [gone, search(50, 'peer-2')] });
    expect(result.verdicts('search')).toEqual({ correct: 1 });
  }
});

test('the balancer’s assignments are counted again after a crash of a superpeer', () => {
  expect(run(base).judged.handed).toEqual([2, 2, 2, 2]);
  expect(run({ ...base, actions: [at(25 * SECOND, crash('superpeer-3', 10 * SECOND))] }).judged.handed).toEqual([
    0, 0, 0, 0,
  ]);
});

/** The superpeers are 0 and 1, the balancer is 2, and the peers are 3 to 26. */
const worldOf = () => new StillWorld(superpeer, configOf('described', { superpeers: 2, numFiles: 1 }));

describe('the judge', () => {
  const { judge } = superpeer;

  function registered(): PeerState {
    return stateAfter(
      'start peer',
      'reply from n4: assigned {superpeers: [1]}',
      'reply from n1: registered',
    ) as PeerState;
  }

  test('notes a new home if only the partners of a peer have changed', () => {
    const world = worldOf();
    world.patch('peer-1', { phase: 'home' });
    const judged = judge.init(world);
    const seen = world.patch('peer-1', { partners: registered().partners });
    expect(judge.observe(judged, seen, world).homes).not.toEqual(judged.homes);
  });

  test('keeps its orphans when another peer stops, and all that it knows when the balancer stops', () => {
    const world = worldOf();
    const orphans = [{ peer: 4, sinceUs: 0, because: 'struck out' }] as const;
    const judged = { ...judge.init(world), orphans };
    const stop = (name: string) => {
      world.set(name, { status: 'down' });
      return judge.observe(judged, { kind: 'stopped', address: world.addressOf(name), status: 'down' }, world);
    };
    expect(stop('peer-1').orphans).toBe(orphans);
    expect(stop('peer-2').orphans).toEqual([]);
    expect(stop('balancer')).toBe(judged);
  });
});

test('each live superpeer counts once, also those that have joined one after the other', () => {
  const script = '{ at: 1s, join: { role: superpeer, count: 3 } }, { at: 1s, join: 1 }, { at: 2s, crash: 8 }';
  const liveAt = (us: number) => liveSuperpeers(moment(us, script).world).map(([address]) => address);
  expect(liveAt(SECOND)).toEqual([0, 1, 6, 7, 8]);
  expect(liveAt(2 * SECOND)).toEqual([0, 1, 6, 7]);
});

test('the live superpeers include those that join later, among other newcomers', () => {
  const world = worldOf();
  const live = () => liveSuperpeers(world).map(([address]) => address);
  expect(live()).toEqual([0, 1]);
  for (const like of [3, 0, 3, 3]) world.add({ ...world.process(like), name: `new-${world.size}` });
  expect(live()).toEqual([0, 1, 28]);
  world.add({ ...world.process(0), name: 'last' });
  expect(live()).toEqual([0, 1, 28, 31]);
});

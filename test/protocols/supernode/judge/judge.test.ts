// When the judge rates an answer as incomplete.

import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { withMisses } from '../../../../protocols/supernode/judge/misses.ts';
import type { JudgeState } from '../../../../protocols/supernode/judge/state.ts';
import type { SupernodeNote } from '../../../../protocols/supernode/types.ts';
import { SECOND } from '../../../../sim/index.ts';
import { at, crash, named, operation, type Parts, partition } from '../../../support/protocols/runs.ts';
import { nodesWith, run } from '../runs.ts';
import { ANA, moment, ZOE } from './fixture.ts';

/** Nodes 1 and 3 belong to the first supernode, nodes 2 and 4 to the second. */
const base: Parts = {
  participants: nodesWith({ 'node-1': ['wanted.txt'], 'node-2': [], 'node-3': [], 'node-4': [] }),
  durationUs: 60 * SECOND,
  settings: { supernodes: 2, wanted: ['new.txt'] },
};

const find = (second: number, node: string, resource = 'wanted.txt') =>
  at(second * SECOND, operation('find', node, { resource }));

const restart = at(10 * SECOND, crash('supernode-1', SECOND));

test('"not found" is a false negative if a restarted supernode has forgotten the live node with the file', () => {
  const result = run({ ...base, actions: [restart, find(20, 'node-2'), find(20, 'node-3')] });
  expect(result.outcomes('find')).toEqual([{ kind: 'notFound' }, { kind: 'notFound' }]);
  expect(result.verdicts('find')).toEqual({ 'false negative': 2 });
  expect(result.holds('no false negative')).toBe(false);
});

test('a list of live nodes must also name those that the supernode has forgotten', () => {
  const asked = [at(20 * SECOND, operation('alive', 'node-3')), at(25 * SECOND, operation('evaluate', 'supernode-1'))];
  const result = run({ ...base, actions: [restart, ...asked] });
  expect(result.simulation.history.map(({ outcome, judgement }) => [outcome, judgement])).toEqual([
    [
      { kind: 'aliveNodes', nodes: [] },
      { verdict: 'false negative', why: 'leaves out live, registered nodes: node-1, node-3' },
    ],
    [
      { kind: 'aliveNodes', nodes: [] },
      { verdict: 'false negative', why: 'leaves out live, registered nodes: node-1, node-3' },
    ],
  ]);
});

test('a live node that was removed during a partition is missing in searches and in lists', () => {
  const parted = at(10 * SECOND, partition(named('node-1'), 20 * SECOND));
  const result = run({ ...base, actions: [parted, find(40, 'node-2'), at(40 * SECOND, operation('alive', 'node-3'))] });
  expect(result.verdicts()).toEqual({ 'false negative': 2 });
});

test('a node that restarts while its supernode is down still counts as registered', () => {
  const actions = [at(10 * SECOND, crash('supernode-1', 10 * SECOND)), at(12 * SECOND, crash('node-1', SECOND))];
  const result = run({ ...base, actions: [...actions, find(30, 'node-2')] });
  expect(result.verdicts('find')).toEqual({ 'false negative': 1 });
});

test('a node may be missing if it has left, is dead, or has lost the file', () => {
  const leave = at(15 * SECOND, { kind: 'leave', who: named('node-1'), guard: false });
  const remove = at(15 * SECOND, operation('removeResource', 'node-1', { resource: 'wanted.txt' }));
  for (const gone of [leave, at(15 * SECOND, crash('node-1')), remove]) {
    const result = run({ ...base, actions: [gone, find(40, 'node-2'), at(40 * SECOND, operation('alive', 'node-3'))] });
    expect([result.verdicts('find'), result.verdicts('alive')]).toEqual([{ correct: 1 }, { correct: 1 }]);
  }
});

test('a live node that no supernode ever registered gives a search the verdict "unregistered"', () => {
  const unregistered = run({ ...base, actions: [at(0, crash('supernode-1', 5 * SECOND)), find(20, 'node-2')] });
  expect(unregistered.verdicts('find')).toEqual({ unregistered: 1 });
});

describe('what the judge makes of notes', () => {
  function judgedAfter(notes: readonly (readonly [address: number, SupernodeNote])[]): JudgeState {
    const { world, judged } = moment(SECOND);
    return notes.reduce(
      (now, [address, note]) => supernode.judge.observe(now, { kind: 'noted', address, note }, world),
      judged,
    );
  }

  test.each([
    ['its second miss there', [0, ZOE, 2], []],
    ['its first miss', [0, ZOE, 1], [ZOE]],
    ['two misses of another node', [0, ANA, 2], [ZOE]],
    ['two misses at another supernode', [1, ZOE, 2], [ZOE]],
  ])('a removal after %s', (_title, [address, node, count], early) => {
    const { world, judged: before } = moment(SECOND);
    const removal = { kind: 'noted', address: 0, note: { kind: 'removed', node: ZOE, name: 'zoe' } };
    const judged = supernode.judge.observe(withMisses(before, address, node, count), removal, world);
    expect(judged.earlyRemovals).toEqual(early);
    expect(judged.falseRemovals).toBe(1);
  });

  test('it keeps only the latest datagrams', () => {
    const { datagrams } = judgedAfter(
      Array.from({ length: 500 }, (_, i) => [1, { kind: 'multicast', text: String(i) }]),
    );
    expect(datagrams.length).toBeLessThan(500);
    expect(datagrams.at(-1)).toEqual({ atUs: SECOND, from: 1, text: '499' });
  });
});

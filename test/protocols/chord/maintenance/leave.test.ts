import { expect, test } from 'vitest';
import { peer as machine } from '../../../../protocols/chord/peer.ts';
import type { ChordTypes } from '../../../../protocols/chord/types.ts';
import { stepOf } from '../../../../sim/index.ts';
import { contextOf } from '../../../support/protocols/runs.ts';
import {
  ALONE,
  answer,
  conversations,
  datagram,
  LEAVE,
  NEWCOMER,
  OK,
  p,
  REFUSED,
  request,
  SILENCE,
} from '../conversation.ts';
import { worldOf } from '../stub-world.ts';

const leaving = (id: number, before: number | null, ...list: readonly number[]) =>
  ({ kind: 'leaving', peer: p(id), predecessor: before === null ? null : p(before), successors: list.map(p) }) as const;

test('a peer leaves', async () => {
  const text = conversations({
    'a newcomer just goes': [NEWCOMER, LEAVE],
    'a member tells its predecessor, then its successor, and still answers': [
      {},
      LEAVE,
      request({ kind: 'ping' }),
      SILENCE,
      OK,
    ],
    'its files go to the first successor that takes them': [
      { store: [15, 20], list: [32, -33, 38] },
      LEAVE,
      SILENCE,
      answer({ kind: 'stored', holders: 1 }),
    ],
    'or are lost': [{ store: [15], list: [32, 21], before: 32 }, LEAVE, REFUSED, OK],
    'the last member tells no peer': [{ ...ALONE, store: [15] }, LEAVE],
    'a correct peer does not wait': [{ variant: 'correct' }, LEAVE],
    'a described peer connects its neighbours': [{ variant: 'described', list: [32] }, LEAVE, OK, OK, OK],
    'unless it has no predecessor': [{ variant: 'described', before: null }, LEAVE],
    'or no successor': [{ variant: 'described', list: [] }, LEAVE],
    'or only itself': [{ variant: 'described', list: [21] }, LEAVE],
    'it skips padding': [{ variant: 'described', list: [-33, 38] }, LEAVE],
    'and tells no peer if there is only padding': [{ variant: 'described', list: [-33] }, LEAVE],
    'the predecessor merges both lists': [{}, request(leaving(32, 21, 35, 38, 48))],
    'a later entry leaves': [{}, request(leaving(38, 32, 42, 21, 38))],
    'a finger leaves': [{}, request(leaving(56, 51, 1))],
    'padding does not replace a finger': [{}, request(leaving(56, 51, -57, 1)), request(leaving(1, 51, -2))],
    'the successor takes the predecessor': [{}, request(leaving(14, 8, 21))],
    'in a ring of two, the other one is alone': [{ before: 32, list: [32, 21] }, request(leaving(32, 21, 21, 32))],
    'a correct peer only checks its successor': [
      { variant: 'correct' },
      datagram(leaving(14, 8, 21)),
      datagram(leaving(32, 21, 38)),
    ],
  });
  await expect(text).toMatchFileSnapshot('testdata/leave.txt');
});

test('a short list is not filled up by a leaver that is only a finger', () => {
  const { world } = worldOf([1, 21, 32, 38, 56], { peers: { 21: { list: [32] } } });
  const message = { kind: 'leaving', peer: p(56), predecessor: p(38), successors: [p(1)] } as const;
  const { state } = stepOf(
    machine,
    world.process(21).state,
    { kind: 'datagram', from: 56, group: null, message },
    contextOf<ChordTypes>(world.config, 21),
  );
  expect([state.successors, state.fingers]).toEqual([[p(32)], [32, 32, 32, 32, 38, 1].map(p)]);
});

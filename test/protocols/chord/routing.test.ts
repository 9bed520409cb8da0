// How a peer serves the lookups of others. `-u` rewrites the transcripts.

import { expect, test } from 'vitest';
import { NO_PROCESS } from '../../../sim/protocol.ts';
import {
  asked,
  conversations,
  datagram,
  fire,
  type Given,
  LOST,
  NEWCOMER,
  NO_FINGERS,
  p,
  REFUSED,
  request,
  timer,
} from './conversation.ts';

const lookup = (key: number) => asked({ kind: 'lookup', key });
const hop = (key: number, avoid: readonly number[] = [], dead = NO_PROCESS) =>
  request({ kind: 'nextHop', key, avoid, dead, initiator: p(14), trail: null });
const passed = (key: number, initiator = 1, namedBy: number | null = null) =>
  datagram({
    kind: 'findSuccessor',
    key,
    initiator: p(initiator),
    lookup: 3,
    hops: 2,
    predecessor: namedBy === null ? null : p(namedBy),
    trail: { peer: p(8), before: null },
  });
const found = (number: number, ...candidates: readonly number[]) =>
  datagram({
    kind: 'successorFound',
    lookup: number,
    owner: p(candidates[0]),
    predecessor: p(48),
    candidates: candidates.map(p),
    hops: 2,
    trail: null,
  });
const recursive = (settings = {}): Given => ({ settings: { routing: 'recursive', ...settings } });

test('a peer names the owner, or the closest peer before the key', async () => {
  const text = conversations({
    'keys up to the successor are known; others go to the closest entry before them': [
      {},
      ...[22, 32, 33, 38, 39, 43, 56, 57, 21].map((key) => hop(key)),
    ],
    'with resolve: list, any entry can be the owner': [{ settings: { resolve: 'list' } }, hop(33), hop(42), hop(43)],
    'a finger that is one before the key is used': [
      { list: [32], fingers: [32, 32, 32, 32, 37, 53] },
      hop(38),
      hop(54),
    ],
    'a finger that starts at the key is not looked at': [
      { list: [22], fingers: [22, null, null, null, 30, null] },
      hop(37),
      hop(38),
    ],
    'the first finger is used if the list has nothing before the key': [
      { variant: 'correct', list: [-40], fingers: [22, null, null, null, null, null] },
      hop(50),
      hop(23),
    ],
    'padding is neither an owner nor a hop': [
      { list: [-33, 38, -39], fingers: NO_FINGERS },
      hop(30),
      hop(40),
      hop(40, [1]),
    ],
    'peers to avoid are skipped': [{}, hop(30, [32]), hop(60, [56]), hop(60, [56, 42]), hop(60, [1]), hop(41, [38])],
    'without a usable list, the nearest finger is the successor': [
      { list: [], fingers: [null, 56, 38, 48, null, null] },
      hop(38),
      hop(39),
      hop(39, [38]),
    ],
    'a list that ends before the key is not replaced by a finger': [
      { list: [32], fingers: [null, null, null, null, 38, null], settings: { resolve: 'list' } },
      hop(35),
      hop(35, [32]),
    ],
    'the correct variant does not fall back on fingers': [{ variant: 'correct', list: [] }, hop(30)],
    'a dead peer leaves fingers and list': [
      {},
      hop(60, [56], 56),
      hop(60, [38], 38),
      hop(60, [32], 32),
      hop(60, [1], 1),
    ],
    'a finger replaces the last entry of the list': [{ list: [32] }, hop(35, [32], 32)],
    'a padded list stays, with the fingers of its head': [{ variant: 'correct' }, hop(60, [32], 32), hop(60, [38], 38)],
    'so does a list whose head is pinged': [{ variant: 'described', list: [32] }, hop(60, [32], 32), hop(60, [38], 38)],
    'a hop for maintenance has its own answer': [
      {},
      request({ kind: 'nextFingerHop', key: 30, avoid: [], dead: NO_PROCESS, initiator: p(14), trail: null }),
    ],
  });
  await expect(text).toMatchFileSnapshot('testdata/next-hop.txt');
});

test('a recursive lookup is passed on, and tried again after a time-out', async () => {
  const text = conversations({
    'a hop answers, or passes the lookup on': [recursive(), passed(30), passed(50)],
    'without paths, the trail does not grow': [recursive({ paths: false }), passed(50)],
    'a hop that knows no peer drops it': [{ ...recursive(), ...LOST }, passed(50)],
    'the successor answers, unless it is the initiator': [
      recursive({ answerFrom: 'successor' }),
      passed(30),
      passed(20, 1, 14),
      passed(30, 32),
    ],
    'a lookup for maintenance has its own answer': [
      recursive(),
      datagram({ kind: 'findFinger', key: 30, initiator: p(1), lookup: 3, hops: 1, predecessor: null, trail: null }),
    ],
    'each answer ends its own lookup, once': [
      recursive(),
      lookup(55),
      lookup(60),
      found(1, 1),
      found(1, 1),
      found(0, 56),
      fire('lookupTimeout'),
    ],
    'two more attempts, each by another first hop': [
      recursive(),
      lookup(60),
      fire('lookupTimeout'),
      fire('lookupTimeout'),
      fire('lookupTimeout'),
    ],
    'no further attempt': [recursive({ lookupRetries: 0 }), lookup(60), fire('lookupTimeout')],
    'all candidates are dead': [recursive({ verify: true }), lookup(55), found(0, 56, 1), REFUSED, REFUSED],
    'a finger': [
      recursive(),
      asked({ kind: 'fixFinger', index: 5 }),
      datagram({
        kind: 'fingerFound',
        lookup: 0,
        owner: p(53),
        predecessor: p(48),
        candidates: [],
        hops: 1,
        trail: null,
      }),
    ],
    'a newcomer does not try again by its own tables': [
      { ...recursive(), ...NEWCOMER, fingers: [32] },
      timer({ kind: 'join', attempt: 0 }),
      fire('lookupTimeout'),
    ],
    'a newcomer hears only answers': [
      { ...recursive({ maintenance: 'off' }), ...NEWCOMER },
      timer({ kind: 'join', attempt: 0 }),
      datagram({ kind: 'notify', peer: p(14) }),
      found(0, 32),
    ],
  });
  await expect(text).toMatchFileSnapshot('testdata/recursive.txt');
});

// The core of the protocol: the ring of the paper (ToN 2003, figures 2 to 5 and 7), the next hop, and joins.

import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { closestPrecedingNode } from '../../../protocols/chord/chord.ts';
import { arcLength, between, ringSize } from '../../../protocols/chord/identifiers.ts';
import { idealFingers, idealSuccessors } from '../../../protocols/chord/setup/ideal.ts';
import { blankState, type PeerState } from '../../../protocols/chord/state.ts';
import {
  answer,
  conversations,
  files,
  fire,
  type Given,
  meanwhile,
  NEWCOMER,
  neighbours,
  ownerIs,
  p,
  REFUSED,
  timer,
} from './conversation.ts';
import { Script } from './script.ts';

const IDS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const KEYS = [10, 24, 30, 38, 54];

function unitRing(settings: Readonly<Record<string, unknown>> = {}): Script {
  const script = Script.still('paper', 6, IDS, { successors: 1, replicas: 1, ...settings });
  for (const key of KEYS) script.at(1, 'upload', { file: `K${key}`, key });
  return script;
}

describe.each(['iterative', 'recursive'])('the ring of ten nodes, %s', (routing) => {
  test('keys are with their successors', () => {
    const script = unitRing({ routing });
    expect(IDS.map((id) => script.keys(id))).toEqual([[], [], [10], [], [24, 30], [38], [], [], [], [54]]);
  });

  test('node 8 has the finger table of figure 4', () => {
    const script = unitRing({ routing });
    expect(script.fingers(8)).toEqual([14, 14, 14, 21, 32, 42]);
    expect(script.at(8, 'fingerTable').outcome).toBe('fingers 9→14 10→14 12→14 16→21 24→32 40→42');
  });

  test('lookup(54) from 8 goes 8, 42, 51 and returns 56', () => {
    const script = unitRing({ routing });
    expect(script.at(8, 'lookup', { key: 54 }).outcome).toBe('successor(54) = 56, through 42, 51');
    expect(script.verdict).toBe('correct');
  });

  test('every node finds every key where the membership has it', () => {
    const script = unitRing({ routing });
    for (const id of IDS) {
      for (let key = 0; key < 64; key++) {
        script.at(id, 'lookup', { key });
        expect(script.verdict, `lookup(${key}) from ${id}: ${script.outcome}`).toBe('correct');
      }
    }
  });

  test('node 26 joins between 21 and 32 and takes key 24; no other key moves', () => {
    const script = unitRing({ routing });
    script.join(26, 8);
    expect([script.list(26), script.predecessor(26)]).toEqual([[32], null]);
    expect(script.list(21)).toEqual([32]);

    script.at(26, 'stabilize');
    expect(script.predecessor(32)).toBe(26);
    script.at(21, 'stabilize');
    expect([script.list(21), script.predecessor(26)]).toEqual([[26], 21]);

    expect(IDS.map((id) => script.keys(id))).toEqual([[], [], [10], [], [24, 30], [38], [], [], [], [54]]);
    script.at(32, 'repair');
    expect(IDS.map((id) => script.keys(id))).toEqual([[], [], [10], [], [30], [38], [], [], [], [54]]);
    expect(script.keys(26)).toEqual([24]);
    expect(script.at(8, 'download', { file: 'K24', key: 24 }).outcome).toMatch(/^fetched K24 from 26/);
  });
});

test('when 14, 21 and 32 fail together and r = 1, node 8 answers key 30 with 42', () => {
  const script = unitRing({ verify: true });
  for (const id of [14, 21, 32]) script.fail(id);
  script.at(8, 'lookup', { key: 30 });
  expect(script.outcome).toMatch(/^successor\(30\) = 42/);
  expect(script.last.judgement).toMatchObject({
    verdict: 'wrong',
    why: 'key 30 belongs to 38, the answer was 42',
  });
});

test('with r = 4 it answers 38', () => {
  const script = unitRing({ verify: true, successors: 4 });
  for (const id of [14, 21, 32]) script.fail(id);
  expect(script.at(8, 'lookup', { key: 30 }).outcome).toMatch(/^successor\(30\) = 38/);
  expect(script.verdict).toBe('correct');
});

const BITS = 6;
const SIZE = ringSize(BITS);
const id = fc.nat(SIZE - 1);

/** The first member of a ring, with tables as the membership says. */
function memberOf(ids: readonly number[], listed: number): PeerState {
  const members = ids.toSorted((a, b) => a - b).map((of) => ({ id: of, address: of }));
  const [me] = members;
  return {
    ...blankState({ me, bootstraps: [] }),
    successors: idealSuccessors(members, 0, listed),
    fingers: idealFingers(members, me.id, BITS, SIZE),
  };
}

test.prop([fc.uniqueArray(id, { minLength: 1, maxLength: 20 }), fc.integer({ min: 1, max: 4 }), id])(
  'a lookup goes to the entry that precedes the key most closely, or round one that is dead',
  (ids, listed, key) => {
    const state = memberOf(ids, listed);
    const { me, successors, fingers } = state;
    const nearest = (dead: number | undefined) =>
      [...successors, ...fingers]
        .filter((peer) => peer !== null && peer.address !== dead && between(me.id, peer.id, key))
        .reduce((best, peer) => Math.max(best, arcLength(me.id, peer?.id ?? 0, SIZE)), 0);
    const next = closestPrecedingNode(state, key, SIZE);
    expect(next === null ? 0 : arcLength(me.id, next.id, SIZE)).toBe(nearest(undefined));
    const other = closestPrecedingNode(state, key, SIZE, next === null ? [] : [next.address]);
    expect(other === null ? 0 : arcLength(me.id, other.id, SIZE)).toBe(nearest(next?.address));
  },
);

test('a peer that has no fingers yet goes by its list', () => {
  const state = { ...blankState({ me: p(21), bootstraps: [] }), successors: [-30, 32].map(p) };
  expect([31, 50].map((key) => closestPrecedingNode(state, key, 64))).toEqual([null, p(32)]);
});

const join = (attempt = 0) => timer({ kind: 'join', attempt });
const QUIET: Given = { ...NEWCOMER, settings: { maintenance: 'off' } };
const CORRECT: Given = { ...QUIET, variant: 'correct' };
const DESCRIBED: Given = { ...QUIET, variant: 'described' };

test('a peer joins', async () => {
  const hints = (...ids: readonly (number | null)[]) =>
    answer({ kind: 'fingers', fingers: ids.map((id) => (id === null ? null : p(id))) });
  const text = conversations({
    'it stabilizes at once, asks for its keys, and copies fingers': [
      NEWCOMER,
      join(),
      ownerIs(32),
      hints(36, 37, null, -53, 38, 1),
    ],
    'the peer itself can be the nearest to a start': [QUIET, join(), ownerIs(32), hints(32)],
    'no hints come': [QUIET, join(), ownerIs(32), REFUSED],
    'without stabilize and copied fingers': [
      { ...NEWCOMER, settings: { stabilize: 'off', copyFingers: false } },
      join(),
      ownerIs(32),
    ],
    'it tries its bootstrap peers in turn, and does not take itself as successor': [
      QUIET,
      join(),
      REFUSED,
      fire('join'),
      ownerIs(21),
      fire('join'),
    ],
    'without bootstrap peers it begins a ring, and publishes its files': [
      { ...QUIET, via: [], directory: { shared: files(3, 40), downloaded: [] } },
      join(),
    ],
    'a correct peer never begins a ring': [{ ...CORRECT, via: [] }, join()],
    'a member ignores the timer': [{ via: [1] }, join()],
    'and a late answer': [QUIET, join(), meanwhile({ phase: 'member', list: [26] }), ownerIs(32)],
    'a correct peer takes the list of the member before it': [CORRECT, join(), ownerIs(32), neighbours(56, 32, 38)],
    'but only if it lies between the two': [
      CORRECT,
      join(),
      ownerIs(32),
      neighbours(56, 14, 32),
      join(),
      ownerIs(32),
      REFUSED,
    ],
    'and only while it is joining': [
      CORRECT,
      join(),
      ownerIs(32),
      meanwhile({ phase: 'member', list: [26] }),
      neighbours(56, 32),
    ],
    'padding at the head is not asked for keys or fingers': [CORRECT, join(), ownerIs(32), neighbours(56, -30, 32)],
    'a described peer is inserted, tells the ring, and looks up its fingers': [
      DESCRIBED,
      join(),
      ownerIs(38),
      answer({ kind: 'elsewhere', peer: p(32) }),
      answer({ kind: 'inserted', predecessor: p(14) }),
    ],
    'it tries again if its successor is dead': [DESCRIBED, join(2), ownerIs(32), REFUSED],
    'it is inserted only while it is joining': [
      DESCRIBED,
      join(),
      ownerIs(32),
      meanwhile({ phase: 'member', list: [26] }),
      answer({ kind: 'inserted', predecessor: p(14) }),
    ],
  });
  await expect(text).toMatchFileSnapshot('testdata/join.txt');
});

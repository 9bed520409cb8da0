// The core of the protocol: the ring of the paper (ToN 2003, figures 2 to 5 and 7), and the next hop.

import { describe, expect } from 'vitest';
import { closestPrecedingNode } from '../../../protocols/chord/chord.ts';
import { arcLength, between, ringSize } from '../../../protocols/chord/identifiers.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { idealFingers, idealSuccessors } from '../../../protocols/chord/setup/ideal.ts';
import { blankState, type PeerState } from '../../../protocols/chord/state.ts';
import { fc, test } from '../../support/property.ts';
import { expectExampleRun } from '../../support/protocols/example-run.ts';
import { p } from './peers.ts';
import { Ring } from './ring.ts';

const IDS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const KEYS = [10, 24, 30, 38, 54];

function unitRing(settings: Readonly<Record<string, unknown>> = {}): Ring {
  const ring = Ring.manual('paper', 6, IDS, { successors: 1, replicas: 1, ...settings });
  for (const key of KEYS) ring.at(1, 'upload', { file: `K${key}`, key });
  return ring;
}

describe.each(['iterative', 'recursive'])('the ring of ten nodes, %s', (routing) => {
  test('keys are with their successors', () => {
    const ring = unitRing({ routing });
    expect(IDS.map((id) => ring.keys(id))).toEqual([[], [], [10], [], [24, 30], [38], [], [], [], [54]]);
  });

  test('node 8 has the finger table of figure 4', () => {
    const ring = unitRing({ routing });
    expect(ring.fingers(8)).toEqual([14, 14, 14, 21, 32, 42]);
    expect(ring.at(8, 'fingerTable').outcome).toBe('fingers 9→14 10→14 12→14 16→21 24→32 40→42');
  });

  test('lookup(54) from 8 goes 8, 42, 51 and returns 56', () => {
    const ring = unitRing({ routing });
    expect(ring.at(8, 'lookup', { key: 54 }).outcome).toBe(
      'successor(54) = 56, through 42, 51 (2 hops, owner not counted)',
    );
    expect(ring.verdict).toBe('correct');
  });

  test('every node finds every key where the membership has it', () => {
    const ring = unitRing({ routing });
    for (const id of IDS) {
      for (let key = 0; key < 64; key++) {
        ring.at(id, 'lookup', { key });
        expect(ring.verdict, `lookup(${key}) from ${id}: ${ring.outcome}`).toBe('correct');
      }
    }
  });

  test('node 26 joins between 21 and 32 and takes key 24; no other key moves', () => {
    const ring = unitRing({ routing });
    ring.join(26, 8);
    expect(ring.list(26)).toEqual([32]);
    expect(ring.predecessor(26)).toBeNull();
    expect(ring.list(21)).toEqual([32]);

    ring.at(26, 'stabilize');
    expect(ring.predecessor(32)).toBe(26);
    ring.at(21, 'stabilize');
    expect(ring.list(21)).toEqual([26]);
    expect(ring.predecessor(26)).toBe(21);

    expect(IDS.map((id) => ring.keys(id))).toEqual([[], [], [10], [], [24, 30], [38], [], [], [], [54]]);
    ring.at(32, 'repair');
    expect(IDS.map((id) => ring.keys(id))).toEqual([[], [], [10], [], [30], [38], [], [], [], [54]]);
    expect(ring.keys(26)).toEqual([24]);
    expect(ring.at(8, 'download', { file: 'K24', key: 24 }).outcome).toMatch(/^fetched K24 from 26/);
  });
});

test('when 14, 21 and 32 fail together and r = 1, node 8 answers key 30 with 42', () => {
  const ring = unitRing({ verify: true });
  for (const id of [14, 21, 32]) ring.fail(id);
  ring.at(8, 'lookup', { key: 30 });
  expect(ring.outcome).toMatch(/^successor\(30\) = 42/);
  expect(ring.last.judgement).toMatchObject({
    verdict: 'wrong',
    why: 'key 30 belongs to 38, the result was 42',
  });
});

test('with r = 4 it answers 38', () => {
  const ring = unitRing({ verify: true, successors: 4 });
  for (const id of [14, 21, 32]) ring.fail(id);
  expect(ring.at(8, 'lookup', { key: 30 }).outcome).toMatch(/^successor\(30\) = 38/);
  expect(ring.verdict).toBe('correct');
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

const findClosest = (state: PeerState, key: number, ringSize: number, avoid: number[] = []) =>
  closestPrecedingNode(state, { key, avoid }, { config: { ringSize } });

test.prop([fc.uniqueArray(id, { minLength: 1, maxLength: 20 }), fc.integer({ min: 1, max: 4 }), id])(
  'a lookup goes to the entry that precedes the key most closely, or round one that is dead',
  (ids, listed, key) => {
    const state = memberOf(ids, listed);
    const { me, successors, fingers } = state;
    const nearest = (dead: number | undefined) =>
      [...successors, ...fingers]
        .filter((peer) => peer !== null && peer.address !== dead && between(me.id, peer.id, key))
        .reduce((best, peer) => Math.max(best, arcLength(me.id, peer?.id ?? 0, SIZE)), 0);
    const next = findClosest(state, key, SIZE);
    expect(next === null ? 0 : arcLength(me.id, next.id, SIZE)).toBe(nearest(undefined));
    const other = findClosest(state, key, SIZE, next === null ? [] : [next.address]);
    expect(other === null ? 0 : arcLength(me.id, other.id, SIZE)).toBe(nearest(next?.address));
  },
);

test('a peer that has no fingers yet goes by its list', () => {
  const state = { ...blankState({ me: p(21), bootstraps: [] }), successors: [-30, 32].map(p) };
  expect([31, 50].map((key) => findClosest(state, key, 64))).toEqual([null, p(32)]);
});

test('the results, violations and metrics of a small run with faults', async () => {
  const scenario = `variant: paper,
    config: { idBits: 8, ids: [10, 60, 110, 160, 210], successors: 2, replicas: 2, files: { perPeer: 2 } },
    faults: [{ at: 4s, crash: { nodes: '60', restart: after 5s } }, { at: 5s, join: { id: 130 } }, { at: 8s, leave: '110' }]`;
  await expectExampleRun(chord, scenario);
});

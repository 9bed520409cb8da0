// Compares the fast search for the next hop with a search through all entries.
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { closestPrecedingNode } from '../../protocols/chord/chord.ts';
import { arcLength, between, ringSize } from '../../protocols/chord/identifiers.ts';
import { idealFingers, idealSuccessors } from '../../protocols/chord/setup/ideal.ts';
import { blankState, type PeerState } from '../../protocols/chord/state.ts';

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

// Compares the judge's timeline with a simple version that keeps every past membership.

import { describe, expect } from 'vitest';
import { successorIndex } from '../../../../protocols/chord/identifiers.ts';
import {
  hasLostSuccessors,
  isListed,
  type MembershipTimeline,
  wasSuccessor,
  withMember,
  withoutMember,
} from '../../../../protocols/chord/judge/timeline.ts';
import type { Peer } from '../../../../protocols/chord/state.ts';
import { fc, test } from '../../../support/property.ts';
import { p } from '../peers.ts';

const peers: readonly Peer[] = Array.from({ length: 16 }, (_, i) => Object.freeze({ id: (i * 7) % 16, address: i }));

const change = fc.record({ at: fc.nat(15), joins: fc.boolean() });
const start = fc.uniqueArray(fc.nat(15), { minLength: 1, maxLength: 10 });

function play(
  first: readonly number[],
  changes: readonly { at: number; joins: boolean }[],
): readonly MembershipTimeline[] {
  const sorted = first.map((i) => peers[i]).sort((a, b) => a.id - b.id);
  const history: MembershipTimeline[] = [{ members: sorted, changes: null }];
  for (const { at, joins } of changes) {
    const now = history[history.length - 1];
    history.push(joins ? withMember(now, peers[at]) : withoutMember(now, peers[at]));
  }
  return history;
}

describe('a timeline', () => {
  test.prop([start, fc.array(change, { maxLength: 30 })])('keeps its members sorted, each once', (first, changes) => {
    for (const { members } of play(first, changes)) {
      const ids = members.map((peer) => peer.id);
      expect(ids).toEqual([...new Set(ids)].sort((a, b) => a - b));
    }
  });

  test.prop([start, fc.array(change, { maxLength: 30 }), fc.nat(15), fc.nat(15), fc.nat(30)])(
    'knows who was the successor of a key at some instant since',
    (first, changes, key, asked, from) => {
      const history = play(first, changes);
      const since = Math.min(from, history.length - 1);
      const twin = history.slice(since).some(({ members }) => {
        return members.length > 0 && members[successorIndex(members, key)] === peers[asked];
      });
      expect(wasSuccessor(history[history.length - 1], history[since], key, peers[asked])).toBe(twin);
    },
  );

  test('is the same object when nothing changes', () => {
    const timeline: MembershipTimeline = { members: [peers[0]], changes: null };
    expect(withMember(timeline, peers[0])).toBe(timeline);
    expect(withoutMember(timeline, peers[1])).toBe(timeline);
    expect([isListed(timeline, peers[0]), isListed(timeline, peers[1])]).toEqual([true, false]);
  });
});

test('in every history of three changes among four peers, the judge knows who was the successor of each key', () => {
  const ids = [0, 1, 3, 4];
  const successorIn = ({ members }: MembershipTimeline, key: number) =>
    members.find(({ id }) => id >= key) ?? members[0];
  const mistakes: string[] = [];
  const explore = (history: readonly MembershipTimeline[]): void => {
    const now = history[history.length - 1];
    for (let key = 0; key < 6; key++) {
      const successors = history.map((timeline) => successorIn(timeline, key));
      for (const id of ids) {
        if (wasSuccessor(now, history[0], key, p(id)) === successors.includes(p(id))) continue;
        mistakes.push(
          `${id} for key ${key} in ${history.map(({ members }) => members.map((one) => one.id)).join(' → ')}`,
        );
      }
    }
    if (history.length === 4) return;
    for (const peer of ids.map(p)) {
      explore([...history, (now.members.includes(peer) ? withoutMember : withMember)(now, peer)]);
    }
  };
  for (let bits = 0; bits < 16; bits++) {
    const members = ids.filter((_, i) => (bits >> i) % 2 === 1).map(p);
    // Peer 5 has left before the question: that change must not count.
    explore([withoutMember({ members: [...members, p(5)], changes: null }, p(5))]);
  }
  expect(mistakes.slice(0, 3)).toEqual([]);
});

const round = fc.record({ crashes: fc.uniqueArray(fc.nat(15), { maxLength: 8 }), next: change });

test.prop([start, fc.array(round, { maxLength: 4 }), fc.integer({ min: 1, max: 3 })])(
  'a member has lost its successors if all of them crashed at one instant',
  (first, rounds, count) => {
    let [timeline] = play(first, []);
    let expected = false;
    for (const [index, { crashes, next }] of rounds.entries()) {
      const ring = timeline.members.map(({ address }) => (crashes.includes(address) ? 'x' : 'o')).join('');
      expected ||= (ring + ring).includes(`o${'x'.repeat(count)}`);
      for (const at of crashes) timeline = withoutMember(timeline, peers[at], 2 * index, true);
      timeline = (next.joins ? withMember : withoutMember)(timeline, peers[next.at], 2 * index + 1);
    }
    expect(hasLostSuccessors(timeline, count)).toBe(expected);
  },
);

/** What a peer does in each step of starting, joining, leaving and coming back. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { EMPTY_DIRECTORY } from '../../protocols/chord/state.ts';
import type { Boot } from '../../protocols/chord/types.ts';
import {
  ALONE,
  answer,
  asked,
  conversations,
  datagram,
  files,
  fire,
  type Given,
  LEAVE,
  LOST,
  meanwhile,
  NEWCOMER,
  neighbours,
  nextIs,
  OK,
  ownerIs,
  p,
  REFUSED,
  request,
  SILENCE,
  start,
  timer,
} from './conversation.ts';

const join = (attempt = 0) => timer({ kind: 'join', attempt });
const QUIET: Given = { ...NEWCOMER, settings: { maintenance: 'off' } };
const CORRECT: Given = { ...QUIET, variant: 'correct' };
const DESCRIBED: Given = { ...QUIET, variant: 'described' };
const JOINER: Boot = {
  me: p(21),
  members: null,
  index: 0,
  bootstraps: [],
  joinAfterUs: 0,
  directory: EMPTY_DIRECTORY,
  placed: [],
};
const first = (ids: readonly number[], parts: Partial<Boot> = {}) =>
  start({ ...JOINER, members: ids.map(p), index: ids.indexOf(21), ...parts });
const leaving = (id: number, before: number | null, ...list: readonly number[]) =>
  ({ kind: 'leaving', peer: p(id), predecessor: before === null ? null : p(before), successors: list.map(p) }) as const;

test('a peer starts', async () => {
  const placed = files(0, 8, 9, 14, 15, 21, 22, 56, 57);
  const text = conversations({
    'a newcomer waits for its time, or for the script': [
      QUIET,
      start({ ...JOINER, joinAfterUs: 5000 }),
      start({ ...JOINER, joinAfterUs: null }),
    ],
    'a first member begins in the middle of each round': [NEWCOMER, first([8, 14, 21, 32, 38, 56])],
    'with no finger to fix, it draws none': [NEWCOMER, first([21, 53])],
    'a described one only pings': [{ ...NEWCOMER, variant: 'described' }, first([21, 32], { placed })],
    'a correct one does not check its predecessor, and repairs its files': [
      { ...NEWCOMER, variant: 'correct' },
      first([8, 14, 21, 32], { placed }),
    ],
    'the only member has all files, and no predecessor': [QUIET, first([21], { placed })],
    'with as many members as replicas, each has all files': [QUIET, first([14, 21], { placed })],
    'its arcs may go over 0': [QUIET, first([8, 21, 56], { placed })],
    'pointers can be given': [QUIET, first([14, 21, 32], { pointers: { predecessor: null, successors: [p(32)] } })],
  });
  await expect(text).toMatchFileSnapshot('steps/start.txt');
});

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
  await expect(text).toMatchFileSnapshot('steps/join.txt');
});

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
  await expect(text).toMatchFileSnapshot('steps/leave.txt');
});

test('a peer gets back to a ring that it has lost', async () => {
  const last: Given = { list: [32], fingers: [32, 32, 32, 32, 32, 32], via: [1, 8, 9] };
  const lost: Given = { ...LOST, via: [1, 8] };
  const dies = [asked({ kind: 'update' }), REFUSED];
  const reunite = (attempt = 0) => timer({ kind: 'reunite', silent: p(26), attempt });
  const text = conversations({
    'it joins again when its last successor dies': [last, ...dies],
    'not without bootstrap peers': [{ ...last, via: [] }, ...dies, join()],
    'not while it leaves': [{ ...last, phase: 'leaving' }, ...dies],
    'not without the trait': [{ ...last, traits: { rejoinsWhenIsolated: false } }, ...dies],
    'a ring of one keeps asking, until it has a predecessor or another successor': [
      { ...ALONE, via: [1] },
      join(),
      meanwhile({ before: 8 }),
      join(),
      meanwhile({ before: null, list: [21, 32] }),
      join(),
    ],
    'it takes the owner of its identifier': [lost, join(), ownerIs(32, [32, 38])],
    'if that is the peer itself, it takes those behind it': [lost, join(1), ownerIs(21, [21, 32, -33])],
    'in every second round, the peer before it': [lost, join(2), ownerIs(21, [21, 32])],
    'and then those behind it again': [lost, join(4), ownerIs(21, [21, 32])],
    'if none is behind it, the peer before it': [lost, join(), nextIs(14), ownerIs(21)],
    'without an answer, the bootstrap peer': [lost, join(3), REFUSED],
    'after four rounds without any other peer, it is a ring of its own': [
      { ...LOST, before: null, via: [21, 21] },
      join(6),
      nextIs(null),
      fire('join'),
      nextIs(null),
      fire('join'),
      nextIs(null),
    ],
    'it asks a silent peer eight times, with pauses that double': [
      {},
      reunite(),
      SILENCE,
      ownerIs(32),
      reunite(6),
      REFUSED,
      ownerIs(32),
      fire('reunite'),
      REFUSED,
      ownerIs(32),
    ],
    'also after a lookup that fails': [
      { ...LOST, settings: { routing: 'recursive', lookupRetries: 0 } },
      reunite(),
      fire('lookupTimeout'),
    ],
    'not with reunite: off': [{ settings: { reunite: 'off' } }, asked({ kind: 'update' }), SILENCE],
    'only a member asks': [NEWCOMER, reunite()],
    'the same ring needs nothing': [{}, reunite(), ownerIs(21), reunite(), ownerIs(32)],
    'another ring is notified, and a nearer successor is taken': [{}, reunite(), ownerIs(35), reunite(), ownerIs(26)],
    'any successor is nearer than none': [LOST, reunite(), ownerIs(35)],
  });
  await expect(text).toMatchFileSnapshot('steps/recovery.txt');
});

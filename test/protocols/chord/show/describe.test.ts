/** Each message, note, timer, operation and answer of Chord, as people read it. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { hashToFullIdentifier } from '../../../../protocols/chord/identifiers.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { MESSAGES, type Message } from '../../../../protocols/chord/messages.ts';
import { describe } from '../../../../protocols/chord/show/describe.ts';
import { blankState, type Peer, type PeerState } from '../../../../protocols/chord/state.ts';
import type { ChordTypes, Note, Operation, Outcome, Route, Timer } from '../../../../protocols/chord/types.ts';
import { NO_PROCESS, planOf } from '../../../../sim/index.ts';
import { letterOf, messageLines, type Samples, sections, textLines } from '../../../support/protocols/words.ts';
import { files as filesWithKeys, p } from '../peers.ts';
import { found as foundOutcome, routeTo, worldOf } from '../stub-world.ts';

const peer = (address: number): Peer => ({ id: 10 * address, address });
const [a, b, c] = [peer(0), peer(1), peer(2)];
const file = (name: string) => ({ key: 7, name, bytes: 1000 });
const [song, film] = [file('song'), file('film')];

const leaving = [
  { peer: a, predecessor: null, successors: [] },
  { peer: a, predecessor: c, successors: [b, c] },
];
const find = [
  { key: 7, initiator: a, lookup: 1, hops: 3, predecessor: null, trail: null },
  { key: 7, initiator: a, lookup: 1, hops: 3, predecessor: b, trail: null },
];
const found = [
  { lookup: 1, owner: b, predecessor: a, candidates: [], hops: 1, trail: null },
  { lookup: 1, owner: b, predecessor: a, candidates: [b, c], hops: 2, trail: null },
];
const nextHop = [
  { key: 7, avoid: [], dead: NO_PROCESS, initiator: a, trail: null },
  { key: 7, avoid: [1, 2], dead: 1, initiator: a, trail: null },
];
const nextHopIs = [
  { final: true, peer: b, candidates: [b, c] },
  { final: false, peer: b, candidates: [] },
  { final: false, peer: null, candidates: [] },
];
const files = [{ files: [] }, { files: [song] }, { files: [song, film] }];

const messages: Samples<Message> = {
  findSuccessor: find,
  findFinger: find,
  successorFound: found,
  fingerFound: found,
  notify: [{ peer: a }],
  newPredecessor: [{ peer: a }],
  leaving,
  keysTaken: files.map((each) => ({ ...each, peer: a })),
  nextHop,
  nextFingerHop: nextHop,
  getNeighbours: [{}],
  getFingers: [{}],
  ping: [{}],
  insert: [{ peer: a }],
  setSuccessor: [{ peer: a }],
  setPredecessor: [{ peer: a }],
  ringUpdate: [
    { origin: a, joined: b, gone: null, heir: null },
    { origin: a, joined: null, gone: b, heir: c },
  ],
  takeKeys: [{ peer: a }],
  store: [
    { files: [song], copies: 1, first: 0, forOwner: true },
    { files: [song, film], copies: 2, first: 0, forOwner: false },
  ],
  fetch: [{ key: 7, name: 'song' }],
  compare: files,
  nextHopIs,
  nextFingerHopIs: nextHopIs,
  neighbours: [
    { predecessor: null, successors: [] },
    { predecessor: c, successors: [b, { id: 11, address: NO_PROCESS }] },
  ],
  fingers: [{ fingers: [] }, { fingers: [b, null, c] }],
  pong: [{}],
  acknowledged: [{}],
  notMember: [{}],
  inserted: [{ predecessor: c }],
  keys: files,
  file: [{ file: song }],
  stored: [{ holders: 2 }],
  noFile: [{}],
  elsewhere: [{ peer: a }],
  missing: files.map((each) => ({ ...each, keep: true })),
  isLeaving: [{ successors: [b, c] }],
  size: [{ bytes: 1000 }],
};

const timers: Samples<Timer> = {
  stabilize: [{ cursor: 1 }],
  fixFingers: [{ index: 3 }],
  checkPredecessor: [{}],
  pingSuccessor: [{}],
  repair: [{}],
  publish: [{ file: song }],
  join: [{ attempt: 0 }],
  reunite: [{ silent: a, attempt: 1 }],
  lookupTimeout: [{ lookup: 5 }],
  transferred: [{ request: 9, message: { kind: 'file', file: song } }],
};

const operations: Samples<Operation> = {
  lookup: [{ key: 7 }, { key: 7, name: 'song' }],
  upload: [{ file: song }],
  download: [{ key: 7, name: 'song' }],
  fingerTable: [{}],
  info: [{}],
  files: [{}],
  stabilize: [{}],
  notify: [{}],
  reconcile: [{}],
  update: [{}],
  flush: [{}],
  repair: [{}],
  rectify: [{ peer: b }],
  fixFinger: [{ index: 3 }],
  fingerChanges: [{ changes: [] }],
};

const straight: Route = { key: 7, path: [], hops: 1, timeouts: 0, deadAnswers: 0 };
const winding: Route = { key: 7, path: [b, c], hops: 2, timeouts: 1, deadAnswers: 0 };
const many = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(file);

const outcomes: Samples<Outcome> = {
  found: [
    { owner: b, route: straight },
    { owner: b, route: { ...straight, timeouts: 2 } },
    { owner: b, route: winding },
  ],
  notFound: [{ route: winding }],
  stored: [{ file: song, at: b, holders: 1, route: straight }],
  notStored: [{ file: song, route: winding }],
  fetched: [{ file: song, from: b, route: straight }],
  noSuchFile: [{ name: 'song', route: straight }],
  notFetched: [{ name: 'song', route: winding }],
  notInDirectory: [{ name: 'song' }],
  fingerTable: [
    {
      fingers: [
        { start: 1, peer: b },
        { start: 2, peer: null },
        { start: 4, peer: c },
      ],
    },
  ],
  info: [
    { me: a, predecessor: null, successors: [], files: [] },
    { me: a, predecessor: c, successors: [b, c], files: [song, film] },
  ],
  files: [
    { files: [], shared: [], downloaded: [] },
    { files: many, shared: [song], downloaded: [film] },
  ],
  diskFull: [{ name: 'song' }],
  fingerChanges: [{ changes: [] }],
};

const notes: Samples<Note> = {
  joined: [{ successor: b }],
  joinFailed: [{ attempt: 2 }],
  left: [{ files: 2 }],
  newSuccessor: [{ before: null, now: b }],
  newPredecessor: [{ before: b, now: null }],
  successorDead: [{ peer: b }],
  takenForDead: [{ at: 1 }],
  isolated: [{}],
  rejoining: [{}],
  updateLost: [{ at: 1 }],
  stored: [{ file: song, at: b, holders: 2 }],
  tookKeys: [{ from: b, files: 1 }],
  droppedKeys: [{ files: 2 }],
  listExhausted: [{ finger: b }],
  rejoined: [{}],
  reuniting: [{ through: b }],
};

const state: PeerState = {
  ...blankState({ me: a, bootstraps: [b] }, { shared: [song], downloaded: [film] }),
  phase: 'member',
  predecessor: c,
  successors: [b, { id: 11, address: NO_PROCESS }],
  fingers: [b, null],
  store: [song],
};

test('each message, note, timer, operation and result has a text', async () => {
  const config = { ringSize: 8, participants: { a: { address: 'host:80' } } } as unknown as ChordTypes['Config'];
  const asked = { operation: { kind: 'info' } as const, config, nameOf: letterOf };
  const text = sections({
    messages: messageLines(MESSAGES, messages),
    timers: textLines(timers, (timer) => describe.timer?.(timer, letterOf)),
    operations: textLines(operations, (operation) => describe.operation?.(operation, letterOf)),
    outcomes: textLines(outcomes, (outcome) => describe.outcome?.(outcome, letterOf)),
    answers: textLines(outcomes, (outcome) => describe.answer?.(outcome, asked)),
    notes: textLines(notes, (note) => describe.note?.(note, letterOf)),
    states: [state, { ...state, predecessor: null }].map((each) => JSON.stringify(describe.state?.(each, letterOf))),
  });
  await expect(text).toMatchFileSnapshot('testdata/describe.txt');
});

test('an answer has the full key only of a name with that key', () => {
  const { config } = planOf(chord, { settings: { idBits: 4 } });
  const answer = (operation: Operation, outcome: Outcome) =>
    describe.answer?.(outcome, { operation, config, nameOf: String });
  const full = `; full key ${hashToFullIdentifier('abc')}`;
  expect(answer({ kind: 'lookup', key: 10, name: 'abc' }, foundOutcome(10, 12))).toBe(
    `successor(10) = 12, 0 hops${full}`,
  );
  expect(answer({ kind: 'lookup', key: 10 }, foundOutcome(10, 12))).toBe('successor(10) = 12, 0 hops');
  const stored = (key: number) => {
    const abc = { key, name: 'abc', bytes: 1 };
    return answer(
      { kind: 'upload', file: abc },
      { kind: 'stored', file: abc, at: p(12), holders: 2, route: routeTo(key) },
    );
  };
  expect([stored(10), stored(9)]).toEqual([
    `stored abc at 12, 2 replicas, 0 hops${full}`,
    'stored abc at 12, 2 replicas, 0 hops',
  ]);
  expect(
    answer({ kind: 'files' }, { kind: 'files', files: [], shared: [], downloaded: [], unshared: filesWithKeys(3) }),
  ).toEqual({
    text: '',
    table: { columns: ['file', 'key', 'role'], rows: [['f3', '3', 'own, not shared']] },
  });
});

test('a state shows the files that are not shared yet', () => {
  const state = blankState({ me: p(1), bootstraps: [] }, { shared: [], downloaded: [], unshared: filesWithKeys(3) });
  expect(describe.state?.(state, String)).toMatchObject({ unshared: ['f3'] });
});

test('the info of a peer that the scenario does not name has no address', () => {
  const { config } = worldOf([1]).world;
  const info = { kind: 'info', me: p(1), predecessor: null, successors: [p(1)], files: [] } as const;
  expect(describe.answer?.(info, { operation: { kind: 'info' }, config, nameOf: String })).toEqual({
    text: '',
    table: {
      columns: ['me', '1'],
      rows: [
        ['predecessor', 'not known'],
        ['successor', '1'],
        ['files', 'none'],
      ],
    },
  });
});

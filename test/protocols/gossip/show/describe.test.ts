/** Each message, note, timer, operation and answer of gossip, as people read it. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { type GossipMessage, MESSAGES } from '../../../../protocols/gossip/messages.ts';
import type { AgedMetadata, Metadata, Stamp } from '../../../../protocols/gossip/metadata.ts';
import { describe } from '../../../../protocols/gossip/show/describe.ts';
import type { PeerState } from '../../../../protocols/gossip/state.ts';
import type { GossipNote, GossipOperation, GossipOutcome, GossipTimer } from '../../../../protocols/gossip/types.ts';
import { SECOND } from '../../../../sim/index.ts';
import { letterOf, messageLines, type Samples, sections, textLines } from '../../../support/protocols/words.ts';
import { configOf } from '../context.ts';

/** With an incarnation, and without. */
const [second, first]: Stamp[] = [
  { origin: 1, incarnation: 2, version: 7 },
  { origin: 2, incarnation: 0, version: 0 },
];
const [full, empty]: Metadata[] = [
  { ...second, files: ['film', 'song'] },
  { ...first, files: [] },
];
const carried: AgedMetadata[] = [
  { metadata: full, ageUs: 3 * SECOND },
  { metadata: empty, ageUs: null },
];
const one: AgedMetadata = { metadata: { ...first, files: ['song'] }, ageUs: null };

const messages: Samples<GossipMessage> = {
  metadata: [{ carried: carried[0] }, { carried: carried[1] }, { carried: one }],
  digest: [
    { exchange: 'push', stamps: [second] },
    { exchange: 'pull', stamps: [first, second] },
    { exchange: 'push-pull', stamps: [] },
  ],
  want: [{ origins: [1, 2] }],
  entries: [{ carried }, { carried: [one] }],
  rumors: [
    { carried, pull: true },
    { carried, pull: false },
  ],
  pull: [{}],
  feedback: [
    {
      replies: [
        { ...second, needed: true },
        { ...first, needed: false },
      ],
    },
  ],
  read: [{ origin: 1 }],
  copy: [{ carried: null }, { carried: one }],
  write: [{ carried: one }],
  written: [{}],
  diskFull: [{}],
  share: [{ sum: 2.5, weight: 0.125 }],
  joined: [{}],
};

const timers: Samples<GossipTimer> = {
  look: [{}],
  tellOwn: [{}],
  tellOther: [{}],
  expire: [{}],
  cycle: [{}],
  share: [{}],
  suspect: [{}],
  announce: [{}],
};

const operations: Samples<GossipOperation> = {
  addFile: [{ file: 'song' }],
  removeFile: [{ file: 'song' }],
  whoHas: [{ file: 'song' }],
  filesOf: [
    { origin: 1, quorum: 1 },
    { origin: 1, quorum: 3 },
  ],
  publish: [{ quorum: 1 }, { quorum: 3 }],
  whoIsThere: [{}],
  estimate: [{}],
  step: [
    { activity: 'tellOther', to: 1, about: 2 },
    { activity: 'look', to: null, about: null },
  ],
};

const outcomes: Samples<GossipOutcome> = {
  folder: [{ changed: true }, { changed: false }],
  holders: [
    { holders: [] },
    {
      holders: [
        { ...second, ageUs: 3 * SECOND },
        { ...first, ageUs: null },
      ],
    },
  ],
  files: [
    { source: null, files: [] },
    { source: { ...first, ageUs: null }, files: [] },
    { source: { ...second, ageUs: 3 * SECOND }, files: ['film', 'song'] },
  ],
  members: [{ members: [full, empty] }],
  estimate: [{ mean: 4.5 }, { mean: 1 / 3 }],
  noQuorum: [{}],
  stepped: [{}],
  diskFull: [{}],
};

const entry = { origin: 1, metadata: full, bornAtUs: SECOND, adoptedAtUs: 2 * SECOND, heardAtUs: 3 * SECOND };

const notes: Samples<GossipNote> = {
  updated: [{ own: full }, { own: empty }],
  knows: [{ store: [] }, { store: [entry, { ...entry, origin: 2, metadata: empty }] }],
  sending: [
    { about: null, to: 1 },
    { about: 2, to: 1 },
  ],
  learned: [second],
  expired: [second],
  refused: [second],
  suspected: [{ origin: 1 }],
  trusted: [{ origin: 1 }],
  lostInterest: [second],
  stopped: [{ estimate: 1 / 3, rounds: 1 }],
};

const quiet: PeerState = {
  own: empty,
  ownMadeAtUs: 4 * SECOND,
  folder: ['song'],
  neighbours: null,
  store: [entry],
  certificates: [],
  suspects: [],
  hot: [],
  pushSum: null,
  quorums: [],
  bytesSent: 100,
  receipts: 3,
};

const busy: PeerState = {
  ...quiet,
  neighbours: [1, 2],
  certificates: [{ ...second, writtenAtUs: SECOND }],
  suspects: [{ origin: 1, sinceUs: SECOND }],
  hot: [{ ...second, count: 1, needed: true, unneeded: false, spread: false }],
  pushSum: { sum: 3, weight: 2, before: 1, hasNews: true, unchanged: 0, rounds: 4 },
  quorums: [{ operation: 5, about: 1, missing: 2 }],
};

test('each message, note, timer, operation and result has a text', async () => {
  const asked = { operation: { kind: 'whoIsThere' } as const, config: configOf(), nameOf: letterOf };
  const text = sections({
    messages: messageLines(MESSAGES, messages),
    timers: textLines(timers, (timer) => describe.timer?.(timer, letterOf)),
    operations: textLines(operations, (operation) => describe.operation?.(operation, letterOf)),
    outcomes: textLines(outcomes, (outcome) => describe.outcome?.(outcome, letterOf)),
    answers: textLines(outcomes, (outcome) => describe.answer?.(outcome, asked)),
    notes: textLines(notes, (note) => describe.note?.(note, letterOf)),
    states: [quiet, busy].map((state) => JSON.stringify(describe.state?.(state, letterOf))),
  });
  await expect(text).toMatchFileSnapshot('testdata/describe.txt');
});

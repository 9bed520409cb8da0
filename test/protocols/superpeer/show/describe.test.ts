/** Each message, note, timer, operation and answer of superpeers, as people read it. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { MESSAGES, type Message } from '../../../../protocols/superpeer/messages.ts';
import { describe } from '../../../../protocols/superpeer/show/describe.ts';
import type {
  SuperpeerNote,
  SuperpeerOperation,
  SuperpeerOutcome,
  SuperpeerTypes,
} from '../../../../protocols/superpeer/types.ts';
import { letterOf, messageLines, type Samples, sections, textLines } from '../../../support/protocols/words.ts';
import { stateAfter } from '../machines.ts';
import { configOf } from '../runs.ts';

const query = { origin: 0, startedAtUs: 0, number: 1 };
const entries = [
  { name: 'film', peers: [4] },
  { name: 'song', peers: [4, 5] },
];
const many = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const registration = { peer: 4, name: 'peer-1', version: null, resources: ['film', 'song'] };

const messages: Samples<Message> = {
  goodbye: [{}],
  assign: [{}],
  register: [
    { name: 'peer-1', version: null, resources: [] },
    { name: 'peer-1', version: 2, resources: many },
  ],
  unregister: [{}],
  keepAlive: [{}],
  search: [{ name: 'song' }],
  upload: [{ name: 'song', bytes: 1000 }],
  listResources: [{}],
  listSuperpeers: [{}],
  lookup: [
    { name: 'song', ttl: 1, query },
    { name: 'song', ttl: 2, query },
  ],
  copyIndex: [{}],
  confirmCopy: [{ version: 1 }],
  ping: [{}],
  store: [{ name: 'song', bytes: 1000 }],
  fetch: [{ name: 'song' }],
  assigned: [{ superpeers: [0, 1] }],
  noSuperpeer: [{}],
  registered: [{}],
  unregistered: [{}],
  stillHere: [{}],
  unknownPeer: [{}],
  hit: [{ peer: 4, superpeer: 0 }],
  miss: [{ incomplete: false }, { incomplete: true }],
  uploaded: [{ peer: 4 }],
  pollUpload: [{ name: 'a' }],
  storing: [{}],
  uploadFailed: [{ reason: 'no peer' }],
  resources: [{ entries: [] }, { entries }],
  superpeers: [
    { active: [0], silent: [] },
    { active: [], silent: [1, 2] },
  ],
  indexCopy: [{ registrations: [] }, { registrations: [registration, { ...registration, name: 'peer-2' }] }],
  pong: [{ peers: 3 }],
  notYours: [{}],
  stored: [{ version: 1, resources: ['film', 'song'] }],
  file: [{ name: 'song', bytes: 1000 }],
  noSuchFile: [{}],
  available: [{}],
  probe: [{}],
};

const timers: Samples<SuperpeerTypes['Timer']> = {
  keepAlive: [{}],
  seek: [{}],
  transferred: [{ request: 1, name: 'song' }],
  ping: [{}],
  pingPeers: [{}],
  searchDeadline: [{ search: 4 }],
  pollUpload: [{ pending: { operation: 1, name: 'song', superpeer: 0 } }],
};

const operations: Samples<SuperpeerOperation> = {
  search: [{ name: 'song' }],
  download: [{ name: 'song' }],
  upload: [{ name: 'song' }],
  addResource: [{ name: 'song' }],
  removeResource: [{ name: 'song' }],
  changeResource: [{ from: 'song', to: 'film' }],
  listResources: [{}],
  listSuperpeers: [{}],
  whichSuperpeer: [{}],
};

const outcomes: Samples<SuperpeerOutcome> = {
  found: [{ peer: 4, superpeer: 0 }],
  notFound: [{ incomplete: false }, { incomplete: true }],
  downloaded: [{ from: 4 }],
  uploaded: [{ peer: 4 }],
  indexed: [{}],
  resources: [
    { superpeer: 0, entries: [] },
    { superpeer: 0, entries },
  ],
  superpeers: [
    { active: [0, 2], silent: [] },
    { active: [0, 2], silent: [1] },
  ],
  home: [{ superpeers: [] }, { superpeers: [0, 1] }],
  failed: [{ reason: 'no answer' }],
};

const notes: Samples<SuperpeerNote> = {
  answered: [
    { operation: 1, name: 'song', peer: 4, incomplete: false },
    { operation: 1, name: 'song', peer: null, incomplete: false },
    { operation: 1, name: 'song', peer: null, incomplete: true },
  ],
  orphaned: [{ superpeers: [0, 1] }],
  shutDown: [{ superpeers: [0] }],
  removed: [{ peer: 4, name: 'peer-1' }],
  released: [{ peer: 4, name: 'peer-1' }],
  dropped: [{ superpeer: 0 }],
  back: [{ superpeer: 0 }],
  forwarded: [{ name: 'song', to: [1, 2] }],
  foundElsewhere: [{ name: 'song', peer: 4 }],
  handed: [{ peer: 4, group: 0, superpeers: [0, 1] }],
};

function statesOf(): readonly SuperpeerTypes['State'][] {
  return [
    stateAfter('start superpeer', 'request from n5: register {name: peer-5, resources: [film, song]}'),
    stateAfter('start peer', 'reply from n4: assigned {superpeers: [0]}'),
    stateAfter('start balancer'),
  ];
}

test('messages, operations and states have texts for people', async () => {
  const asked = { operation: { kind: 'listSuperpeers' } as const, config: configOf('described'), nameOf: letterOf };
  const text = sections({
    messages: messageLines(MESSAGES, messages),
    timers: textLines(timers, (timer) => describe.timer?.(timer, letterOf)),
    operations: textLines(operations, (operation) => describe.operation?.(operation, letterOf)),
    outcomes: textLines(outcomes, (outcome) => describe.outcome?.(outcome, letterOf)),
    answers: textLines(outcomes, (outcome) => describe.answer?.(outcome, asked)),
    notes: textLines(notes, (note) => describe.note?.(note, letterOf)),
    states: statesOf().map((state) => JSON.stringify(describe.state?.(state, letterOf))),
  });
  await expect(text).toMatchFileSnapshot('testdata/words.txt');
});

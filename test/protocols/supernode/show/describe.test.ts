/** Each message, note, timer, operation and answer of supernodes, as people read it. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { MESSAGES, type Message } from '../../../../protocols/supernode/messages.ts';
import { describe, describe as texts } from '../../../../protocols/supernode/show/describe.ts';
import type {
  SupernodeNote,
  SupernodeOperation,
  SupernodeOutcome,
  SupernodeTypes,
} from '../../../../protocols/supernode/types.ts';
import { byAddress, messageText } from '../../../../sim/index.ts';
import { Driver } from '../../../support/protocols/driver.ts';
import { letterOf, messageLines, type Samples, sections, textLines } from '../../../support/protocols/words.ts';
import { nodeFixture, supernodeFixture } from '../machines.ts';
import { configOf, idFor } from '../runs.ts';

const song = { id: idFor('song'), name: 'song' };
const film = { id: idFor('film'), name: 'film' };
const file = { name: 'song', content: 'la la' };
const location = 'http://host-2:8000/files/song';
const entry = { key: song.id, location };

const messages: Samples<Message> = {
  wire: [{ text: `supernode-1;20;${song.id}` }],
  register: [
    { name: 'node-1', version: null, resources: [entry] },
    { name: 'node-1', version: 3, resources: [entry, entry] },
  ],
  search: [{ ids: [song.id, film.id], except: [] }],
  report: [{ location }],
  alive: [{}],
  health: [{}],
  fetch: [{ fileName: 'song' }],
  registered: [{}],
  searched: [
    {
      answers: [
        { id: song.id, locations: [location], via: 'index' },
        { id: film.id, locations: [], via: 'group' },
      ],
    },
  ],
  unknownNode: [{}],
  reportTaken: [{}],
  aliveNodes: [{ nodes: [2, 3] }],
  healthy: [{}],
  registeredElsewhere: [{}],
  file: [{ content: 'la la' }],
  noSuchFile: [{}],
};

const timers: Samples<SupernodeTypes['Timer']> = {
  evaluate: [{}],
  searchDeadline: [{ search: 4 }],
  forgotten: [{}],
  register: [{}],
};

const operations: Samples<SupernodeOperation> = {
  list: [{}],
  find: [song],
  findMany: [{ files: [song, film] }],
  register: [{}],
  addResource: [{ file }],
  removeResource: [{ name: 'song' }],
  alive: [{}],
  search: [song],
  searchMany: [{ files: [] }, { files: [song, film] }],
  evaluate: [{}],
};

const outcomes: Samples<SupernodeOutcome> = {
  found: [
    { location, via: 'own' },
    { location, via: 'index' },
    { location, via: 'group' },
  ],
  notFound: [{}],
  foundMany: [
    { findings: [] },
    {
      findings: [
        { id: song.id, location },
        { id: film.id, location: null },
      ],
    },
  ],
  failed: [{ reason: 'no answer' }],
  listed: [{ files: [] }, { files: [song] }, { files: [song, film] }],
  registered: [{}],
  added: [song],
  removed: [song],
  aliveNodes: [{ nodes: [] }, { nodes: [2] }, { nodes: [2, 3] }],
};

const notes: Samples<SupernodeNote> = {
  answered: [
    { operation: 1, findings: [], via: 'index' },
    { operation: 1, findings: [{ id: song.id, location }], via: 'index' },
    { operation: 1, findings: [{ id: film.id, location: null }], via: 'index' },
  ],
  multicast: [{ text: `supernode-1;22;${song.id}` }],
  malformed: [{ text: 'a\nb' }],
  missed: [
    { node: 2, inARow: 1 },
    { node: 2, inARow: 2 },
  ],
  removed: [{ node: 2, name: 'node-1' }],
  released: [{ node: 2, name: 'node-1' }],
  failedOver: [{ from: 0, to: 1 }],
  registrationFailed: [{ supernode: 0, reason: 'timeout' }],
  deadLocation: [{ location }],
};

function statesOf(): readonly SupernodeTypes['State'][] {
  const supernode = new Driver(supernodeFixture, { variant: 'described' });
  supernode.run('start supernode');
  supernode.run('request from n2: register {name: n2, resources: [{key: #a, location: http://n2:8000/files/a}]}');
  const node = new Driver(nodeFixture);
  node.run('start node');
  node.run('reply from n0: registered');
  return [supernode.state, node.state];
}

test('messages, operations and states have texts for people', async () => {
  const operation = { kind: 'findMany', files: [song, film] } as const;
  const asked = { operation, config: configOf('described'), nameOf: letterOf };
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

const UNKNOWN = 'f'.repeat(64);

test('the table of an answer has no name for an id that was not asked for', () => {
  const asked = {
    operation: { kind: 'findMany', files: [] },
    config: configOf('described'),
    nameOf: byAddress,
  } as const;
  expect(texts.answer?.({ kind: 'foundMany', findings: [{ id: UNKNOWN, location: null }] }, asked)).toEqual({
    text: '1 file',
    table: { columns: ['file', 'id', 'location'], rows: [['', 'ffffffff', 'not found']] },
  });
});

test('an empty list of live nodes says so', () => {
  expect(messageText(MESSAGES, { kind: 'aliveNodes', nodes: [] }, byAddress)).toBe('alive: none');
});

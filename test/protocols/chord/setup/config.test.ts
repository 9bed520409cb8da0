// The limits of the settings, and the errors for bad ones. `-u` rewrites the texts.

import { describe, expect, test } from 'vitest';
import type { ZodObject, ZodType } from 'zod';
import { chord } from '../../../../protocols/chord/index.ts';
import { chordSettings, transferUs } from '../../../../protocols/chord/setup/config.ts';
import { planOf, SECOND } from '../../../../sim/index.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';
import type { Parts } from '../../../support/protocols/runs.ts';

const configOf = (parts: Parts) => planOf(chord, parts).config;
const every = (seconds: number) => ({ kind: 'constant', us: seconds * SECOND });
const peer = chord.membership.participants?.peer as ZodObject;
const { joinArguments } = chord.membership;
const argumentsOf = (name: string) => chord.operations[name].arguments;

test.each<[Parts, object]>([
  [
    { variant: 'described' },
    {
      successors: 1,
      replicas: 1,
      stabilize: null,
      fixFingers: null,
      checkPredecessor: null,
      ping: every(5),
      repair: null,
      reuniteUs: null,
    },
  ],
  [{ variant: 'correct' }, { stabilize: every(5), checkPredecessor: null, ping: null, reuniteUs: 10_000_000 }],
  [{ settings: { successors: 1 } }, { replicas: 2 }],
  [
    { settings: { maintenance: 'off', repair: 'off', reunite: 'off' } },
    { maintenanceUntilUs: 0, repair: null, reuniteUs: null },
  ],
  [{ settings: { files: { shared: 'at join' } } }, { sharesAtJoin: true }],
  [{ settings: { files: { shared: 'by upload' } } }, { sharesAtJoin: false }],
])('%j gives %j', (parts, config) => {
  expect(configOf(parts)).toMatchObject(config);
});

test('a transfer takes size / bandwidth, rounded up', () => {
  expect([transferUs(1000, null), transferUs(1000, 8000), transferUs(1, 3_000_000)]).toEqual([0, SECOND, 3]);
});

describe('limits', () => {
  const settings = chordSettings.shape;
  const files = settings.files.unwrap().shape;
  const accepts = (schema: ZodType, ...values: readonly unknown[]) =>
    values.map((value) => schema.safeParse(value).success);

  test.each<[string, ZodType, number, number]>([
    ['idBits', settings.idBits, 3, 52],
    ['successors', settings.successors, 1, 128],
    ['replicas', settings.replicas, 1, 64],
    ['virtualNodes', settings.virtualNodes, 1, 64],
    ['files.perPeer', files.perPeer, 0, 10_000],
    ['the files of a peer', peer.shape.files, 0, 10_000],
  ])('%s has a range', (_name, schema, least, most) => {
    expect(accepts(schema, least - 1, least, most, most + 1)).toEqual([false, true, true, false]);
  });

  test.each<[string, ZodType, unknown, unknown]>([
    ['lookupRetries', settings.lookupRetries, -1, 0],
    ['each of ids', settings.ids, [-1], [0]],
    ['ids', settings.ids, [], [1]],
    ['the id of a peer', peer.shape.id, -1, 0],
    ['the list of a peer', peer.shape.successors, [], ['a']],
    ['the name of a file', peer.shape.files, [''], ['a']],
    ['the id of a newcomer', joinArguments.shape.id, -1, 0],
    ['the bootstrap peers of a newcomer', joinArguments.shape.via, [], ['a']],
    ['a key', argumentsOf('lookup').shape.key, -1, 0],
    ['items', argumentsOf('lookup').shape.items, 0, 1],
    ['the index of a finger', argumentsOf('fixFinger').shape.index, -1, 0],
  ])('%s has a least value', (_name, schema, below, least) => {
    expect(accepts(schema, below, least)).toEqual([false, true]);
  });

  test('settings that contradict each other are refused', async () => {
    const text = problemsIn(chord, [
      'config: { idBits: 3 }',
      'config: { idBits: 3, virtualNodes: 2 }, nodes: 4',
      'config: { idBits: 3, virtualNodes: 3 }, nodes: 3',
      'config: { idBits: 3, virtualNodes: 5 }, participants: { ana: {}, ben: {} }',
      'config: { idBits: 3, ids: [9, 8, 1] }',
      'config: { ids: [2, 2] }',
      'config: { ids: [5, 5, 3, 3] }',
      'variant: correct, config: { successors: 1 }, participants: { ana: {}, ben: {} }',
      'variant: correct, config: { successors: 1 }, participants: { ana: {}, ben: { via: ana } }',
      'variant: correct, participants: { ana: { successors: [ana] } }',
      'participants: { ana: { address: "a:1" }, ben: { address: "a:1" } }',
      'participants: { ana: { via: ana }, ben: { via: ana }, eva: { via: tom } }',
      'participants: { ana: { files: some } }',
      'script: [{ at: 1s, lookup: { node: n1, key: abc } }]',
      'script: [{ at: 1s, lookup: { node: n1, key: true } }]',
    ]);
    await expect(text).toMatchFileSnapshot('testdata/contradictions.txt');
  });
});

const SCENARIOS = [
  'config: { successors: 2, replicas: 3 }',
  'config: { successors: 2, replicas: 4 }',
  'config: { successors: 1 }',
  'config: { idBits: 4 }',
  'config: { idBits: 4 }, nodes: 17',
  'variant: correct, config: { successors: 3 }, nodes: 4',
  'variant: correct, config: { successors: 3 }, nodes: 3',
  'config: { idBits: 4, ids: [1, 15] }',
  'config: { idBits: 4, ids: [1, 16] }',
  'config: { ids: [1, 2, 1] }',
  'config: { ids: [1, 2] }, nodes: 2',
  'config: { ids: [1, 2] }, nodes: 3',
  'config: { ids: [1] }, participants: { ana: {} }',
  'config: { stabilize: often }',
  'config: { reunite: 0s }',
  'config: { maintenance: sometimes }',
  'config: { idBits: 4 }, participants: { ana: { id: 15 } }',
  'config: { idBits: 4 }, participants: { ana: { id: 16 } }',
  'config: { virtualNodes: 2 }, participants: { ana: { id: 1 } }',
  'config: { virtualNodes: 2 }, participants: { ana: { successors: [ana] } }',
  'config: { successors: 1 }, participants: { ana: { successors: [ana] } }',
  'config: { successors: 1 }, participants: { ana: { successors: [ana, ana] } }',
  'participants: { ana: { successors: [ben] } }',
  'participants: { ana: { successors: [ana], predecessor: ben } }',
  'participants: { ana: { predecessor: ana } }',
  'participants: { ana: { via: ben }, ben: {} }',
  'participants: { ana: { id: 1 }, ben: { id: 1 } }',
  'participants: { ana: { address: here } }',
  'traits: { stabilises: true }',
  'config: { idBits: 5 }, script: [{ at: 1s, lookup: { node: n1, key: 31 } }]',
  'config: { idBits: 5 }, script: [{ at: 1s, lookup: { node: n1, key: 32 } }]',
  'config: { idBits: 5 }, script: [{ at: 1s, join: { id: 32 } }]',
  'script: [{ at: 1s, join: { via: nobody } }]',
  'script: [{ at: 1s, step: { node: n1, do: rectify, peer: n2 } }]',
  'script: [{ at: 1s, step: { node: n1, do: rectify, peer: nobody } }]',
];

test('each bad setting has an error that says what is wrong', async () => {
  await expect(problemsIn(chord, SCENARIOS)).toMatchFileSnapshot('testdata/errors.txt');
});

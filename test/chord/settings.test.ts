// Each default and limit of Chord's settings and arguments, and all texts that explain them. `-u` writes the new text.
import { describe, expect, test } from 'vitest';
import type { ZodObject, ZodType } from 'zod';
import { chord } from '../../protocols/chord/index.ts';
import { chordSettings, transferUs } from '../../protocols/chord/setup/config.ts';
import { planOf, SECOND } from '../../sim/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';
import type { Parts } from '../support/protocols/runs.ts';
import { sections } from '../support/protocols/words.ts';

const configOf = (parts: Parts) => planOf(chord, parts).config;
const every = (seconds: number) => ({ kind: 'constant', us: seconds * SECOND });
const peer = chord.membership.participants?.peer as ZodObject;
const { joinArguments } = chord.membership;
const argumentsOf = (name: string) => chord.operations[name].arguments;

test('the defaults', () => {
  expect(configOf({})).toEqual({
    idBits: 24,
    ringSize: 16_777_216,
    successors: 8,
    replicas: 3,
    stabilize: every(5),
    fixFingers: every(5),
    checkPredecessor: every(5),
    ping: null,
    repair: every(30),
    maintenanceUntilUs: Number.MAX_SAFE_INTEGER,
    refreshesWholeList: true,
    tellsOldPredecessor: false,
    copiesFingers: true,
    rpcTimeoutUs: 500_000,
    joinRetryUs: 2 * SECOND,
    reuniteUs: 10 * SECOND,
    recursive: false,
    answersFromSuccessor: false,
    resolvesInList: false,
    verifies: false,
    dropsDeadEntries: true,
    lookupTimeoutUs: 3 * SECOND,
    lookupRetries: 2,
    keepsPaths: true,
    bandwidth: null,
    transferTimeoutUs: 30 * SECOND,
    start: 'ideal',
    joinEveryUs: 5 * SECOND,
    ids: null,
    participants: {},
    virtualNodes: 1,
    filesPerPeer: 0,
    fileBytes: 1_000_000,
    sharesAtJoin: true,
    traits: chord.variants.paper.traits,
  });
});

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
  [{ variant: 'correct' }, { stabilize: every(5), checkPredecessor: null, ping: null, reuniteUs: null }],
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
    await expect(text).toMatchFileSnapshot('contradictions.txt');
  });
});

test('all that the system says about itself', async () => {
  const keysOf = ({ shape }: ZodObject, indent = '') =>
    Object.entries(shape).map(([key, schema]) => `${indent}${key}: ${schema.description}`);
  const entries = (all: object) => Object.entries(all).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const { title, margins, defaultVariant, corrections, roles } = chord;
  const text = sections({
    system: entries({
      title,
      margins,
      defaultVariant,
      corrections,
      peer: roles.peer.description,
      stretch: chord.judge.stretch,
    }),
    variants: Object.entries(chord.variants).flatMap(([name, { description, traits }]) => [
      `${name}: ${description}`,
      `  ${Object.keys(traits)
        .filter((trait) => traits[trait])
        .join(', ')}`,
    ]),
    settings: keysOf(chordSettings),
    'settings: files': keysOf(chordSettings.shape.files.unwrap()),
    'settings: maintenance': keysOf(chordSettings.shape.maintenance.unwrap().options[1]),
    participants: keysOf(peer),
    join: keysOf(joinArguments),
    operations: Object.entries(chord.operations).flatMap(([name, { plural, step, description }]) => [
      `${name} (${step ? 'a step' : plural}): ${description}`,
      ...keysOf(argumentsOf(name), '  '),
    ]),
    verdicts: entries(chord.judge.verdicts),
    properties: Object.entries(chord.properties).map(
      ([name, { description, source }]) => `${name}: ${description} (${source})`,
    ),
    metrics: entries(chord.metrics),
    flaws: entries(chord.flaws ?? {}),
  });
  await expect(text).toMatchFileSnapshot('reference.txt');
});

import { describe, expect, test } from 'vitest';
import type { ZodType } from 'zod';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { resolve } from '../../../../protocols/supernode/locations.ts';
import {
  detectionBoundUs,
  othersInGroup,
  searchAnswerTimeoutUs,
  supernodeSettings,
} from '../../../../protocols/supernode/setup/config.ts';
import { MILLISECOND, planOf, SECOND, SetupError } from '../../../../sim/index.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';
import type { Parts } from '../../../support/protocols/runs.ts';
import { configOf, nodesWith, participant, run } from '../../../support/protocols/supernode/harness.ts';

const configWith = (parts: Parts) => planOf(supernode, parts).config;
const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
const endpointsOf = (all: readonly { readonly endpoint: string }[]) => all.map(({ endpoint }) => endpoint);

describe('the configuration', () => {
  test('without settings has two supernodes and three nodes, each on its own host', () => {
    const { catalogue, generated, traits: _, ...rest } = configWith({});
    expect([catalogue.length, catalogue[0].name, catalogue[99].name]).toEqual([100, 'file-1.txt', 'file-100.txt']);
    expect(generated).toEqual(catalogue);
    expect(rest).toMatchObject({
      supernodes: [
        { name: 'supernode-1', host: 'host-1', endpoint: 'host-1:5000' },
        { name: 'supernode-2', host: 'host-2', endpoint: 'host-2:5000' },
      ],
      nodes: [
        { name: 'node-1', host: 'host-3', endpoint: 'host-3:8000', supernodes: [0, 1], files: 5 },
        { name: 'node-2', host: 'host-4', endpoint: 'host-4:8000', supernodes: [1, 0], files: 5 },
        { name: 'node-3', host: 'host-5', endpoint: 'host-5:8000', supernodes: [0, 1], files: 5 },
      ],
      directory: { 'host-1:5000': 0, 'host-2:5000': 1, 'host-3:8000': 2, 'host-4:8000': 3, 'host-5:8000': 4 },
      filesPerNode: 5,
      healthEveryUs: 5 * SECOND,
      healthTimeoutUs: SECOND,
      strikes: 2,
      missCountedAtNextEvaluation: false,
      searchTimeoutUs: SECOND,
      queryTries: 1,
      requestTimeoutUs: 2 * SECOND,
      forgottenAfterUs: 15 * SECOND,
      retryEveryUs: 5 * SECOND,
      locationTries: 5,
    });
  });

  test.each([
    [1, 2],
    [50, 2],
    [51, 3],
    [75, 3],
    [76, 4],
  ])('%i nodes have %i supernodes', (nodes, count) => {
    expect(configWith({ nodes, settings: { catalogue: 5 } }).supernodes).toHaveLength(count);
  });

  test('processes that share a host have ports in a row', () => {
    const { supernodes, nodes } = configWith({ settings: { supernodes: 3, supernodesPerHost: 2, nodesPerHost: 2 } });
    expect(endpointsOf(supernodes)).toEqual(['host-1:5000', 'host-1:5001', 'host-2:5000']);
    expect(endpointsOf(nodes)).toEqual(['host-3:8000', 'host-3:8001', 'host-4:8000']);
    expect(nodes.map((node) => node.supernodes.join())).toEqual(['0,1,2', '1,2,0', '2,0,1']);
  });

  test('has no generated files if no node draws, unless the scenario asks for them', () => {
    const participants = nodesWith({ ana: ['b', 'file-2.txt', 'b'], eva: ['a'] });
    const bare = configWith({ participants, settings: { wanted: ['a', 'c'] } });
    expect([namesOf(bare.catalogue), bare.generated, bare.filesPerNode]).toEqual([
      ['b', 'file-2.txt', 'a', 'c'],
      [],
      0,
    ]);
    expect(bare.nodes.map(({ files }) => files)).toEqual([['b', 'file-2.txt'], ['a']]);
    const small = configWith({ participants, settings: { catalogue: 2 } });
    expect([namesOf(small.catalogue), small.filesPerNode]).toEqual([['file-1.txt', 'file-2.txt', 'b', 'a'], 2]);
  });

  test('has them if one of the nodes draws', () => {
    const { generated, nodes } = configWith({
      participants: [participant('ana', 'node'), participant('eva', 'node', { files: 100 })],
    });
    expect([generated.length, nodes.map(({ files }) => files)]).toEqual([100, [[], 100]]);
  });

  test('gives the limits of a search and of the failure detector', () => {
    const settings = { retries: 3, searchTimeout: '300ms', requestTimeout: '700ms', strikes: 3, healthEvery: '4s' };
    const [described, hardened] = [configOf('described', {}, settings), configOf('hardened', {}, settings)];
    expect([described, hardened].map(searchAnswerTimeoutUs)).toEqual([SECOND, 1_900 * MILLISECOND]);
    const late = configOf('described', {}, { ...settings, missCounted: 'atNextEvaluation' });
    expect([described, late].map(detectionBoundUs)).toEqual([13 * SECOND, 16 * SECOND]);
    expect(othersInGroup(described)).toBe(1);
  });
});

const planned = (parts: Parts) => planOf(supernode, parts).config;

describe('topologies', () => {
  test('two hundred nodes have eight supernodes, and several processes may share a host', () => {
    const config = planned({ nodes: 200, settings: { nodesPerHost: 10, supernodesPerHost: 2 } });
    expect(config.supernodes.slice(0, 3).map(({ endpoint }) => endpoint)).toEqual([
      'host-1:5000',
      'host-1:5001',
      'host-2:5000',
    ]);
    expect(config.nodes).toHaveLength(200);
    expect(new Set(config.nodes.map(({ host }) => host)).size).toBe(20);
    expect(config.nodes[13]).toMatchObject({ endpoint: 'host-6:8003', supernodes: [5, 6, 7, 0, 1, 2, 3, 4] });
    expect(resolve(config.directory, 'host-6:8003')).toBe(8 + 13);
  });

  test.each<[Parts, RegExp]>([
    [{ settings: { healthTimeout: '5s' } }, /healthTimeout must be less/],
    [{ settings: { forgottenAfter: '5s' } }, /forgottenAfter must be more/],
    [{ nodes: 3, settings: { catalogue: 4, filesPerNode: 5 } }, /more than catalogue/],
    [{ traits: { answersEchoID: true } }, /no trait "answersEchoID"/],
    [{ traits: { answersEchoId: 1 } }, /is a boolean/],
  ])('%j is refused', (parts, message) => {
    expect(() => planned(parts)).toThrow(SetupError);
    expect(() => planned(parts)).toThrow(message);
  });

  test.each([{ wanted: ['a;b'] }, { wanted: ['a/b'] }, { strikes: 0 }, { retry: 3 }])(
    '%j is refused by the schema',
    (settings) => {
      expect(supernode.settings.safeParse(settings).success).toBe(false);
    },
  );

  test('every setting has a description, every metric a definition', () => {
    const { shape } = supernode.settings as unknown as { shape: Record<string, { readonly description?: string }> };
    for (const [key, schema] of Object.entries(shape)) expect([key, schema.description ?? '']).not.toEqual([key, '']);
    const result = run({ durationUs: SECOND });
    const { world } = result.simulation;
    const named = [...Object.keys(result.summary), ...Object.keys(supernode.gauges?.(world, result.judged) ?? {})];
    for (const name of named) expect(Object.keys(supernode.metrics)).toContain(name);
  });

  test('the variants have the same traits', () => {
    const names = Object.values(supernode.variants).map(({ traits }) => Object.keys(traits));
    expect(names[0]).toEqual(names[1]);
    expect(configOf('hardened').traits).toEqual(supernode.variants.hardened.traits);
  });
});

// The least and the largest values of settings and arguments.

const settings = supernodeSettings.shape;
const findMany = supernode.operations.findMany.arguments.shape;
const accepts = (schema: ZodType, ...values: readonly unknown[]) =>
  values.map((value) => schema.safeParse(value).success);

test.each<[string, ZodType, number, number]>([
  ['supernodes', settings.supernodes, 1, 10_000],
  ['catalogue', settings.catalogue, 0, 1_000_000],
  ['filesPerNode', settings.filesPerNode, 0, 10_000],
  ['howMany', findMany.howMany, 1, 100],
])('%s has a range', (_name, schema, least, most) => {
  expect(accepts(schema, least - 1, least, most, most + 1)).toEqual([false, true, true, false]);
});

test.each<[string, ZodType, unknown, unknown]>([
  ['supernodesPerHost', settings.supernodesPerHost, 0, 1],
  ['nodesPerHost', settings.nodesPerHost, 0, 1],
  ['strikes', settings.strikes, 0, 1],
  ['retries', settings.retries, -1, 0],
  ['locationTries', settings.locationTries, 0, 1],
  ['the files of a search for many', findMany.resources, [], ['a']],
  ['the name of a newcomer', supernode.membership.joinArguments.shape.name, '', 'a'],
])('%s has a least value', (_name, schema, below, least) => {
  expect(accepts(schema, below, least)).toEqual([false, true]);
});

// What supernode says about settings that it cannot take, next to those that it just takes. `-u` writes the new text.

const SCENARIOS = [
  'config: { healthEvery: 2s, healthTimeout: 1999ms }',
  'config: { healthEvery: 2s, healthTimeout: 2s }',
  'config: { healthEvery: 5s, forgottenAfter: 5001ms }',
  'config: { healthEvery: 5s, forgottenAfter: 5s }',
  'config: { wanted: ["a b"] }',
  'config: { filesPerNode: 3, catalogue: 2 }',
  'config: { supernodes: 2 }, participants: { one: { role: supernode } }',
  'participants: { one: { role: node, supernode: two } }',
  'script: [{ at: 1s, find: { node: node-1, resource: file-1.txt } }]',
  'script: [{ at: 1s, find: { node: node-1, resource: song.mp3 } }]',
  'script: [{ at: 1s, removeResource: { node: supernode-1 } }]',
  'script: [{ at: 1s, scale: { nodes: 2 } }]',
  'script: [{ at: 1s, scale: { users: 2 } }]',
];

test('invalid settings are refused with a reason, and those at the limit are accepted', async () => {
  await expect(problemsIn(supernode, SCENARIOS)).toMatchFileSnapshot('testdata/mistakes.txt');
});

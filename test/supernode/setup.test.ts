// From settings and participants to the configuration, the first processes, and those that join later.

import { describe, expect, test } from 'vitest';
import { supernode } from '../../protocols/supernode/index.ts';
import {
  endpointAt,
  formatLocation,
  parseLocation,
  resolve,
  resolveLocation,
} from '../../protocols/supernode/locations.ts';
import { defaultResource, fileIn, fileNames } from '../../protocols/supernode/resources.ts';
import { detectionBoundUs, othersInGroup, searchAnswerTimeoutUs } from '../../protocols/supernode/setup/config.ts';
import type { NodeBoot } from '../../protocols/supernode/types.ts';
import { MILLISECOND, planOf, type Random, SECOND } from '../../sim/index.ts';
import { problemsIn } from '../support/protocols/problems.ts';
import { momentOf } from '../support/protocols/random-runs.ts';
import type { Parts } from '../support/protocols/runs.ts';
import { configOf, nodesWith, participant } from '../support/protocols/supernode/harness.ts';

const configWith = (parts: Parts) => planOf(supernode, parts).config;
const namesOf = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
const endpointsOf = (all: readonly { readonly endpoint: string }[]) => all.map(({ endpoint }) => endpoint);
const FIRST = { int: () => 0 } as unknown as Random;

describe('the configuration', () => {
  test('without settings has two supernodes and three nodes, each on its own host', () => {
    const { catalogue, generated, traits: _, ...rest } = configWith({});
    expect([catalogue.length, catalogue[0].name, catalogue[99].name]).toEqual([100, 'file-1.txt', 'file-100.txt']);
    expect(generated).toEqual(catalogue);
    expect(rest).toEqual({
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

test('mistakes in participants and newcomers are told at their place', async () => {
  const scenarios = [
    'config: { filesPerNode: 2, catalogue: 2 }',
    'config: { filesPerNode: 3, catalogue: 2 }, participants: { ana: { files: 2 } }',
    'config: { catalogue: 2 }, participants: { ana: { files: 3 } }',
    'config: { wanted: ["a;b"] }',
    'config: { supernodes: 1 }, participants: { hub: { role: supernode } }',
    'participants: { ana: { files: [a, "b/c"] } }',
    'participants: { supernode-2: {} }',
    'participants: { node-3: { role: supernode } }',
    'participants: { ana: { address: "guest-7:8000" } }',
    'participants: { ana: { address: "guest-7:8001" } }',
    'participants: { ana: { address: "lab:1" }, eva: { address: "lab:1" } }',
    'config: { catalogue: 5 }, script: [{ at: 1s, join: { files: 5 } }]',
    'config: { catalogue: 5 }, script: [{ at: 1s, join: { files: 6 } }]',
    'script: [{ at: 1s, join: { files: ["a;b"] } }]',
    'script: [{ at: 1s, join: { supernode: supernode-1 } }]',
    'script: [{ at: 1s, join: { supernode: hub } }]',
    'script: [{ at: 1s, join: { name: node-1 } }]',
    'script: [{ at: 1s, scale: { node: 2 } }]',
  ];
  await expect(problemsIn(supernode, scenarios)).toMatchFileSnapshot('setup-mistakes.txt');
});

describe('a node that joins later', () => {
  const { membership } = supernode;
  const scenario = `duration: 5s, config: { supernodes: 3, catalogue: 3, filesPerNode: 2 },
    participants: { ana: {}, node-8: {}, node-8-new: {}, eva: {} }, script: [{ at: 1s, crash: ana }]`;
  const worldAt = (us: number) => momentOf(supernode, scenario, us).world;

  test('has its address in its name and host, and the next supernode in turn', () => {
    const files = ['file-1.txt', 'file-3.txt'].map((name) => ({ name, content: `content of ${name}` }));
    expect(membership.join(worldAt(0), {}, FIRST)).toEqual({
      role: 'node',
      name: 'node-7',
      host: 'guest-7',
      boot: { role: 'node', name: 'node-7', endpoint: 'guest-7:8000', files, supernodes: [1, 2, 0] },
    });
  });

  test('can choose its name, its supernode and its files', () => {
    const chosen = { name: 'leo', supernode: 'supernode-1', files: ['a', 'a'] };
    expect(membership.join(worldAt(0), chosen, FIRST)?.boot).toEqual({
      role: 'node',
      name: 'leo',
      endpoint: 'guest-7:8000',
      files: [{ name: 'a', content: 'content of a' }],
      supernodes: [0, 1, 2],
    });
  });

  test.each([
    [5, ['node-7 at guest-7:8000', 'node-8-new-new at guest-8:8000'], []],
    [3, [], []],
    [1, [], [5, 6]],
  ])('to scale three live nodes to %i, %j join and %j leave', (size, joining, leaving) => {
    const { join, leave } = membership.scale!(worldAt(2 * SECOND), 'nodes', size, FIRST);
    expect([join.map(({ name, boot }) => `${name} at ${(boot as NodeBoot).endpoint}`), leave]).toEqual([
      joining,
      leaving,
    ]);
  });

  test('is outside until it is registered', () => {
    const outside = (us: number) => [0, 4].map((address) => membership.isOutside?.(worldAt(us).process(address)));
    expect([outside(0), outside(SECOND)]).toEqual([
      [false, true],
      [false, false],
    ]);
  });
});

describe('addresses and locations', () => {
  const config = configOf('described');

  test('each process has an endpoint, which leads back to it', () => {
    const endpoints = [0, 1, 2, 4, 5].map((address) => endpointAt(address, config));
    expect(endpoints).toEqual(['host-1:5000', 'host-1:5001', 'host-2:8000', 'host-3:8001', 'guest-5:8000']);
    expect(endpoints.map((endpoint) => resolve(config.directory, endpoint))).toEqual([0, 1, 2, 4, 5]);
  });

  test('spaces in a name are encoded', () => {
    const location = formatLocation('host-2:8000', 'my old map.png');
    expect(location).toBe('http://host-2:8000/files/my%20old%20map.png');
    expect(parseLocation(location)).toEqual({ endpoint: 'host-2:8000', fileName: 'my old map.png' });
    expect(resolveLocation(location, config.directory)).toEqual({ address: 2, fileName: 'my old map.png' });
  });

  test.each(['a', 'http://host-2:8000/a', 'http://host-9:8000/files/a', 'http://constructor/files/a'])(
    '%s leads nowhere',
    (location) => expect(resolveLocation(location, config.directory)).toBeNull(),
  );
});

test('a wrong file name is refused, with the names that would be right', () => {
  expect(() => fileNames(['a', ' b'])).toThrow('" b" is no file name; expected letters, digits, spaces and ._- only');
  expect(() => fileIn(['a', 'b'].map(defaultResource), 'c')).toThrow(
    expect.objectContaining({ message: 'there is no file "c" in the catalogue', known: ['a', 'b'] }),
  );
});

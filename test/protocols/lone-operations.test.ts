/**
 * The variant `described` has the flaws of its original, which need a fault or concurrent requests.
 * So without faults, an operation that runs alone is correct, whatever the jitter.
 */
import { describe, expect } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { runText } from '../support/load-text.ts';
import { isLong, runs } from '../support/long.ts';
import { fc, test } from '../support/property.ts';

const one = fc.constantFrom;
const node = one('ana', 'ben', 'eva');
const hub = one('north', 'south');
const file = one('a.txt', 'b.txt', 'c.txt', 'd.txt', 'none.txt');
const resources = fc.uniqueArray(file, { minLength: 2 });
const area = one('sport', 'art', 'film');
const text = one('first', 'second');
const PEERS = { ana: { files: ['a.txt'] }, ben: { files: ['b.txt', 'c.txt'] }, eva: { files: ['c.txt', 'd.txt'] } };
const withHubs = (role) => ({ participants: { north: { role }, middle: { role }, south: { role }, ...PEERS } });
const each = (names, parameters) => Object.fromEntries(names.split(' ').map((name) => [name, { node, ...parameters }]));

/** The arguments of each operation. */
const SETUPS = {
  chord: {
    scenario: { participants: PEERS, config: { idBits: 8 } },
    operations: {
      ...each('lookup', { key: fc.nat(255) }),
      ...each('upload download', { file }),
      ...each('fingerTable fingerChanges info files'),
    },
  },
  supernode: {
    scenario: withHubs('supernode'),
    operations: {
      ...each('find addResource removeResource', { resource: file }),
      ...each('findMany', { resources }),
      ...each('list register'),
      search: { node: hub, resource: file },
      searchMany: { node: hub, resources },
      alive: { node: hub },
      evaluate: { node: hub },
    },
    // "Crossed responses": the second response for a file with two holders is taken for the next file.
    isKnownFlaw: ({ outcome: { findings = [] } }, requests) => {
      const copied = ['c.txt', ...requests.flatMap(({ addResource }) => addResource?.resource ?? [])];
      return copied.some((name) => findings.filter(({ location }) => location?.endsWith(name)).length > 1);
    },
  },
  superpeer: {
    scenario: withHubs('superpeer'),
    operations: {
      ...each('search download upload addResource removeResource', { resource: file }),
      ...each('listResources whichSuperpeer listSuperpeers changeResource'),
    },
  },
  news: {
    scenario: {
      config: { areas: ['sport', 'art'] },
      participants: { ana: { subscriptions: ['sport'] }, ben: { subscriptions: ['art'] }, eva: { registered: false } },
    },
    operations: {
      ...each('register login logout listAreas listSubscriptions'),
      ...each('subscribe unsubscribe addArea deleteArea', { area }),
      ...each('read', { area, unread: fc.boolean() }),
      ...each('publish deleteNews', { area, text }),
    },
  },
  gossip: {
    // An update has spread before the next operation begins.
    scenario: { participants: PEERS, config: { t1: '2s', t2: '500ms', t3: '500ms', pushSum: { every: '200ms' } } },
    operations: {
      ...each('whoHas addFile removeFile', { file }),
      ...each('filesOf', { peer: node }),
      ...each('publish whoIsThere estimate'),
    },
  },
};

describe.each(Object.entries(SETUPS))('%s, as described', (system, { scenario, operations, isKnownFlaw }) => {
  const { judge, operations: defined } = systems.get(system);

  test('each of its operations is drawn', () => {
    const requests = Object.keys(defined).filter((name) => !defined[name].step);
    expect(Object.keys(operations).sort()).toEqual(requests.sort());
  });

  const kinds = Object.entries(operations).map(([name, parameters]) => fc.record({ [name]: fc.record(parameters) }));
  const script = fc.array(fc.oneof(...kinds), { minLength: 6, maxLength: 12 });

  test.prop([script, fc.nat(), fc.integer({ min: 1, max: 45 })], { numRuns: isLong ? runs(90) : 5 })(
    'an operation that runs alone is correct',
    (requests, seed, jitterMs) => {
      const { history, world } = runText(
        JSON.stringify({
          ...{ system, variant: 'described', seed, duration: `${15 * (requests.length + 1)}s`, ...scenario },
          network: { latency: { uniform: [`${50 - jitterMs}ms`, `${50 + jitterMs}ms`] } },
          script: requests.map((request, index) => ({ at: `${15 * (index + 1)}s`, ...request })),
        }),
      );
      // A random change is skipped if its peer has no file.
      expect(history.length).toBeGreaterThanOrEqual(requests.filter(({ changeResource }) => !changeResource).length);
      expect(world.pending()).toEqual([]);
      const bad = history.filter(
        (each) => !judge.verdicts[each.judgement.verdict].good && !isKnownFlaw?.(each, requests),
      );
      // It is the client's mistake to add a file twice, or to remove one that it does not have.
      expect(bad.filter(({ outcome }) => !/already|does not have|has no/.test(outcome.reason))).toEqual([]);
    },
  );
});

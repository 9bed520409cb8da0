import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { Simulation } from '../../../../sim/index.ts';
import { allProcesses, defineMachine, defineSystem, settings } from '../../../../sim/protocol.ts';
import { loadText, runText } from '../../../support/load-text.ts';

/** Each has processes that cannot serve some operation: servers, or peers without a folder or a place on the ring. */
const NETWORKS: Readonly<Record<string, string>> = {
  chord: 'config: { start: manual, files: { perPeer: 1 } }',
  gossip: 'config: { publishers: 1, pushSum: { every: 1s } }',
  news: 'config: { administrators: 3, replicas: 1 }',
};
/** For operations that would find nothing to ask. */
const ARGUMENTS: Readonly<Record<string, string>> = { deleteNews: 'area: sport, id: 1' };

const OPERATIONS = [...systems].flatMap(([system, { operations }]) =>
  Object.keys(operations)
    .filter((name) => !operations[name].step)
    .map((name) => [system, name]),
);

function run(keys: string) {
  const simulation = runText(`{ ${keys} }`);
  const { history, world } = simulation;
  const asked = history.map(({ issuer }) => world.process(issuer).name);
  return { world, asked, unserved: simulation.requestsIn().unserved.reduce((sum, { count }) => sum + count, 0) };
}

test.each(OPERATIONS)('%s: %s with `all`, or without `node`, asks only processes that can serve it', (system, name) => {
  const script = ['node: all,', '', ''].map((node) => `{ at: 1s, ${name}: { ${node} ${ARGUMENTS[name] ?? ''} } }`);
  const { world, asked, unserved } = run(
    `system: ${system}, nodes: 3, duration: 1.1s, script: [${script}], ${NETWORKS[system] ?? ''}`,
  );
  const { issuable = () => true } = systems.get(system).operations[name];
  const able = allProcesses(world)
    .filter(issuable)
    .map((process) => process.name);
  expect(unserved).toBe(0);
  expect(asked).toEqual([...able, expect.toBeOneOf(able), expect.toBeOneOf(able)]);
});

describe('ana is at the superpeer east, and eva at west', () => {
  const network = `system: superpeer, duration: 12s, config: { balancer: false },
    participants: { east: { role: superpeer }, west: { role: superpeer }, ana: { via: east }, eva: { via: west } }`;
  const search = (crashed: string, node: string) =>
    `${network}, script: [{ at: 1s, crash: ${crashed} }, { at: 10s, search: { node: ${node} } }]`;

  test.each([
    ['`all` leaves out a crashed client', search('eva', 'all'), ['ana'], 0],
    ['a crashed client that is named is unserved', search('eva', '[eva, any]'), ['ana'], 1],
    ['`all` includes a client that has shut itself down', search('west', 'all'), ['ana'], 1],
    ['`any` is a live client', search('west', 'any 2'), ['ana'], 0],
    ['a request without any client is unserved', search('peer', 'any'), [], 1],
  ])('%s', (_, keys, asked, unserved) => {
    const result = run(keys);
    expect([result.asked, result.unserved]).toEqual([asked, unserved]);
  });
});

test('`all` includes a peer that cannot join, as unserved', () => {
  const script = '[{ at: 1s, crash: n0 }, { at: 2s, join: { via: n0 } }, { at: 3s, lookup: { node: all } }]';
  const { asked, unserved } = run(`system: chord, nodes: 2, duration: 4s, script: ${script}`);
  expect([asked, unserved]).toEqual([['n1'], 1]);
});

test('`any` is a client that is not busy', () => {
  const busy = defineSystem({
    name: 'busy',
    roles: { client: defineMachine({ start: () => ({ isBusy: false }), onOperation: () => ({ isBusy: true }) }) },
    operations: {
      work: { arguments: settings({}), issuable: ({ state }) => !state.isBusy, make: () => ({ kind: 'work' }) },
    },
  });
  const script = [1, 2, 3, 4, 5].map((second) => `{ at: ${second}s, work: { node: any } }`);
  const text = `{ system: busy, nodes: 5, duration: 6s, script: [${script}] }`;
  const simulation = new Simulation(loadText(text, { systems: new Map([['busy', busy]]) }).plan);
  simulation.run();
  expect(allProcesses(simulation.world).map(({ state }) => state.isBusy)).toEqual([true, true, true, true, true]);
});

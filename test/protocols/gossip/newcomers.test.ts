import { describe, expect, test } from 'vitest';
import { simulate } from '../../../lib/test/simulate.ts';
import { gossip } from '../../../protocols/gossip/index.ts';
import { loadText } from '../../support/load-text.ts';

const run = (keys: string) => simulate(gossip, `{ system: gossip, duration: 1m, ${keys} }`).finish();
const listNeighbours = (keys: string) => run(keys).nodes.map(({ state }) => state.neighbours.toSorted((a, b) => a - b));
const countListed = (keys: string) => run(keys).nodes.map(({ state }) => state?.listed);

test.each([
  ['faults: { at: 1s, join: 4 }', 7],
  ['faults: { at: 1s, join: { name: eva } }', 4],
  ['faults: { every: 2s, from: 1s, until: 6s, join: 2 }', 9],
  ['faults: [{ at: 3s, scale: { peers: 4 } }, { at: 1s, scale: { peers: 5 } }, { at: 2s, scale: { peers: 2 } }]', 7],
  ['config: { listed: 5 }, faults: { at: 1s, join: 4 }', 5],
])('three peers with %j grow to %i', (keys, peers) => {
  expect(run(`nodes: 3, ${keys}`).nodes).toHaveLength(peers);
});

test('churn always finds room', () => {
  const {
    churn,
    run: { processes },
  } = run('nodes: 3, churn: { joins: 20/min }').report;
  expect(churn).toMatchObject([{ notJoined: 0 }]);
  expect(processes.created).toBeGreaterThan(10);
});

test('no peer sends to a newcomer before it joins, unless a fixed file lists it', () => {
  const countDropped = (config: string) =>
    run(`nodes: 4, config: { ${config} }, faults: { at: 50s, join: 4 }`).messages.dropped;
  expect(countDropped('')).toBe(0);
  expect(countDropped('listed: 8')).toBeGreaterThan(0);
});

describe('without any gossip, each peer lists a newcomer', () => {
  test.each([
    ['on a healthy network', ''],
    ['behind a partition', '{ at: 1s, isolate: n1 }'],
    ['after its restart', '{ at: 1s, crash: { nodes: n1, restart: after 20s } }'],
    ['after its pause', '{ at: 1s, pause: { nodes: n1, for: 20s } }'],
  ])('%s', (_, fault) => {
    const keys = `nodes: 3, config: { strategy: none }, faults: [{ at: 5s, join: 3 }, ${fault}]`;
    expect(countListed(keys)).toEqual([6, 6, 6, 6, 6, 6]);
  });
});

test('the peers learn of a newcomer from its gossip if the one that joined after it crashes at once', () => {
  const listed = countListed('nodes: 3, faults: [{ at: 5s, join: 2 }, { at: 5s, crash: n4 }]');
  expect(Math.min(...listed.slice(0, 4))).toBeGreaterThanOrEqual(4);
});

test('a crowd that joins at once costs two messages for each peer at most', () => {
  const { messages } = run('nodes: 2, config: { strategy: none, publishers: 1 }, faults: { at: 5s, join: 200 }');
  expect(messages.sent).toBeLessThanOrEqual(2 * 202);
});

test.each(['line', 'ring', 'grid', '3D grid'])('after joins, a %s is that of a larger start', (topology) => {
  const config = `config: { strategy: none, topology: ${topology} }`;
  const faults = '[{ at: 1s, crash: { nodes: n0, restart: after 9s } }, { at: 5s, join: 6 }, { at: 20s, join: 1 }]';
  expect(listNeighbours(`nodes: 4, ${config}, faults: ${faults}`)).toEqual(listNeighbours(`nodes: 11, ${config}`));
});

test('a link to a peer that joins later exists from its join on', () => {
  const keys = 'nodes: 2, config: { topology: [[1, 2], [2, 3], [3, 4]] }, faults: { at: 5s, join: 1 }';
  expect(listNeighbours(keys)).toEqual([[1], [0, 2], [1]]);
});

test('push-sum finds the mean of all peers after a join', () => {
  const { nodes } = run('nodes: 6, config: { pushSum: { every: 200ms } }, faults: { at: 10s, join: 1 }');
  for (const { state } of nodes) expect(state.pushSum.sum / state.pushSum.weight).toBeCloseTo(3, 4);
});

test('a quorum may be larger than the network at the start only if peers join', () => {
  const read = (at: string) => `{ at: ${at}, filesOf: { node: n0, peer: n1, quorum: 4 } }`;
  const { operations } = run(`nodes: 3, script: [${read('5s')}, { at: 10s, join: 1 }, ${read('40s')}]`);
  expect(operations.map(({ outcome }) => outcome.kind)).toEqual(['noQuorum', 'files']);
  expect(() => loadText(`{ system: gossip, nodes: 3, script: ${read('5s')} }`)).toThrow('more than the 3 peers');
});

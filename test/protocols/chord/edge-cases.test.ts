// Rare timings and settings of Chord, which random cases seldom reach.

import { expect, test } from 'vitest';
import { blankState } from '../../../protocols/chord/state.ts';
import { onOwnerFound } from '../../../protocols/chord/storage/repair.ts';
import { withSuccessors } from '../../../protocols/chord/tables.ts';
import { liveProcesses } from '../../../protocols/common/world.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

const listLive = ({ world }: Simulation) => liveProcesses(world);

function run(text: string): Simulation {
  const simulation = new Simulation(loadText(text).plan);
  simulation.run();
  return simulation;
}

test('with recursive routing, the rings merge after a long partition', () => {
  const isIdeal = run(`
system: chord
duration: 4m
config: { idBits: 6, ids: [ 10, 20, 30, 40 ], routing: recursive }
faults: { at: 10s, partition: { between: [ [ '10', '20' ], rest ], for: 60s } }
expect: { ideal ring: stable by 4m }`).monitors[0].holds;
  expect(isIdeal).toBe(true);
});

test('a peer that drops a successor which is twice in its list keeps its low fingers', () => {
  const successor = { id: 20, address: 1 };
  const { config } = loadText('system: chord\nduration: 1s\nconfig: { idBits: 6 }').plan;
  const blank = blankState({ me: { id: 10, address: 0 }, bootstraps: [] });
  const { fingers } = config.rules.dropHead(withSuccessors(blank, [successor, successor], config), {
    config,
    note() {},
  });
  expect(fingers[0]).toBe(successor);
});

test.each(['upload', 'download'])('%s refuses a key beyond the ring', (operation) => {
  const scenario = (key: number) => `
system: chord
duration: 10s
config: { idBits: 8, ids: [ 10, 70, 130, 200 ] }
script: { at: 5s, ${operation}: { node: '10', file: a.txt, key: ${key} } }`;
  expect(() => run(scenario(256))).toThrow(`${operation}: key 256 does not fit, idBits allows 0 to 255`);
  expect(run(scenario(255)).history).toHaveLength(1);
});

const SIX = 'config: { idBits: 8, ids: [ 10, 50, 90, 130, 170, 210 ], replicas: 1, successors: 4 }';
const UPLOAD = "{ at: 5s, upload: { node: '10', file: a, key: 40 } }";
const KEPT = 'no stored key lost';

test.each([
  [
    'two neighbours leave together',
    KEPT,
    `${SIX}, script: [ ${UPLOAD}, { at: 5s, upload: { node: '10', file: b, key: 80 } }, { at: 20s, leave: [ '50', '90' ] } ]`,
  ],
  [
    'an upload meets a leave',
    KEPT,
    `${SIX}, script: [ ${UPLOAD}, { at: 20s, leave: '50' }, { at: 20.1s, upload: { node: '10', file: b, key: 45 } } ]`,
  ],
  [
    'a peer is told twice to leave',
    KEPT,
    `${SIX}, script: [ ${UPLOAD}, { at: 20s, leave: '50' }, { at: 20s, leave: '50' } ]`,
  ],
  ['half of the peers leave', KEPT, 'nodes: 32, config: { files: { perPeer: 4 } }, faults: { at: 20s, leave: any 16 }'],
  ['all peers but one leave', KEPT, 'nodes: 16, config: { files: { perPeer: 4 } }, faults: { at: 20s, leave: any 15 }'],
  [
    'a host with eight virtual nodes crashes',
    KEPT,
    'nodes: 4, config: { virtualNodes: 8, files: { perPeer: 10 } }, faults: { at: 50s, crashHost: n3 }',
  ],
  [
    'a host with two neighbours crashes',
    KEPT,
    `config: { idBits: 8, replicas: 2 }, script: [ { at: 5s, upload: { node: c, file: a, key: 40 } }, { at: 9s, crashHost: rack } ],
     participants: { a: { id: 50, host: rack }, b: { id: 90, host: rack }, c: { id: 130 } }`,
  ],
  [
    'the only other peer crashes just after a join',
    'ideal pointers',
    'participants: { first: {} }, script: [ { at: 5s, join: { name: second, via: first } }, { at: 5.3s, crash: first } ]',
  ],
  [
    "a finger of a described newcomer starts in the newcomer's arc",
    'ideal ring',
    `variant: described, config: { idBits: 6, ids: [ 0, 1 ], routing: recursive }, script: { at: 5s, join: { id: 34 } }`,
  ],
  [
    'a lookup meets a described leaver before the update does',
    'ideal ring',
    `variant: described, config: { idBits: 6, ids: [ 5, 15, 21, 42, 46, 50, 55, 63 ] },
     script: [ { at: 5s, leave: '42' }, { at: 5.7s, lookup: { node: '5', key: 58 } } ]`,
  ],
])('%s: "%s" holds in the end', (_, property, scenario) => {
  const holds = run(`{ system: chord, duration: 1m, ${scenario}, expect: { ${property}: stable by 1m } }`).monitors[0]
    .holds;
  expect(holds).toBe(true);
});

test('a file that is uploaded past a dead successor survives its owner', () => {
  const isKept = run(`{ system: chord, duration: 20s, config: { idBits: 8, ids: [20, 60, 100, 140, 180, 220] },
      script: [ { at: 10s, crash: '140' }, { at: 10.1s, upload: { node: '20', file: a, key: 90 } }, { at: 11s, crash: '100' } ],
      expect: { ${KEPT}: stable by 20s } }`).monitors[0].holds;
  expect(isKept).toBe(true);
});

test('a download returns the second upload of a name', () => {
  const downloadedBytes = run(`{ system: chord, duration: 30s, ${SIX}, script: [ ${UPLOAD},
      { at: 10s, upload: { node: '10', file: a, key: 40, size: 5MB } },
      { at: 20s, download: { node: '210', file: a, key: 40 } } ] }`).history[2].outcome.file.bytes;
  expect(downloadedBytes).toBe(5e6);
});

test('repair on slow links sends less than the 120 MB that the ring holds', () => {
  const { counters, monitors } = run(`{ system: chord, duration: 15m, nodes: 6, config: { files: { perPeer: 20 } },
    network: { access: { up: 1Mbit/s } }, faults: { at: 20s, crash: n1 }, expect: { keys in place: stable by 15m } }`);
  expect(monitors[0].holds).toBe(true);
  expect(counters.bytes).toBeLessThan(120e6);
});

const rollingRestart = (order: number[], everyMs: number, downMs: number) =>
  `nodes: ${order.length}, faults: [${order.map((n, i) => `{ at: ${20_000 + i * everyMs}ms, crashHost: { nodes: n${n}, restart: after ${downMs}ms } }`)}]`;

test.each([
  [
    'seven peers join `correct` at once',
    `variant: correct, config: { idBits: 8, ids: [ 10, 20, 30, 40, 50, 60, 70, 80, 90, 250 ] }, network: { latency: 80ms },
     script: [${[110, 130, 150, 170, 190, 210, 230].map((id) => `{ at: 1s, join: { id: ${id}, via: 10 } }`)}]`,
  ],
  [
    'each ping of a dead host ends in the next step of `correct`',
    'variant: correct, nodes: 4, config: { successors: 2, stabilize: 1s }, faults: { at: 5s, crashHost: n1 }',
  ],
  [
    'all links of `correct` are congested',
    'variant: correct, nodes: 9, faults: { at: 5s, degrade: { latency: 200ms, for: 15s } }',
  ],
  ['all peers restart within 30 ms', rollingRestart([0, 1, 2], 10, 1)],
  [
    'isolated peers find each other in a rolling restart',
    `seed: 48, ${rollingRestart([6, 5, 4, 3, 2, 1, 0], 215, 204)}`,
  ],
  [
    'a peer restarts before a dead host',
    `seed: 208, config: { idBits: 6, ids: [ 4, 63, 55, 13 ], successors: 4, rpcTimeout: 2s }, network: { latency: 52ms },
     script: [ { at: 10158ms, crashHost: '63' }, { at: 10181ms, crash: '55' }, { at: 10181ms, join: { name: 55, via: 4 } } ]`,
  ],
])('%s: all live peers form an ideal ring', (_, scenario) => {
  const { plan, world, judged } = run(`{ system: chord, duration: 150s, ${scenario} }`);
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  const haveJoined = processes.every(({ state }) => state.phase === 'member');
  expect(haveJoined).toBe(true);
  expect(plan.system.properties['ideal pointers'].check(world, judged)).toBe(null);
});

test("repair ends at padding that has the peer's own identifier", () => {
  const { config } = loadText(
    '{ system: chord, variant: correct, duration: 1s, config: { idBits: 6, resolve: list } }',
  ).plan;
  const [me, owner, padding] = [
    { id: 36, address: 0 },
    { id: 35, address: 1 },
    { id: 36, address: -1 },
  ];
  const store = [9, 21].map((key) => ({ key, name: `f${key}`, bytes: 1 }));
  const state = { ...blankState({ me, bootstraps: [] }), predecessor: owner, successors: [owner, padding], store };
  const found = { key: 9, owner, predecessor: me, candidates: state.successors };
  expect(onOwnerFound(state, found, { config, request() {} }).ended).toHaveLength(0);
});

test.each(['key: 3', 'file: a'])('a download with only `%s` fetches the file that was uploaded with both', (given) => {
  const fetched = run(`
system: chord
duration: 5s
config: { idBits: 8, ids: [ 0, 30, 65, 110 ] }
script:
  - { at: 1s, upload: { node: 0, file: a, key: 3 } }
  - { at: 2s, upload: { node: all } }
  - { at: 3s, download: { node: all, ${given} } }`)
    .history.slice(-4)
    .map(({ outcome }) => outcome.file?.name);
  expect(fetched).toEqual(['a', 'a', 'a', 'a']);
});

test.each([
  ['hand over their files', ''],
  ['are paused', '{ at: 500ms, pause: { nodes: all, for: 600ms } },'],
])('the failure guard keeps successors + 1 peers while the leavers %s', (_, before) => {
  const live = listLive(
    run(`
system: chord
variant: correct
nodes: 8
duration: 10s
config: { successors: 2, files: { perPeer: 2 } }
faults: [${before} { at: 1s, leave: { nodes: any 6, guard: true } }]`),
  ).length;
  expect(live).toSatisfy((count) => count >= 3 && count < 8);
});

test.each([
  ['name: zoe', 'name: yan', 2],
  ['id: 5', 'id: 6', 2],
  ['name: zoe.0', 'name: zoe.1', 1],
  ['count: 1', 'count: 1', 1],
])('with virtual nodes, the newcomers with `%s` and `%s` have %i hosts', (first, second, count) => {
  const simulation = run(`
system: chord
nodes: 1
duration: 3s
config: { virtualNodes: 4 }
script: [{ at: 1s, join: { ${first} } }, { at: 2s, join: { ${second} } }]`);
  expect(new Set(listLive(simulation).map(({ host }) => host)).size - 1).toBe(count);
});

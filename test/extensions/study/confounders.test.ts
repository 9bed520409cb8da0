import { expect, test } from 'vitest';
import { describeConfounders } from '../../../extensions/study/confounders.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { systems } from '../../../protocols/registry.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

const RING = toScenario(
  chord,
  'nodes: 8, duration: 30s, config: { files: { perPeer: 2 } }, network: { latency: 10ms }, workload: { lookup: { rate: 10/s } }',
);
const LATENCY = 'lookups latency mean';
const RATES = { 'workload.lookup.rate': ['10/s', '30/s'] };
const LOSS = { 'network.loss': ['0%', '5%'] };
const TIMEOUTS = { 'config.rpcTimeout': ['2s', '4s'] };
const SUCCESSORS = { 'config.successors': [1, 4] };
const NO_FALLBACK = { 'traits.fallsBackOnFingers': false, 'traits.rejoinsWhenIsolated': false };
const fault = (keys: object) => ({ faults: [{ at: '2s', ...keys }] });

test.each([
  ['virtual nodes', { 'config.virtualNodes': [1, 2] }, {}, 'keys per host max', [/: stored keys 16 → 32\./]],
  ['files', { 'config.files.perPeer': [1, 2] }, {}, 'keys per host max', []],
  ['a divisor', { 'config.virtualNodes': [1, 2] }, {}, 'messages sent per node', [/divisor.* 8 → 16/]],
  ['nodes', { nodes: [4, 8] }, {}, 'path length', []],
  ['churn', { 'churn.leaves': ['1/h', '20/min'] }, {}, 'path length', [/live processes 8 → /]],
  ['crashes', { 'faults.0.crash': ['any 1', 'any 3'] }, fault({ crash: 'n1' }), 'path length', []],
  ['load', RATES, {}, LATENCY, [/unlimited capacity/]],
  ['load on servers', RATES, { 'processing.time': '1ms' }, LATENCY, []],
  ['loss', LOSS, {}, 'lookups correct', [/TCP retransmits/]],
  ['loss over UDP', LOSS, { 'network.requests.transport': 'udp' }, 'lookups correct', []],
  ['timeouts', TIMEOUTS, fault({ crash: 'n1' }), LATENCY, [/refuses requests at once/]],
  ['timeouts without a crash', TIMEOUTS, {}, LATENCY, []],
  ['short timeouts too', { 'config.rpcTimeout': ['4s', '2s', '30ms'] }, fault({ crash: 'n1' }), LATENCY, [/refuses/]],
  ['timeouts with a silent crash', TIMEOUTS, fault({ crashHost: 'n1' }), LATENCY, []],
  ['load in another spelling', { workload: [{ lookup: '10/s' }, { lookup: '30/s' }] }, {}, LATENCY, [/unlimited/]],
  ['files in a whole map', { config: [1, 2].map((perPeer) => ({ files: { perPeer } })) }, {}, 'keys per host max', []],
  [
    'a map with equal files',
    { config: [1, 2].map((virtualNodes) => ({ virtualNodes, files: { perPeer: 2 } })) },
    {},
    'keys per host max',
    [/stored keys/],
  ],
  ['successors', SUCCESSORS, fault({ crash: 'any 2' }), LATENCY, [/successors 1\).*falls back/]],
  ['successors that suffice', { 'config.successors': [3, 4] }, fault({ crash: 'any 2' }), LATENCY, []],
  ['successors that leave', SUCCESSORS, fault({ leave: 'n1' }), LATENCY, []],
  ['successors alone', SUCCESSORS, { ...fault({ crash: 'any 2' }), ...NO_FALLBACK }, 'lookups correct', []],
  ['a restart', {}, fault({ crash: { nodes: 'n1', restart: 'after 3s' } }), 'time until ideal ring', [/last restart/]],
  ['a repair', {}, fault({ crash: 'n1' }), 'time until ideal ring', []],
])('a study of %s names only what its table hides', (_, vary, set, measure, notes) => {
  const results = runStudy(chord, RING, { vary, set, measure });
  expect(describeConfounders(results.study, results.cells())).toEqual(notes.map((note) => expect.stringMatching(note)));
});

const GROWING = { nodes: [6, 18] };
const searches = (more = '') => `config: { superpeers: 1 }, workload: { search: { every: 500ms, from: 2s${more} } }`;
const MESH = 'variant: hardened, nodes: 8, workload: { search: { every: 500ms } }, faults: [{ at: 2s, crash: peer-1 }]';
const PARTITIONED = `nodes: 4, variant: hardened, config: { strategy: push-pull, t1: 10s, t2: 500ms, phase: together },
  script: [{ at: 1s, addFile: { node: n0, file: a } }], faults: [{ at: 1s, partition: { between: [n0, rest], for: 1s } }]`;
const LONGER = { 'faults.0.partition.for': ['2s', '12s'] };
const EPIDEMIC = 'nodes: 4, config: { strategy: push-pull, t1: 5s, t2: 1s }';

test.each([
  ['superpeer', searches(), GROWING, 'load max', [/per: node/]],
  ['superpeer', searches(), GROWING, 'searches latency mean', [/per: node/]],
  ['superpeer', searches(', per: node'), GROWING, 'load max', []],
  ['superpeer', searches(', per: node'), GROWING, 'searches latency mean', [/unlimited capacity/]],
  ['superpeer', searches(), GROWING, 'searches correct', []],
  ['superpeer', MESH, { 'faults.0.crash': ['balancer', 'superpeer-1'] }, 'messages per search', [/live superpeers/]],
  ['superpeer', MESH, { 'config.superpeers': [2, 3] }, 'messages per search', []],
  ['gossip', PARTITIONED, LONGER, 'time until all up to date', [/starts at 3s .* at 13s/]],
  [
    'gossip',
    `${PARTITIONED}, expect: { all up to date: stable within 18s of 1s }`,
    LONGER,
    'time until all up to date',
    [],
  ],
  ['chord', 'workload: { lookup: { rate: 2/s } }', GROWING, LATENCY, []],
  ['gossip', EPIDEMIC, { 'config.t2': ['500ms', '1s'] }, 'rounds to 100%', [/seconds per round 0.5 → 1\. /]],
  ['gossip', EPIDEMIC, { 'config.t2': ['500ms', '1s'] }, 'time to 100%', []],
  ['gossip', EPIDEMIC, { 'config.fanout': [1, 2] }, 'rounds to 100%', []],
])('%s with %s, by %j: "%s" has the notes %s', (name, keys, vary, measure, notes) => {
  const system = systems.get(name);
  const results = runStudy(system, toScenario(system, `duration: 20s, ${keys}`), { vary, measure });
  expect(describeConfounders(results.study, results.cells())).toEqual(notes.map((note) => expect.stringMatching(note)));
});

test('`messages sent` is the sum over the nodes in the measured time', () => {
  const measure = { from: '5s', until: '20s', metrics: ['messages sent', 'messages sent per node'] };
  const [total, perNode] = runStudy(chord, RING, { measure }).cells()[0].estimates;
  expect(total.mean).toBe(8 * perNode.mean);
});

/** The common metrics, against a model that reads only the trace: no verdict, and no node's state. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { evaluateExpectations } from '../../../sim/report/expectations/assess.ts';
import { collectStatistics } from '../../../sim/report/metrics/statistics.ts';
import { lookUpMetric } from '../../../sim/report/metrics/value.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { loadText } from '../../support/load-text.ts';
import { isLong } from '../../support/long.ts';

const folder = temporaryFolder();
const [FROM_US, END_US] = [10e6, 50e6];
const RECEIVED = 'messages received per node per second';
const PEERS = 'participants: { p: { count: 8, files: ["f{n}"] } }';

/** For each system: its request, and the nodes that an outcome names as holders. */
const SYSTEMS = {
  chord: { variant: 'paper', config: '{ replicas: 1 }', request: 'download', key: 'file', holders: () => [] },
  supernode: {
    variant: 'described',
    config: '{ wanted: [nowhere] }',
    request: 'find',
    key: 'resource',
    holders: ({ location }, nodes) => nodes.filter(({ host }) => location?.includes(`//${host}:`)),
  },
  superpeer: {
    variant: 'hardened',
    config: '{ superpeers: 2, catalogue: 2 }',
    request: 'search',
    key: 'resource',
    holders: ({ peer }, nodes) => (peer === undefined ? [] : [nodes[peer]]),
  },
  gossip: {
    variant: 'hardened',
    config: '{ t1: 2s, strategy: push-pull }',
    request: 'whoHas',
    key: 'file',
    holders: ({ holders }, nodes) => holders.map(({ origin }) => nodes[origin]),
  },
};

async function runTraced(system: string) {
  const { variant, config, request, key } = SYSTEMS[system];
  const [file, trace] = ['yaml', 'ndjson'].map((ending) => join(folder, `${system}.${ending}`));
  writeFileSync(
    file,
    `system: ${system}\nvariant: ${variant}\nconfig: ${config}\nduration: 50s\n${PEERS}
network: { latency: { uniform: [10ms, 50ms] } }
churn: { sessions: { length: { exponential: 25s }, downtime: 6s, crashes: 100%, return: true } }
workload: [ ${request}: { rate: 5/s, until: 42s }, ${request}: { rate: 0.3/s, until: 42s, ${key}: nowhere } ]
measure: { from: 10s, metrics: [hit rate, dead holder rate, request latency, ${RECEIVED}] }`,
  );
  const { out, err } = await sim([file, '--json', '--trace', trace], { systems });
  expect(out, err).not.toBe('');
  const events = readFileSync(trace, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return { report: JSON.parse(out), ...followTrace(events, SYSTEMS[system].holders) };
}

/** Peer `p-3` has the file `f3`. A request without a result stays a miss. */
function followTrace(events, listHolders) {
  const [nodes, requests, sessions] = [[], [], []];
  const setUp = (node, isUp: boolean, us: number) => {
    node.isUp = isUp;
    node.upUs += (isUp ? 1 : -1) * (END_US - Math.max(us, FROM_US));
    if (node.name.startsWith('p-')) sessions.push(`${us} ${node.name} ${isUp}`);
  };
  for (const { kind, us, process, name, host, follows = [] } of events) {
    if (kind === 'start') {
      nodes[process] ??= { name, host, upUs: 0, received: 0 };
      setUp(nodes[process], true, us);
    }
    for (const { what, id, label, operation, outcome, ...step } of follows) {
      const crashed = nodes.find((node) => label === `churn: ${node.name} crashes`);
      if (crashed) setUp(crashed, false, us);
      if (what === 'input' && /datagram|request|reply/.test(step.kind) && us > FROM_US)
        nodes[step.process ?? process].received++;
      if (what === 'input' && operation) requests[id] = { us, file: operation.name ?? operation.file, isHit: false };
      if (what !== 'complete') continue;
      const [request, holders] = [requests[id], listHolders(outcome, nodes)];
      const isServed = holders.some((node) => node.isUp && node.name === request.file.replace('f', 'p-'));
      request.isHit = isServed || outcome.file?.name === request.file;
      request.namesDead = holders.some(({ isUp }) => !isUp);
      request.latencyUs = us - request.us;
    }
  }
  return { nodes, sessions, requests: requests.filter(({ us }) => us >= FROM_US) };
}

const runs = {};
const traced = (system: string) => (runs[system] ??= runTraced(system));
const sum = (items, key: string) => items.reduce((total, item) => total + Number(item[key]), 0);

describe.runIf(isLong).each(Object.keys(SYSTEMS))('%s under churn', (system) => {
  test('has the metrics that follow from its trace', async () => {
    const { report, requests, nodes } = await traced(system);
    const measured = (metric: string) => report.measures.find(({ name }) => name === metric).distribution;
    const isShared = ({ file }) => /^f\d$/.test(file);
    const shared = requests.filter(isShared);
    const answered = requests.filter(({ latencyUs }) => latencyUs !== undefined);
    // An unserved request reaches no process, so the trace does not have it.
    const total = shared.length + sum(report.operations, 'unserved');
    expect(measured('hit rate')).toMatchObject({ count: total, min: 0, max: 1 });
    expect(measured('hit rate').mean).toBeCloseTo(sum(shared, 'isHit') / total, 9);
    const results = answered.filter(isShared);
    expect(measured('dead holder rate').mean).toBeCloseTo(sum(results, 'namesDead') / results.length, 9);
    expect(measured('request latency').mean).toBeCloseTo(sum(answered, 'latencyUs') / answered.length, 3);
    expect(measured(RECEIVED).mean).toBeCloseTo((1e6 * sum(nodes, 'received')) / sum(nodes, 'upUs'), 9);
    expect(measured(RECEIVED).max).toBeCloseTo(Math.max(...nodes.map((node) => (1e6 * node.received) / node.upUs)), 9);
    expect(shared.length).toBeLessThan(requests.length);
    expect(sum(results, 'namesDead') > 0).toBe(system !== 'chord');
  });

  test('has the same sessions as the others', async () => {
    const { sessions } = await traced(system);
    expect(sessions.length).toBeGreaterThan(20);
    expect(sessions).toEqual((await traced(system === 'chord' ? 'gossip' : 'chord')).sessions);
  });
});

function run(text: string) {
  const simulation = new Simulation(loadText(text).plan);
  simulation.run();
  const read = (name: string, statistic = 'mean') => lookUpMetric(collectStatistics(simulation), name, statistic).value;
  return { simulation, read };
}

const GOSSIP = `system: gossip\nduration: 30s\n${PEERS}\n`;
const ASK = '{ at: 2s, whoHas: { node: p-1, file: f1 } }';

test.each([
  ['unserved', '{ at: 1s, crash: p-1 }', 1],
  ['overdue', '{ at: 1s, pause: { nodes: p-1, for: 1m } }', 1],
  ['aborted', '{ at: 1s, pause: { nodes: p-1, for: 1m } }, { at: 3s, crash: p-1 }', 1],
  ['for a file that its owner has removed', '{ at: 1s, removeFile: { node: p-1, file: f1 } }', 0],
])('the misses of a request that is %s', (_, script, misses) => {
  const { read } = run(`${GOSSIP}script: [${script}, ${ASK}]\nmeasure: { metrics: hit rate }`);
  expect([read('hit rate', 'count'), read('hit rate')]).toEqual([misses, misses === 0 ? null : 0]);
});

test.each(Object.keys(SYSTEMS))('in %s, a file stays shared after its owner has left', (system) => {
  const { request, key } = SYSTEMS[system];
  const script = `[{ at: 2s, leave: p-1 }, { at: 5s, ${request}: { node: p-2, ${key}: f1 } }]`;
  const { read } = run(`system: ${system}\nduration: 9s\n${PEERS}\nscript: ${script}\nmeasure: { metrics: hit rate }`);
  expect(read('hit rate')).toBe(system === 'chord' ? 1 : 0);
});

test.each([
  ['in reach', '', 1],
  ['on the same side of a partition', 'faults: { at: 20s, partition: [[p-1, p-2], rest] }', 1],
  ['behind a partition', 'faults: { at: 20s, partition: [p-1, rest] }', 0],
  ['unable to respond', 'faults: { at: 20s, degrade: { from: p-1, to: p-2, loss: 100% } }', 0],
  ['paused', 'faults: { at: 20s, pause: { nodes: p-1, for: 5s } }', 0],
  ['behind a NAT', 'network: { nat: { nodes: p-1, timeout: 200ms } }', 0],
])(
  'the hit rate of gossip counts a result only if the peer with the file is reachable: that peer is %s',
  (_, more, hits) => {
    const { read, simulation } = run(`${GOSSIP}config: { strategy: push-pull }\n${more}
script: { at: 21s, request: { node: p-2, file: f1 } }\nmeasure: { metrics: hit rate }`);
    expect(simulation.history[0].outcome.holders).toHaveLength(1);
    expect(read('hit rate')).toBe(hits);
  },
);

test('a run measures them only if it names them, and stays the same run', () => {
  const [plain, asked] = ['', 'expect: { hit rate: 100% }'].map((more) => run(`${GOSSIP}script: ${ASK}\n${more}`));
  expect([plain, asked].map(({ read }) => read('hit rate', 'count'))).toEqual([0, 1]);
  expect(asked.simulation.fingerprint).toBe(plain.simulation.fingerprint);
});

test('news has the latency of its reads', () => {
  const { read } = run(
    'system: news\nduration: 5s\nworkload: { read: { rate: 2/s } }\nmeasure: { metrics: request latency }',
  );
  expect(read('request latency')).toBeGreaterThan(0);
  expect(read('request latency')).toBe(read('readings latency'));
});

test.each(['{ at most: 1s }', '{ max: { at most: 1s } }'])(
  'a request that hangs fails the latency bound %s',
  (bound) => {
    const script = `[{ at: 0.5s, whoHas: { node: p-1 } }, { at: 1s, pause: { nodes: p-1, for: 1m } }, ${ASK}]`;
    const { simulation } = run(`${GOSSIP}script: ${script}\nexpect: { request latency: ${bound} }`);
    expect(evaluateExpectations(simulation, collectStatistics(simulation))).toMatchObject([{ result: 'failed' }]);
  },
);

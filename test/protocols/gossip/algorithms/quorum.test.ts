// Quorum reads and writes, without any gossip that could help them. `../guarantees.test.ts` has the
// properties.

import { expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { isLong } from '../../../support/long.ts';
import { runPlan } from '../../../support/protocols/runs.ts';
import { planFrom, type Settings } from '../../../support/protocols/scenarios.ts';
import { NO_GOSSIP } from '../cases.ts';

const publish = (quorum: number, node = 'n0') => `publish: { node: ${node}, quorum: ${quorum} }`;
const read = (node: string, quorum: number) => `filesOf: { node: ${node}, peer: n0, quorum: ${quorum} }`;
const restart = (node: string) => `crash: { nodes: ${node}, restart: after 1s }`;

/** One action every 20 s. */
function run(head: string, actions: readonly string[], config: Settings = { t1: '1000d', ...NO_GOSSIP }) {
  const script = actions.map((action, i) => `{ at: ${20 * i + 1}s, ${action} }`);
  const scenario = `${head}, duration: ${20 * actions.length}s, config: ${JSON.stringify(config)}, script: [${script}]`;
  return runPlan(gossip, planFrom(gossip, scenario), { watch: [] });
}

test.runIf(isLong)('a read may miss the last write if the quorums do not overlap', () => {
  const actions = [publish(4), publish(2), read('n1', 2)];
  const verdicts = Array.from({ length: 30 }, (_, seed) => run(`nodes: 4, seed: ${seed}`, actions).verdicts());
  expect(verdicts).toContainEqual({ done: 2, stale: 1 });
  expect(verdicts).toContainEqual({ done: 2, fresh: 1 });
});

test('the majority side of a partition has a quorum, and the minority side has none', () => {
  const majority = Array(8)
    .fill([publish(2), read('n1', 2)])
    .flat();
  const actions = ['partition: [[n0, n1], [n2]]', ...majority, publish(2, 'n2')];
  expect(run('nodes: 3', actions).verdicts()).toEqual({ done: 8, fresh: 8, unanswered: 1 });
});

test('a write survives a rolling restart on every member, also on its writer', () => {
  const peers = ['n0', 'n1', 'n2'];
  const actions = [publish(3), ...peers.map(restart), ...peers.map((peer) => read(peer, 1))];
  expect(run('nodes: 3', actions).verdicts('filesOf')).toEqual({ fresh: 3 });
});

test.each(['described', 'hardened'])('%s: a restart does not bring an expired copy back', (variant) => {
  const actions = [publish(2), 'crash: n0', restart('n1'), read('n1', 1)];
  const { outcomes } = run(`nodes: 2, variant: ${variant}`, actions, { t1: '1000d', t2: '1000d', expiry: '30s' });
  expect(outcomes('filesOf')).toMatchObject([{ source: null }]);
});

test('a write returns the version that the quorum has, not a later one', () => {
  const { outcomes } = run('nodes: 2, network: { latency: 1s }', [publish(2), read('n1', 1)], {
    t1: '1s',
    ...NO_GOSSIP,
  });
  expect(outcomes('publish')[0].source.version).toBe(outcomes('filesOf')[0].source.version);
});

test('a list of files may take longer than the timeout to transfer', () => {
  // 9 kB take 9 s.
  const config = { files: 1000, catalogue: 1000, t1: '1000d', ...NO_GOSSIP };
  const { verdicts } = run('nodes: 2, network: { bandwidth: 8kbit/s }', [publish(2), read('n1', 2)], config);
  expect(verdicts()).toEqual({ done: 1, fresh: 1 });
});

test('a peer with too few neighbours has no quorum', () => {
  const { outcomes } = run('nodes: 3', [publish(2), publish(3)], { topology: 'line' });
  expect(outcomes('publish')).toMatchObject([{ kind: 'files' }, { kind: 'noQuorum' }]);
});

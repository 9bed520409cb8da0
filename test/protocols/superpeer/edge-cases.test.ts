// Rare timings and topologies of the superpeers, which random cases seldom reach.

import { expect, test } from 'vitest';
import { EMPTY_REGISTRY, register } from '../../../protocols/common/registrations.ts';
import { has } from '../../../protocols/common/trie.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import { onPingEnded, onStored } from '../../../protocols/superpeer/superpeer-peers.ts';
import { loadText } from '../../support/load-text.ts';
import { badVerdicts, runScenario, violationsOf } from '../../support/protocols/sound-runs.ts';

const PEER = 5;

test('an upload does not renew the registration of a peer, which may be waiting for it to expire', () => {
  // The peer misses two pings, and stores an upload while the second one is in flight.
  const { config } = loadText('system: superpeer\nduration: 1s\nconfig: { strikes: 2 }').plan;
  const ctx = { config, nowUs: 0, reply() {}, note() {} };
  const registered = register({ ...EMPTY_REGISTRY, uploads: null }, PEER, { name: 'ana', version: 1 }, [], 0);
  const ping = { peer: PEER, registration: registered.lastRegistration };
  const suspected = onPingEnded(registered, ping, null, ctx);
  const stored = onStored(
    suspected,
    { request: 1, peer: PEER },
    { kind: 'stored', version: 2, resources: ['new'] },
    ctx,
  );
  expect(has(onPingEnded(stored, ping, null, ctx).registrations, PEER)).toBe(false);
});

const FAR_FILE = `participants: { ana: { via: superpeer-1, files: [] }, bob: { via: superpeer-4, files: [b] } },
  script: { at: 2s, search: { node: ana, resource: b } }`;

test.each([
  [
    'a search finds a file two hops away, although a detour arrives first',
    `config: { ttl: 2, topology: [[1, 2], [1, 3], [2, 3], [3, 4]] }, ${FAR_FILE}`,
  ],
  ['a search uses the links of both partners', `config: { redundancy: 2, topology: line }, ${FAR_FILE}`],
  [
    'the copy of a partner that restarts behind a partition does not prolong a registration',
    `variant: hardened, seed: 3, nodes: 1, config: { redundancy: 2 }, network: { latency: 10ms }, faults: [
      { at: 300ms, partition: { between: [0-1, rest], for: 8s } },
      { at: 1.6s, crash: { nodes: [superpeer-2, superpeer-3], restart: after 600ms } }]`,
  ],
  [
    'a peer fails over in time, although its clock was set back',
    `variant: hardened, participants: { ana: { via: superpeer-1 } }, script: [
      { at: 1s, skew: { nodes: ana, by: -1h } }, { at: 1s, crashHost: superpeer-1 }, { at: 14s, listResources: { node: ana } }]`,
  ],
])('%s', (_, scenario) => {
  const simulation = runScenario(superpeer, `duration: 15s, ${scenario}`);
  expect([...badVerdicts(simulation), ...violationsOf(simulation, ['registered once'])]).toEqual([]);
});

test('a peer that is leaving refuses an upload', () => {
  const scenario = `duration: 5s, config: { superpeers: 1 }, participants: { ana: { files: [] }, bob: { files: [] } },
    script: [{ at: 2s, upload: { node: ana, resource: a } }, { at: 2.2s, leave: bob }]`;
  expect(runScenario(superpeer, scenario).history[0].outcome.kind).toBe('failed');
});

// State machines are pure: they change no argument, use only plain data, and give the same result twice.
// The `randomized.long.test.ts` of each system has more settings and harsher faults.

import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { eachNth, isFull } from '../support/long.ts';
import { doubled } from '../support/protocols/runs.ts';
import { allOperations } from '../support/protocols/scenarios.ts';
import { expectSoundRun } from '../support/protocols/sound-runs.ts';

const CHORD = 'idBits: 8, successors: 2, files: { perPeer: 1 }, stabilize: 2s';
const GOSSIP = 't1: 2s, t2: 1s, t3: 1s, t4: 2s, expiry: 5s, maxAge: 3s, suspicion: 3s, pushSum: { every: 1s }';

const CASES = [
  ['chord', 'described', 'idBits: 8, files: { perPeer: 1 }'],
  ['chord', 'paper', `${CHORD}, routing: recursive`],
  ['chord', 'correct', CHORD],
  ['gossip', 'described', GOSSIP],
  ['gossip', 'hardened', `${GOSSIP}, strategy: push-pull`],
  ['news', 'described', 'agents: 2, replicas: 1'],
  ['news', 'hardened', 'replicas: 1, standby: true, shipEvery: 1s'],
  ['supernode', 'described', 'catalogue: 6, filesPerNode: 2, healthEvery: 2s'],
  ['supernode', 'hardened', 'catalogue: 6, filesPerNode: 2, healthEvery: 2s'],
  ['superpeer', 'described', 'superpeers: 3, catalogue: 6, numFiles: 2, topology: line, ttl: 2'],
  ['superpeer', 'hardened', 'superpeers: 2, catalogue: 6, numFiles: 2, redundancy: 2'],
];

test.each(eachNth(2, CASES))(
  '%s, %s: a run with frozen values and each step made twice is sound',
  (name, variant, config) => {
    const system = systems.get(name)!;
    const scenario = `variant: ${variant}, nodes: 4, duration: ${isFull ? 30 : 8}s, config: { ${config} },
    network: { latency: { uniform: [5ms, 90ms] }, loss: 3%, duplicate: 3% }, ${allOperations(system, '0.4/s')},
    faults: [{ rate: 0.2/s, crash: { nodes: any, restart: after 2s } }, { rate: 0.1/s, isolate: { nodes: any, for: 3s } }]`;
    const { history, judged } = expectSoundRun(doubled(system), scenario, { freeze: true });
    expect(history.length).toBeGreaterThan(5);
    expect(JSON.parse(JSON.stringify(judged))).toEqual(judged);
  },
);

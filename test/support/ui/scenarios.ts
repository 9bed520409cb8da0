/** Shipped scenarios and scenario texts as plans, for tests of the dashboard. */
import { readFileSync } from 'node:fs';
import { systems } from '../../../protocols/registry.ts';
import type { Plan } from '../../../sim/index.ts';
import { formatProblems, loadScenario, type Scenario } from '../../../sim/scenario/load.ts';

export interface LoadedScenario {
  readonly plan: Plan;
  readonly scenario: Scenario;
}

export function planFromText(text: string, file = 'test.yaml'): LoadedScenario {
  const loaded = loadScenario(text, { file, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  return loaded;
}

export function shipped(name: string): LoadedScenario {
  const file = `scenarios/${name}.yaml`;
  return planFromText(readFileSync(file, 'utf8'), file);
}

const SMALL_RUN = 'title: A small run\nduration: 20s\nnetwork: { latency: 40ms }\n';

/**
 * For the one frame that each shipped system has on each UI: a small run without faults, which has
 * answered some requests at 5 s.
 */
export const SHOWCASES: Readonly<Record<string, string>> = {
  chord: `system: chord
config: { idBits: 6, ids: [2, 10, 18, 26, 34, 42, 50, 58], successors: 2, stabilize: 5s, fixFingers: 5s }
script: [ { at: 4s, lookup: { node: '2', key: 45 } } ]
${SMALL_RUN}`,
  supernode: `system: supernode
nodes: 6
config: { supernodes: 2, catalogue: 12, filesPerNode: 2, phase: together }
workload: [ { find: { rate: 1/s, from: 2s } } ]
${SMALL_RUN}`,
  superpeer: `system: superpeer
nodes: 6
config: { superpeers: 2, catalogue: 12, numFiles: 2, phase: together }
workload: [ { search: { rate: 1/s, from: 2s } } ]
${SMALL_RUN}`,
  news: `system: news
config: { users: 3, services: 2, replicas: 2, areas: 2, phase: together }
workload: [ { publish: { rate: 1/s } } ]
${SMALL_RUN}`,
  gossip: `system: gossip
nodes: 4
config: { strategy: described, t1: 10s, t2: 1s, t3: 1s }
workload: [ { whoHas: { rate: 1/s, from: 2s } } ]
${SMALL_RUN}`,
};

/** At 4.3 s, messages are in flight. The last lookup comes too soon after the join, and is wrong. */
export const JOINING = `title: A peer joins
system: chord
duration: 100s
config: { idBits: 6, ids: [2, 10, 18, 26, 34, 42, 50, 58], successors: 2, stabilize: 20s, fixFingers: 20s }
network: { latency: 100ms }
script:
  - { at: 4s, lookup: { node: '10', key: 55 } }
  - { at: 4.05s, lookup: { node: '2', key: 45 } }
  - { at: 30s, join: { id: 46, via: '42' } }
  - { at: 33s, lookup: { node: '2', key: 45 } }
expect: [ at least one ring: always ]
`;

// Small runs of superpeers with odd settings, all traits, all operations and many faults.

import { entriesOf } from '../../../protocols/common/trie.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import type { JudgeState } from '../../../protocols/superpeer/judge/state.ts';
import type { SuperpeerTypes } from '../../../protocols/superpeer/types.ts';
import { recordOf, type Subject, troubleFor } from '../../support/protocols/random-runs.ts';

export const SUBJECT: Subject<SuperpeerTypes, JudgeState> = {
  system: superpeer,
  memoryOf: (judged) => [
    entriesOf(judged.homes),
    entriesOf(judged.indexed.serving),
    judged.orphans,
    [judged.rehoming.count, judged.rehoming.sumUs, judged.dark.count, judged.foundElsewhere],
    [judged.wrong.count, judged.falseNegatives.count],
    judged.handed,
  ],
  madeUp(world, startUs) {
    const record = (...parts: Parameters<typeof recordOf<SuperpeerTypes>>) => recordOf<SuperpeerTypes>(...parts);
    const { catalogue } = world.config;
    return Array.from({ length: world.size }, (_, one) => {
      const { role } = world.process(one);
      const [name, other] = [catalogue[one % catalogue.length], catalogue[(one + 1) % catalogue.length]];
      const search = { kind: 'search', name } as const;
      if (role === 'balancer') return [];
      if (role === 'superpeer')
        return [record(one, { kind: 'listResources' }, { kind: 'resources', superpeer: one, entries: [] }, startUs)];
      return [
        record(one, search, { kind: 'notFound', incomplete: false }, startUs),
        record(one, search, { kind: 'found', peer: one, superpeer: 0 }, startUs),
        record(one, { kind: 'upload', name }, { kind: 'uploaded', peer: one }, startUs),
        record(one, { kind: 'changeResource', from: name, to: other }, { kind: 'indexed' }, startUs),
        record(one, { kind: 'whichSuperpeer' }, { kind: 'home', superpeers: [0] }, startUs),
      ];
    }).flat();
  },
};

const WORKLOAD = `workload: [
  search: { rate: 1.5/s }, download: { rate: 30/min }, upload: { rate: 10/min }, addResource: { rate: 10/min },
  removeResource: { rate: 30/min }, changeResource: { rate: 15/min }, listResources: { rate: 15/min },
  listSuperpeers: { rate: 10/min }, whichSuperpeer: { rate: 10/min },
]`;

/** Few pings, which are most of the events, and times that all differ. */
const SMALL = `catalogue: 9, numFiles: 2, pingEvery: 3s, pingTimeout: 600ms, keepAliveEvery: 1500ms, peerPingEvery: 1700ms,
  requestTimeout: 800ms, searchTimeout: 700ms, transferTimeout: 2500ms`;

export const SETUPS: Readonly<Record<string, string>> = {
  described: `nodes: 7, config: { superpeers: 3, ${SMALL} }, script: [{ at: 9s, restart: peer }, { at: 16s, restart: peer }]`,
  'hardened, with superpeers that join and leave': `variant: hardened, nodes: 5, config: { superpeers: 2, ${SMALL} }, script: [
    { at: 3s, join: { role: superpeer, name: west } }, { at: 5s, join: { via: west } }, { at: 7s, join: { role: superpeer } },
    { at: 9s, leave: superpeer-2 }, { at: 14s, restart: superpeer-2 }, { at: 15s, scale: { peers: 8 } }]`,
  'hardened, with partners': `variant: hardened, nodes: 5, config: { superpeers: 4, redundancy: 2, balance: leastLoaded, ${SMALL} },
    script: [{ at: 6s, leave: superpeer-3 }, { at: 11s, restart: superpeer-3 }]`,
  'a flood on a ring, without a balancer': `variant: hardened, nodes: 5,
    config: { superpeers: 4, topology: ring, ttl: 2, balancer: false, strikes: 1, transferTime: 0s, ${SMALL} }`,
  'partners in turn on a line, with peers that do not wait': `nodes: 5, traits: { rehomes: true, pingsPeers: true },
    config: { superpeers: 6, redundancy: 2, topology: line, ttl: 3, uploads: own, strikes: 3, ${SMALL} }`,
  'searches without a mark, but with a deadline': `nodes: 4,
    traits: { rehomes: true, marksSearches: false, keepsDeadline: true, marksIncomplete: true },
    config: { superpeers: 2, searchDeadline: 300ms, ${SMALL} }`,
};

export function scenarioOf(setup: string, seed: number, seconds: number): string {
  const transport = seed % 3 === 0 ? 'udp' : 'tcp';
  return `${setup}, seed: ${seed}, duration: ${seconds}s, measure: { from: ${seconds / 2}s }, ${WORKLOAD}, ${troubleFor('superpeer')},
    network: { latency: { uniform: [10ms, 120ms] }, loss: 2%, duplicate: 5%, requests: { transport: ${transport} } }`;
}

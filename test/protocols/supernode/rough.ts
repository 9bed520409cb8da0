// Small runs of supernodes with odd settings, all traits, all operations and many faults.

import { entriesOf } from '../../../protocols/common/trie.ts';
import { supernode } from '../../../protocols/supernode/index.ts';
import type { JudgeState } from '../../../protocols/supernode/judge/state.ts';
import { formatLocation } from '../../../protocols/supernode/locations.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import { recordOf, type Subject, troubleFor } from '../../support/protocols/random-runs.ts';

export const SUBJECT: Subject<SupernodeTypes, JudgeState> = {
  system: supernode,
  memoryOf: (judged) => [
    entriesOf(judged.homes),
    entriesOf(judged.deadSinceUs),
    judged.ghosts,
    [judged.detection.count, judged.detection.sumUs, judged.falseRemovals, judged.foundByGroup],
    [judged.wrong.count, judged.falseNegatives.count],
    judged.earlyRemovals,
    judged.lastMiss,
    [judged.datagrams.length, judged.datagrams.at(-1)],
  ],
  madeUp(world, startUs) {
    const record = (...parts: Parameters<typeof recordOf<SupernodeTypes>>) => recordOf<SupernodeTypes>(...parts);
    const files = world.config.catalogue.map(({ id, name }) => ({ id, name }));
    return Array.from({ length: world.size }, (_, issuer) => {
      const { state } = world.process(issuer);
      const file = files[issuer % files.length];
      const find = { kind: 'find', ...file } as const;
      const any = [
        record(issuer, { kind: 'alive' }, { kind: 'aliveNodes', nodes: [] }, startUs),
        record(issuer, find, { kind: 'notFound' }, startUs),
      ];
      if (state.role !== 'node') return any;
      const location = formatLocation(state.endpoint, file.name);
      return [
        ...any,
        record(issuer, find, { kind: 'found', location, via: 'index' }, startUs),
        record(issuer, { kind: 'register' }, { kind: 'registered' }, startUs),
        record(issuer, { kind: 'addResource', file: { ...file, content: '' } }, { kind: 'added', ...file }, startUs),
        record(issuer, { kind: 'removeResource', ...file }, { kind: 'removed', ...file }, startUs),
      ];
    }).flat();
  },
};

const WORKLOAD = `workload: [
  find: { rate: 2/s }, findMany: { rate: 30/min }, search: { rate: 20/min }, searchMany: { rate: 20/min, howMany: 2 },
  list: { rate: 6/min }, register: { rate: 10/min }, addResource: { rate: 20/min }, removeResource: { rate: 20/min },
  alive: { rate: 20/min }, evaluate: { rate: 10/min },
]`;

const FAST = 'healthEvery: 2s, healthTimeout: 600ms, forgottenAfter: 3s, retryEvery: 1500ms, requestTimeout: 900ms';

export const SETUPS: Readonly<Record<string, string>> = {
  described: `nodes: 5, config: { supernodes: 3, catalogue: 9, filesPerNode: 2, ${FAST} }`,
  hardened: `variant: hardened, nodes: 5, config: { supernodes: 3, catalogue: 6, filesPerNode: 3, searchTimeout: 400ms, ${FAST} }`,
  'hardened, with late misses and shared hosts': `variant: hardened, nodes: 6, config: { catalogue: 4, filesPerNode: 2,
    missCounted: atNextEvaluation, strikes: 3, retries: 1, locationTries: 2, nodesPerHost: 2, supernodesPerHost: 2, ${FAST} }`,
  'one supernode, which keeps one location': `nodes: 4, traits: { keepsAllLocations: false, reregisters: true },
    config: { supernodes: 1, catalogue: 4, filesPerNode: 2, strikes: 1, ${FAST} }`,
  'nodes that change their supernode, and try locations without ids': `nodes: 5,
    traits: { failsOver: true, verifiesLocations: true },
    config: { supernodes: 3, catalogue: 7, filesPerNode: 2, locationTries: 1, ${FAST} }`,
  'ids, retries and versions, with the usual times': `nodes: 5,
    traits: { answersEchoId: true, retriesQueries: true, ordersRegistrations: true },
    config: { supernodes: 3, catalogue: 7, filesPerNode: 1, wanted: [rare.txt] }`,
};

export function scenarioOf(setup: string, seed: number, seconds: number): string {
  const transport = seed % 3 === 0 ? 'udp' : 'tcp';
  return `${setup}, seed: ${seed}, duration: ${seconds}s, measure: { from: ${seconds / 2}s }, ${WORKLOAD}, ${troubleFor('supernode')},
    network: { latency: { uniform: [10ms, 120ms] }, loss: 3%, duplicate: 5%, requests: { transport: ${transport} } }`;
}

/** Small scenarios that fail because of one known entry. Each also has a harmless fault: a clock jumps by 1 ms. */

const LOOKUPS = 'workload: { lookup: { rate: 2/s, from: 5s } }';
const FINDS = 'workload: { find: { rate: 2/s, from: 5s } }';
const SEARCHES = 'workload: { search: { rate: 2/s, from: 5s } }';
const READS = 'workload: { read: { rate: 2/s, from: 5s } }';
const WHO_HAS = 'workload: { whoHas: { rate: 2/s, from: 20s } }';
const GOSSIP = 'config: { t1: 5s, t2: 500ms, t3: 500ms }';
const BYSTANDERS = { chord: 'n7', gossip: 'n7', news: 'user8', supernode: 'node-8', superpeer: 'peer-8' };

/** @param faults besides the harmless one. */
function scenario(
  system: keyof typeof BYSTANDERS,
  expect: string,
  faults: string,
  ...lines: readonly string[]
): string {
  const has = (key: string) => lines.some((line) => line.startsWith(key));
  const skew = `{ at: 8s, skew: { nodes: ${has('participants') ? 'peers-8' : BYSTANDERS[system]}, by: 1ms } }`;
  const defaults = [has('participants') ? '' : 'nodes: 8', has('network') ? '' : 'network: { latency: 20ms }'];
  return [
    `system: ${system}`,
    'duration: 1m',
    ...defaults,
    ...lines,
    `faults: [${skew}, ${faults}]`,
    `expect: [{ ${expect} }]`,
  ].join('\n');
}

const HALVES = '{ at: 20s, partition: [[n0, n1, n2], rest] }';
const CORRECT_LOOKUPS = 'lookups correct: { at least: 95% }';
const CORRECT_SEARCHES = 'searches correct: { at least: 95% }';
const CORRECT_FINDS = 'finds correct: { at least: 98% }';
const FAST_LOOKUPS = 'lookups latency: { p95: { at most: 300ms } }';
const TWO = 'config: { superpeers: 2 }';

/** The name, the beginnings of all entries that may be blamed, of which the first must occur, and the scenario. */
// biome-ignore format: a table
export const KNOWN_CAUSES: readonly (readonly [name: string, causes: readonly string[], text: string])[] = [
  ['a crash of Chord nodes', ['crash n2, n3, n4, n5', 'config.replicas: 1'], scenario('chord', 'no stored key lost: always', '{ at: 20s, crash: [n2, n3, n4, n5] }', LOOKUPS, 'config: { replicas: 1, files: { perPeer: 2, size: 100B } }')],
  ['the latency under Chord', ['network.latency: 100ms'], scenario('chord', FAST_LOOKUPS, '', LOOKUPS, 'network: { latency: 100ms }')],
  ['a partition of Chord', ['partition'], scenario('chord', CORRECT_LOOKUPS, HALVES, LOOKUPS, 'config: { stabilize: 5s }')],
  ['the latency under gossip', ['network.latency: 15s'], scenario('gossip', 'all up to date: stable after 30s', '', WHO_HAS, GOSSIP, 'network: { latency: 15s }')],
  ['a partition of gossip', ['partition'], scenario('gossip', 'all up to date: stable after 50s', HALVES, WHO_HAS, GOSSIP, 'script: { at: 25s, addFile: { node: n1, file: file-49 } }')],
  ['a setting of gossip', ['config.suspicion: 6s'], scenario('gossip', 'no false suspicion: always', '', WHO_HAS, 'config: { t1: 5s, t2: 500ms, t3: 500ms, suspicion: 6s }')],
  ['a crash of the news database', ['crash database'], scenario('news', 'readings per second: { at least: 5 }', '{ at: 15s, crash: { nodes: database, restart: after 30s } }', 'variant: hardened', 'workload: { read: { clients: 4, think: 200ms } }')],
  ['an overloaded news database', ['processing: {nodes: database'], scenario('news', 'progress: always', '', READS, 'processing: { nodes: database, time: 600ms }')],
  ['churn under supernodes', ['churn: {sessions'], scenario('supernode', CORRECT_FINDS, '', FINDS, 'config: { catalogue: 30 }', 'churn: { sessions: { length: { exponential: 30s }, downtime: 5s, crashes: 100% } }')],
  ['a crash of a supernode', ['crash supernode-1'], scenario('supernode', 'every live node registered: stable within 20s of the last fault', '{ at: 20s, crash: supernode-1 }', FINDS)],
  ['loss under supernodes', ['network.loss: 10%'], scenario('supernode', CORRECT_FINDS, '', FINDS, 'config: { catalogue: 30 }', 'network: { latency: 20ms, loss: 10% }')],
  ['a crash of a superpeer', ['crash superpeer-1'], scenario('superpeer', CORRECT_SEARCHES, '{ at: 20s, crash: superpeer-1 }', SEARCHES, TWO)],
  ['an overloaded superpeer', ['processing: {nodes: superpeer'], scenario('superpeer', 'hit rate: { at least: 99% }', '', 'variant: comparison', 'participants: { peers: { count: 8, files: ["doc-{n}"] } }', 'config: { superpeers: 1 }', 'processing: { nodes: superpeer, time: 100ms }', 'workload: { request: { rate: 8/s, from: 5s } }')],
  ['a pause of a superpeer', ['pause superpeer-2'], scenario('superpeer', 'no peer goes dark: always', '{ at: 20s, pause: { nodes: superpeer-2, for: 10s } }', SEARCHES, TWO)],
  ['a setting of superpeers that has its default', ['config.ttl: 1', 'config.topology: line'], scenario('superpeer', 'searches correct: { at least: 99% }', '', SEARCHES, 'variant: hardened', 'config: { superpeers: 4, topology: line, ttl: 1 }')],
  ['a pause of the news database', ['pause database'], scenario('news', 'readings latency: { p95: { at most: 1s } }', '{ at: 20s, pause: { nodes: database, for: 10s } }', READS)],
  ['slow stabilization after a join', ['config.stabilize: 60s', 'join 1'], scenario('chord', 'ideal pointers: stable within 30s of the last fault', '', LOOKUPS, 'variant: comparison', 'config: { successors: 2, stabilize: 60s }', 'script: { at: 10s, join: 1 }')],
  ['a fault in the script', ['crash superpeer-2'], scenario('superpeer', CORRECT_SEARCHES, '', SEARCHES, TWO, 'script: { at: 20s, crash: superpeer-2 }')],
  ['a fault at random times', ['pause database'], scenario('news', 'readings latency: { p95: { at most: 1s } }', '{ rate: 6/m, pause: { nodes: database, for: 5s } }', READS)],
  ['either of two crashes', ['crash superpeer-1 (at 20s); or crash superpeer-2 (at 25s)'], scenario('superpeer', CORRECT_SEARCHES, '{ at: 20s, crash: superpeer-1 }, { at: 25s, crash: superpeer-2 }', SEARCHES, TWO)],
  ['a trait', ['traits.rehomes: false', 'crash superpeer-1'], scenario('superpeer', CORRECT_SEARCHES, '{ at: 20s, crash: superpeer-1 }', SEARCHES, TWO, 'variant: hardened', 'traits: { rehomes: false }')],
  ['a latency for which the default is too high as well', ['network.latency: 80ms. With 8ms'], scenario('chord', 'lookups latency: { p95: { at most: 100ms } }', '', LOOKUPS, 'network: { latency: 80ms }')],
  ['a setting whose default helps, but not enough', ['config.stabilize: 20s', 'churn'], scenario('chord', 'lookups correct: { at least: 97% }', '', LOOKUPS, 'config: { stabilize: 20s }', 'churn: { joins: 12/min }')],
  ['a narrow link', ['network.bandwidth'], scenario('chord', CORRECT_LOOKUPS, '', LOOKUPS, 'network: { latency: 20ms, duplicate: 1%, bandwidth: 2kbit/s }')],
  ['churn under Chord', ['churn'], scenario('chord', 'lookups correct: { at least: 99% }', '', LOOKUPS, 'churn: { sessions: { length: { exponential: 30s }, downtime: 5s, crashes: 100% } }')],
  ['the default latency, and not a timeout that would end each lookup', ['network.latency: 50ms'], scenario('chord', 'lookups latency: { mean: { at most: 100ms } }', '', LOOKUPS, 'network: {}', 'config: { rpcTimeout: 1s }')],
  ['a default period', ['config.healthEvery: 5s (the default)'], scenario('supernode', 'detection time max: { at most: 4s }', '{ at: 20s, crash: node-2 }')],
  ['a timeout behind a wrong result', ['config.searchTimeout: 100ms', 'network.latency'], scenario('supernode', 'no false negative: always', '', FINDS, 'config: { catalogue: 20, searchTimeout: 100ms }', 'network: { latency: 60ms }')],
  ['a crash that follows a harmless loss', ['crash supernode-1'], scenario('supernode', 'finds correct: { at least: 90% }', '{ at: 40s, crash: supernode-1 }', FINDS, 'config: { catalogue: 30 }', 'network: { latency: 20ms, loss: 0.3% }')],
];

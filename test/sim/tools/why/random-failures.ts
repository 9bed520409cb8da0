/** Small random scenarios of the five systems, with one expectation each. Nearly half of them fail. */
import * as fc from 'fast-check';

const one = fc.constantFrom;

const SYSTEMS = {
  chord: {
    setup: { nodes: 4, config: { idBits: 6, successors: 2, files: { perPeer: 1 } } },
    variants: ['paper', 'described', 'correct'],
    victims: ['n0', 'n1', 'n2'],
    operation: ['lookup', 'lookups'],
    liveness: ['ideal ring', 'keys in place'],
    safety: ['valid ring', 'no stored key lost'],
  },
  supernode: {
    setup: { nodes: 3, config: { supernodes: 2 } },
    victims: ['node-1', 'node-2', 'supernode-1'],
    operation: ['find', 'finds'],
    liveness: ['indexes accurate', 'every live node registered'],
    safety: ['no false negative', 'live nodes kept'],
  },
  superpeer: {
    setup: { nodes: 3, config: { superpeers: 2, catalogue: 10, numFiles: 2 } },
    victims: ['peer-1', 'peer-2', 'superpeer-1'],
    operation: ['search', 'searches'],
    liveness: ['indexes accurate', 'every live peer registered'],
    safety: ['no false negative', 'no peer goes dark'],
  },
  gossip: {
    setup: { nodes: 3, config: { t1: '3s', t2: '1s', t3: '1s', expiry: '12s', t4: '2s' } },
    victims: ['n0', 'n1', 'n2'],
    operation: ['whoHas', 'queries'],
    liveness: ['all up to date'],
    safety: ['no zombie', 'no flicker'],
  },
  news: {
    setup: { nodes: 2, config: { replicas: 1, services: 2, areas: 2 } },
    victims: ['database', 'commission1-1', 'commission2-1'],
    operation: ['publish', 'publications'],
    liveness: ['every area is served'],
    safety: ['no publish appears twice', 'no operation fails needlessly'],
  },
};

const fault = (victims) =>
  fc
    .tuple(one(...victims), one('5s', '9s', '14s'))
    .chain(([nodes, length]) =>
      one(
        { crash: nodes },
        { crash: { nodes, restart: `after ${length}` } },
        { pause: { nodes, for: length } },
        { isolate: { nodes, for: length } },
        { degrade: { nodes, loss: '60%', for: length } },
      ),
    );

const deadline = fc
  .tuple(
    one('stable', 'eventually'),
    one('1s', '2s'),
    one('the last fault', 'quiescence', 'the later of 15s and the last fault', '30s'),
  )
  .map(([kind, time, start]) => `${kind} within ${time} of ${start}`);

const expectation = ({ liveness, safety, operation }) =>
  fc.oneof(
    fc.tuple(one(...liveness), deadline),
    fc.tuple(
      one('correct results', 'progress'),
      deadline.filter((text) => text.startsWith('stable')),
    ),
    fc.tuple(one(...liveness), one('always from 11s', 'stable by 30s')),
    fc.tuple(one('correct results', ...safety), one('always')),
    one([`${operation[1]} good`, { 'at least': '95%' }]),
  );

const conditions = fc.oneof(
  one({}),
  one(
    { network: { latency: { uniform: ['10ms', '60ms'] } } },
    { network: { loss: '4%' } },
    { network: { loss: '8%', calm: '20s' } },
    { churn: { joins: '0.1/s', crashes: '0.05/s', from: '11s', until: '30s' } },
  ),
);

export const randomScenario = one(...Object.entries(SYSTEMS)).chain(([system, parts]) => {
  const { setup, victims, operation, variants = ['described', 'hardened'] } = parts;
  const faults = fc.array(fault(victims), { minLength: 1, maxLength: 3 });
  return fc
    .tuple(one(...variants), fc.nat(1e6), conditions, faults, expectation(parts))
    .map(([variant, seed, more, drawn, expected]) => ({
      ...{ system, variant, seed, duration: '55s', ...setup, ...more },
      workload: [{ [operation[0]]: { rate: '0.7/s', from: '10s' } }],
      faults: drawn.map((each, index) => ({ at: `${[12, 26, 19][index]}s`, ...each })),
      expect: [Object.fromEntries([expected])],
    }));
});

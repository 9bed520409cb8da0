import { news, supernode, superpeer } from '../../../lib/systems.ts';

export const SMALL = 'nodes: 2, duration: 20s, sample: 10s, network: { latency: 1ms }';

/** The period is 5 s. One detector waits half of it on average, and the first of three a quarter. */
export const DETECTORS = [
  {
    system: supernode,
    keys: 'config: { strikes: 1 }, faults: { at: 10s, crash: node-1 }',
    measure: 'detection time mean',
    meanUs: 2_500_000,
  },
  {
    system: superpeer,
    keys: 'variant: hardened, config: { strikes: 1, peerPingEvery: 5s }, faults: { at: 10s, crash: peer-1 }',
    measure: 'time until indexes accurate',
    meanUs: 2_500_000,
  },
  {
    system: news,
    keys: 'variant: hardened, config: { agents: 3, replicas: 1 }, faults: { at: 10s, crash: commission1 }',
    measure: 'mean failover time',
    meanUs: 1_250_000,
  },
];

/** A small healthy scenario of each system with a fault that it repairs, and its metrics as a study reads them. */

import type { Metric } from '../../../sim/contract/metric-table.ts';
import { collectStatistics } from '../../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../../sim/report/metrics/value.ts';
import { findWarnings } from '../../../sim/report/warnings/table.ts';
import { runText } from '../../support/load-text.ts';

export const FAULT_AT = '12s';

export const crash = (nodes: string | string[], at = FAULT_AT) => ({ at, crash: nodes });
export const crashHost = (nodes: string, at = FAULT_AT) => ({ at, crashHost: nodes });
export const pause = (nodes: string, at = FAULT_AT) => ({ at, pause: nodes });
export const isolate = (nodes: string, at = FAULT_AT) => ({ at, isolate: nodes });

const requests = (...operations: string[]) => operations.map((name) => ({ [name]: { rate: '1/s', from: '10s' } }));

export const HEALTHY = {
  supernode: {
    config: { supernodes: 3, catalogue: 12, filesPerNode: 2 },
    workload: requests('find'),
    faults: [crash(['supernode-1', 'node-2'])],
  },
  chord: {
    variant: 'paper',
    config: { idBits: 10, successors: 3, stabilize: '2s', fixFingers: '1s', files: { perPeer: 4 } },
    workload: requests('lookup', 'upload', 'download'),
    faults: [crash('n1')],
  },
  superpeer: {
    config: { superpeers: 3, catalogue: 12, numFiles: 2 },
    workload: requests('search'),
    faults: [crash('superpeer-1')],
  },
  news: {
    config: { services: 2, standby: true },
    workload: requests('read', 'publish'),
    faults: [crash('commission1')],
  },
  gossip: {
    config: { strategy: 'push-pull', t1: '5s', t2: '1s', t4: '1s', suspicion: '15s', expiry: '25s' },
    workload: [...requests('whoHas', 'whoIsThere'), { filesOf: { rate: '1/s', from: '10s', quorum: 3 } }],
    faults: [crash('n1')],
  },
};

export interface Reading {
  /** Infinity if the time is censored. */
  readonly value: number | undefined;
  /** Whether a warning names this metric. */
  readonly isWarned: boolean;
}

/** @param changes keys that replace those of the healthy scenario; `config` is merged. */
export function measure(
  system: string,
  metrics: readonly Metric[],
  changes: Record<string, unknown> = {},
): Record<string, Reading> {
  const scenario = {
    ...{ system, variant: 'hardened', nodes: 8, duration: '45s', 'cool-down': '25s', network: { latency: '20ms' } },
    ...HEALTHY[system],
    ...changes,
    config: { ...HEALTHY[system].config, ...(changes.config as object) },
    measure: { metrics: metrics.map(({ name }) => name) },
  };
  const simulation = runText(JSON.stringify(scenario));
  const statistics = collectStatistics(simulation);
  const warnings = findWarnings(simulation, 'study', { statistics, isRead: () => true });
  const read = (name: string): Reading => {
    const { value, isUnended } = measureMetric(simulation, statistics, name, null);
    return {
      value: isUnended ? Infinity : (value ?? undefined),
      isWarned: warnings.some((warning) => warning.metrics?.includes(name)),
    };
  };
  return Object.fromEntries(metrics.map(({ name }) => [name, read(name)]));
}

/** Without a crash, which would take a part of the sum with it. */
export const PUSH_SUM = {
  config: { strategy: 'none', pushSum: { every: '500ms', stop: 'arrivals' } },
  workload: requests('estimate'),
  faults: [],
};

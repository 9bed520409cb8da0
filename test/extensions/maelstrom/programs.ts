/** For each workload, a correct program in `testdata/`, and the options of its test. */
import type { Options } from './harness.ts';

export const CORRECT_PROGRAMS: readonly (readonly [string, Options])[] = [
  ['echo', { workload: 'echo', availability: 1 }],
  ['unique-ids', { workload: 'unique-ids', availability: 1 }],
  ['set', { workload: 'broadcast', availability: 1 }],
  ['set', { workload: 'g-set', availability: 1 }],
  ['counter', { workload: 'g-counter', availability: 1 }],
  ['counter', { workload: 'pn-counter', availability: 1 }],
  ['lin-kv', { workload: 'lin-kv' }],
  ['kafka', { workload: 'kafka', availability: 1 }],
  ['list-append', { workload: 'txn-list-append', consistencyModels: ['strict-serializable'] }],
  ['txn', { workload: 'txn-rw-register', nodes: 1, consistencyModels: ['strict-serializable'] }],
  ['txn', { workload: 'txn-rw-register', availability: 1 }],
];

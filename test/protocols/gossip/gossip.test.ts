// The real machine breaks no property in an eventful run, and is pure. test/protocols/judges/ has machines that break them.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import { eachNth, isLong } from '../../support/long.ts';
import { pure } from './context.ts';
import { ALL_PROPERTIES, type PropertyName, run } from './runs.ts';

/** n3 dies, n1 comes back, users work. */
const eventful = {
  nodes: 6,
  durationUs: 16 * MINUTE,
  settings: { t3: '5s', t4: '40s', expiry: '3m', maxAge: '1m', suspicion: '1m' },
  network: { latency: { kind: 'exponential', meanUs: 50_000 } },
  actions: [
    {
      atUs: 3 * MINUTE,
      action: { kind: 'crash', who: [{ kind: 'name', name: 'n3' }], restartAfterUs: null, guard: false },
    },
    {
      atUs: 5 * MINUTE,
      action: { kind: 'crash', who: [{ kind: 'name', name: 'n1' }], restartAfterUs: 20 * SECOND, guard: false },
    },
  ],
  workload: [
    { operation: 'addFile', arrivals: { kind: 'rate', perSecond: 0.1 }, untilUs: 6 * MINUTE },
    { operation: 'removeFile', arrivals: { kind: 'rate', perSecond: 0.1 }, untilUs: 6 * MINUTE },
  ],
} as const;

const ALWAYS: readonly PropertyName[] = ALL_PROPERTIES.filter(
  (name) => !['all up to date', 'no false suspicion'].includes(name),
);

// Convergence asks for an expiry that a new version arrives within; with one minute and these periods it does not
// always.
describe('the real machine', () => {
  const { watch } = run(eventful);

  test.each(ALWAYS)('%s: always', (name) => {
    expect(watch(name).firstViolation?.violation.message).toBeUndefined();
    expect(watch(name).checks).toBeGreaterThan(10);
  });

  test('all up to date: not at first, but in the end', () => {
    expect(watch('all up to date').firstViolation).not.toBeNull();
    expect(watch('all up to date').holds).toBe(true);
  });

  test('no false suspicion: always, without faults and with enough time', () => {
    const quiet = { ...eventful, actions: [], settings: { ...eventful.settings, suspicion: '3m' } };
    expect(run(quiet).watch('no false suspicion').firstViolation).toBeNull();
  });
});

describe('every step of whole runs is pure', () => {
  const system = { ...gossip, roles: { peer: { description: 'checked twice', machine: pure } } };
  const strategies = [
    { strategy: 'described' },
    { strategy: 'push', fanout: 2 },
    { strategy: 'pull' },
    { strategy: 'push-pull' },
    { strategy: 'rumor', rumor: { direction: 'push', stop: 'coin', k: 2 } },
    { strategy: 'rumor', rumor: { direction: 'pull', response: 'blind', stop: 'coin', k: 3 } },
    { strategy: 'rumor', rumor: { direction: 'push-pull', k: 2 } },
  ];
  test.each(eachNth(3, strategies))('$strategy $rumor', (settings) => {
    for (const variant of ['described', 'hardened']) {
      const { simulation } = run(
        {
          ...eventful,
          variant,
          durationUs: isLong ? 2 * MINUTE : 15 * SECOND,
          settings: { ...settings, t1: '10s', expiry: '40s', suspicion: '30s' },
        },
        { system, watch: ['version monotonic', 'no fabrication'], freeze: true },
      );
      expect(simulation.events).toBeGreaterThan(50);
      for (const { firstViolation } of simulation.watches) expect(firstViolation).toBeNull();
    }
  });
});

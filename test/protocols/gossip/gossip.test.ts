// The real machine breaks no property in an eventful run, and is pure. test/protocols/judges/ has machines that break them.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import { MINUTE, SECOND, startOf } from '../../../sim/index.ts';
import { eachNth, isFull } from '../../support/long.ts';
import { expectExampleRun } from '../../support/protocols/example-run.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { run } from '../../support/protocols/runs.ts';
import { configOf, contextOf, type PropertyName, pure } from './context.ts';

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

const ALWAYS: readonly PropertyName[] = (Object.keys(gossip.properties) as PropertyName[]).filter(
  (name) => !['all up to date', 'no false suspicion'].includes(name),
);

// Convergence asks for an expiry that a new version arrives within; with one minute and these periods it does not
// always.
describe('the real machine', () => {
  const { monitor } = run(gossip, eventful);

  test.each(ALWAYS)('%s: always', (name) => {
    expect(monitor(name).firstViolation?.violation.message).toBeUndefined();
    expect(monitor(name).checks).toBeGreaterThan(10);
  });

  test('all up to date: not at first, but in the end', () => {
    expect(monitor('all up to date').firstViolation).not.toBeNull();
    expect(monitor('all up to date').holds).toBe(true);
  });

  test('no false suspicion: always, without faults and with enough time', () => {
    const quiet = { ...eventful, actions: [], settings: { ...eventful.settings, suspicion: '3m' } };
    expect(run(gossip, quiet).monitor('no false suspicion').firstViolation).toBeNull();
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
        system,
        {
          ...eventful,
          variant,
          durationUs: isFull ? 2 * MINUTE : 15 * SECOND,
          settings: { ...settings, t1: '10s', expiry: '40s', suspicion: '30s' },
        },
        { watch: ['version monotonic', 'no fabrication'], freeze: true },
      );
      expect(simulation.events).toBeGreaterThan(50);
      for (const { firstViolation } of simulation.monitors) expect(firstViolation).toBeNull();
    }
  });
});

test('the results, violations and metrics of a small run with faults', async () => {
  const scenario = `variant: described, nodes: 4,
    config: { t1: 2s, t2: 1s, t3: 1s, t4: 2s, expiry: 5s, maxAge: 3s, suspicion: 3s, slack: 500ms,
      files: 1, catalogue: 4, pushSum: { every: 1s } },
    faults: [{ at: 4s, crash: { nodes: n1, restart: after 2s } }, { at: 8s, leave: n2 }]`;
  await expectExampleRun(gossip, scenario);
});

const BOOT = { publishes: true, files: ['a'], neighbours: null, value: 0 };
test('the first timers are drawn within their periods: a look from 0, the others from 1', () => {
  const timers = (publishes: boolean, int: (count: number) => number) => {
    const ctx = contextOf(configOf({ settings: { strategy: 'described', t3: '3s' } }), 0, 0, { ...FIRST, int });
    const { effects } = startOf(peer, { ...BOOT, publishes }, null, ctx);
    return effects.filter(({ kind }) => kind === 'setTimer').map(({ us }) => us);
  };
  expect(timers(true, () => 0)).toEqual([0, 1, 1, 1]);
  expect(timers(true, (count) => count - 1)).toEqual([30 * SECOND - 1, 2 * SECOND, 3 * SECOND, 10 * SECOND]);
  expect(timers(false, () => 0)).toEqual([1, 1, 1]);
});

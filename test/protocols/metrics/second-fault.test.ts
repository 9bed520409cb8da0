/** A second fault does not restart the clock of a failover. */
import { expect, test } from 'vitest';
import { crash, measure, pause } from './runs.ts';

// Without requests, nobody notices the pause before the next check, which is after the crash.
test.each([
  ['news', 'commission1', 'mean fail-over time', { healthEvery: '20s' }],
  ['superpeer', 'superpeer-1', 're-homing time mean', { keepAliveEvery: '20s' }],
])('in %s, the failover of %s counts from a pause that precedes its crash', (system, server, name, config) => {
  const [crashed, pausedFirst] = [[], [pause(server, '12s')]].map(
    (first) =>
      measure(system, [{ name }], { config, workload: [], faults: [...first, crash(server, '12500ms')] })[name],
  );
  expect(pausedFirst.value - crashed.value).toBeCloseTo(500_000, -4);
});

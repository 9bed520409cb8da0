import { expect, test } from 'vitest';
import { indices } from '../../../../../sim/base/collections.ts';
import { Stream } from '../../../../../sim/random/stream.ts';
import { describeUntried } from '../../../../../sim/tools/hunt/variation-summary.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { baseOf, scenarioWith, variationsOf } from '../toy-hunts.ts';

/** Sampled delays of each variation, in milliseconds. */
function sampleDelays(keys: string): number[][] {
  const random = new Stream(1);
  return variationsOf(scenarioWith(keys), 20).map((variation) => {
    const { latency } = planFromRaw(variation, systems).network;
    return indices(100).map(() => random.sampleUs(latency) / 1000);
  });
}

test.each([
  ['', 50],
  ['latency: 100ms', 100],
  ['latency: { constant: 1.6ms }', 1.6],
  ['latency: { uniform: [20ms, 80ms] }', 80],
  ['latency: { empirical: [10ms, 90ms, 50ms] }', 90],
])(
  'a hunt varies the delays of the network { %s } enough to reorder messages, but only up to %d ms',
  (network, longest) => {
    const delays = sampleDelays(`network: { ${network} }`);
    expect(Math.max(...delays.flat())).toBe(longest);
    expect(delays.filter((run) => Math.max(...run) > 10 * Math.min(...run)).length).toBeGreaterThan(5);
  },
);

test('a hunt draws long-tailed delays if the latency has a tail', () => {
  expect(Math.max(...sampleDelays('network: { latency: { exponential: 50ms } }').flat())).toBeGreaterThan(100);
});

test('a hunt with bounded message delays names the setting that allows longer delays', () => {
  const [, setting] = /`(.+?)`/.exec(describeUntried(baseOf(scenarioWith('')))[0]);
  expect(Math.max(...sampleDelays(`hunt: { ${setting} }`).flat())).toBeGreaterThan(100);
});

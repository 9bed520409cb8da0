// Generates the conditions of a run for the model-based tests. Uniform draws hardly ever give what
// users write most often: default settings, a constant latency, and several actions at one instant.
// Those are also the conditions in which no chance breaks a symmetry.

import * as fc from 'fast-check';
import type { Settings } from './scenarios.ts';

const merge = (parts: readonly Settings[]): Settings => Object.assign({}, ...parts);

/** Any subset of these settings. A failure shrinks to the settings that it needs. */
export function anySubsetOf(...settings: Settings[]): fc.Arbitrary<Settings> {
  return fc.noBias(fc.subarray(settings)).map(merge);
}

/** No setting in a third of the cases, and otherwise any subset. */
export function settingsOrDefaults(...settings: Settings[]): fc.Arbitrary<Settings> {
  return fc.noBias(fc.oneof(fc.constant([]), { arbitrary: fc.subarray(settings), weight: 2 })).map(merge);
}

/** A value of `network.latency`, up to `maxMs`. It is constant in two thirds of the cases. */
export function latency(maxMs: number): fc.Arbitrary<string | object> {
  const constant = fc.oneof(fc.constant(maxMs), fc.integer({ min: 1, max: maxMs })).map((ms) => `${ms}ms`);
  return fc.noBias(fc.oneof({ arbitrary: constant, weight: 2 }, fc.constant({ uniform: ['1ms', `${maxMs}ms`] })));
}

/** The time from one action to the next. Half of the actions are simultaneous with the one before. */
export function gapMs(maxMs: number): fc.Arbitrary<number> {
  return fc.noBias(fc.oneof(fc.constant(0), fc.nat(maxMs)));
}

/** The arrivals of an entry of `workload`, regular or Poisson, at a half to all of this rate. */
export function sustainedLoad(maxPerSecond: number): fc.Arbitrary<{ every: string } | { rate: string }> {
  const minGapMs = Math.ceil(1000 / maxPerSecond);
  return fc
    .noBias(fc.tuple(fc.constantFrom('regular', 'Poisson'), fc.integer({ min: minGapMs, max: 2 * minGapMs })))
    .map(([arrivals, ms]) => (arrivals === 'regular' ? { every: `${ms}ms` } : { rate: `1/${ms}ms` }));
}

/** By default, a fault at a round time gives the textbook's mean. */

import { describe, expect, test } from 'vitest';
import { sumOf } from '../../../sim/base/collections.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { readMetric } from '../../support/sim/metrics.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { DETECTORS, SMALL } from './detectors.ts';

const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);

describe.each(DETECTORS)('$measure', (detector) => {
  test('agrees with the theory', () => {
    const { system, keys, measure, meanUs } = detector;
    const text = toScenario(system, `${SMALL}, ${keys}, measure: { metrics: ${measure} }`);
    const timesUs = SEEDS.map((seed) => {
      const simulation = new Simulation(loadText(text, { seed }).plan);
      simulation.run();
      return readMetric(simulation, simulation.plan.measure.metrics[0].name);
    });
    expect(Math.abs(sumOf(timesUs, Number) / timesUs.length / meanUs - 1)).toBeLessThan(0.3);
  });
});

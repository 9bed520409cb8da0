/** Runs a scenario, and does what its warnings advise. */
import { sumOf } from '../../../sim/base/collections.ts';
import { Simulation } from '../../../sim/index.ts';
import { collectStatistics } from '../../../sim/report/metrics.ts';
import { collectWarnings } from '../../../sim/report/warnings.ts';
import { loadText, SYSTEMS } from '../load-text.ts';

/** `good` is the share of good results, and `advice` has the overrides that the warnings name. */
export function runWith(scenario: string, overrides: readonly string[] = [], systems = SYSTEMS) {
  const simulation = new Simulation(loadText(scenario, { overrides, systems }).plan, { gauges: false });
  simulation.run();
  const verdicts = collectStatistics(simulation).operations.flatMap((each) => each.verdicts);
  const good = sumOf(verdicts, (each) => (each.good ? each.count : 0)) / sumOf(verdicts, ({ count }) => count);
  const warnings = collectWarnings(simulation);
  const advice = warnings.flatMap((text) => Array.from(text.matchAll(/--set (\S*[^\s.,])/g), ([, edit]) => edit));
  return { good, warnings, advice, simulation };
}

import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { operationsReport } from '../../../sim/report/operations.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

/** The share of right answers in a run, and its standard error. @param overrides edits of the scenario. */
export function rightAnswers(text: string, overrides: readonly string[]) {
  const loaded = loadScenario(text, { file: 'scenario', systems, overrides });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  const verdicts = operationsReport(simulation).flatMap((entry) => entry.verdicts);
  const all = verdicts.reduce((sum, { count }) => sum + count, 0);
  const share = verdicts.reduce((sum, { good, count }) => sum + (good ? count : 0), 0) / Math.max(1, all);
  return { share, error: Math.sqrt((share * (1 - share)) / Math.max(1, all)) };
}

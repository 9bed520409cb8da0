/** Scenarios of the benchmark, which are written as text. */
import { systems } from '../protocols/registry.ts';
import type { Plan } from '../sim/index.ts';
import { formatProblems, loadScenario } from '../sim/scenario/load.ts';

export function loadPlan(text: string, file: string): Plan {
  const loaded = loadScenario(text, { file, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  return loaded.plan;
}

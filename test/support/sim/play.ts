import { parse, stringify } from 'yaml';
import { systems } from '../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';

export function loaded(text: string, overrides: readonly string[] = []) {
  const result = loadScenario(text, { file: 'play.yaml', systems, overrides });
  if (!result.ok) throw new Error(formatProblems(result.problems));
  const { plan, scenario } = result;
  return { plan, scenario, play: scenario.play ?? { controls: [], show: [], challenges: [] } };
}

/** The scenario with later faults, churn and steps, which then meet the periodic timers at another point. */
export function delayEvents(text: string, ms: number): string {
  const scenario = parse(text);
  for (const entry of ['faults', 'churn', 'script'].flatMap((key) => scenario[key] ?? [])) {
    const key = 'at' in entry ? 'at' : 'from';
    entry[key] = `${entry[key] ?? ''}${ms}ms`;
  }
  return stringify(scenario);
}

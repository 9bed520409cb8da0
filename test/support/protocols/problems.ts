// What the loader says about scenarios of one system.

import type { ProtocolTypes, System } from '../../../sim/index.ts';
import { problemText } from '../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import type { AnySystem } from './runs.ts';

/** @param scenarios in short YAML, without their first lines. */
export function problemsIn<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenarios: readonly string[]): string {
  const systems = new Map([[system.name, system as unknown as System]]);
  const lines = scenarios.flatMap((scenario) => {
    const text = `{ system: ${system.name}, duration: 2s, ${scenario} }`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems });
    return [scenario, ...(loaded.ok ? ['  ok'] : loaded.problems.map((problem) => `  ${problemText(problem)}`))];
  });
  return [...lines, ''].join('\n');
}

/** The run of one seed of a hunt, as a thread makes it. */

import type { System } from '../contract/system.ts';
import type { Simulation } from '../engine/simulation.ts';
import { evaluate } from '../report/expectation.ts';
import type { SeedResult } from './counterexamples.ts';
import { type Coverage, CoverageObserver } from './coverage.ts';
import { type Mutant, mutateScenario, mutateSystem } from './mutants.ts';
import { runPlan, runScenario, type ScenarioRunOptions } from './run.ts';
import { type HuntBase, planForSeed, scenarioForSeed } from './swarm.ts';

type Systems = ReadonlyMap<string, System>;

/** @param atMost the limit on events. */
export function runSeed(base: HuntBase, seed: number, systems: Systems, atMost: number): SeedResult {
  const observer = new CoverageObserver();
  let coverage: Coverage = {};
  const result = runVariation(base, seed, {
    systems,
    atMost,
    gauges: false,
    observer,
    inspect: (simulation) => {
      coverage = observer.finish(simulation);
    },
  });
  return { ...result, coverage };
}

/** The same without coverage. @throws OutOfTime */
export function runVariation(base: HuntBase, seed: number, options: ScenarioRunOptions): SeedResult {
  const open: Record<string, string | null> = {};
  const inspect = (simulation: Simulation) => {
    options.inspect?.(simulation);
    for (const { subject, requirement, text, result, finding } of evaluateProperties(simulation))
      open[`${subject}: ${requirement}`] = result === 'undecided' ? `"${text}": ${finding}` : null;
  };
  const plan = planForSeed(base, String(seed), options.systems);
  const { us: _, ...result } = runPlan(plan, { ...options, strict: true, inspect });
  return { seed, ...result, open };
}

/** A search ignores metrics, and only counts how often a `sometimes` is true. */
function evaluateProperties({ plan, nowUs, finished, lastDisturbanceUs, workloadEndUs, watches }: Simulation) {
  const watch = (name: string) => watches.find((monitor) => monitor.name === name);
  const evidence = {
    nowUs,
    finished,
    lastDisturbanceUs,
    workloadEndUs,
    watch,
    metric: () => ({ value: null, unit: '', why: '' }),
  };
  return plan.expect
    .filter(({ requirement: { kind } }) => kind !== 'bounds' && kind !== 'sometimes')
    .map((expectation) => evaluate(expectation, evidence));
}

/** The same seed with a mutant. @returns the property that it violates; null if it survives. */
export function runMutant(base: HuntBase, seed: number, mutant: Mutant, all: Systems, atMost: number): string | null {
  const scenario = mutateScenario(scenarioForSeed(base, String(seed), all), mutant);
  const system = mutateSystem(all.get(String(scenario.system)) as System, mutant);
  const systems = new Map([[system.name, system]]);
  const { failures } = runScenario(scenario, { systems, atMost, strict: true, gauges: false });
  return failures[0]?.property ?? null;
}

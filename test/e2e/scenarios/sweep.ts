/** Scenarios for the sweep, read by the real loader. */
import { systems } from '../../../protocols/registry.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { type Report, reportOf } from '../../../sim/report/report.ts';
import { problemText } from '../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

export interface Run {
  readonly simulation: Simulation;
  readonly report: Report;
}

/** What a table of the sweep has for this system. */
export function entryOf<T>(table: Readonly<Record<string, T>>, name: string, system: string): T {
  const entry = table[system];
  if (entry === undefined) throw new Error(`${system} is missing in ${name}: add an entry for it`);
  return entry;
}

/** What the loader says against a scenario. */
export function problemsOf(text: string): readonly string[] {
  const loaded = loadScenario(text, { file: 'sweep.yaml', systems });
  return loaded.ok ? [] : loaded.problems.map(problemText);
}

export function planned(text: string): Plan {
  const loaded = loadScenario(text, { file: 'sweep.yaml', systems });
  if (!loaded.ok) throw new Error(`${loaded.problems.map(problemText).join('\n')}\nin this scenario:\n${text}`);
  return loaded.plan;
}

/** The whole run. */
export function simulated(text: string): Simulation {
  const simulation = new Simulation(planned(text));
  simulation.run();
  return simulation;
}

function reportFor(simulation: Simulation): Report {
  const transcript = { answers: 'all', only: [] } as const;
  return reportOf(simulation, { title: '', file: 'sweep.yaml', overrides: [], transcript });
}

export function run(text: string): Run {
  const simulation = simulated(text);
  return { simulation, report: reportFor(simulation) };
}

/** Whether anything but the scenario is different in two runs. */
export function differ(one: Simulation, other: Simulation): boolean {
  if (one.fingerprint !== other.fingerprint) return true;
  const [{ scenario: _, ...first }, { scenario: __, ...second }] = [reportFor(one), reportFor(other)];
  return JSON.stringify(first) !== JSON.stringify(second);
}

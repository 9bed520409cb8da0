/** Gives one scenario to the tools, without their threads and files. */
import { vi } from 'vitest';
import { Results } from '../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../extensions/study/run.ts';
import { buildStudy, parseStudySettings } from '../../../extensions/study/study.ts';
import { Simulation, type System } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { Problems } from '../../../sim/scenario/errors/problem.ts';
import { formatProblems } from '../../../sim/scenario/load.ts';
import { treeFromYaml } from '../../../sim/scenario/syntax/yaml.ts';
import { loadText } from '../load-text.ts';

const only = (system: System) => new Map([[system.name, system]]);
const viaJson = (data: unknown) => JSON.parse(JSON.stringify(data));

/** The first run of a study has the seed 1 too. */
export const toScenario = ({ name }: System, keys: string) => `{ system: ${name}, seed: 1, ${keys} }`;

export function runOnce(system: System, text: string) {
  const simulation = new Simulation(loadText(text, { systems: only(system) }).plan);
  simulation.run();
  return { simulation, json: viaJson(reportOf(simulation, { title: '', file: 's.yaml', text, overrides: [] })) };
}

/** Its results pass through JSON, as in a journal or a queue. */
export function runStudy(system: System, text: string, keys: object): Results {
  const problems = new Problems('study.yaml');
  const written = JSON.stringify({ study: 'How much?', scenario: 's.yaml', repeat: 1, ...keys });
  const settings = parseStudySettings(treeFromYaml(written, problems), problems);
  const base = { file: 's.yaml', text, plan: loadText(text, { systems: only(system) }).plan };
  const study = settings && buildStudy(settings, [base], problems);
  if (study === null) throw new Error(formatProblems(problems.sorted(), written));
  const results = new Results(study);
  const plans = new PlanCache(text, only(system));
  for (const task of results.missing()) results.add(viaJson(executeTask(task, plans)));
  return results;
}

/** The list of what the library prints from now on. */
export function captureWarnings(): readonly string[] {
  const texts: string[] = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void texts.push(String(text)));
  return texts;
}

/** Reads studies from texts. */

import { buildStudy, parseStudySettings, type Study } from '../../../extensions/study/study.ts';
import { systems } from '../../../protocols/registry.ts';
import { Problems } from '../../../sim/scenario/errors/problem.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { treeFromYaml } from '../../../sim/scenario/syntax/yaml.ts';

export const SCENARIO = 'system: chord\nduration: 10m\nnodes: 8\nworkload: { lookup: { rate: 1/s } }\n';

/** The study, or what is wrong with it. */
export function read(text: string): Study | string {
  const file = 'study.yaml';
  const loaded = loadScenario(SCENARIO, { file: 'ring.yaml', systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, SCENARIO));
  const problems = new Problems(file);
  const root = treeFromYaml(text, problems);
  const settings = root === null ? null : parseStudySettings(root, problems);
  const base = { file: 'ring.yaml', text: SCENARIO, plan: loaded.plan };
  return (settings === null ? null : buildStudy(settings, [base], problems)) ?? formatProblems(problems.sorted(), text);
}

export const HEAD = 'study: Why?\nscenario: ring.yaml\n';

export function studyWith(rest: string): Study {
  const study = read(HEAD + rest);
  if (typeof study === 'string') throw new Error(study);
  return study;
}

/** Gives one scenario to a study, without its threads and files. */

import { Results } from '../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../extensions/study/run.ts';
import { buildStudy, parseStudySettings } from '../../../extensions/study/study.ts';
import type { System } from '../../../sim/index.ts';
import { Problems } from '../../../sim/scenario/errors/problem.ts';
import { formatProblems } from '../../../sim/scenario/load.ts';
import { treeFromYaml } from '../../../sim/scenario/syntax/yaml.ts';
import { loadText } from '../../support/load-text.ts';
import { only, viaJson } from '../../support/sim/tools.ts';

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

/** The runs of studies, in a thread. */

import { workerData } from 'node:worker_threads';
import { addOwnSystems } from '../../platform/load/own-systems.ts';
import { systems } from '../../protocols/registry.ts';
import { keepProgramError } from '../../sim/contract/hosting.ts';
import type { Code } from '../../sim/report/code.ts';
import { executeTask, PlanCache, type RunResult, type RunTask } from '../../sim/tools/study/run.ts';

export interface WorkerData {
  readonly code: Code | null;
}

export interface StudyJob {
  /** The text of the scenario. */
  readonly text: string;
  readonly task: RunTask;
}

const { code } = workerData as WorkerData;
const all = await addOwnSystems(systems, code);
/** Those of the last study. */
let latest = { text: '', plans: new PlanCache('', all) };

export default function run({ text, task }: StudyJob): RunResult {
  if (text !== latest.text) latest = { text, plans: new PlanCache(text, all) };
  return keepProgramError(() => executeTask(task, latest.plans));
}

/** The runs of studies, in a thread. */

import { workerData } from 'node:worker_threads';
import { addOwnSystems } from '../../platform/load/own-systems.ts';
import { systems } from '../../protocols/registry.ts';
import { keepProgramError } from '../../sim/contract/hosting.ts';
import type { Code } from '../../sim/report/code.ts';
import {
  executeTask,
  MAX_CACHED_SCENARIOS,
  PlanCache,
  type RunResult,
  type RunTask,
} from '../../sim/tools/study/run.ts';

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
/** By the text of the scenario. */
const caches = new Map<string, PlanCache>();

export default function run({ text, task }: StudyJob): RunResult {
  const plans = caches.get(text) ?? new PlanCache(text, all);
  if (caches.size > MAX_CACHED_SCENARIOS) caches.clear();
  caches.set(text, plans);
  return keepProgramError(() => executeTask(task, plans));
}

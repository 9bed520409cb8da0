/**
 * Checks the times and names in the valid part of a scenario, in the same round as its keys. A problem
 * that may only follow from a removed part is not reported.
 */
import type { z } from 'zod';
import type { System } from '../../contract/system.ts';
import { DataFiles } from '../data/data-files.ts';
import { listIssues, withoutConsequences } from '../errors/issues.ts';
import { type Problem, Problems } from '../errors/problem.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import { checkNames } from '../names/check.ts';
import { tryInitialProcesses } from '../names/initial-processes.ts';
import { ProcessNames } from '../names/names.ts';
import { ScenarioDraft } from '../planning/draft.ts';
import { planFromSettings } from '../planning/plan.ts';
import {
  type MapTree,
  type Path,
  pathText,
  scalarTree,
  type Tree,
  toRawValue,
  treeAt,
  withoutTree,
  writtenPath,
} from '../syntax/tree.ts';
import { entryPath, insert, TIMED } from './edits.ts';

export interface ValidRest {
  readonly root: MapTree;
  readonly settings: ScenarioSettings;
  readonly removed: readonly Path[];
  /** For each removed part, the path of its entry in the file. */
  readonly damaged: readonly string[];
}

/** Stands in for an invalid duration, so that no time is too late. */
const LONG_DURATION = '10000d';

export function removeInvalid(corrected: Tree, schema: z.ZodType<ScenarioSettings>): ValidRest | null {
  const removed: Path[] = [];
  const damaged: string[] = [];
  for (let root = corrected; root.kind === 'map';) {
    const result = schema.safeParse(toRawValue(root));
    if (result.success) return { root, settings: result.data, removed, damaged };
    const [issue] = withoutConsequences(listIssues(result.error.issues, root));
    const isDuration = issue.path[0] === 'duration';
    const path: Path = isDuration ? issue.path : existingPart(root, issue.path);
    if (path.length === 0) break;
    removed.push(path);
    damaged.push(pathText(writtenPath(root, entryPath(root, path) ?? path)));
    root = isDuration
      ? insert(root, path, scalarTree(root.source, LONG_DURATION), root.source)
      : withoutTree(root, path);
  }
  return null;
}

function existingPart(root: Tree, path: Path): Path {
  return treeAt(root, path) === undefined ? existingPart(root, path.slice(0, -1)) : path;
}

function isWithin({ path }: Problem, parts: readonly string[]): boolean {
  return parts.some((part) => `${path}.`.startsWith(`${part}.`));
}

/** Whether the processes of the run are known despite these problems. */
export function isSetupValid(problems: Problems): boolean {
  return problems.sorted().every((problem) => isWithin(problem, [...TIMED, 'expect']));
}

/** Keys that give processes their names, or add a role. */
const NAMING: ReadonlySet<PropertyKey> = new Set(['participants', 'join', 'scale']);

export function checkRest({ root, settings, removed, damaged }: ValidRest, system: System, problems: Problems): void {
  // Data files can name processes too.
  if (root.entries.has('data')) return;
  const planning = new Problems(problems.file);
  planning.root = root;
  const files = new DataFiles(root, planning);
  const plan = planFromSettings(system, settings, new ScenarioDraft(root, settings, files, planning));
  const lostOnly = (...sections: string[]) => removed.every(([section]) => sections.includes(String(section)));
  for (const problem of files.list.length === 0 ? planning.sorted() : []) {
    if (!isWithin(problem, damaged) && (isWithin(problem, TIMED) || lostOnly('expect'))) problems.add(problem);
  }
  if (plan.config === null || removed.flat().some((key) => NAMING.has(key))) return;
  problems.root = root;
  const isPartial = !lostOnly('expect', 'network', 'workload', 'duration');
  checkNames(plan, settings, new ScenarioDraft(root, settings, files, problems), isPartial);
  // An entry that is lost as a whole may have wrong names too.
  const lost = damaged.filter((_, i) => TIMED.includes(String(removed[i][0])) && removed[i].length <= 2);
  const processes = lost.length === 0 ? null : tryInitialProcesses(plan);
  if (processes !== null)
    problems.addNote((problem) => isWithin(problem, lost), new ProcessNames(plan, processes).describe());
}

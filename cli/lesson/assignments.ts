/**
 * Loads the assignments: the teacher's lessons and scenarios, against which submissions are graded.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { AssignedScenario, Assignments } from '../../sim/lesson/assignments.ts';
import { hasTasks } from '../../sim/lesson/submission.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { isFolder, readScenario } from '../files/read.ts';
import { loadRecording } from '../files/recording-file.ts';
import { withDataFiles } from '../load/data-files.ts';
import { shippedScenarioPath } from '../load/find.ts';
import { InputError, orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';

const SCENARIO = /\.ya?ml$/;

/** @param against a file or a folder. @throws InputError if it has no lesson and no scenario. */
export function loadAssignments(against: string | undefined, env: Shell['env']): Assignments {
  const path = against ?? shippedScenarioPath('.', env);
  const all =
    against === undefined || isFolder(path, env)
      ? (orNull(() => readdirSync(resolveUserPath(path, env), { recursive: true, encoding: 'utf8' })) ?? [])
          .filter((name) => /\.(recording|rec|ya?ml)$/.test(name))
          .sort()
          .flatMap((name) => orNull(() => readAssignment(join(path, name), env)) ?? [])
      : [readAssignment(path, env)];
  // Submissions may be in the teacher's folder, and must not count as assignments.
  const own = all.filter((each) => !('sheet' in each));
  if (against !== undefined && own.length === 0)
    throw new InputError(`--against: ${against}: expected your own lesson or scenario, or a folder with some`);
  const isLesson = (each: AssignedScenario | Recording): each is Recording => 'moments' in each && hasTasks(each);
  return {
    areNamed: against !== undefined,
    lessons: own.filter(isLesson),
    // For the same reason, a recording without tasks counts only if it is the only file.
    scenarios: own.filter((each) => !isLesson(each) && (own.length === 1 || !('moments' in each))),
  };
}

function readAssignment(file: string, env: Shell['env']): AssignedScenario | Recording {
  if (!SCENARIO.test(file)) return loadRecording(file, env);
  const text = withDataFiles(readScenario(file, env, []), file, [], env);
  return { scenario: { file, text }, seed: null, overrides: [] };
}

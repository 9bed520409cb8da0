/**
 * Loads the assignments: the teacher's lessons and scenarios, against which submissions are graded.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type AssignedScenario, type Assignments, createAssignments } from '../../sim/lesson/assignments.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { isFolder, readScenario } from '../files/read.ts';
import { loadRecording } from '../files/recording-file.ts';
import { withDataFiles } from '../load/data-files.ts';
import { FAMOUS } from '../load/famous.ts';
import { shippedScenarioPath } from '../load/find.ts';
import { InputError, orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';
import { resolveUserPath } from '../shell/user.ts';

const SCENARIO = /\.ya?ml$/;

/**
 * @param against a file or a folder. Default: the shipped lessons and scenarios, and the famous bugs.
 * @throws InputError if it has no lesson and no scenario.
 */
export function loadAssignments(against: string | undefined, env: Shell['env']): Assignments {
  if (against === undefined) {
    const shipped = [shippedScenarioPath('.', env), FAMOUS].flatMap((folder) => readFolder(folder, env));
    return createAssignments(shipped, false);
  }
  const own = createAssignments(
    isFolder(against, env) ? readFolder(against, env) : [readAssignment(against, env)],
    true,
  );
  if (own.lessons.length + own.scenarios.length > 0) return own;
  throw new InputError(`--against: ${against}: expected your own lesson or scenario, or a folder with some`);
}

function readFolder(folder: string, env: Shell['env']): readonly (AssignedScenario | Recording)[] {
  return (orNull(() => readdirSync(resolveUserPath(folder, env), { recursive: true, encoding: 'utf8' })) ?? [])
    .filter((name) => /\.(recording|rec|ya?ml)$/.test(name))
    .sort()
    .flatMap((name) => orNull(() => readAssignment(join(folder, name), env)) ?? []);
}

function readAssignment(file: string, env: Shell['env']): AssignedScenario | Recording {
  if (!SCENARIO.test(file)) return loadRecording(file, env);
  const text = withDataFiles(readScenario(file, env, []), file, [], env);
  return { scenario: { file, text }, seed: null, overrides: [] };
}

/** Stores the user's progress in all lessons in one local file. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ANY_VERSION, writeWhole } from '../../loader/disk/write.mjs';
import { describeError, orNull } from '../../loader/process/errors.ts';
import type { Lesson } from '../../player/lesson/lesson.ts';
import { serializeProgress } from '../../player/lesson/stored-progress.ts';
import { parseProgress, type StudentProgress } from '../../sim/recording/lesson/progress.ts';
import type { Shell } from '../shell/shell.ts';

/** Null if the user has no home folder. */
function progressFile({ XDG_STATE_HOME, LOCALAPPDATA, HOME }: Shell['env']): string | null {
  const folder = XDG_STATE_HOME || LOCALAPPDATA || (HOME && join(HOME, '.local', 'state'));
  return folder ? join(folder, 'peerscope', 'lessons.json') : null;
}

function loadAllProgress(env: Shell['env']): object {
  const file = progressFile(env);
  const kept: unknown = file === null ? null : orNull(() => JSON.parse(readFileSync(file, 'utf8')));
  return typeof kept === 'object' && kept !== null ? kept : {};
}

export function loadProgress({ id }: Lesson, env: Shell['env']): StudentProgress {
  return parseProgress(loadAllProgress(env), id);
}

/** A lesson goes on even if the file cannot be written. */
export function saveProgress(
  lesson: Lesson,
  progress: StudentProgress,
  { env, err }: Pick<Shell, 'env' | 'err'>,
): void {
  const file = progressFile(env);
  if (file === null || JSON.stringify(progress) === JSON.stringify(loadProgress(lesson, env))) return;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeWhole(file, `${serializeProgress(loadAllProgress(env), lesson.id, progress)}\n`, ANY_VERSION);
  } catch (error) {
    err.write(`${file}: your answers are not kept: ${describeError(error)}\n`);
  }
}

/** Keeps the user's work on lessons in one file on this machine. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lesson } from '../../sim/recording/lesson.ts';
import { type Work, workIn } from '../../sim/recording/work.ts';
import { writeAtomically } from '../files/write.ts';
import { describeError, orNull } from '../shell/errors.ts';
import type { Shell } from '../shell/shell.ts';

/** Null if the user has no home folder. */
function fileOf({ XDG_STATE_HOME, LOCALAPPDATA, HOME }: Shell['env']): string | null {
  const folder = XDG_STATE_HOME || LOCALAPPDATA || (HOME && join(HOME, '.local', 'state'));
  return folder ? join(folder, 'peerscope', 'lessons.json') : null;
}

function allWork(env: Shell['env']): object {
  const file = fileOf(env);
  const kept: unknown = file === null ? null : orNull(() => JSON.parse(readFileSync(file, 'utf8')));
  return typeof kept === 'object' && kept !== null ? kept : {};
}

export function keptWork({ id }: Lesson, env: Shell['env']): Work {
  return workIn(allWork(env), id);
}

/** A lesson goes on even if the file cannot be written. */
export function keepWork(lesson: Lesson, work: Work, { env, err }: Pick<Shell, 'env' | 'err'>): void {
  const file = fileOf(env);
  if (file === null || JSON.stringify(work) === JSON.stringify(keptWork(lesson, env))) return;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeAtomically(file, `${JSON.stringify({ ...allWork(env), [lesson.id]: work })}\n`);
  } catch (error) {
    err.write(`${file}: your answers are not kept: ${describeError(error)}\n`);
  }
}

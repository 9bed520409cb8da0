/** A recording that is given in place of a scenario is replayed. */
import { statSync } from 'node:fs';
import { resolveLesson } from '../../loader/find.ts';
import { InputError, orNull } from '../../loader/process/errors.ts';
import { commandName, type Env, resolveUserPath } from '../../loader/process/user.ts';
import { isRecording } from '../../loader/read-recording.ts';
import type { RunOptions } from '../commands/running.ts';

/** The options of `run` that `replay` has too. */
const SHARED_OPTIONS = 'json quiet tui record force speed paused at view ascii large light keys color'.split(' ');

/** Whether the name is that of a recording, a shipped lesson, or an HTML file, which may hold a recording. */
export function isReplayable(name: string, env: Env): boolean {
  const file = resolveLesson(name, env);
  const isFile = orNull(() => statSync(resolveUserPath(file, env)))?.isFile() === true;
  return isFile && (file.endsWith('.html') || isRecording(file, env));
}

/** @throws InputError for an option that only a scenario takes. */
export function refuseScenarioOptions(file: string, options: RunOptions, env: Env): void {
  const stray = Object.keys(options).find((name) => !SHARED_OPTIONS.includes(name));
  if (stray === undefined) return;
  const hint = `${commandName(env)} replay --help lists the options for a recording`;
  throw new InputError(`--${stray} needs a scenario, but ${file} is a recording\n  hint: ${hint}`);
}

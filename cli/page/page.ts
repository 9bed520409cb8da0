/** `page`: writes a run and the simulator as one HTML file. */

import type { PageOptions } from '../commands/tools.ts';
import { Outputs } from '../files/outputs.ts';
import { isRecording } from '../files/recording-file.ts';
import { resolveLesson } from '../load/find.ts';
import { loadSource } from '../load/load.ts';
import { loadPlayableRecording } from '../load/recording.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { writePage } from './render.ts';

export async function page(name: string, options: PageOptions, shell: Shell): Promise<ExitCode> {
  const file = resolveLesson(name, shell.env);
  const outputs = new Outputs({ 'the file itself': file }, options, shell);
  const target = await outputs.reserve('--out', options.out, 'page');
  const isRecorded = isRecording(file, shell.env);
  if (isRecorded && (options.seed ?? options.set) !== undefined)
    throw new InputError(`${file} is a recording: its seed and its scenario stay as they are`);
  const run = await (isRecorded ? loadPlayableRecording(file, shell) : loadSource(file, options, shell));
  if (target !== null) await writePage(run, target, shell);
  return EXIT.ok;
}

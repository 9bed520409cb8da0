/** `page`: writes a run and the simulator as one HTML file. */

import { Outputs } from '../../../cli/files/outputs.ts';
import { warnOfUnusedParts } from '../../../cli/replay/unused-parts.ts';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { resolveLesson } from '../../../loader/find.ts';
import { listChanges, loadSource } from '../../../loader/load.ts';
import { isRecording } from '../../../loader/read-recording.ts';
import { loadPlayableRecording } from '../../../loader/recording.ts';
import { isLecture } from '../../../sim/recording/lecture.ts';
import type { PageOptions } from './command.ts';
import { writePage } from './write.ts';

export async function page(name: string, options: PageOptions, shell: Shell): Promise<ExitCode> {
  const file = resolveLesson(name, shell.env);
  const isRecorded = listChanges(options).length === 0 && isRecording(file, shell.env);
  const run = await (isRecorded ? loadPlayableRecording(file, shell) : loadSource(file, options, shell));
  const target = await new Outputs(options, shell).reserve('--out', options.out, 'page');
  if ('recording' in run && !isLecture(run.recording)) warnOfUnusedParts(file, run.recording, 'a lesson', shell);
  if (target !== null) await writePage(run, target, shell);
  return EXIT.ok;
}

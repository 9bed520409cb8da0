/** `page`: writes a run and the simulator as one HTML file. */

import { Outputs } from '../../../cli/files/outputs.ts';
import { warnOfUnusedParts } from '../../../cli/replay/unused-parts.ts';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { loadExperiment } from '../../../loader/experiment.ts';
import { resolveLesson } from '../../../loader/find.ts';
import { listChanges, loadSource } from '../../../loader/load.ts';
import { isRecording } from '../../../loader/read-recording.ts';
import { loadPlayableRecording } from '../../../loader/recording.ts';
import { isLecture } from '../../../sim/recording/lecture.ts';
import type { PageOptions } from './command.ts';
import { writeExperimentPage, writePage } from './write.ts';

export async function page(name: string, options: PageOptions, shell: Shell): Promise<ExitCode> {
  const file = resolveLesson(name, shell.env);
  if (options.vary !== undefined) return pageOfExperiment(file, options, shell);
  const isRecorded = listChanges(options).length === 0 && isRecording(file, shell.env);
  const run = await (isRecorded ? loadPlayableRecording(file, shell) : loadSource(file, options, shell));
  const target = await new Outputs(options, shell).reserve('--out', options.out, 'page');
  if ('recording' in run && !isLecture(run.recording)) warnOfUnusedParts(file, run.recording, 'a lesson', shell);
  if (target !== null) await writePage(run, target, shell);
  return EXIT.ok;
}

async function pageOfExperiment(file: string, options: PageOptions, shell: Shell): Promise<ExitCode> {
  const experiment = await loadExperiment(file, options, shell);
  const target = await new Outputs(options, shell).reserve('--out', options.out, 'page');
  if (target === null) return EXIT.ok;
  if (experiment.sources.length > 1) await writeExperimentPage(experiment, target, shell);
  else await writePage(experiment.sources[0], target, shell);
  return EXIT.ok;
}

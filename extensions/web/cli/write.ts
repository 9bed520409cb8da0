/** Writes a run as an HTML file, for `page`, `--page` and `hunt --pages`. */

import { parse } from 'node:path';
import type { Ending, OutputTarget } from '../../../cli/files/target.ts';
import { writeOutput } from '../../../cli/files/write.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { listOutsideFiles } from '../../../loader/data-files.ts';
import { writeNew } from '../../../loader/disk/write.mjs';
import type { LoadedExperiment } from '../../../loader/experiment.ts';
import { loadOtherParts } from '../../../loader/lesson-parts.ts';
import type { Source } from '../../../loader/load.ts';
import { describeWriteFailure, tryOrExplain } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import type { LoadedRecording } from '../../../loader/recording.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { renderExperimentPage, renderPage } from '../page/render.ts';

export async function writePage(
  run: Source | LoadedRecording,
  target: OutputTarget,
  shell: Shell,
  ending?: Ending,
): Promise<void> {
  const html = await renderPage(run, shell, 'recording' in run ? await loadOtherParts(run, shell) : []);
  writeOutput(target, html, ending);
  announcePage(run, target.path, html, shell);
}

export async function writeExperimentPage(
  experiment: LoadedExperiment,
  target: OutputTarget,
  shell: Shell,
  ending?: Ending,
): Promise<void> {
  const html = await renderExperimentPage(experiment);
  writeOutput(target, html, ending);
  announcePage(experiment.sources[0], target.path, html, shell);
}

/** Names the HTML file after its scenario, with a number if another file has that name. */
export async function writePageBeside(source: Source, shell: Shell): Promise<void> {
  const html = await renderPage(source, shell);
  const { dir, name } = parse(source.path);
  const write = () => writeNew(resolveUserPath(dir, shell.env), name, '.html', html);
  const written = tryOrExplain(`${source.path}: its HTML file cannot be written`, write, describeWriteFailure);
  announcePage(source, portableJoin(dir, written), html, shell);
}

/** An HTML file gets published, and a stranger's scenario could have named any of the user's files. */
function announcePage(run: Source | LoadedRecording, path: string, html: string, shell: Shell): void {
  for (const file of listOutsideFiles('recording' in run ? run.scenario : run))
    shell.err.write(`warning: ${escapeLine(`${path} contains ${file}, from outside the scenario's folder`)}\n`);
  shell.err.write(`${escapeLine(path)}: ${(html.length / 1e6).toFixed(1)} MB; open it in a browser\n`);
}

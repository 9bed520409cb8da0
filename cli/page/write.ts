import { parse } from 'node:path';
import { listOutsideFiles } from '../../platform/load/data-files.ts';
import type { Source } from '../../platform/load/load.ts';
import type { LoadedRecording } from '../../platform/load/recording.ts';
import { renderPage } from '../../platform/page/render.ts';
import { describeWriteFailure, tryOrExplain } from '../../platform/process/errors.ts';
import { portableJoin } from '../../platform/process/paths.ts';
import { resolveUserPath } from '../../platform/process/user.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { OutputTarget } from '../files/outputs.ts';
import { writeNew, writeTo } from '../files/write.ts';
import type { Shell } from '../shell/shell.ts';

export async function writePage(run: Source | LoadedRecording, target: OutputTarget, shell: Shell): Promise<void> {
  const html = await renderPage(run, shell);
  tryOrExplain(`${target.path}: the HTML file cannot be written`, () => writeTo(target, html), describeWriteFailure);
  announcePage(run, target.path, html, shell);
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

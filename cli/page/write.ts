import type { Source } from '../../platform/load/load.ts';
import type { LoadedRecording } from '../../platform/load/recording.ts';
import { renderPage } from '../../platform/page/render.ts';
import { describeWriteFailure, tryOrExplain } from '../../platform/process/errors.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { OutputTarget } from '../files/outputs.ts';
import { writeTo } from '../files/write.ts';
import type { Shell } from '../shell/shell.ts';

export async function writePage(run: Source | LoadedRecording, target: OutputTarget, shell: Shell): Promise<void> {
  const html = await renderPage(run, shell);
  tryOrExplain(`${target.path}: the HTML file cannot be written`, () => writeTo(target, html), describeWriteFailure);
  shell.err.write(`${escapeLine(target.path)}: ${(html.length / 1e6).toFixed(1)} MB; open it in a browser\n`);
}

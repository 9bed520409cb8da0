/** The files that a run without a dashboard writes: its trace, its recording, its tables and its HTML file. */

import { requireExtension } from '../../loader/context.ts';
import type { Source } from '../../loader/load.ts';
import { InputError } from '../../loader/process/errors.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { escapeText } from '../../sim/base/escape.ts';
import type { Simulation } from '../../sim/index.ts';
import type { EndReason } from '../../sim/recording/recording.ts';
import type { Report } from '../../sim/report/report.ts';
import type { TraceLine } from '../../sim/trace/lines.ts';
import type { RunOptions } from '../commands/running.ts';
import { warnOfIncomplete } from '../files/incomplete.ts';
import { LineFile } from '../files/line-file.ts';
import type { Outputs } from '../files/outputs.ts';
import type { OutputTarget } from '../files/target.ts';
import { saveOutput } from '../files/write.ts';
import type { Shell } from '../shell/shell.ts';

export type RunTargets = Awaited<ReturnType<typeof reserveTargets>>;

/** Call it before the run, so that a bad path loses no results. A target is null without its option. */
export async function reserveTargets(options: RunOptions, outputs: Outputs) {
  return {
    trace: await outputs.reserve('--trace', options.trace, 'trace'),
    recording: await outputs.reserve('--record', options.record, 'recording'),
    page: await outputs.reserve('--page', options.page, 'page'),
    histogram: await outputs.reserve('--histogram', options.histogram, 'table of histograms'),
    requests: await outputs.reserve('--requests', options.requests, 'table of requests'),
    gauges: await outputs.reserve('--gauges', options.gauges, 'table of gauges'),
  };
}

export async function openTrace(target: OutputTarget, source: Source, shell: Shell) {
  const { createManifest, TraceWriter } = await import('../../sim/trace/writer.ts');
  const file = new LineFile('--trace', target);
  const manifest = createManifest({ ...source, ...source.portable, engine: packageJson.version });
  const writer = new TraceWriter(manifest, (line) => file.writeLine(line));
  return {
    writer,
    /** @returns null if the file is complete. */
    end(simulation: Simulation, isCutShort: boolean) {
      writer.end(simulation);
      return file.close(findTracedEvent, { isCutShort });
    },
    /** The last line then shows the event that threw. */
    abort() {
      writer.flush();
      warnOfIncomplete(file.close(findTracedEvent, { isCutShort: true }), shell);
    },
  };
}

function findTracedEvent(text: string) {
  const line = JSON.parse(text) as TraceLine;
  return line.type === 'event' ? { event: line.n, us: line.us } : null;
}

export async function openRecording(target: OutputTarget, source: Source, simulation: Simulation, shell: Shell) {
  const { Recorder } = await import('../../sim/recording/recorder.ts');
  const { RecordingFile } = await import('../files/recording-file.ts');
  const { portable, overrides } = source;
  const { seed } = simulation.plan;
  const recorder = new Recorder(simulation, { engine: packageJson.version, scenario: portable, seed, overrides });
  const file = new RecordingFile(target, shell);
  // Writes at once, so that a bad path is reported before the run, not after it.
  file.write(recorder.recording('unfinished'));
  const lecture = source.recordLecture?.();
  return {
    recorder,
    tick: () => file.writeIfDue(() => recorder.recording('unfinished')),
    /** @returns null if the file is complete. */
    end(reason: EndReason) {
      file.attempt(lecture && reason !== 'interrupted' ? lecture : recorder.recording(reason), true);
      return file.incomplete;
    },
  };
}

/** @returns for each table, null if it is complete or was not asked for. */
export async function saveTables(targets: RunTargets, report: Report, simulation: Simulation, isCutShort: boolean) {
  const { histogram, requests, gauges } = targets;
  if (!histogram && !requests && !gauges) return [];
  const { csvText } = await import('../../sim/report/csv.ts');
  const { gaugeRows, histogramRows, requestRows } = await import('../../sim/report/tables.ts');
  return [
    histogram && saveOutput(histogram, csvText(histogramRows(report)), { isCutShort }),
    requests && saveOutput(requests, csvText(requestRows(simulation)), { isCutShort }),
    gauges && saveOutput(gauges, csvText(gaugeRows(report.series)), { isCutShort }),
  ];
}

const loadPageWriter = (shell: Shell) => requireExtension(shell.extensions.web, 'web').loadPageWriter();

/** Prints why it has failed, and does not throw, so that the caller can still write its own files. */
export async function savePage(
  shell: Shell,
  write: (writer: Awaited<ReturnType<typeof loadPageWriter>>) => Promise<void>,
): Promise<boolean> {
  try {
    await write(await loadPageWriter(shell));
    return true;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    shell.err.write(`${escapeText(error.message)}\n`);
    return false;
  }
}

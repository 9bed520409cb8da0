/** A run and the simulator as one HTML file. */

import type { LoadedExperiment } from '../../../loader/experiment.ts';
import { lessonName } from '../../../loader/lesson-parts.ts';
import type { Source } from '../../../loader/load.ts';
import { InputError } from '../../../loader/process/errors.ts';
import type { Pace } from '../../../loader/process/pace.ts';
import type { LoadedRecording } from '../../../loader/recording.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import type { ExperimentData, PartData, RunData } from '../../../player/recording/run-data.ts';
import { Player } from '../../../player/time-travel/player.ts';
import { StartupError } from '../../../player/time-travel/runner.ts';
import { findOpening } from '../../../player/why/first-failure.ts';
import { listHostedCode } from '../../../sim/contract/hosting.ts';
import { isLecture } from '../../../sim/recording/lecture.ts';
import { checkFileSize, recordingText } from '../../../sim/recording/write.ts';
import { bundle } from './bundle.ts';
import { explainRecording, hostedRunData } from './hosted-run.ts';
import { renderHtmlFile, runData } from './html.ts';

type Run = Source | LoadedRecording;

/**
 * The HTML of a scenario opens at the first failure, so this plays the run.
 * @param otherParts those of a lesson that has several. The file gets them all.
 * @throws InputError if a browser cannot run its code. @throws the reason of an aborted signal.
 */
export async function renderPage(
  run: Run,
  { signal, onProgress, ...clock }: PageControl,
  otherParts: readonly LoadedRecording[] = [],
): Promise<string> {
  const turn = async () => {
    onProgress?.();
    await clock.turn();
    signal?.throwIfAborted();
  };
  const pace = { nowMs: clock.nowMs, turn };
  const data = await ('recording' in run ? recordingRun(run, pace) : scenarioRun(run, pace)).catch(explainStartup);
  const parts = 'recording' in run && otherParts.length > 0 ? toPartData([run, ...otherParts]) : undefined;
  const code = [run, ...otherParts].find((each) => each.code !== null)?.code ?? null;
  const title = 'recording' in run ? run.scenario.title : run.title;
  const html = renderHtmlFile(title, { ...data, parts }, await bundle(code));
  // `replay` reads such a file too.
  if (data.recording !== null) checkFileSize(Buffer.byteLength(html));
  return html;
}

function toPartData(parts: readonly LoadedRecording[]): readonly PartData[] {
  return parts
    .toSorted((a, b) => (a.recording.lesson?.part ?? 1) - (b.recording.lesson?.part ?? 1))
    .map(({ file, recording }, index, sorted) => ({
      // The parts of an HTML file have no files of their own.
      name: sorted[index - 1]?.recording.lesson?.next?.name ?? lessonName(file),
      recording: recordingText(recording),
    }));
}

/** The browser plays the runs, so this plays none. @throws InputError if it cannot run their code. */
export async function renderExperimentPage(experiment: LoadedExperiment): Promise<string> {
  const { sources } = experiment;
  const [{ title, portable, seed, overrides }] = sources;
  if (sources.some(({ plan }) => listHostedCode(plan.system).length > 0))
    throw new InputError('An HTML file cannot show several runs of ordinary code, which a browser cannot run.');
  const data = runData(portable, { seed: seed ?? null, overrides, experiments: [toExperimentData('', experiment)] });
  return renderHtmlFile(title, data, await bundle(sources.find(({ code }) => code !== null)?.code ?? null));
}

export function toExperimentData(label: string, { factors, sources }: LoadedExperiment): ExperimentData {
  return {
    label,
    factors,
    runs: sources.map((run) => ({ label: run.label, seed: run.seed ?? null, overrides: run.overrides })),
  };
}

function explainStartup(error: unknown): never {
  if (!(error instanceof StartupError)) throw error;
  throw new InputError(`An HTML file would show nothing, because the run cannot start: ${error.message}`);
}

type PageControl = Pace & { readonly signal?: AbortSignal; readonly onProgress?: () => void };

/** An HTML file would take too long to open at a later event. */
const MAX_EVENTS = 1_000_000;

async function scenarioRun(source: Source, pace: Pace): Promise<RunData> {
  const { plan, portable, seed, overrides, path: file, code } = source;
  const recording = source.recordLecture?.();
  if (recording) return recordingRun({ file, recording, plan, scenario: source, code }, pace);
  if (listHostedCode(plan.system).length > 0) return hostedRunData(source, pace);
  const event = (await findOpening(new Player(plan), pace.turn, MAX_EVENTS))?.event ?? null;
  return runData(portable, { seed: seed ?? null, overrides, event });
}

async function recordingRun({ recording, plan, scenario }: LoadedRecording, pace: Pace): Promise<RunData> {
  const { engine, seed, overrides } = recording;
  const event = isLecture(recording) || createLesson(recording, scenario.title).stops.length > 0 ? null : 0;
  const prepared = recording.outputs && { explanations: await explainRecording(plan, recording, pace) };
  const text = recordingText(recording);
  return runData(recording.scenario, { engine, seed, overrides, recording: text, event, ...prepared });
}

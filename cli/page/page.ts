/** `page`: writes a run and the simulator as one HTML file. */

import packageJson from '../../package.json' with { type: 'json' };
import { firstWrong } from '../../session/first-wrong.ts';
import { Player } from '../../session/player.ts';
import { lessonOf } from '../../sim/recording/lesson.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { visible } from '../../sim/visible.ts';
import type { RunData } from '../../web/run-data.ts';
import { type OutputPlace, Outputs } from '../files/outputs.ts';
import { reasonOf } from '../files/reasons.ts';
import { isRecording, loadRecording } from '../files/recording-file.ts';
import { writeTo } from '../files/write.ts';
import { type LoadRequest, loadSource, type Source } from '../load/load.ts';
import { ownModule } from '../load/own-systems.ts';
import { planOfRecording } from '../load/recorded.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { bundle } from './bundle.ts';
import { htmlOf } from './html.ts';

interface PageOptions extends Partial<Pick<LoadRequest, 'seed' | 'set'>> {
  readonly out: string;
  readonly force?: true | undefined;
}

export async function page(file: string, options: PageOptions, shell: Shell): Promise<ExitCode> {
  const outputs = new Outputs({ 'the file itself': file }, options, shell);
  const place = await outputs.settle('--out', options.out, 'page');
  const opened = isRecording(file, shell.env)
    ? await recordedRun(file, options, shell)
    : await scenarioRun(file, options, shell);
  if (place !== null) await write(opened, place, shell);
  return EXIT.ok;
}

/** Writes a page of a scenario that is run by another command. */
export async function writePage(source: Source, place: OutputPlace, shell: Shell): Promise<void> {
  await write(await runOf(source, shell), place, shell);
}

async function write({ title, run }: Opened, place: OutputPlace, shell: Shell): Promise<void> {
  const html = htmlOf(title, run, await bundle(ownModule(shell)));
  try {
    writeTo(place, html);
  } catch (error) {
    throw new InputError(`${place.path}: the page cannot be written: ${reasonOf(error)}`);
  }
  shell.err.write(`${visible(place.path)}: ${(html.length / 1e6).toFixed(1)} MB; open it in a browser\n`);
}

interface Opened {
  readonly title: string;
  readonly run: RunData;
}

async function scenarioRun(file: string, { seed, set = [] }: PageOptions, shell: Shell): Promise<Opened> {
  return runOf(await loadSource({ file, seed, set }, shell), shell);
}

/** A page would need too long to open at a later event. */
const MOST_EVENTS = 1_000_000;

async function runOf({ plan, title, file, text, seed, overrides }: Source, shell: Shell): Promise<Opened> {
  const event = (await firstWrong(new Player(plan), shell.turn, MOST_EVENTS)).any?.event ?? null;
  const scenario = { file, text };
  return {
    title,
    run: {
      engine: packageJson.version,
      scenario,
      seed: seed ?? null,
      overrides,
      recording: null,
      event,
      fingerprint: null,
    },
  };
}

async function recordedRun(file: string, { seed, set }: PageOptions, shell: Shell): Promise<Opened> {
  if (seed !== undefined || set !== undefined) {
    throw new InputError(`${file} is a recording: its seed and its scenario stay as they are`);
  }
  const recording = loadRecording(file, shell.env);
  const { title } = await planOfRecording(recording, file, shell);
  const { engine, scenario, overrides } = recording;
  const isLesson = lessonOf(recording, title).stops.length > 0;
  return {
    title,
    run: {
      engine,
      scenario,
      seed: recording.seed,
      overrides,
      recording: recordingText(recording),
      event: isLesson ? null : 0,
      fingerprint: null,
    },
  };
}

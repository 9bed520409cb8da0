/** Plays recordings: to check every fingerprint, as a lesson, or to write them again. */
import packageJson from '../../package.json' with { type: 'json' };
import { type Lesson, lessonOf } from '../../sim/recording/lesson.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { visible } from '../../sim/visible.ts';
import type { ReplayOptions } from '../commands/running.ts';
import { placeOf } from '../files/outputs.ts';
import { isFolder, readScenario } from '../files/read.ts';
import { loadRecording, replaceRecording } from '../files/recording-file.ts';
import { withDataFiles } from '../load/data-files.ts';
import { loadRecorded, type Recorded } from '../load/recorded.ts';
import { wantsDashboard } from '../run/dashboard.ts';
import { guarded } from '../run/drive.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import { Progress } from '../shell/progress.ts';
import { listening, printJson, printLines, type Shell } from '../shell/shell.ts';
import { typed } from '../shell/user.ts';
import { layoutFor, widthFor } from '../text/layout.ts';
import { exitOfReplay, sameLines, stoppedLine } from './outcome.ts';

export async function replay(file: string, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  if (options.rewrite === true) return rewrite(file, shell);
  if (isFolder(file, shell.env)) {
    const { replayFolder } = await import('./folder.ts');
    return replayFolder(file, shell);
  }
  const recorded = await loadRecorded(file, shell);
  const lesson = options.lesson === true ? lessonIn(recorded, shell) : null;
  if (wantsDashboard(options, shell)) {
    const { replayLive } = await import('./live.ts');
    return replayLive(recorded, lesson, options, shell);
  }
  if (options.record !== undefined) {
    throw new InputError('--record works only with the dashboard: without it, a replay adds nothing to the recording');
  }
  return lesson === null ? check(recorded, options, shell) : teach(recorded, lesson, options, shell);
}

const BATCH = 20_000;

async function check(recorded: Recorded, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  const { file, recording, plan } = recorded;
  const progress = options.quiet === true ? null : new Progress(shell, recording.ended.us);
  const played = guarded({ seed: plan.seed }, file, () => new Replay(recording, plan));
  const signal = await listening(shell, async (goesOn) => {
    while (!played.finished && goesOn()) {
      played.play(BATCH);
      await shell.turn();
      progress?.tick(played.simulation);
    }
    progress?.finish(played.simulation);
  }).finally(() => progress?.clear());
  if (signal !== null && !played.finished) {
    shell.err.write(`${stoppedLine(file, played)}\n`);
    return exitAfter(signal);
  }
  if (options.json === true) printJson(shell, outcome(recorded, played));
  else if (played.divergence === null) printLines(shell, sameLines(recorded, played, options, shell));
  return exitOfReplay(file, played, shell);
}

function outcome({ file, recording }: Recorded, { simulation, divergence }: Replay): unknown {
  return {
    file,
    same: divergence === null,
    events: simulation.events,
    us: simulation.nowUs,
    fingerprint: simulation.fingerprint,
    recordedBy: recording.engine,
    playedBy: packageJson.version,
    divergence,
  };
}

function lessonIn({ file, recording, scenario }: Recorded, { env }: Shell): Lesson {
  const lesson = lessonOf(recording, scenario.title);
  if (lesson.stops.length > 0) return lesson;
  throw new InputError(
    `${file}: the recording has no bookmarks, so it is not a lesson\n  hint: ${typed(env)} replay ${file}`,
  );
}

async function teach({ file, recording, plan }: Recorded, lesson: Lesson, { color }: ReplayOptions, shell: Shell) {
  const { keysOf, playLesson } = await import('./lesson.ts');
  const keys = keysOf(shell);
  const layout = layoutFor(shell, color, Math.min(widthFor(shell.out), 100));
  const page = { ...layout, write: (text: string) => shell.out.write(text) };
  return exitOfReplay(file, await playLesson(lesson, recording, plan, keys, page).finally(keys.close), shell);
}

/** Plays the file as it is now, and replaces it with a new recording of that run. */
async function rewrite(file: string, shell: Shell): Promise<ExitCode> {
  const draft = loadRecording(file, shell.env, { draft: true });
  const { file: name, text: recorded } = draft.scenario;
  const text =
    recorded === '' ? withDataFiles(readScenario(name, shell.env, []), name, draft.overrides, shell.env) : recorded;
  const given: Recording = { ...draft, scenario: { ...draft.scenario, text } };
  const { plan } = await loadRecorded(file, shell, given);
  const { recordAgain } = await import('../../sim/recording/recorder.ts');
  const updated = guarded({ seed: plan.seed }, file, () => {
    const before = new Replay(given, plan);
    while (!before.finished) before.play();
    const agreed = before.divergence === null ? given.ended.event : before.divergence.agreed;
    return recordAgain(given, plan, packageJson.version, agreed);
  });
  replaceRecording(placeOf(file, shell.env), updated);
  const { fingerprint } = updated.ended;
  shell.out.write(`${visible(file)}: ${rewritten(given.ended.fingerprint, fingerprint)}, fingerprint ${fingerprint}\n`);
  return EXIT.ok;
}

/** A draft that a person wrote has no fingerprint. */
function rewritten(before: string, now: string): string {
  if (/^0+$/.test(before)) return 'complete now';
  return before === now ? 'written again, the same run as before' : 'written again, the run has changed';
}

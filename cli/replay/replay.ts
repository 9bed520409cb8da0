/** Plays recordings: to check every fingerprint, as a lesson, or to write them again. */
import packageJson from '../../package.json' with { type: 'json' };
import type { Plan } from '../../sim/index.ts';
import { type Lesson, lessonOf } from '../../sim/recording/lesson.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { visible } from '../../sim/visible.ts';
import { placeOf } from '../files/outputs.ts';
import { isFolder, readScenario } from '../files/read.ts';
import { loadRecording, replaceRecording } from '../files/recording-file.ts';
import { withDataFiles } from '../load/data-files.ts';
import { planOfRecording } from '../load/recorded.ts';
import { guarded } from '../run/drive.ts';
import { wantsDashboard } from '../run/live.ts';
import { paletteFor } from '../shell/colour.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import { Progress } from '../shell/progress.ts';
import type { EndSignal, Shell } from '../shell/shell.ts';
import { typed } from '../shell/typed.ts';
import { type ReplayOptions, reportDivergence, sameText } from './outcome.ts';

export async function replay(file: string, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  if (options.rewrite === true) return rewrite(file, shell);
  if (isFolder(file, shell.env)) {
    const { replayFolder } = await import('./folder.ts');
    return replayFolder(file, shell);
  }
  const recording = loadRecording(file, shell.env);
  const loaded = await planOfRecording(recording, file, shell);
  const { plan, title } = loaded;
  const lesson = options.lesson === true ? lessonIn(file, recording, title, shell) : null;
  if (wantsDashboard(options, shell)) {
    const { replayLive } = await import('./live.ts');
    return replayLive({ file, recording, lesson }, loaded, options, shell);
  }
  if (options.record !== undefined) {
    throw new InputError('--record works only with the dashboard: without it, a replay adds nothing to the recording');
  }
  if (lesson !== null) return teach(file, recording, plan, lesson, options, shell);
  const { played, signal } = await play(recording, plan, file, options, shell);
  if (signal !== null) {
    shell.err.write(`${visible(file)}: stopped at event ${played.simulation.events}; the same run so far\n`);
    return exitAfter(signal);
  }
  if (options.json === true) shell.out.write(`${JSON.stringify(outcome(file, recording, played), null, 2)}\n`);
  else if (played.divergence === null) shell.out.write(`${sameText(recording, title, played, options, shell)}\n`);
  if (played.divergence === null) return EXIT.ok;
  reportDivergence(file, played, shell);
  return EXIT.diverged;
}

const BATCH = 20_000;

async function play(
  recording: Recording,
  plan: Plan,
  file: string,
  { quiet }: ReplayOptions,
  shell: Shell,
): Promise<{ played: Replay; signal: EndSignal | null }> {
  let signal: EndSignal | null = null;
  const stopListening = shell.onSignal((received) => {
    signal = received;
  });
  const progress = quiet === true ? null : new Progress(shell, recording.ended.us);
  try {
    const played = guarded({ seed: plan.seed }, file, () => new Replay(recording, plan));
    while (!played.finished && signal === null) {
      played.play(BATCH);
      await shell.turn();
      progress?.tick(played.simulation);
    }
    progress?.finish(played.simulation);
    return { played, signal: played.finished ? null : signal };
  } finally {
    stopListening();
    progress?.clear();
  }
}

function outcome(file: string, recording: Recording, { simulation, divergence }: Replay): unknown {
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

function lessonIn(file: string, recording: Recording, title: string, { env }: Shell): Lesson {
  const lesson = lessonOf(recording, title);
  if (lesson.stops.length > 0) return lesson;
  throw new InputError(
    `${file}: the recording has no bookmarks, so it is not a lesson\n  hint: ${typed(env)} replay ${file}`,
  );
}

async function teach(
  file: string,
  recording: Recording,
  plan: Plan,
  lesson: Lesson,
  options: ReplayOptions,
  shell: Shell,
): Promise<ExitCode> {
  const { keysOf, playLesson } = await import('./lesson.ts');
  const keys = keysOf(shell);
  const page = {
    write: (text: string) => shell.out.write(text),
    palette: paletteFor(shell.out, options.color, shell.env),
    width: shell.out.isTerminal ? Math.max(60, Math.min(shell.out.columns, 100)) : 80,
  };
  try {
    const played = await playLesson(lesson, recording, plan, keys, page);
    if (played.divergence === null) return EXIT.ok;
    reportDivergence(file, played, shell);
    return EXIT.diverged;
  } finally {
    keys.close();
  }
}

/** Plays the file as it is now, and replaces it with a new recording of that run. */
async function rewrite(file: string, shell: Shell): Promise<ExitCode> {
  const draft = loadRecording(file, shell.env, { draft: true });
  const { file: name, text: recorded } = draft.scenario;
  const text =
    recorded === '' ? withDataFiles(readScenario(name, shell.env, []), name, draft.overrides, shell.env) : recorded;
  const given: Recording = { ...draft, scenario: { ...draft.scenario, text } };
  const { plan } = await planOfRecording(given, file, shell);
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

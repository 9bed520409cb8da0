/** Shows a recording or lesson in the dashboard, and prints the result at the end. */

import type { RecordingFiles } from '../../session/recording/recording-session.ts';
import { SetupError } from '../../sim/index.ts';
import { visible } from '../../sim/visible.ts';
import { incompleteLines } from '../files/incomplete.ts';
import { Outputs } from '../files/outputs.ts';
import { readText } from '../files/read.ts';
import type { planOfRecording } from '../load/recorded.ts';
import { dashboardFiles, reportRecorded } from '../run/dashboard-files.ts';
import { isColoured } from '../shell/colour.ts';
import { InputError, refusal } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { type ReplayOptions, reportDivergence, sameText } from './outcome.ts';

export async function replayLive(
  replayed: NonNullable<RecordingFiles['replay']>,
  { plan, title, scenario }: Awaited<ReturnType<typeof planOfRecording>>,
  options: ReplayOptions,
  shell: Shell,
): Promise<ExitCode> {
  const { dashboard, DashboardError } = await import('../../tui/index.ts');
  const { file, recording } = replayed;
  const { speed, paused, at, view, large } = options;
  const script =
    options.keys === undefined ? undefined : { file: options.keys, text: readText(options.keys, shell.env) };
  const { stdin, stdout } = shell.terminal ?? process;
  const { seed, overrides } = recording;
  const outputs = new Outputs(
    { 'the recording that is played': file, 'the scenario itself': scenario.file, 'the script': options.keys },
    options,
    shell,
  );
  await outputs.settle('--record', options.record, 'recording');
  const files = dashboardFiles(
    { scenario: recording.scenario, seed, overrides },
    options.record,
    replayed,
    outputs,
    shell,
  );
  try {
    const result = await dashboard({
      plan,
      scenario,
      edits: { overrides, seed: seed ?? undefined },
      flags: { speed, paused, at, view, large, script },
      recordings: files.recordings,
      save: files.save,
      terminal: { stdin, stdout, env: shell.env },
      colour: isColoured(shell.out, options.color, shell.env),
    });
    const { replay, ending } = result;
    if (replay === null) throw new RangeError('the dashboard has played no recording');
    const isSame = replay.divergence === null;
    if (!isSame) reportDivergence(file, replay, shell);
    else if (replay.finished) shell.out.write(`${sameText(recording, title, replay, options, shell)}\n`);
    else shell.out.write(`${visible(file)}: stopped at event ${replay.simulation.events}; the same run so far\n`);
    reportRecorded(result, shell);
    const incomplete = files.incomplete();
    for (const each of incomplete) shell.out.write(`${incompleteLines(each).join('\n')}\n`);
    if (!isSame) return EXIT.diverged;
    if (incomplete.length > 0) return EXIT.wrongInput;
    if (ending === 'quit') return EXIT.ok;
    return exitAfter(ending);
  } catch (error) {
    if (error instanceof DashboardError) throw new InputError(error.message);
    if (error instanceof SetupError) throw refusal(error, recording.scenario.file);
    throw error;
  }
}

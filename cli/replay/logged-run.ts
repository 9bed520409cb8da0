/** The report of a run that followed the log of a live network. */

import { commandName } from '../../loader/process/user.ts';
import type { LoadedRecording } from '../../loader/recording.ts';
import type { Simulation } from '../../sim/index.ts';
import { formatCommand, setOptions } from '../../sim/report/code.ts';
import { type Report, type RunMetadata, reportOf } from '../../sim/report/report.ts';
import { durationText } from '../../sim/scenario/language/quantities.ts';
import type { ReplayOptions } from '../commands/running.ts';
import { print } from '../run/print.ts';
import type { Shell } from '../shell/shell.ts';

/**
 * The commands of a usual report would simulate the scenario, which is another run.
 * @param recording the file with the log; null if there is none.
 */
export function liveReport(simulation: Simulation, about: RunMetadata, recording: string | null): Report {
  const report = reportOf(simulation, about);
  const withCommand = <T extends { readonly timeUs: number }>(found: T) => ({
    ...found,
    command:
      recording === null
        ? formatCommand(about, 'live', about.file, ...setOptions(about.overrides), '--record', 'incident.recording')
        : formatCommand(about, 'replay', recording, '--at', durationText(found.timeUs)),
  });
  const { breakdown, violations } = report;
  return {
    ...report,
    why: null,
    breakdown: breakdown && withCommand(breakdown),
    violations: violations.map(withCommand),
  };
}

/** For `replay`: no scenario could give the verdicts of this run again. */
export async function printLoggedRun(
  { file, recording, scenario, code }: LoadedRecording,
  simulation: Simulation,
  { color }: ReplayOptions,
  shell: Shell,
): Promise<void> {
  // The last check of the properties is no event, so the replay has not made it.
  simulation.runUntil(recording.ended.us);
  const about = { ...scenario, title: scenario.shows, overrides: recording.overrides, program: commandName(shell.env) };
  shell.out.write('\n');
  await print(liveReport(simulation, { ...about, code }, file), [], { color, tui: false }, shell);
}

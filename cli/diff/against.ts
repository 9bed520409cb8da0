/** `diff --against`: runs a scenario with an earlier version and with this one, and compares them. */

import { loadSource, type Source } from '../../loader/load.ts';
import { InputError, tryOrExplain } from '../../loader/process/errors.ts';
import { withRunErrors } from '../../loader/process/run-errors.ts';
import { isRecording } from '../../loader/read-recording.ts';
import { indices } from '../../sim/base/collections.ts';
import { formatDuration, Simulation } from '../../sim/index.ts';
import { type RunMetadata, reportOf } from '../../sim/report/report.ts';
import { findDifferences } from '../../sim/tools/compare/differences.ts';
import { compareEffects } from '../../sim/tools/compare/effects.ts';
import type { Side } from '../../sim/tools/compare/lockstep.ts';
import { type MakeRun, StateComparison } from '../../sim/tools/compare/states.ts';
import type { DiffOptions } from '../commands/comparing.ts';
import { playAll } from '../run/drive.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import { printJson, printLines, type Shell } from '../shell/shell.ts';
import { StatusLine } from '../shell/status-line.ts';
import { loadRevision, type Revision } from './revision.ts';
import {
  describeStateDifference,
  describeStepDifference,
  summarizeReport,
  type VersionDifference,
  versionDifferenceLines,
} from './version-difference.ts';

export async function diffAgainst(
  file: string,
  revision: string,
  options: DiffOptions,
  shell: Shell,
  repository?: string,
): Promise<ExitCode> {
  if (isRecording(file, shell.env)) throw new InputError(`--against works with scenarios; ${file} is a recording`);
  const source = await loadSource(file, options, shell);
  const { limitUs } = source;
  const earlier = await loadRevision(revision, repository);
  const makeEarlier = earlierRun(source, revision, earlier);
  const makeRun: MakeRun = (observer) =>
    withRunErrors(source.plan, file, () => new Simulation(source.plan, observer && { observer }));

  const comparison = new StateComparison(makeEarlier, makeRun, limitUs);
  const steps = compareEffects(makeEarlier, makeRun, limitUs);
  const [before, now] = [steps.left.simulation, steps.right.simulation];
  const status = new StatusLine(shell);
  const part = (what: string, run: Simulation, goOn: () => boolean) => () => {
    status.show(() => `${what}: ${formatDuration(run.nowUs)} of ${formatDuration(limitUs)}`);
    return goOn();
  };
  const toEnd = (name: string, side: Side) =>
    part(`results of ${name}`, side.simulation, () => indices(BATCH).every(() => side.step(limitUs)));
  const toFirstDifference = part('comparing states', comparison.left.simulation, () => comparison.play(BATCH));
  let step: VersionDifference['step'] = null;
  const toFirstStep = part('comparing effects', now, () => {
    steps.play(BATCH);
    step = describeStepDifference(steps);
    return !steps.finished;
  });
  const parts = [toFirstDifference, toFirstStep, toEnd(revision, steps.left), toEnd('now', steps.right)];
  const signal = await playAll(parts, shell).finally(() => status.leave());
  if (signal !== null) return exitAfter(signal);

  const about: RunMetadata = { ...source, title: source.shows };
  const outcomes = findDifferences(
    summarizeReport(earlier.reportOf(before, about)),
    summarizeReport(reportOf(now, about)),
  );
  const result: VersionDifference = {
    against: revision,
    ...describeStateDifference(comparison),
    step,
    outcomes,
    events: now.events,
    ...(limitUs < source.plan.durationUs && { untilUs: limitUs }),
  };
  if (options.json === true) printJson(shell, result);
  else printLines(shell, versionDifferenceLines(result, options.color, shell));
  return result.state === null && step === null && outcomes.length === 0 ? EXIT.ok : EXIT.expectationFailed;
}

/** @throws InputError if that version cannot run the scenario. */
function earlierRun(
  { file, text, overrides, seed }: Source,
  revision: string,
  { systems, loadScenario, formatProblems, Simulation }: Revision,
): MakeRun {
  const loaded = loadScenario(text, { file, systems, overrides, ...(seed === undefined ? {} : { seed }) });
  if (!loaded.ok)
    throw new InputError(`${revision} cannot run this scenario:\n${formatProblems(loaded.problems, text)}`);
  return (observer) =>
    tryOrExplain(`${revision} cannot run this scenario`, () => new Simulation(loaded.plan, observer && { observer }));
}

const BATCH = 1_000;

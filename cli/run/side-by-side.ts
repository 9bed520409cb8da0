/** `run --vary` with several runs: in the dashboard, as a table, or as JSON. */

import { requireExtension } from '../../loader/context.ts';
import type { LoadedExperiment } from '../../loader/experiment.ts';
import { InputError } from '../../loader/process/errors.ts';
import { withRunErrors } from '../../loader/process/run-errors.ts';
import { type Attempt, Runs } from '../../player/side-by-side/runs.ts';
import { sumOf } from '../../sim/base/collections.ts';
import { reportOf } from '../../sim/report/report.ts';
import type { RunOptions } from '../commands/running.ts';
import { wantsDashboard } from '../dashboard/open.ts';
import { Outputs } from '../files/outputs.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../shell/exit-code.ts';
import { Progress } from '../shell/progress.ts';
import type { Shell } from '../shell/shell.ts';
import { isColoured } from '../shell/terminal.ts';
import { playAll } from './drive.ts';
import { printComparison } from './side-by-side-table.ts';

/** Each of these writes or shows what only a single run has. */
const OF_ONE_RUN = [
  'trace',
  'record',
  'junit',
  'histogram',
  'requests',
  'gauges',
  'log',
  'results',
  'who',
  'details',
  'definitions',
  'keys',
  'cast',
] as const;
const BATCH_MS = 30;

export async function runSideBySide(loaded: LoadedExperiment, options: RunOptions, shell: Shell): Promise<ExitCode> {
  const { sources, factors } = loaded;
  const refused = OF_ONE_RUN.find((name) => options[name] !== undefined);
  if (refused !== undefined) {
    const chosen = factors.map((name) => `--vary ${name}=${sources[0].levels[name]}`).join(' ');
    throw new InputError(`--${refused} works with one run only\n  hint: choose one, as with ${chosen}`);
  }
  const page = await new Outputs(options, shell).reserve('--page', options.page, 'page');
  const experiment = { title: sources[0].title, factors, runs: sources.map(toRun) };
  const attempt: Attempt = (index, work) =>
    withRunErrors({ seed: sources[index].plan.seed }, sources[index].file, work);
  const isShown = wantsDashboard(options, shell);
  const { runs, ending } = isShown
    ? await show(experiment, attempt, options, shell)
    : await simulate(new Runs(experiment, attempt), options, shell);
  runs.align();
  const cutShort = ending === 'quit' ? 'stopped' : 'interrupted';
  const reports = runs.tracks.map(({ simulation }, index) =>
    attempt(index, () => reportOf(simulation, { ...sources[index], title: sources[index].shows, cutShort })),
  );
  await printComparison({ ...loaded, runs, reports }, options, shell);
  if (page !== null)
    await (await requireExtension(shell.extensions.web, 'web').loadPageWriter()).writeExperimentPage(
      loaded,
      page,
      shell,
    );
  if (ending !== 'quit') return exitAfter(ending);
  // A user breaks the runs on purpose, so their results are no failure of the command.
  if (runs.injections.length > 0) return EXIT.ok;
  const wasQuit = runs.timeOf(runs.ready) < runs.endUs;
  return reports.map(({ result }) => exitFor(result, wasQuit)).find((code) => code !== EXIT.ok) ?? EXIT.ok;
}

function toRun({
  label,
  plan,
  limitUs,
  overrides,
  seed,
  title,
  shows,
  head,
  portable,
}: LoadedExperiment['sources'][number]) {
  return {
    label,
    plan,
    limitUs,
    edits: { overrides, seed },
    scenario: { title: `${label}: ${title}`, shows, head, ...portable },
  };
}

type OpenableExperiment = Parameters<typeof import('../../tui/side-by-side/index.tsx').showSideBySide>[0]['experiment'];

async function show(experiment: OpenableExperiment, attempt: Attempt, options: RunOptions, shell: Shell) {
  const { DashboardError } = await import('../../tui/index.ts');
  const { showSideBySide } = await import('../../tui/side-by-side/index.tsx');
  const { stdin, stdout } = shell.terminal ?? process;
  const colour = isColoured(shell.out, options.color, shell.env);
  return showSideBySide({
    experiment,
    attempt,
    flags: options,
    terminal: { stdin, stdout, env: shell.env },
    colour,
  }).catch((error: unknown) => {
    throw error instanceof DashboardError ? new InputError(error.message) : error;
  });
}

async function simulate(runs: Runs, options: RunOptions, shell: Shell) {
  const progress = options.quiet === true ? null : new Progress(shell, runs.endUs);
  const playBatch = () => {
    const endMs = shell.nowMs() + BATCH_MS;
    const isOver = runs.advance(runs.stepAt(runs.endUs), () => shell.nowMs() >= endMs);
    progress?.tick({
      nowUs: runs.timeOf(Math.max(0, runs.ready)),
      events: sumOf(runs.tracks, ({ simulation }) => simulation.events),
    });
    return !isOver;
  };
  const signal = await playAll([playBatch], shell).finally(() => progress?.clear());
  return { runs, ending: signal ?? ('quit' as const) };
}

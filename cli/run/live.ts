/** Shows a run in the dashboard. When the user quits, prints the report of the run so far. */
import { SetupError } from '../../sim/index.ts';
import type { DashboardFlags } from '../../tui/index.ts';
import type { Incomplete } from '../files/incomplete.ts';
import { LineFile } from '../files/line-file.ts';
import { Outputs } from '../files/outputs.ts';
import { readText } from '../files/read.ts';
import type { Source } from '../load/load.ts';
import { isColoured } from '../shell/colour.ts';
import { InputError, refusal } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitFor } from '../shell/exit-code.ts';
import { screenOf } from '../shell/screen.ts';
import type { Shell } from '../shell/shell.ts';
import type { AnswerOptions } from './answers.ts';
import { dashboardFiles, reportRecorded } from './dashboard-files.ts';
import { headless, print } from './headless.ts';

export interface LiveOptions extends Omit<DashboardFlags, 'script'>, AnswerOptions {
  /** A file of keys. */
  readonly keys?: string | undefined;
  readonly tui: boolean;
  readonly log?: string | true | undefined;
  readonly trace?: string | undefined;
  readonly record?: string | undefined;
  readonly cast?: string | undefined;
  readonly page?: string | undefined;
  readonly histogram?: string | undefined;
  readonly requests?: string | undefined;
  readonly gauges?: string | undefined;
  readonly force?: true | undefined;
  readonly json?: true | undefined;
  readonly quiet?: true | undefined;
  readonly details?: true | undefined;
  readonly definitions?: true | undefined;
  readonly color: boolean;
}

/** Options that need a run without the dashboard. */
const HEADLESS = [
  'log',
  'trace',
  'page',
  'histogram',
  'requests',
  'gauges',
  'json',
  'quiet',
  'answers',
  'who',
] as const;

/** The given options that turn the dashboard off: `--trace`. */
export function withoutDashboard(options: LiveOptions): readonly string[] {
  const given = HEADLESS.filter((name) => options[name] !== undefined).map((name) => `--${name}`);
  return options.tui ? given : [...given, '--no-tui'];
}

/** Whether to show the dashboard: on a terminal, or to record it. */
export function wantsDashboard(options: LiveOptions, shell: Shell): boolean {
  return withoutDashboard(options).length === 0 && (screenOf(shell) !== null || options.cast !== undefined);
}

export async function live(source: Source, options: LiveOptions, shell: Shell): Promise<ExitCode> {
  const { dashboard, BrokenStart, DashboardError } = await import('../../tui/index.ts');
  const { plan, title, shows, head, file, text, overrides, seed, limitUs } = source;
  const { speed, paused, at, view, large, light } = options;
  const script =
    options.keys === undefined ? undefined : { file: options.keys, text: readText(options.keys, shell.env) };
  const { stdin, stdout } = shell.terminal ?? process;
  const outputs = new Outputs({ 'the scenario itself': file, 'the script': options.keys }, options, shell);
  await outputs.settle('--record', options.record, 'recording');
  const castPlace = await outputs.settle('--cast', options.cast, 'cast');
  const cast = castPlace && new LineFile('--cast', castPlace);
  const files = dashboardFiles(
    { scenario: { file, text }, seed: plan.seed, overrides },
    options.record,
    null,
    outputs,
    shell,
  );
  try {
    const result = await dashboard({
      plan,
      limitUs,
      scenario: { title, shows, head, file, text },
      edits: { overrides, seed },
      flags: { speed, paused, at, view, large, light, script },
      recordings: files.recordings,
      save: files.save,
      cast: cast === null ? undefined : (line) => cast.writeLine(line),
      terminal: { stdin, stdout, env: shell.env },
      colour: isColoured(shell.out, options.color, shell.env),
    }).finally(() => cast?.close());
    const { simulation, ending } = result;
    const { reportOf } = await import('../../sim/report/report.ts');
    const report = reportOf(simulation, {
      ...source,
      title: shows,
      cutShort: ending === 'quit' ? 'stopped' : 'interrupted',
    });
    const incomplete = [...files.incomplete(), cast?.incomplete(reachedInCast)].filter((each) => each != null);
    await print(report, incomplete, options, shell);
    reportRecorded(result, shell);
    if (incomplete.length > 0) return EXIT.wrongInput;
    if (ending === 'SIGINT') return EXIT.interrupted;
    if (ending !== 'quit') return EXIT.terminated;
    return exitFor(report.result, simulation.nowUs < limitUs);
  } catch (error) {
    if (error instanceof DashboardError) throw new InputError(error.message);
    if (error instanceof SetupError) throw refusal(error, file);
    if (error instanceof BrokenStart) return headless(source, options, shell);
    throw error;
  }
}

function reachedInCast(lastLine: string): Incomplete['reached'] {
  const line = JSON.parse(lastLine) as object | readonly [seconds: number, ...unknown[]];
  return Array.isArray(line) ? { seconds: line[0] } : null;
}

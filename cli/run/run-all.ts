/** `run` with several scenarios: one after the other, with a line for each and a total. */
import { Simulation } from '../../sim/index.ts';
import { counted } from '../../sim/report/format.ts';
import { reportOf } from '../../sim/report/report.ts';
import { visible, visibleIn, visibleText } from '../../sim/visible.ts';
import { Outputs } from '../files/outputs.ts';
import { reasonNotWritten } from '../files/reasons.ts';
import { writeTo } from '../files/write.ts';
import { type LoadRequest, loadSource } from '../load/load.ts';
import { paletteFor } from '../shell/colour.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../shell/exit-code.ts';
import { Progress } from '../shell/progress.ts';
import type { EndSignal, Shell } from '../shell/shell.ts';
import type { Page } from '../text/page.ts';
import { countLine, failureLines } from '../text/report.ts';
import { breakdownLines } from '../text/violations.ts';
import { drive, guarded } from './drive.ts';
import { jsonOf } from './headless.ts';
import { junitText, type Ran } from './junit.ts';

export interface RunAllOptions extends Omit<LoadRequest, 'file'> {
  readonly junit?: string | undefined;
  readonly force?: true | undefined;
  readonly json?: true | undefined;
  readonly quiet?: true | undefined;
  readonly color: boolean;
}

export async function runAll(files: readonly string[], options: RunAllOptions, shell: Shell): Promise<ExitCode> {
  const inputs = Object.fromEntries(files.map((file) => [`the scenario ${file}`, file]));
  const junit = await new Outputs(inputs, options, shell).settle('--junit', options.junit, 'test report');
  const palette = paletteFor(shell.out, options.color, shell.env);
  const page: Page = {
    palette,
    width: shell.out.isTerminal ? shell.out.columns : 100,
    details: false,
    definitions: false,
  };
  const all: Ran[] = [];
  // A short scenario may end before it notices the signal; the next ones must not run.
  const heard: EndSignal[] = [];
  const stopListening = shell.onSignal((signal) => heard.push(signal));
  for (const file of files) {
    const ran = heard.length === 0 ? await run(file, options, shell) : { file, problem: `${file}: not run` };
    all.push(ran);
    if (options.json !== true && heard.length === 0) shell.out.write(`${linesOf(ran, page).join('\n')}\n`);
  }
  stopListening();
  const results = all.map((ran) => ('problem' in ran ? ran : jsonOf(ran.report)));
  if (options.json === true) shell.out.write(`${JSON.stringify(results, null, 2)}\n`);
  else if (all.length > 1 && heard.length === 0) shell.out.write(`${totalOf(all)}\n`);
  if (junit !== null) {
    try {
      writeTo(junit, junitText(all));
    } catch (error) {
      throw new InputError(`--junit: ${junit.path} cannot be written: ${reasonNotWritten(error)}`);
    }
  }
  return heard.length === 0 ? worst(all) : exitAfter(heard[0]);
}

async function run(file: string, options: RunAllOptions, shell: Shell): Promise<Ran> {
  const startedMs = shell.nowMs();
  try {
    const source = await loadSource({ ...options, file }, shell);
    const { plan, limitUs } = source;
    const progress = options.quiet === true ? null : new Progress(shell, limitUs);
    const simulation = guarded({ seed: plan.seed }, file, () => new Simulation(plan));
    const onTick = () => progress?.tick(simulation);
    const signal = await drive(simulation, { limitUs, onTick, file }, shell).finally(() => progress?.clear());
    if (signal !== null) return { file, problem: `${file}: interrupted` };
    const report = guarded(simulation, file, () => reportOf(simulation, { ...source, title: source.shows }));
    return { file, seconds: (shell.nowMs() - startedMs) / 1000, report };
  } catch (error) {
    // The others still run.
    if (error instanceof InputError) return { file, problem: error.message };
    throw error;
  }
}

function linesOf(ran: Ran, page: Page): readonly string[] {
  if ('problem' in ran) return [page.palette.bad(visibleText(ran.problem))];
  const report = visibleIn(ran.report);
  const { good, bad } = page.palette;
  const paint = report.result === 'passed' ? good : bad;
  const result = report.breakdown === null ? countLine(report) : 'The system broke a rule.';
  return [`${visible(ran.file)}: ${paint(result)}`, ...breakdownLines(report, page), ...failureLines(report, page)];
}

/** `4 scenarios: 2 passed, 1 failed, 1 cannot run.` */
function totalOf(all: readonly Ran[]): string {
  const results = all.map((ran) => ('problem' in ran ? 'cannot run' : ran.report.result));
  const counts = ['passed', 'failed', 'undecided', 'cannot run'].flatMap((result) => {
    const count = results.filter((each) => each === result).length;
    return count === 0 ? [] : [`${count} ${result}`];
  });
  return `${counted(all.length, 'scenario')}: ${counts.join(', ')}.`;
}

function worst(all: readonly Ran[]): ExitCode {
  const codes = all.map((ran) => ('problem' in ran ? EXIT.wrongInput : exitFor(ran.report.result)));
  return Math.max(...codes) as ExitCode;
}

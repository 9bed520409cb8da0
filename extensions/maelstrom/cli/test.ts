/** `maelstrom test`: runs a workload against a program, seed after seed, up to the first failure. */

import { parseInteger } from '../../../cli/commands/options.ts';
import { warnOfUnwritableFolder } from '../../../cli/files/outputs.ts';
import { minimumLines, minimumToJson } from '../../../cli/findings/minimize.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../../../cli/shell/exit-code.ts';
import { type EndSignal, printLines, printResult, type Shell, withAbortSignal } from '../../../cli/shell/shell.ts';
import { bar, StatusLine } from '../../../cli/shell/status-line.ts';
import { hangingIndent, layoutFor } from '../../../cli/text/layout.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import type { Code } from '../../../sim/report/code.ts';
import type { RawMap } from '../../../sim/scenario/syntax/raw.ts';
import type { SeedResult } from '../../../sim/tools/hunt/counterexamples.ts';
import { search } from '../../../sim/tools/hunt/search.ts';
import { planFromRaw } from '../../../sim/tools/runs/run.ts';
import type { Program } from '../../hosted/program.ts';
import { createRealTimeProgram } from '../../hosted/real-time/index.ts';
import { detectLanguage, loadProgram } from '../load-program.ts';
import { buildScenario, type TestOptions } from '../scenario.ts';
import { maelstromSystems } from '../systems.ts';
import type { MaelstromOptions } from './command.ts';
import { withCommand } from './executable.ts';
import { commandLines, isWorthShrinking, saveScenario, shrinkFailure } from './failure.ts';
import { withMessageLog } from './message-log.ts';
import { countSeeds, listOptionWarnings, parseTestOptions } from './options.ts';
import { goSourceLines, recordingLines, runInRealTime, saveRecording } from './real-time.ts';
import { describeTest, failureLines, limitLines, resultLines, verdictLine } from './report.ts';
import { type CheckedRun, runSeed, type SeedOptions, type SeedRun, toSeedResult } from './run-seed.ts';

/** @param given the options as the user gave them. */
export async function maelstromTest(
  options: MaelstromOptions,
  given: readonly string[],
  shell: Shell,
): Promise<ExitCode> {
  const test = parseTestOptions(options);
  parseInteger('--shrink-events', options.shrinkEvents, 1);
  const shrinks = parseInteger('--shrink-seconds', options.shrinkSeconds, 0) > 0;
  const bin = shell.givenCode?.();
  if (bin?.kind !== 'program') throw new InputError('--bin: name the program to test, such as --bin ./node.py');
  warnOfUnwritableFolder('--out', options.out, shell);
  const runs = await runProgram(bin, test, options, shell);
  if (typeof runs === 'string') return exitAfter(runs);
  const { run, seeds, recording } = runs;
  const warnings = [...listOptionWarnings(options, test), ...runs.warnings];
  const isRealTime = recording !== undefined;
  const layout = layoutFor(shell, options.color);
  const print = (lines: readonly string[]) => options.json ?? printLines(shell, lines);
  print([layout.palette.heading(`${escapeLine(bin.name)}: ${describeTest(test, isRealTime)}`), '']);
  for (const warning of warnings)
    print([...hangingIndent('! ', escapeLine(warning), 0, layout.width).map(layout.palette.warning), '']);
  if (run.limit !== undefined) print([...limitLines(run.limit, run.seed, layout), '']);
  else if (run.failure === null) print([...resultLines(run, layout), '', verdictLine(run, seeds, isRealTime, layout)]);
  else print([...failureLines(run.failure, run.seed, layout), '']);

  const scenario = buildScenario(test, run.seed);
  const isValid = run.result === 'passed';
  let isUnsaved = false;
  /** A file that cannot be written does not take the result with it. */
  const save = async (write: () => string | null | Promise<string>) => {
    try {
      return await write();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      shell.err.write(`${escapeLine(error.message)}\n`);
      isUnsaved = true;
      return null;
    }
  };
  const file =
    isValid || isRealTime ? null : await save(() => saveScenario(scenario, run, test.workload, options.out, shell));
  const shrunk =
    file !== null && shrinks && isWorthShrinking(run) ? await shrinkFailure(scenario, file, options, shell) : null;
  if (shrunk !== null) print(minimumLines(shrunk, layout));
  if (file !== null) print(commandLines(file, shrunk?.out ?? null, shell, layout));
  const recorded = isRealTime ? await save(() => saveRecording(recording, test.workload, options.out, shell)) : null;
  if (isRealTime && !isUnsaved)
    print([...recordingLines(recorded, !isValid, shell, layout), ...goSourceLines(bin, given, shell, layout)]);
  if (options.json)
    printResult(shell, {
      valid: isValid,
      workload: test.workload,
      seeds,
      ...run,
      ...(run.limit !== undefined && { result: 'limit' }),
      ...(warnings.length > 0 && { warnings }),
      file,
      shrunk: shrunk && minimumToJson(shrunk),
      ...(isRealTime && { repeatable: false, recording: recorded }),
    });
  if (run.limit !== undefined || isUnsaved) return EXIT.wrongInput;
  return shrunk?.signal ? exitAfter(shrunk.signal) : exitFor(run.result);
}

/** The last run, and how many there were. */
interface Runs {
  readonly run: SeedRun;
  readonly seeds: number;
  readonly warnings: readonly string[];
  /** Only of real processes. */
  readonly recording?: Recording | undefined;
}

/** Runs the scenario of one seed. The run is null if it was given up. */
type Runner = (scenario: RawMap, options: SeedOptions) => Promise<Pick<Runs, 'recording'> & { run: CheckedRun | null }>;

/** In virtual time if a runtime can make the program deterministic, and otherwise in real time. */
async function runProgram(
  bin: Code,
  test: TestOptions,
  options: MaelstromOptions,
  shell: Shell,
): Promise<Runs | EndSignal> {
  const plan = (scenario: RawMap, program: Program) => {
    const systems = maelstromSystems(withMessageLog(program, options, shell));
    return planFromRaw(scenario, new Map(systems.map((system) => [system.name, system])));
  };
  if (options.realTime || (await detectLanguage(bin)) === null)
    return withCommand(bin, shell, (command) =>
      runSeeds(test, options, shell, (scenario, seedOptions) =>
        runInRealTime(plan(scenario, createRealTimeProgram(bin.name, command)), scenario, seedOptions, shell),
      ),
    );
  const program = await showLoading(options, shell, () => loadProgram(bin));
  return runSeeds(test, options, shell, async (scenario, seedOptions) => ({
    run: await runSeed(plan(scenario, program), seedOptions, shell),
  }));
}

async function runSeeds(
  test: TestOptions,
  options: MaelstromOptions,
  shell: Shell,
  runner: Runner,
): Promise<Runs | EndSignal> {
  const from = parseInteger('--seed', options.seed, 0);
  const count = countSeeds(options);
  const logsStderr = options.logStderr === true;
  const status = options.quiet || logsStderr || options.logNetSend || options.logNetRecv ? null : new StatusLine(shell);
  let last = null as CheckedRun | null;
  let recording: Recording | undefined;
  const stalls: string[] = [];
  const run = async (seed: number, signal: AbortSignal) => {
    const goesOn = (share: number) => {
      status?.show(() => `${bar((seed - from + share) / count)} seed ${seed}`);
      return !signal.aborted;
    };
    ({ run: last, recording } = await runner(buildScenario(test, String(seed)), { logsStderr, goesOn }));
    if (last?.lastFailures !== undefined && stalls.length === 0)
      stalls.push(
        `With seed ${seed}, the program stopped serving: its last ${counted(last.lastFailures, 'request')} failed.`,
      );
    return last && toSeedResult(last);
  };
  const stopsAfter = ({ failures, undecided = [] }: SeedResult) => failures.length + undecided.length > 0;
  const [{ result, tally }, signal] = await withAbortSignal(shell, (signal) =>
    search({ from, count, run: (seed) => run(seed, signal), stopsAfter, signal }),
  ).finally(() => status?.leave());
  const warnings = [...tally.warnings, ...stalls];
  if (signal === null) return { run: { ...(last as CheckedRun), result }, seeds: tally.seeds, warnings, recording };
  shell.err.write(`Interrupted; ${counted(tally.seeds, 'seed')} had passed.\n`);
  return signal;
}

/** The first build of a Go program takes many seconds. */
async function showLoading<T>({ quiet }: MaelstromOptions, { err }: Shell, load: () => Promise<T>): Promise<T> {
  if (quiet || !err.isTerminal) return load();
  err.write('Loading the program…');
  return load().finally(() => err.write('\r\u001b[K'));
}

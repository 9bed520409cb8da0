/** `maelstrom test`: runs a workload against a program, seed after seed, up to the first failure. */

import { buildScenario, type TestOptions } from '../../real/maelstrom/scenario.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import { counted } from '../../sim/base/format.ts';
import type { SeedResult } from '../../sim/hunt/counterexamples.ts';
import { planFromRaw } from '../../sim/hunt/run.ts';
import { search } from '../../sim/hunt/search.ts';
import type { MaelstromOptions } from '../commands/maelstrom.ts';
import { parseInteger } from '../commands/options.ts';
import { minimumLines, minimumToJson } from '../findings/minimize.ts';
import { InputError } from '../shell/errors.ts';
import { type ExitCode, exitAfter, exitFor } from '../shell/exit-code.ts';
import { type EndSignal, printLines, printResult, type Shell, withAbortSignal } from '../shell/shell.ts';
import { bar, StatusLine } from '../shell/status-line.ts';
import { hangingIndent, layoutFor } from '../text/layout.ts';
import { commandLines, isWorthShrinking, saveScenario, shrinkFailure } from './failure.ts';
import { parseTestOptions } from './options.ts';
import { describeTest, failureLines, resultLines, verdictLine } from './report.ts';
import { type CheckedRun, runSeed, type SeedRun, toSeedResult } from './run-seed.ts';

export async function maelstromTest(options: MaelstromOptions, shell: Shell): Promise<ExitCode> {
  const test = parseTestOptions(options);
  const shrinks = parseInteger('--shrink-seconds', options.shrinkSeconds, 0) > 0;
  const bin = shell.givenCode?.();
  if (bin?.kind !== 'program') throw new InputError('--bin: name the program to test, such as --bin ./node.py');
  const runs = await runSeeds(test, options, shell);
  if (typeof runs === 'string') return exitAfter(runs);
  const { run, seeds, warnings } = runs;
  const layout = layoutFor(shell, options.color);
  const print = (lines: readonly string[]) => options.json ?? printLines(shell, lines);
  print([layout.palette.heading(`${escapeLine(bin.name)}: ${describeTest(test)}`), '']);
  for (const warning of warnings)
    print([...hangingIndent('! ', escapeLine(warning), 0, layout.width).map(layout.palette.warning), '']);
  if (run.failure === null) print([...resultLines(run, layout), '', verdictLine(run, seeds, layout)]);
  else print([...failureLines(run.failure, run.seed, layout), '']);

  const scenario = buildScenario(test, run.seed);
  const file = run.result === 'passed' ? null : saveScenario(scenario, run, test.workload, options.out, shell);
  const shrunk =
    file !== null && shrinks && isWorthShrinking(run) ? await shrinkFailure(scenario, file, options, shell) : null;
  if (shrunk !== null) print(minimumLines(shrunk, layout));
  if (file !== null) print(commandLines(file, shrunk?.out ?? null, shell, layout));
  if (options.json)
    printResult(shell, {
      valid: file === null,
      workload: test.workload,
      seeds,
      ...run,
      ...(warnings.length > 0 && { warnings }),
      file,
      shrunk: shrunk && minimumToJson(shrunk),
    });
  return shrunk?.signal ? exitAfter(shrunk.signal) : exitFor(run.result);
}

/** @returns the last run, and how many there were. */
async function runSeeds(
  test: TestOptions,
  options: MaelstromOptions,
  shell: Shell,
): Promise<{ readonly run: SeedRun; readonly seeds: number; readonly warnings: readonly string[] } | EndSignal> {
  const from = parseInteger('--seed', options.seed, 0);
  const count = parseInteger('--seeds', options.seeds, 1);
  const systems = await loadSystems(options, shell);
  const logsStderr = options.logStderr === true;
  const status = options.quiet || logsStderr ? null : new StatusLine(shell);
  let last = null as CheckedRun | null;
  const stalls: string[] = [];
  const run = async (seed: number, signal: AbortSignal) => {
    const plan = planFromRaw(buildScenario(test, String(seed)), systems);
    const goesOn = (nowUs: number) => {
      status?.show(() => `${bar((seed - from + nowUs / plan.durationUs) / count)} seed ${seed}`);
      return !signal.aborted;
    };
    last = await runSeed(plan, { logsStderr, goesOn }, shell);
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
  if (signal === null)
    return { run: { ...(last as CheckedRun), result }, seeds: tally.seeds, warnings: [...tally.warnings, ...stalls] };
  shell.err.write(`Interrupted; ${counted(tally.seeds, 'seed')} had passed.\n`);
  return signal;
}

/** The first build of a Go program takes many seconds. */
async function loadSystems({ quiet }: MaelstromOptions, { err, systems }: Shell): ReturnType<Shell['systems']> {
  if (quiet || !err.isTerminal) return systems();
  err.write('Loading the program…');
  return systems().finally(() => err.write('\r\u001b[K'));
}

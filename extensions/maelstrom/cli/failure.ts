/** Saves a failing test as a scenario, shrinks it, and says how to open it. */

import { mkdirSync } from 'node:fs';
import { minimizeToFile, startTimeLimit } from '../../../cli/findings/minimize.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import type { Layout } from '../../../cli/text/layout.ts';
import { nextCommand } from '../../../loader/code.ts';
import { writeNew } from '../../../loader/disk/write.mjs';
import { describeWriteFailure, tryOrExplain } from '../../../loader/process/errors.ts';
import { portableJoin } from '../../../loader/process/paths.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { stampFinding } from '../../../loader/stamp.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { type RawMap, scenarioYaml } from '../../../sim/scenario/syntax/raw.ts';
import { counterexampleName } from '../../../sim/tools/hunt/counterexamples.ts';
import type { Failure } from '../../../sim/tools/runs/failure.ts';
import { eventBudget, unlessOutOfTime } from '../../../sim/tools/runs/time-limit.ts';
import { firstFailure } from '../../../sim/tools/shrink/shrinker.ts';
import { SERVES_REQUESTS } from '../judge.ts';
import type { MaelstromOptions } from './command.ts';
import type { SeedRun } from './run-seed.ts';

/** Programs are slow, so the file of a longer test has no fingerprint. */
const STAMP_EVENTS = 10_000;

/** Writes the whole test, with all its checks. @returns the path of the file. */
export async function saveScenario(scenario: RawMap, run: SeedRun, workload: string, folder: string, shell: Shell) {
  const { env } = shell;
  const check = run.limit === undefined ? run.checks.find(({ result }) => result === run.result)?.name : 'limit';
  const property = run.failure?.property ?? check ?? '';
  const head = [`Shows: a program fails the ${workload} test ("${property}").`, 'Name the program with --bin.'];
  const name = counterexampleName({ name: workload }, { property } as Failure);
  const hasTime = eventBudget(run.limit === undefined ? STAMP_EVENTS : 0);
  const text = stampFinding(scenarioYaml(scenario, head), await shell.systems(), hasTime);
  const write = () => {
    mkdirSync(resolveUserPath(folder, env), { recursive: true });
    return writeNew(resolveUserPath(folder, env), name, '.yaml', text);
  };
  return portableJoin(folder, tryOrExplain(`--out ${folder}`, write, describeWriteFailure));
}

const NOT_SHRUNK: readonly string[] = ['answers init', SERVES_REQUESTS];

/**
 * A failure at the start has nothing to remove. A correct program may refuse any single request, so
 * a smaller run would not show that it refuses all.
 */
export function isWorthShrinking({ failure }: SeedRun): boolean {
  return failure !== null && failure.us > 0 && !NOT_SHRUNK.includes(failure.property);
}

/** @returns null if there is no small scenario. The test has failed anyway. */
export async function shrinkFailure(scenario: RawMap, file: string, options: MaelstromOptions, shell: Shell) {
  const systems = await shell.systems();
  const time = startTimeLimit('--shrink-seconds', Number(options.shrinkSeconds), shell);
  const hasTime = time.within(1);
  const failing = unlessOutOfTime(() => firstFailure(scenario, { systems, hasTime }));
  // Where progress cannot be redrawn, its last line would only repeat the result.
  const budget = { events: Number(options.shrinkEvents), eventsOption: '--shrink-events' };
  const job = { file, out: null, time, ...budget, isQuiet: options.quiet ?? !shell.err.isTerminal };
  if (failing !== null) return minimizeToFile(failing, job, shell);
  shell.err.write(`It was not shrunk: it did not fail again within ${hasTime.limit}\n`);
  return null;
}

export function commandLines(file: string, small: string | null, shell: Shell, { palette }: Layout): string[] {
  const opened = small ?? file;
  const command = (...words: readonly string[]) => `  ${nextCommand(shell, ...words)}`;
  return [
    `The whole test is in ${escapeLine(file)}`,
    '',
    palette.heading('Step through it in the dashboard, explain it, or save it as an HTML file'),
    command(opened),
    command('why', opened),
    command('page', opened, '--out', opened.replace(/\.yaml$/, '.html')),
  ];
}

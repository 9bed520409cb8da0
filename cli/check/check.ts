/** Explores a small scenario exhaustively, and prints the shortest path to a violation. */

import { loadSource } from '../../loader/load.ts';
import { InputError, invalidOption, toInputError } from '../../loader/process/errors.ts';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { formatFlowWithin } from '../../sim/base/flow-style.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { ContractViolationError } from '../../sim/contract/contract-violation.ts';
import { formatDuration, parseDuration, SetupError } from '../../sim/index.ts';
import { type Code, codeReport } from '../../sim/report/code.ts';
import { readableState } from '../../sim/steps/text.ts';
import { CheckError } from '../../sim/tools/model-check/check-error.ts';
import { type CheckedModel, type CheckProgress, modelCheck } from '../../sim/tools/model-check/model-check.ts';
import type { Model } from '../../sim/tools/model-check/moves.ts';
import { checkedProperties, type PathStep, type SearchResult } from '../../sim/tools/model-check/search.ts';
import type { ModelOptions } from '../../sim/tools/model-check/start.ts';
import { ModelWorld } from '../../sim/tools/model-check/world.ts';
import type { CheckOptions } from '../commands/failures.ts';
import { parseInteger } from '../commands/options.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../shell/exit-code.ts';
import { printLines, printResult, type Shell, withAbortSignal } from '../shell/shell.ts';
import { StatusLine } from '../shell/status-line.ts';
import { codeLines } from '../text/code.ts';
import { hangingIndent, type Layout, layoutFor, paragraph } from '../text/layout.ts';

export async function check(file: string, options: CheckOptions, shell: Shell): Promise<ExitCode> {
  try {
    return await checkAndPrint(file, options, shell);
  } catch (error) {
    if (error instanceof SetupError) throw toInputError(error, file);
    if (error instanceof CheckError) throw new InputError(`${file}: ${error.message}`);
    if (!(error instanceof ContractViolationError)) throw error;
    shell.err.write(`${escapeText(`${file}: the system violated the contract rule "${error.rule}": ${error.text}`)}\n`);
    return EXIT.expectationFailed;
  }
}

async function checkAndPrint(file: string, options: CheckOptions, shell: Shell): Promise<ExitCode> {
  const { plan, code } = await loadSource(file, options, shell);
  const bounds = {
    depth: parseInteger('--depth', options.depth, 1),
    states: parseInteger('--states', options.states, 1),
    ...modelOptions(options),
  };
  const status = options.quiet === true ? null : new StatusLine(shell);
  const onProgress = (progress: CheckProgress) => status?.show(() => progressText(progress, status.elapsedMs));
  const work = (signal: AbortSignal) => modelCheck(plan, bounds, { ...shell, signal, onProgress });
  const [checked, signal] = await withAbortSignal(shell, work);
  const { report } = checked;
  status?.leave(progressText(report, status.elapsedMs));
  if (options.json === true) printResult(shell, { file, ...codeReport(code), ...report });
  else printLines(shell, resultLines(file, code, checked, layoutFor(shell, options.color)));
  return signal === null || report.result === 'failed' ? exitFor(report.result) : exitAfter(signal);
}

function modelOptions({ rounds, losses, duplicates, timeouts, after }: CheckOptions): ModelOptions {
  const afterUs = after === '0' ? 0 : parseDuration(after);
  if (afterUs === null) throw invalidOption('--after', after, 'a time such as 2s');
  return {
    rounds: parseInteger('--rounds', rounds, 0),
    losses: parseInteger('--losses', losses, 0),
    duplicates: parseInteger('--duplicates', duplicates, 0),
    timeouts: parseInteger('--timeouts', timeouts, 0),
    afterUs,
  };
}

function progressText({ states, moves, depth }: CheckProgress, elapsedMs: number): string {
  const rate = Number(((states * 1000) / Math.max(1, elapsedMs)).toPrecision(2));
  return `depth ${depth}, ${counted(states, 'state')}, ${counted(moves, 'move')}, ${formatNumber(rate)} states/s`;
}

const ENDINGS = {
  covered: 'all states within the bounds were explored',
  depth: 'all states up to this depth were explored',
  states: 'the search reached the state limit',
  stopped: 'interrupted',
  violated: 'found a violation, with a shortest counterexample',
} as const;

function resultLines(file: string, code: Code | null, search: CheckedModel, layout: Layout): readonly string[] {
  const { model, found, report } = search;
  const { states, moves, depth, ending, idle, unchecked, violation } = report;
  const { begun = 0, succeeded = 0 } = report.operations ?? {};
  const { palette } = layout;
  const omissions = [
    ...idle.map((label) => `  "${escapeLine(label)}" was not possible in any explored state`),
    ...(succeeded < begun
      ? [`  at most ${succeeded} of ${counted(begun, 'operation')} succeeded in any explored state`]
      : []),
    ...unchecked.map((text) => `  not checked: ${escapeLine(text)}`),
  ];
  return [
    palette.heading(
      `${escapeLine(file)}: ${counted(states, 'state')}, ${counted(moves, 'move')}, depth ${depth}: ${ENDINGS[ending]}`,
    ),
    ...codeLines(code).map((line) => palette.dim(`  ${line}`)),
    ...(found === null
      ? [...noViolationLines(search, layout), ...omissions.map(palette.warning)]
      : counterexampleLines(found, violation?.path ?? [], model, layout)),
    ...(report.warnings ?? []).map((text) => palette.warning(`  Warning: ${escapeLine(text)}`)),
  ];
}

function noViolationLines(
  { report: { reasons, bounds }, model }: CheckedModel,
  { palette, width }: Layout,
): readonly string[] {
  const names = new Set(checkedProperties(model.plan).map(({ property }) => property));
  const outcome =
    reasons === undefined
      ? `${[...names].join(', ')}: no violation within these bounds:`
      : `undecided: ${reasons.join(' ')} The search had these bounds:`;
  const lines = paragraph(escapeText(outcome), 2, width);
  return [
    ...(reasons === undefined ? lines : lines.map(palette.warning)),
    ...bounds.flatMap(({ text }) => hangingIndent('- ', text, 4, width)),
  ];
}

const STATE_CHARACTERS = 300;

const SLOW_PROCESSES =
  'Each process gets its timers in order, but check has no clock: a run may need a pause or a slow message between two moves.';

const isOfTimer = ({ move }: PathStep) => move.kind === 'fire';

function counterexampleLines(
  { property, violation, at, path: moves }: NonNullable<SearchResult['found']>,
  path: readonly string[],
  { plan, nowUs }: Model,
  { palette, width }: Layout,
): readonly string[] {
  const speaker = { system: plan.system, world: new ModelWorld(at, plan, nowUs) };
  const steps = path.flatMap((text, index) =>
    hangingIndent(`${String(index + 1).padStart(3)}. `, escapeText(text), 2, width),
  );
  const states = violation.processes.flatMap((address) => {
    const { name, state } = at.processes[address];
    return hangingIndent(
      `${escapeLine(name)}: `,
      formatFlowWithin(readableState(state, speaker), STATE_CHARACTERS),
      4,
      width,
    );
  });
  return [
    ...paragraph(escapeText(`${property}: ${violation.message}`), 2, width).map(palette.bad),
    '',
    palette.heading(`  ${counted(path.length, 'move')} from the state at ${formatDuration(nowUs)}`),
    ...steps,
    ...(moves.some(isOfTimer) ? paragraph(SLOW_PROCESSES, 2, width).map(palette.dim) : []),
    ...(states.length === 0 ? [] : ['', palette.heading('  States after the last move'), ...states]),
  ];
}

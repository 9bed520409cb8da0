/** Explores a small scenario exhaustively, and prints the shortest path to a violation. */

import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { formatFlowWithin } from '../../sim/base/flow-style.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { listHostedCode } from '../../sim/contract/hosting.ts';
import { ContractViolationError, formatContractViolation, systemFrames } from '../../sim/engine/contract-violation.ts';
import { formatDuration, parseDuration, SetupError } from '../../sim/index.ts';
import { listReachedBounds, listUnchecked, type ReachedBound } from '../../sim/model-check/bounds.ts';
import { CheckError } from '../../sim/model-check/check-error.ts';
import { moveText } from '../../sim/model-check/move-text.ts';
import type { Model } from '../../sim/model-check/moves.ts';
import { checkedProperties, Search, type SearchResult } from '../../sim/model-check/search.ts';
import { buildModel, type ModelOptions } from '../../sim/model-check/start.ts';
import { ModelWorld } from '../../sim/model-check/world.ts';
import { readableState } from '../../sim/steps/text.ts';
import type { CheckOptions } from '../commands/failures.ts';
import { parseInteger } from '../commands/options.ts';
import { loadSource } from '../load/load.ts';
import { InputError, invalidOption, toInputError } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import { type EndSignal, printJson, printLines, type Shell, withSignalHandler } from '../shell/shell.ts';
import { StatusLine } from '../shell/status-line.ts';
import { hangingIndent, type Layout, layoutFor, paragraph } from '../text/layout.ts';

export async function check(file: string, options: CheckOptions, shell: Shell): Promise<ExitCode> {
  try {
    return await checkAndPrint(file, options, shell);
  } catch (error) {
    if (!(error instanceof ContractViolationError)) throw error;
    const text = formatContractViolation({ message: error.message, stack: systemFrames(error.cause) });
    shell.err.write(`${escapeText(`${file}: the system violated the contract rule "${error.rule}": ${text}`)}\n`);
    return EXIT.expectationFailed;
  }
}

async function checkAndPrint(file: string, options: CheckOptions, shell: Shell): Promise<ExitCode> {
  const { plan } = await loadSource(file, options, shell);
  const [hosted] = listHostedCode(plan.system);
  if (hosted !== undefined) {
    const reason = `the state of ${hosted[1].name} is not plain data, so check cannot tell that two paths lead to the same state`;
    throw new InputError(
      `${file}: check does not work for ordinary code: ${reason}\n  hint: hunt tries random runs of it`,
    );
  }
  if (checkedProperties(plan).length === 0) {
    throw new InputError(
      `${file}: the scenario has no invariant (a property expected "always"), so there is nothing to check\n  hint: expect: [ <property>: always ]`,
    );
  }
  const bounds = {
    depth: parseInteger('--depth', options.depth, 1),
    states: parseInteger('--states', options.states, 1),
    ...modelOptions(options),
  };
  const { model, search } = withInputErrors(file, () => {
    const made = buildModel(plan, bounds);
    return { model: made.model, search: new Search(made.model, made.starts, bounds) };
  });
  const signal = await explore(search, file, options, shell);
  const result = search.result();
  print({ file, result, model, bounds: listReachedBounds(result, bounds) }, options, shell);
  if (result.found !== null) return EXIT.expectationFailed;
  if (signal !== null) return exitAfter(signal);
  return result.gaveUp === null ? EXIT.ok : EXIT.expectationFailed;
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

function withInputErrors<T>(file: string, make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (error instanceof SetupError) throw toInputError(error, file);
    if (error instanceof CheckError) throw new InputError(`${file}: ${error.message}`);
    throw error;
  }
}

/** The maximum time between two checks for a signal, not counting the current move. */
const SLICE_MS = 30;

async function explore(search: Search, file: string, { quiet }: CheckOptions, shell: Shell): Promise<EndSignal | null> {
  const status = quiet === true ? null : new StatusLine(shell);
  const text = () => progressText(search, status?.elapsedMs ?? 0);
  const signal = await withSignalHandler(shell, async (goesOn) => {
    while (!search.finished && goesOn()) {
      const untilMs = shell.nowMs() + SLICE_MS;
      do withInputErrors(file, () => search.run(1));
      while (!search.finished && shell.nowMs() < untilMs);
      await shell.turn();
      status?.show(text);
    }
  });
  status?.leave(text());
  return signal;
}

function progressText({ states, moves, depth }: Search, elapsedMs: number): string {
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

interface FinishedSearch {
  readonly file: string;
  readonly result: SearchResult;
  readonly model: Model;
  readonly bounds: readonly ReachedBound[];
}

function print(search: FinishedSearch, { json, color }: CheckOptions, shell: Shell): void {
  const { file, result, model, bounds } = search;
  const { states, moves, depth, ending, found, truncated, gaveUp, attempts } = result;
  const idle = model.actions.filter((_, act) => attempts[act] === 0).map(({ label }) => label);
  const unchecked = listUnchecked(model);
  const path = found === null ? [] : found.path.map((step) => moveText(step, model));
  if (json === true) {
    const violation = found === null ? null : { property: found.property, message: found.violation.message, path };
    printJson(shell, { file, states, moves, depth, ending, truncated, idle, bounds, unchecked, gaveUp, violation });
    return;
  }
  const layout = layoutFor(shell, color);
  const { palette } = layout;
  const omissions = [
    ...idle.map((label) => `  "${escapeLine(label)}" was not possible in any explored state`),
    ...unchecked.map((text) => `  not checked: ${escapeLine(text)}`),
  ];
  printLines(shell, [
    palette.heading(
      `${escapeLine(file)}: ${counted(states, 'state')}, ${counted(moves, 'move')}, depth ${depth}: ${ENDINGS[ending]}`,
    ),
    ...(found === null
      ? [...noViolationLines(search, layout), ...omissions.map(palette.warning)]
      : counterexampleLines(found, path, model, layout)),
  ]);
}

function noViolationLines(
  { result: { gaveUp }, model, bounds }: FinishedSearch,
  { palette, width }: Layout,
): readonly string[] {
  const names = new Set(checkedProperties(model.plan).map(({ property }) => property));
  const outcome =
    gaveUp === null
      ? `${[...names].join(', ')}: no violation within these bounds:`
      : `undecided: the check of "${gaveUp.property}" gave up: ${gaveUp.message}. The search had these bounds:`;
  const lines = paragraph(escapeText(outcome), 2, width);
  return [
    ...(gaveUp === null ? lines : lines.map(palette.warning)),
    ...bounds.flatMap(({ text }) => hangingIndent('- ', text, 4, width)),
  ];
}

const STATE_CHARACTERS = 300;

function counterexampleLines(
  { property, violation, at }: NonNullable<SearchResult['found']>,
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
    ...(states.length === 0 ? [] : ['', palette.heading('  States after the last move'), ...states]),
  ];
}

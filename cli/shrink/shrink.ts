/** Shrinks a failing scenario, and explains how it fails. */
import { rmSync } from 'node:fs';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { scenarioAsWritten } from '../../sim/hunt/as-written.ts';
import { counterexampleYaml } from '../../sim/hunt/counterexamples.ts';
import { planFromRaw, runPlan, ScenarioError } from '../../sim/hunt/run.ts';
import { type HasTime, unlessOutOfTime, withLimit } from '../../sim/hunt/time-limit.ts';
import { formatDuration, type System } from '../../sim/index.ts';
import { entriesOf, type RawMap, withKey } from '../../sim/scenario/raw.ts';
import type { FailingScenario } from '../../sim/shrink/candidate.ts';
import { firstFailure, Shrinker } from '../../sim/shrink/shrinker.ts';
import {
  buildCausalTrace,
  type CausalTrace,
  causalTraceWithin,
  explainFailure,
  formatCausalTrace,
} from '../../sim/why/causal-trace.ts';
import type { ShrinkOptions } from '../commands/failures.ts';
import { parseInteger } from '../commands/options.ts';
import { Outputs, type OutputTarget, resolveTarget } from '../files/outputs.ts';
import { createTempFile, writeTo } from '../files/write.ts';
import { loadSource, type Source } from '../load/load.ts';
import { findSetupError, toRawScenario } from '../load/raw-scenario.ts';
import { describeWriteFailure, InputError, InternalError, tryOrExplain } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import { type EndSignal, printJson, printLines, type Shell } from '../shell/shell.ts';
import { StatusLine } from '../shell/status-line.ts';
import type { Palette } from '../shell/terminal.ts';
import { hangingIndent, type Layout, layoutFor, paragraph } from '../text/layout.ts';
import { explainNoFailure } from './why-not.ts';

/**
 * The fractions of the time budget at which the search and its last causal trace must end. The rest
 * is for verifying the result.
 */
const SEARCH_SHARE = 0.8;
const TRACE_SHARE = 0.9;
/** The time to verify and print the result after a signal. */
const CLOSING_MS = 1_000;

/** A causal trace with this many lines is short enough. Its first and last line are not counted. */
const SHORT_TRACE_LINES = 13;

export async function shrink(file: string, options: ShrinkOptions, shell: Shell): Promise<ExitCode> {
  const budgetMs = parseInteger('--seconds', options.seconds, 1) * 1000;
  const startedMs = shell.nowMs();
  const systems = await shell.systems();
  const source = await loadSource(file, options, shell);
  const scenario = prepareScenario(source);
  let endMs = startedMs + budgetMs;
  const within = (share: number) => () => shell.nowMs() < endMs - budgetMs * (1 - share);
  const hasTime = within(1);
  const first = unlessOutOfTime(() => {
    const failing = findFailure(scenario, source, { systems, hasTime }, options.property ?? null);
    return failing ?? explainNoFailure(source, options.property, hasTime);
  });
  if (first === null)
    throw new InputError(`--seconds ${options.seconds}: this is not enough to find a failure in one run of ${file}`);
  if (typeof first === 'string') {
    shell.err.write(escapeText(`${file} ${first}\n`));
    return EXIT.expectationFailed;
  }
  const failing = first;
  const outputs = new Outputs({ 'the scenario itself': file }, options, shell);
  const named = await outputs.reserve('--out', options.out, 'small scenario');
  checkWritable(named ?? unusedTarget(file, shell));
  let signal: EndSignal | null = null;
  const stopListening = shell.onSignal((received) => {
    signal = received;
    endMs = Math.min(endMs, shell.nowMs() + CLOSING_MS);
  });
  const status = options.quiet === true ? null : new StatusLine(shell);
  let reached = `${counted(failing.failure.event, 'event')}: ${failing.failure.key}`;
  const hasTimeToSearch = within(SEARCH_SHARE);
  const traces = new Map<FailingScenario, CausalTrace>();
  const measure = (smaller: FailingScenario) => {
    const trace = buildCausalTrace(planFromRaw(smaller.scenario, systems), smaller.failure, within(TRACE_SHARE));
    traces.set(smaller, trace);
    return trace.lines.length;
  };
  const shrinker = new Shrinker(failing, {
    systems,
    hasTime: () => signal === null && hasTimeToSearch(),
    aim: { measure, enough: SHORT_TRACE_LINES },
    onBetter: ({ failure, scenario: smaller }, step) => {
      const seconds = ((shell.nowMs() - startedMs) / 1000).toFixed(1);
      const size = `${counted(failure.event, 'event')} to ${formatDuration(failure.us)}`;
      const nodes = typeof smaller.nodes === 'number' ? `, ${counted(smaller.nodes, 'node')}` : '';
      reached = `${seconds} s, ${counted(shrinker.runs, 'run')}, ${size}${nodes}; last step: ${step}`;
    },
    turn: () => {
      status?.show(() => escapeLine(reached));
      return shell.turn();
    },
  });
  const best = await shrinker.run();
  stopListening();
  const limit = `--seconds ${options.seconds}`;
  const stoppedBy = signal ?? (hasTimeToSearch() ? null : limit);
  status?.leave(escapeLine(reached));
  const isChecked = unlessOutOfTime(() => checkReproducible(best, { systems, hasTime })) ?? false;
  const trace = traces.get(best) ?? causalTraceWithin(planFromRaw(best.scenario, systems), best.failure, hasTime);
  const why = explainFailure(planFromRaw(best.scenario, systems), best.failure, withLimit(hasTime, limit));
  const origin = `Found: by shrinking ${file} (it failed after ${formatNumber(failing.failure.event)} events, this one after ${formatNumber(best.failure.event)}).`;
  const text = `${counterexampleYaml(best.scenario, best.failure, origin)}${toYamlComment(formatCausalTrace(trace))}`;
  const target = named ?? unusedTarget(file, shell);
  attempt(target, () => writeTo(target, text));
  const { key, property, message } = best.failure;
  const events = { before: failing.failure.event, after: best.failure.event };
  const search = { runs: shrinker.runs, stoppedBy, checked: isChecked };
  const found = { file, out: target.path, key, property, message, events, ...search };
  if (options.json === true) printJson(shell, { ...found, scenario: best.scenario, story: trace, why });
  else printLines(shell, resultLines({ ...found, story: trace, why }, layoutFor(shell, options.color)));
  return signal === null ? EXIT.ok : exitAfter(signal);
}

function prepareScenario(source: Source): RawMap {
  const scenario = scenarioAsWritten(toRawScenario(source), source.plan);
  return source.seed === undefined ? scenario : withKey(scenario, 'seed', source.seed);
}

interface RunLimits {
  readonly systems: ReadonlyMap<string, System>;
  readonly hasTime: HasTime;
}

/** The failure of the given property, or the first failure. @throws OutOfTime */
function findFailure(
  scenario: RawMap,
  source: Source,
  limits: RunLimits,
  property: string | null,
): FailingScenario | null {
  const wanted =
    property === null ? scenario : withKey(scenario, 'expect', selectExpectations(scenario, property, source));
  try {
    return firstFailure(wanted, limits);
  } catch (error) {
    if (error instanceof ScenarioError)
      throw findSetupError(source) ?? new InputError(`${source.file}: ${error.message}`);
    throw error;
  }
}

function selectExpectations(scenario: RawMap, property: string, { plan }: Source): readonly RawMap[] {
  if (!plan.expect.some(({ subject }) => subject.name === property))
    throw new InputError(`--property ${property}: the scenario has no expectation for it`);
  return entriesOf(scenario, 'expect').filter((entry) => Object.hasOwn(entry, property));
}

/** Runs the scenario twice more: both runs must fail in the same way, with the same events. @throws OutOfTime */
function checkReproducible({ scenario, failure }: FailingScenario, { systems, hasTime }: RunLimits): true {
  const runs = [0, 1].map(() => runPlan(planFromRaw(scenario, systems), { hasTime }));
  const isSame = runs.every(
    ({ failures, fingerprint }) =>
      fingerprint === runs[0].fingerprint && failures.some(({ key }) => key === failure.key),
  );
  if (!isSame)
    throw new InternalError(
      'the small scenario does not fail in every run: the command "verify" finds the event that differs',
    );
  return true;
}

/** An unused file name next to the scenario. */
function unusedTarget(file: string, { env }: Shell): OutputTarget {
  const [, base = file, ending = '.yaml'] = /^(.*?)(\.ya?ml)?$/s.exec(file) ?? [];
  for (let n = 1; ; n++) {
    const target = resolveTarget(`${base}-small${n === 1 ? '' : `-${n}`}${ending}`, env);
    if (target.holds === 'nothing') return target;
  }
}

/** Before the search starts. @throws InputError if no file can be written there. */
function checkWritable(target: OutputTarget): void {
  attempt(target, () => {
    const temporary = target.holds === 'other' ? target.file : createTempFile(target.file);
    if (temporary !== target.file) rmSync(temporary);
  });
}

/** @throws InputError if the file operation fails. */
function attempt({ path }: OutputTarget, act: () => void): void {
  tryOrExplain(`--out ${path}`, act, describeWriteFailure);
}

function toYamlComment(lines: readonly string[]): string {
  return `# What leads to it:\n${lines.map((line) => `#   ${escapeLine(line)}`.trimEnd()).join('\n')}\n`;
}

interface ShrinkResult {
  /** The file of the shrunk scenario. */
  readonly out: string;
  readonly property: string;
  readonly message: string;
  readonly events: { readonly before: number; readonly after: number };
  readonly runs: number;
  /** The option or signal that ended the search; null if no step helped any more. */
  readonly stoppedBy: string | null;
  /** Whether it failed in two more runs. */
  readonly checked: boolean;
  readonly story: CausalTrace;
  readonly why: readonly string[];
}

function resultLines(result: ShrinkResult, { palette, width }: Layout): readonly string[] {
  const { out, property, message, events, runs, stoppedBy, checked, story: trace, why } = result;
  const size = `It fails after ${counted(events.after, 'event')}; the original after ${formatNumber(events.before)}. Found in ${counted(runs, 'run')}.`;
  return [
    palette.heading(property),
    ...paragraph(escapeLine(message.split('\n')[0]), 2, width).map(palette.bad),
    ...paragraph(size, 2, width),
    ...(stoppedBy === null ? [] : paragraph(`${stoppedBy} ended the search, so a smaller one may exist.`, 2, width)),
    ...(checked ? [] : paragraph('There was no time to check that it fails in every run.', 2, width)),
    '',
    palette.heading('What leads to it'),
    ...causalTraceLines(trace, palette, width),
    '',
    palette.heading('Why'),
    ...why.flatMap((text) => paragraph(escapeLine(text), 2, width)),
    '',
    `The small scenario is in ${escapeLine(out)}`,
  ];
}

function causalTraceLines(trace: CausalTrace, palette: Palette, width: number): readonly string[] {
  const lines = formatCausalTrace(trace).map(escapeLine);
  return lines.flatMap((line, index) => {
    const [, time, text] = /^( *\S+ {2})(.*)$/.exec(line) ?? ['', '', line];
    const shown = hangingIndent(time, text, 2, width);
    return index === lines.length - 1 ? shown.map(palette.bad) : shown;
  });
}

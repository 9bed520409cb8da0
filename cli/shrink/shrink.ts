/** Shrinks a failing scenario, and explains how it fails. */
import { rmSync } from 'node:fs';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { scenarioAsWritten } from '../../sim/hunt/as-written.ts';
import { counterexampleYaml } from '../../sim/hunt/counterexamples.ts';
import { planFromRaw, runPlan, ScenarioError } from '../../sim/hunt/run.ts';
import { allLimits, eventBudget, type HasTime, unlessOutOfTime, withLimit } from '../../sim/hunt/time-limit.ts';
import { formatDuration, type System } from '../../sim/index.ts';
import { entriesOf, type RawMap, withKey } from '../../sim/scenario/syntax/raw.ts';
import type { FailingScenario } from '../../sim/shrink/candidate.ts';
import { firstFailure, Shrinker } from '../../sim/shrink/shrinker.ts';
import {
  type FailureReport,
  findTraceSteps,
  reportFailure,
  type TraceSteps,
  toCausalTrace,
  toStepTexts,
} from '../../sim/why/causal-trace.ts';
import { formatSteps, traceTitle } from '../../sim/why/trace-text.ts';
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
import { section, sentenceLines, stepLines } from '../text/explanation.ts';
import { type Layout, layoutFor, paragraph } from '../text/layout.ts';
import { explainNoFailure } from './why-not.ts';

/**
 * The fractions of the time limit at which the search and its last causal trace must end. The rest
 * is for verifying the result.
 */
const SEARCH_SHARE = 0.8;
const TRACE_SHARE = 0.9;
/** The time to verify and print the result after a signal. */
const CLOSING_MS = 1_000;

/** The budget of each causal trace, and of the explanation. */
const EXPLANATION_EVENTS = 3_000_000;

/** A causal trace with this many steps is short enough. */
const SHORT_TRACE_LINES = 13;

/** `secondsName`: what another command calls the option `--seconds`. */
type Options = ShrinkOptions & { readonly secondsName?: string };

export async function shrink(file: string, options: Options, shell: Shell): Promise<ExitCode> {
  const timeLimit = `${options.secondsName ?? '--seconds'} ${options.seconds}`;
  const budgetMs = parseInteger('--seconds', options.seconds, 1) * 1000;
  const maxEvents = parseInteger('--events', options.events, 1);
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
  if (first === null) throw new InputError(`${timeLimit}: this is not enough to find a failure in one run of ${file}`);
  if (typeof first === 'string') {
    shell.err.write(escapeText(`${file} ${first}\n`));
    return EXIT.expectationFailed;
  }
  const failing = first;
  const outputs = new Outputs({ 'the scenario itself': file }, options, shell);
  const named = await outputs.reserve('--out', options.out, 'minimized scenario');
  checkWritable(named ?? unusedTarget(file, shell));
  let signal: EndSignal | null = null;
  const stopListening = shell.onSignal((received) => {
    signal = received;
    endMs = Math.min(endMs, shell.nowMs() + CLOSING_MS);
  });
  const status = options.quiet === true ? null : new StatusLine(shell);
  let reached = `${counted(failing.failure.event, 'event')}: ${failing.failure.key}`;
  const limitsWith = (budget: HasTime, share: number) => allLimits(() => [budget, withLimit(within(share), timeLimit)]);
  const maySearch = limitsWith(withLimit(eventBudget(maxEvents), `--events ${maxEvents}`), SEARCH_SHARE);
  const traces = new Map<FailingScenario, TraceSteps>();
  const traceWithin = ({ scenario, failure }: FailingScenario, share: number) =>
    findTraceSteps(planFromRaw(scenario, systems), failure, limitsWith(eventBudget(EXPLANATION_EVENTS), share));
  const measure = (smaller: FailingScenario) => {
    const traced = traceWithin(smaller, TRACE_SHARE);
    traces.set(smaller, traced);
    return toCausalTrace(traced, smaller.failure).lines.length;
  };
  const shrinker = new Shrinker(failing, {
    systems,
    hasTime: (events) => signal === null && maySearch(events),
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
  const stoppedBy = signal ?? maySearch.limit ?? null;
  status?.leave(escapeLine(reached));
  const isChecked = unlessOutOfTime(() => checkReproducible(best, { systems, hasTime })) ?? false;
  const traced = traces.get(best) ?? unlessOutOfTime(() => traceWithin(best, 1));
  const mayExplain = limitsWith(eventBudget(EXPLANATION_EVENTS), 1);
  const report = reportFailure(planFromRaw(best.scenario, systems), best.failure, traced, mayExplain);
  const origin = `Found: by shrinking ${file}, from ${counted(failing.failure.event, 'event')} to ${formatNumber(best.failure.event)}.`;
  const text = `${counterexampleYaml(best.scenario, best.failure, origin)}${toYamlComment(report)}`;
  const target = named ?? unusedTarget(file, shell);
  attempt(target, () => writeTo(target, text));
  const { key, property, message } = best.failure;
  const events = { before: failing.failure.event, after: best.failure.event };
  const search = { runs: shrinker.runs, stoppedBy, checked: isChecked };
  const found = { file, out: target.path, key, property, message, events, ...search };
  if (options.json === true) printJson(shell, { ...found, scenario: best.scenario, ...reportToJson(report) });
  else printLines(shell, resultLines(found, report, layoutFor(shell, options.color)));
  return signal === null ? EXIT.ok : exitAfter(signal);
}

/** `story` and `why` are the earlier names. */
function reportToJson({ summary, trace, conditions }: FailureReport) {
  return { summary, counterexample: trace, conditions, story: trace, why: [...summary, ...conditions] };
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
      'the minimized scenario does not fail in every run: the command "verify" finds the first event that differs',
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

function toYamlComment({ trace }: FailureReport): string {
  const steps = toStepTexts(trace);
  const lines = formatSteps(steps).map((line) => `# ${escapeLine(line)}`.trimEnd());
  return `# ${traceTitle({ steps })}:\n${lines.join('\n')}\n`;
}

interface ShrinkResult {
  /** The file of the minimized scenario. */
  readonly out: string;
  readonly property: string;
  readonly events: { readonly before: number; readonly after: number };
  readonly runs: number;
  /** The option or signal that ended the search; null if no step helped any more. */
  readonly stoppedBy: string | null;
  /** Whether it failed in two more runs. */
  readonly checked: boolean;
}

function resultLines(
  result: ShrinkResult,
  { summary, trace, conditions }: FailureReport,
  layout: Layout,
): readonly string[] {
  const { out, property, events, runs, stoppedBy, checked } = result;
  const steps = toStepTexts(trace);
  const search = [
    `Shrunk from ${counted(events.before, 'event')} to ${formatNumber(events.after)}, in ${counted(runs, 'run')}.`,
    ...(stoppedBy === null ? [] : [`${stoppedBy} ended the search, so a smaller scenario may exist.`]),
    ...(checked ? [] : ['There was no time to verify that the failure is reproducible.']),
  ];
  return [
    layout.palette.heading(`Violation of "${escapeLine(property)}"`),
    ...sentenceLines(summary, layout),
    ...section(traceTitle({ steps }), stepLines(steps, layout), layout),
    ...section('Conditions', sentenceLines(conditions, layout), layout),
    '',
    ...search.flatMap((text) => paragraph(text, 0, layout.width)),
    `The minimized scenario is in ${escapeLine(out)}`,
  ];
}

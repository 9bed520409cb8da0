/**
 * The causal trace of a small failing run, for `shrink` and `fuzz`. Its scenario has only the
 * necessary faults and requests, so each gets a line, and so does each necessary message.
 */

import { formatDuration } from '../base/time.ts';
import { ENGINE_BUG, type Failure } from '../hunt/failure.ts';
import { type HasTime, unlessOutOfTime } from '../hunt/time-limit.ts';
import type { Plan } from '../scenario/plan.ts';
import type { RunStep } from '../steps/recorder.ts';
import { valueText } from '../steps/text.ts';
import { byTime } from './causes.ts';
import { CounterfactualRunner } from './counterfactual-runner.ts';
import { explain } from './explain.ts';
import { causalChain, findNecessaryMessages, inputKindOf } from './messages.ts';
import { type ExplainedStep, failureQuestion, processesOf, runToCompletion } from './question.ts';
import { stepText } from './sentences.ts';

export interface CausalTrace {
  /** When the trace begins; before that, only routine events happened. */
  readonly fromUs: number;
  /** `times`: how often this happened in a row. */
  readonly lines: readonly { readonly us: number; readonly event: number; text: string; times: number }[];
  readonly ending: string;
  readonly endUs: number;
}

const MAX_TRIED = 160;

/** The first line of each sentence of `why`. A bug of the engine has none. */
export function explainFailure(plan: Plan, failure: Failure, hasTime: HasTime): readonly string[] {
  if (failure.property === ENGINE_BUG) return [];
  return runToCompletion(explain(plan, failureQuestion(failure), hasTime)).sentences.map(
    ({ text }) => text.split('\n')[0],
  );
}

/** The causal trace, or only its end if there is no time to replay the run. */
export function causalTraceWithin(plan: Plan, failure: Failure, hasTime: HasTime): CausalTrace {
  const { us, event, property, message } = failure;
  const lines = [{ us, event, text: 'there was no time to find out what led to it', times: 1 }];
  return (
    unlessOutOfTime(() => buildCausalTrace(plan, failure, hasTime)) ?? {
      fromUs: 0,
      lines,
      ending: `${property}: ${message}`,
      endUs: us,
    }
  );
}

/** @throws OutOfTime if there is no time to play the run for it. */
export function buildCausalTrace(plan: Plan, failure: Failure, hasTime: HasTime): CausalTrace {
  const isDefect = failure.property === ENGINE_BUG;
  const runner = new CounterfactualRunner(
    plan,
    { ...failureQuestion(failure), ...(isDefect && { event: failure.event - 1 }) },
    hasTime,
  );
  runToCompletion(runner.record());
  const steps = [...runner.steps];
  const { watches, breakdown } = runner.run;
  const concerned = breakdown?.process == null ? (watches[0]?.lastViolation?.processes ?? []) : [breakdown.process];
  const explained = steps.flatMap(scenarioSteps);
  const fromUs = explained[0]?.step.event.timeUs ?? 0;
  const needed: ExplainedStep[] = [];
  const search = () =>
    [runner.recordRest(), findNecessaryMessages(runner, concerned, fromUs, MAX_TRIED, needed)].map(runToCompletion);
  const isCutShort = !isDefect && unlessOutOfTime(search) === null;
  const { us, event } = runner.question;
  const cutShort = { us, event, text: 'there was no time to find all messages that mattered', times: 1 };
  // If the passing of time caused the failure, the last step may be unrelated.
  const isAboutThem = (link: ExplainedStep) =>
    concerned.length === 0 || processesOf(link.fact).some((each) => concerned.includes(each));
  needed.push(
    ...causalChain(steps.at(-1), steps)
      .slice(-1)
      .filter((link) => inputKindOf(link) !== 'timer' && isAboutThem(link)),
  );
  // A failed request may have made the sender act.
  const silences = needed
    .flatMap(({ step }) => causalChain(step, steps).slice(-2, -1))
    .filter((link) => inputKindOf(link) === 'failure');
  const all = [...new Map([...explained, ...needed, ...silences].map((each) => [each.fact, each])).values()].sort(
    byTime,
  );
  return {
    fromUs,
    lines: [...toTraceLines(all, runner), ...(isCutShort ? [cutShort] : [])],
    ending: `${failure.property}: ${failure.message}`,
    endUs: us,
  };
}

function scenarioSteps(step: RunStep): readonly ExplainedStep[] {
  const { kind } = step.event;
  const facts = step.facts.filter((fact) => {
    if (fact.what === 'fault') return fact.changed > 0 || fact.lasts;
    if (fact.what === 'event') return kind === 'action-end' || (kind === 'restart' && fact.event.kind === 'start');
    return fact.what === 'input' && fact.input.kind === 'operation';
  });
  return facts.map((fact) => ({ step, fact }));
}

/** A request and its reply share a line, and so do equal lines in a row. */
function toTraceLines(all: readonly ExplainedStep[], { context }: CounterfactualRunner): CausalTrace['lines'] {
  const lines: CausalTrace['lines'][number][] = [];
  const joined = new Set<ExplainedStep | undefined>();
  for (const [index, explained] of all.entries()) {
    if (joined.has(explained)) continue;
    const { timeUs: us, number: event, sequence, kind } = explained.step.event;
    const next = all
      .slice(index + 1)
      .find(
        ({ step, fact }) => fact.what === 'fault' || (step.event.cause === sequence && step.event.kind === 'reply'),
      );
    const reply = kind === 'request' && next?.fact.what === 'input' ? next.step.event.subject : null;
    if (reply !== null) joined.add(next);
    const text = stepText(explained, context) + (reply === null ? '' : ` → ${valueText('message', reply, context)}`);
    const last = lines.at(-1);
    if (last?.text === text) last.times++;
    else lines.push({ us, event, text, times: 1 });
  }
  return lines;
}

/** The causal trace as lines of text. */
export function formatCausalTrace({ fromUs, lines, ending, endUs }: CausalTrace): readonly string[] {
  const width = Math.max(...lines.map(({ us }) => formatDuration(us).length), formatDuration(endUs).length);
  const at = (us: number) => formatDuration(us).padStart(width);
  return [
    ...(fromUs > 0 ? [`${at(fromUs)}  nothing relevant happened before`] : []),
    ...lines.map(({ us, text, times }) => `${at(us)}  ${text}${times > 1 ? ` (${times} times)` : ''}`),
    `${at(endUs)}  ${ending.split('\n')[0]}`,
  ];
}

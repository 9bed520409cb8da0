/** The sentences of an explanation. */

import { formatDuration, SECOND } from '../base/time.ts';
import type { Reason } from '../contract/system.ts';
import { formatContractViolation } from '../engine/contract-violation.ts';
import type { Simulation } from '../engine/simulation.ts';
import { factText, nameOf, type TextContext, textContextOf, valueText } from '../steps/text.ts';
import { type CandidateCause, type Cause, DELAY_SEEDS, undoInjection } from './causes.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { Fix } from './fixes.ts';
import { type ExplainedStep, processesOf, type Sentence, type WhyQuestion } from './question.ts';

/** A fault that affects more processes is shown without their names. */
const MAX_NAMED = 8;

export function sentence(text: string, processes: readonly number[] = []): Sentence {
  return { text: /[.!?]$/.test(text) ? text : `${text}.`, processes };
}

/**
 * A sentence that also refers to the processes named in its text. Bare numbers do not count, since
 * they may be keys.
 */
function sentenceAbout(text: string, about: readonly number[], { world }: TextContext): Sentence {
  const named = (text.match(/\p{L}[\p{L}\d-]*/gu) ?? []).flatMap((word) => world.named(word)?.address ?? []);
  return sentence(text, [...new Set([...about, ...named])]);
}

/** The state of the run at the moment of the question. The system's own reason comes first. */
export function openingSentences(
  asked: WhyQuestion,
  run: Simulation,
): { question: string; sentences: Sentence[]; reason: Reason } {
  const context = textContextOf(run);
  const name = (address: number) => nameOf(address, context);
  const { world, judged, plan, breakdown } = run;
  const made = (
    question: string,
    given: Reason | null | undefined,
    texts: readonly (string | undefined)[],
    about: readonly number[],
  ) => {
    const reason = given ?? { sentences: [], processes: [] };
    const own = reason.sentences.map((text) => sentenceAbout(text, reason.processes, context));
    return {
      question,
      reason,
      sentences: [...own, ...texts.flatMap((text) => (text ? sentenceAbout(text, about, context) : []))],
    };
  };
  if (asked.kind === 'answer') {
    const { id, issuer, operation, outcome, judgement, startUs, endUs } = asked.record;
    const question = `#${id}, ${name(issuer)}: ${sentence(valueText('operation', operation, context)).text} Why ${judgement?.verdict ?? 'no answer'}?`;
    if (endUs === null)
      return made(
        question,
        null,
        [`${name(issuer)} was asked at ${formatRoughTime(startUs)}, and never answered`],
        [issuer],
      );
    const plain =
      outcome === null
        ? `${name(issuer)} ended before it could answer`
        : `The answer came after ${formatDuration(endUs - startUs)}: ${valueText('outcome', outcome, context)}`;
    return made(question, plan.system.explain?.(asked.record, world, judged), [judgement?.why ?? plain], [issuer]);
  }
  if (asked.kind === 'message') {
    const [{ from, to, message, sentAtUs }] = world.inFlight().filter(({ sequence }) => sequence === asked.sequence);
    const question = `Why did ${name(from)} send this to ${name(to)}: ${valueText('message', message, context)}?`;
    return made(question, null, [`It was sent at ${formatDuration(sentAtUs)}`], [from, to]);
  }
  const question = `Why was "${asked.name}" ${asked.state} at ${formatDuration(asked.us)}?`;
  if (breakdown?.rule === asked.name)
    return made(
      question,
      null,
      [formatContractViolation(breakdown)],
      breakdown.process === null ? [] : [breakdown.process],
    );
  const property = plan.system.properties[asked.name];
  const monitor = run.watches.find((each) => each.name === asked.name);
  if (monitor?.holds !== false) return made(question, null, [property?.description], []);
  // The operation that violated it may have a reason too.
  const answer = run.history.findLast(({ endUs }) => endUs === asked.us);
  const reason = property.explain?.(world, judged) ?? (answer && plan.system.explain?.(answer, world, judged));
  const texts = [
    monitor.lastViolation?.message,
    monitor.everHeld ? '' : 'It was false from the start',
    reason ? '' : `What must hold: ${property.description}`,
  ];
  return made(question, reason, texts, monitor.lastViolation?.processes ?? []);
}

/** A time rounded to milliseconds, or from a second on to tenths of a second. */
export function formatRoughTime(us: number): string {
  const unit = us < SECOND ? 1000 : SECOND / 10;
  return formatDuration(Math.round(us / unit) * unit);
}

/**
 * The processes that start or stop in a step. Its own event does not count: a manual injection may
 * follow any event.
 */
function affectedProcesses({ facts }: ExplainedStep['step']): readonly number[] {
  return facts
    .slice(1)
    .filter(({ what }) => what === 'event' || what === 'stopped')
    .flatMap(processesOf);
}

/** With the processes that the label of a fault does not name: `crash any 2 (n3, n7)`. */
export function stepText({ step, fact }: ExplainedStep, context: TextContext): string {
  const text = factText(fact, context);
  if (fact.what !== 'fault') return step.event.kind === 'restart' ? `${text} again` : text;
  const affected = affectedProcesses(step);
  const lacking = affected
    .map((address) => nameOf(address, context))
    .filter((name) => !text.split(/[ ,()]+/).includes(name));
  const isListed = lacking.length > 0 && lacking.length <= MAX_NAMED;
  return text.replace(/^churn: /, '') + (isListed ? ` (${lacking.join(', ')})` : '');
}

function counterfactualText({ question, deadlineUs }: CounterfactualRunner): string {
  if (question.kind === 'answer')
    return question.record.outcome === null ? 'the right answer would have come' : 'the answer would have been right';
  return deadlineUs === null
    ? 'it would not have happened'
    : `it would have been true at ${formatRoughTime(deadlineUs)}`;
}

export function causeSentence(cause: Cause, runner: CounterfactualRunner): Sentence {
  const named = (candidate: CandidateCause) =>
    `"${stepText(candidate, runner.context)}" at ${formatRoughTime(candidate.recorded.us)}`;
  const [{ fact, recorded }] = cause;
  let text = `Without ${named(cause[0])}, ${counterfactualText(runner)}`;
  if (fact.what === 'drop') {
    const [from, to] = processesOf(fact).map((address) => nameOf(address, runner.context));
    const message = valueText('message', fact.drop.message, runner.context);
    const what = 'message' in recorded && recorded.message === null ? message : `"${message}"`;
    text = `${from} sent ${what} to ${to} at ${formatRoughTime(recorded.us)}, but it was lost. Had it arrived, ${counterfactualText(runner)}`;
  } else if (cause.length > 1) {
    const [each, all] = cause.length === 2 ? ['Either of these two', 'both'] : ['Each of these', 'all of them'];
    text = `${each} would have been enough: ${cause.map(named).join(', ')}. Without ${all}, ${counterfactualText(runner)}`;
  }
  const facts = cause.flatMap((candidate) =>
    candidate.kind === 'fault' ? candidate.step.facts.slice(1) : candidate.fact,
  );
  const affected = [...new Set(facts.flatMap(processesOf))];
  const labels = cause.map((candidate) =>
    candidate.kind === 'loss' ? 'the lost packet arrives' : `without ${named(candidate)}`,
  );
  const without = undoInjection(cause);
  return {
    ...sentenceAbout(text, affected.length > MAX_NAMED ? [] : affected, runner.context),
    ...(without && { without: { ...without, labels } }),
  };
}

export function fixSentence({ traits, violates }: Fix, runner: CounterfactualRunner): Sentence {
  const set = traits.map(([name, value]) => `traits.${name}=${value}`);
  if (violates !== null)
    return sentence(`Setting ${set.join(' and ')} avoids it, but is no fix: it violates "${violates}"`);
  const words = traits.flatMap(([name]) => runner.plan.system.flaws?.[name]?.sentence ?? []);
  return { ...sentence([...words, `With ${set.join(' and ')}, ${counterfactualText(runner)}`].join(' ')), set };
}

/** @param count see `failsByItself`. */
export function noCauseSentence(count: number | null): Sentence {
  if (count === null) return sentence('The cause is not known: nothing that was tried explained it');
  const needs = 'It needs no fault, no lost message and no other question';
  if (count < DELAY_SEEDS.length)
    return sentence(`${needs}. It is a race: with other delays it does not always happen`);
  return sentence(`${needs}. The protocol did it with all ${count + 1} sets of delays that were tried`);
}

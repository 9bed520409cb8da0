/**
 * How a necessary fault led to a failure, for a system that gives no reason of its own: the message
 * that the fault blocked or delayed, or the restart after it. The sentence states only what the
 * recorded steps show. It blames an obstacle only if a re-run without the fault does not have it.
 */

import { formatDuration } from '../../base/time.ts';
import type { Address } from '../../contract/protocol-types.ts';
import { isSocketTag } from '../../contract/sockets.ts';
import type { World } from '../../contract/world.ts';
import type { RunStep } from '../../steps/recorder.ts';
import { nameOf, type TextContext, valueText } from '../../steps/text.ts';
import { type Cause, firstEventOf } from './causes.ts';
import { findFieldChanges, tracedFields } from './changes.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import { findConsequences, findPause } from './messages.ts';
import { type ExplainedStep, type Pausable, processesOf, type Sentence } from './question.ts';
import { sentence } from './sentences.ts';
import { shortenText } from './step-text.ts';

/** Each costs two replays. */
const MAX_TRIED = 3;

/** A request that failed, or a message that was dropped. */
interface Blocked extends ExplainedStep {
  readonly from: Address;
  readonly to: Address;
  readonly text: string;
}

/**
 * @param chain the causal chain of the failure.
 * @param named the processes that the failure is about.
 */
export function* findMechanism(
  cause: Cause,
  chain: readonly ExplainedStep[],
  named: readonly Address[],
  runner: CounterfactualRunner,
): Pausable<Sentence | null> {
  const { question, context } = runner;
  const all = runner.stepsBeforeFailure
    .filter(({ event }) => event.number >= cause[0].step.event.number)
    .flatMap((step) => step.facts.flatMap((fact) => toBlocked({ step, fact }, context) ?? []));
  const isDirect = ({ step }: Blocked) =>
    chain.some((link) => link.step === step) ||
    (question.kind === 'answer' && step.event.operation === question.record.id);
  const involved = [...new Set([...named, ...chain.flatMap(({ fact }) => processesOf(fact))])];
  const direct = all.filter(isDirect);
  // If the fault itself has made the property false, the messages around it explain nothing.
  const isImmediate = cause.some(({ step }) => step.facts.some((fact) => fact.what === 'property' && !fact.holds));
  const nearby = (isImmediate ? [] : all)
    .filter(({ from, to }) => named.includes(from) || named.includes(to))
    .reverse();
  return (
    describePause(cause, chain, runner) ??
    (yield* describeObstacle(direct, cause, runner)) ??
    describeRestart(cause, named, runner) ??
    (yield* describeObstacle(nearby, cause, runner)) ??
    (yield* describeSilence(cause, involved, runner))
  );
}

function toBlocked({ step, fact }: ExplainedStep, context: TextContext): Blocked | null {
  const name = (address: Address) => nameOf(address, context);
  if (fact.what === 'input' && fact.input.kind === 'failure') {
    const [from, { to, reason, tag }] = [fact.process, fact.input];
    const what = `The ${isSocketTag(tag) ? 'connection' : 'request'} from ${name(from)} to ${name(to)}`;
    return { step, fact, from, to, text: `${what} ${reason === 'timeout' ? 'timed out' : 'failed'}` };
  }
  if (fact.what !== 'drop' || (fact.drop.reason !== 'cut' && fact.drop.reason !== 'dead')) return null;
  const { from, to, message } = fact.drop;
  const text = `${name(to)} did not receive "${shortenText(valueText('message', message, context))}" from ${name(from)}`;
  return { step, fact, from, to, text };
}

/** The first of these messages that met an obstacle which the cause had made. */
function* describeObstacle(
  candidates: readonly Blocked[],
  cause: Cause,
  runner: CounterfactualRunner,
): Pausable<Sentence | null> {
  for (const { step, from, to, text } of candidates.slice(0, MAX_TRIED)) {
    const obstacle = findObstacle(from, to, runner.worldBefore(step));
    if (obstacle === null) continue;
    const { timeUs } = step.event;
    const otherWorld = yield* worldWithout(cause, timeUs, runner);
    if (findObstacle(from, to, otherWorld) === null)
      return sentence(`${text} at ${formatDuration(timeUs)}, because ${obstacle}`, [from, to]);
  }
  return null;
}

function findObstacle(from: Address, to: Address, world: World): string | null {
  if (to < 0 || Math.max(from, to) >= world.size) return null;
  const { name, status } = world.process(to);
  if (status === 'down') return `${name} was down`;
  if (status === 'gone') return `${name} had left`;
  // A pause only delays the messages that a partition drops, so the partition comes first.
  if (!world.reachable(from, to) || !world.reachable(to, from)) return 'a partition separated them';
  return status === 'paused' ? `${name} was paused` : null;
}

/** An input of the causal chain that had to wait for the end of the cause. */
function describePause(cause: Cause, chain: readonly ExplainedStep[], runner: CounterfactualRunner): Sentence | null {
  const isHeld = (link: ExplainedStep) =>
    findPause(link, runner.steps).some((pause) => cause.some(({ step }) => step === pause.step));
  const { step, fact } = chain.find(isHeld) ?? {};
  if (step === undefined || fact?.what !== 'input') return null;
  const { input, process } = fact;
  const what = 'message' in input ? `the message from ${nameOf(input.from, runner.context)}` : INPUT_TEXTS[input.kind];
  const late = `only at ${formatDuration(step.event.timeUs)}, after its pause`;
  return sentence(`${nameOf(process, runner.context)} handled ${what} ${late}`, [process]);
}

/** A process that the cause has paused, and that is still paused at the failure. */
function* describeSilence(
  cause: Cause,
  involved: readonly Address[],
  runner: CounterfactualRunner,
): Pausable<Sentence | null> {
  if (cause.every(({ recorded }) => !('kind' in recorded) || recorded.kind !== 'pause')) return null;
  const us = runner.deadlineUs ?? runner.question.us;
  const listPaused = (world: World) =>
    involved.filter((each) => each >= 0 && each < world.size && world.process(each).status === 'paused');
  const paused = listPaused(yield* runner.worldWith({}, runner.failedEvent, us));
  const anyway = listPaused(yield* worldWithout(cause, us, runner));
  const process = paused.find((each) => !anyway.includes(each));
  if (process === undefined) return null;
  return sentence(`${nameOf(process, runner.context)} was paused, so it handled no message and no timer`, [process]);
}

function worldWithout(cause: Cause, us: number, runner: CounterfactualRunner): Pausable<World> {
  const without = new Set(cause.map(({ recorded }) => recorded));
  return runner.worldWith({ without }, Math.min(...cause.map(firstEventOf)), us);
}

const INPUT_TEXTS = {
  timer: 'a timer',
  operation: 'the operation',
  failure: 'a failed request',
  leave: 'the request to leave',
};

/** A restart that has changed the state. A process that comes back as it was has only missed messages. */
function describeRestart(cause: Cause, named: readonly Address[], runner: CounterfactualRunner): Sentence | null {
  const restart = cause
    .flatMap((candidate) => findConsequences(candidate, runner.stepsBeforeFailure))
    .find((step) => named.includes(step.event.process) && changesState(step, runner));
  if (restart === undefined) return null;
  const { process, timeUs } = restart.event;
  const name = nameOf(process, runner.context);
  return sentence(`${name} restarted at ${formatDuration(timeUs)}, and had lost all that it had not saved`, [process]);
}

function changesState(restart: RunStep, runner: CounterfactualRunner): boolean {
  const readState = (world: World) => tracedFields(world.process(restart.event.process).state, runner.context);
  const before = readState(runner.worldBefore(restart));
  return findFieldChanges(before, readState(runner.worldAfter(restart))).length > 0;
}

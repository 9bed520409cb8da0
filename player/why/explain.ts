/** Finds what a user asks about in a run (an operation, a property, a bound, or the first failure), and explains it. */

import { capitalize } from '../../sim/base/format.ts';
import { propertiesOf } from '../../sim/contract/progress.ts';
import { isStrict } from '../../sim/contract/strictness.ts';
import { CONTRACT_RULES, formatDuration, type Plan } from '../../sim/index.ts';
import { evaluateExpectations } from '../../sim/report/expectations/assess.ts';
import { findRevealingCoolDown } from '../../sim/report/expectations/pending-results.ts';
import { expectsViolation } from '../../sim/report/expectations/requirement.ts';
import type { ExpectationResult } from '../../sim/report/expectations/result.ts';
import { withCoolDown } from '../../sim/scenario/cool-down.ts';
import { didYouMean } from '../../sim/scenario/errors/problem.ts';
import { toScriptEntry } from '../../sim/scenario/label.ts';
import { type Control, type HasTime, OutOfTime, withLimit } from '../../sim/tools/runs/time-limit.ts';
import { pendingQuestion } from '../../sim/tools/why/example.ts';
import { findFailedRequests } from '../../sim/tools/why/failed-requests.ts';
import {
  type Explanation,
  expectationQuestion,
  type Sentence,
  splitSentences,
  type WhyQuestion,
  type WhySubject,
} from '../../sim/tools/why/question.ts';
import { sentence } from '../../sim/tools/why/sentences.ts';
import { why } from '../../sim/tools/why/why.ts';
import { Player } from '../time-travel/player.ts';
import type { EventMarker, PropertyMarker } from '../timeline/event-markers.ts';
import { questionAt } from './explainer.ts';
import { findFirstFailure, findFirstViolation } from './first-failure.ts';

/** The run has nothing that the question could mean. */
export class QuestionError extends Error {}

type Turn = () => Promise<void>;

/** Progress is each more complete explanation. */
export interface ExplainLimits extends Control<Explanation> {
  /** Called at the first explanation, which needs no counterfactual run. */
  readonly startLimits: () => readonly HasTime[];
}

export interface RunExplanation extends Explanation {
  /** What only the whole run can tell. */
  readonly aftermath: readonly string[];
  /** Whether the question is about an expectation that the run did not decide. */
  readonly isUndecided?: boolean;
}

/** @param what the number of an operation, a property, or a metric with a bound. @throws QuestionError */
export async function explainRun(
  given: Plan,
  what: string | undefined,
  control: ExplainLimits,
): Promise<RunExplanation> {
  const { signal, startLimits, onProgress } = control;
  const resolved = await resolveQuestion(given, what, async () => {
    await control.turn?.();
    if (signal?.aborted) throw new OutOfTime();
  }).catch((error) => (error instanceof OutOfTime ? null : Promise.reject(error)));
  if (resolved === null) return { ...BARE, question: '', stoppedBy: 'signal' };
  if ('isFinal' in resolved) return resolved;
  const { course = [], verdicts = [], ...subject } = resolved;
  const work = why(subject, () => [...startLimits(), withLimit(() => !signal?.aborted, 'signal')]);
  for (; ; await control.turn?.()) {
    const { value, done } = work.next();
    if (done) return { ...value, aftermath: value.hasRecovery ? verdicts : [...course, ...verdicts] };
    if (value !== undefined) onProgress?.(value);
  }
}

const BARE = { sentences: [], steps: [], aftermath: [], isFinal: true };

export const textsOf = (sentences: readonly Sentence[]) => sentences.map(({ text }) => text);

/** An undecided expectation needs no analysis. */
type Resolved = (WhySubject & Partial<ReturnType<typeof describeAftermath>>) | RunExplanation;

async function resolveQuestion(given: Plan, what: string | undefined, turn: Turn): Promise<Resolved> {
  const isNumber = what !== undefined && /^#?\d+$/.test(what);
  if (isNumber) return findOperation(given, Number(what.replace('#', '')), turn);
  const plan = enableCheck(given, what);
  const player = new Player(plan);
  player.log.mute(true);
  const marker =
    what === undefined ? await findFirstProblem(player, turn) : await findFirstViolation(player, what, turn);
  const run = player.simulation;
  const results = evaluateExpectations(run).slice(0, given.expect.length);
  const concerned = results.filter(({ subject }) => subject === (what ?? subject));
  // A violation by a pending operation is an event only of the run with a cool-down.
  const coolDownUs = marker === null ? findRevealingCoolDown(run) : null;
  if (coolDownUs !== null) return resolveQuestion(withCoolDown(given, coolDownUs), what, turn);
  // Only a second run has refuted the excuses of a property that fails without a violation.
  const withoutViolation = marker === null ? concerned.find(({ result }) => result === 'failed') : undefined;
  const unmet = chooseUnmet(concerned, what, player) ?? (what === undefined ? undefined : withoutViolation);
  if (unmet !== undefined) return { run, question: expectationQuestion(plan.expect[results.indexOf(unmet)]) };
  if (marker !== null) return resolveMarker(marker, player, results);
  const open = concerned.find(({ result }) => result === 'undecided');
  if (open !== undefined) return describeUndecided(open, given);
  const gaveUp = run.monitors.find(({ name }) => name === what)?.gaveUp;
  if (gaveUp != null)
    return {
      ...BARE,
      question: `Why is "${what}" undecided?`,
      sentences: [sentence(`Its check gave up: ${gaveUp.message}`)],
    };
  if (what !== undefined) throw new QuestionError(`"${what}" is not violated in this run`);
  const question = findFailedRequests(run);
  if (question === null) throw new QuestionError('this run has no wrong result and no violation to explain');
  return { run, question };
}

/** The plan of a run that checks what the user asks about. */
function enableCheck(given: Plan, what: string | undefined): Plan {
  const isRule = what !== undefined && Object.hasOwn(CONTRACT_RULES, what);
  const isProperty = what !== undefined && !isRule && !isBounded(what, given);
  if (what === 'plain data' || (isRule && !isStrict(given))) return { ...given, strict: true };
  if (!isProperty) return given;
  checkProperty(what, given);
  return withPropertyCheck(what, given);
}

/** The failed expectation that is explained as a whole, and not by one event. */
function chooseUnmet(
  concerned: readonly ExpectationResult[],
  what: string | undefined,
  player: Player,
): ExpectationResult | undefined {
  const failed = concerned.filter(({ result }) => result === 'failed');
  const bound = failed.find(({ requirement }) => requirement === 'bounds');
  if (what !== undefined) return bound;
  if (findFailedProperty(player) !== undefined) return undefined;
  return bound ?? failed.at(0);
}

function resolveMarker(marker: EventMarker, player: Player, results: readonly ExpectationResult[]): Resolved {
  const run = player.simulation;
  const question = questionAt(marker) as WhyQuestion;
  const isProperty = 'meaning' in marker && propertiesOf(run.plan.system)[marker.label] !== undefined;
  if (!isProperty) return { run, question };
  const restored = player.log.markers.chapters.find(
    (each) => each.kind === 'restored' && each.label === marker.label && each.timeUs >= marker.timeUs,
  );
  return { run, question, ...describeAftermath(marker, restored, results) };
}

function isBounded(name: string, { expect, system }: Plan): boolean {
  return !Object.hasOwn(propertiesOf(system), name) && expect.some(({ subject }) => subject.name === name);
}

/** A failed property takes precedence over a wrong result, and that over a violation that the scenario expects. */
async function findFirstProblem(player: Player, turn: Turn): Promise<EventMarker | null> {
  const { failed, any } = await findFirstFailure(player, turn);
  if (player.simulation.plan.expect.length > 0) while (player.forward(Infinity, STEP) > 0) await turn();
  const property = findFailedProperty(player);
  // A wrong result is more specific than the violation that it causes.
  return property === undefined || property.event === failed?.event ? (failed ?? any) : property;
}

function findFailedProperty({ log }: Player): EventMarker | undefined {
  return log.markers.chapters.find((marker) => 'meaning' in marker && marker.meaning === 'wrong');
}

function checkProperty(name: string, { system }: Plan): void {
  const known = Object.keys(propertiesOf(system));
  if (known.includes(name)) return;
  const hint = didYouMean(name, known);
  throw new QuestionError(
    `found "${name}", expected the number of an operation or one of: ${known.join(', ')}${hint === null ? '' : `\n  hint: ${hint}`}`,
  );
}

/** Only properties in `expect:` are checked during a run. */
function withPropertyCheck(name: string, plan: Plan): Plan {
  const subject = { kind: 'property', name } as const;
  return {
    ...plan,
    expect: [...plan.expect, { text: name, place: null, subject, requirement: { kind: 'sometimes' } }],
  };
}

/** Whether the property became true again, and what the scenario says to that. */
function describeAftermath(
  { label, timeUs, kind }: PropertyMarker,
  after: EventMarker | undefined,
  results: readonly ExpectationResult[],
) {
  const again =
    after === undefined
      ? 'The property stays false until the end.'
      : `The property holds again ${formatDuration(after.timeUs - timeUs)} later, at ${formatDuration(after.timeUs)}.`;
  const concerned = results.filter(({ subject, requirement }) => subject === label && requirement !== 'bounds');
  const verdicts = concerned.map(({ text, requirement, result, brief }) => {
    if (result !== 'passed') return `"${text}" ${result === 'failed' ? 'failed' : 'is undecided'}: ${brief}.`;
    return `The scenario ${expectsViolation(requirement) ? 'expects' : 'allows'} this: "${text}" holds.`;
  });
  return { course: kind === 'violated' ? [again] : [], verdicts: verdicts.length === 0 ? [EXPECTS_NOTHING] : verdicts };
}

const EXPECTS_NOTHING = 'The scenario has no expectation for this property.';

function describeUndecided({ subject, text, finding }: ExpectationResult, { system }: Plan): RunExplanation {
  const meaning = (propertiesOf(system)[subject] ?? system.metrics[subject])?.description ?? [];
  const sentences = [capitalize(finding), meaning].flat().map((each) => sentence(each));
  return { ...BARE, question: `Why is "${text}" undecided?`, sentences, isUndecided: true };
}

/** Plays until the operation with this number has ended, or the run. */
async function findOperation(plan: Plan, number: number, turn: Turn): Promise<WhySubject> {
  const player = new Player(plan);
  player.log.mute(true);
  do {
    const found = player.log.markers.findResult(number);
    if (found !== undefined) return { run: player.simulation, question: questionAt(found) as WhyQuestion };
    await turn();
  } while (player.forward(Infinity, STEP) > 0);
  const run = player.simulation;
  const record = run.world.pending().find(({ id }) => id === number);
  if (record === undefined) throw new QuestionError(`this run has no operation #${number}`);
  return { run, question: pendingQuestion(record, run) };
}

const STEP = 2000;

export function explanationToJson(found: RunExplanation) {
  const { question, sentences, allConditions, steps, isInvalid, stoppedBy, aftermath } = found;
  const causes = sentences.flatMap(({ text, without }) =>
    without === undefined
      ? []
      : {
          text,
          faults: without.actions.map((action) => ({
            'after-event': without.afterEvent,
            ...toScriptEntry(action, {}),
          })),
        },
  );
  const { summary, conditions } = splitSentences(sentences);
  const fix = sentences.flatMap(({ set = [] }) => set);
  return {
    question,
    sentences: [...textsOf(sentences), ...aftermath],
    summary: textsOf(summary),
    steps: steps.map(({ step: { event }, text, details, isFaulty }) => ({
      event: event.number,
      us: event.timeUs,
      text,
      details,
      faulty: isFaulty,
    })),
    conditions: textsOf(allConditions ?? conditions),
    subject: found.subject ?? null,
    causes,
    controls: sentences.flatMap(({ text, control }) => (control ? { text, ...control } : [])),
    harmless: sentences.flatMap(({ text, harmless }) => (harmless ? { text, ...harmless } : [])),
    fix,
    invalid: isInvalid === true,
    stoppedBy: stoppedBy ?? null,
  };
}

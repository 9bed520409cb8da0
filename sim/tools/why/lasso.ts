/**
 * Model checkers show a liveness failure as a lasso: a stem that leads into a state, and a loop that
 * never leaves it. The counterexample is the stem. This finds the states at the deadline, and the loop.
 */

import { indices, maxOf } from '../../base/collections.ts';
import { formatFlow, formatFlowWithin } from '../../base/flow-style.ts';
import { formatDuration } from '../../base/time.ts';
import type { Address } from '../../contract/protocol-types.ts';
import { nameOf } from '../../steps/text.ts';
import { tracedFields } from './changes.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import { mentions } from './item.ts';
import { inputKindOf } from './messages.ts';
import { isRare, type Pattern } from './patterns.ts';
import type { ExplainedStep, Sentence } from './question.ts';
import { sentence } from './sentences.ts';
import type { Subject } from './step-details.ts';

export interface Loop {
  readonly sentence: Sentence;
  /** When the stem ends. */
  readonly fromUs: number;
  /** The first step of each pattern that repeats, and how often it occurs. */
  readonly steps: ReadonlyMap<ExplainedStep, number>;
}

const MAX_STATES = 4;
const MAX_STATE_CHARACTERS = 140;
/** Of a list or table that is too long for that. */
const MAX_FIELD_CHARACTERS = 60;
const MAX_LOOP_STEPS = 4;
/** The loop shows the most frequent patterns. A retry is rarer than a heartbeat, but tells more. */
const NEW_PATTERN_WEIGHT = 10;
/** A shorter part of the time before the deadline is no evidence of a loop. */
const MIN_STUCK_SHARE = 0.1;

/**
 * The states of the processes of the violation, and in a small run of a user's system those of the
 * others. Equal states share a sentence. Call it while the run is at the deadline.
 */
export function describeStates(runner: CounterfactualRunner, subject: Subject): readonly Sentence[] {
  const { run, context } = runner;
  const isTelling = (address: Address) => !run.plan.system.isBuiltIn || !run.world.alive(address);
  const others = runner.isSmall ? indices(run.world.size).filter(isTelling) : [];
  const groups = new Map<string, Address[]>();
  for (const address of new Set([...subject.processes, ...others])) {
    const { state } = run.world.process(address);
    const text = run.world.alive(address) ? formatState(selectFields(state, runner, subject), subject) : 'not running';
    if (text !== '{}') groups.set(text, [...(groups.get(text) ?? []), address]);
  }
  return [...groups].slice(0, MAX_STATES).map(([text, processes]) => {
    const names = processes.map((address) => nameOf(address, context)).join(', ');
    return sentence(`At the deadline, ${names}: ${text}`, processes);
  });
}

/** The five systems list their main fields first, and then their tables and their bookkeeping. */
function selectFields(state: unknown, { context, plan }: CounterfactualRunner, { readFields, item }: Subject) {
  const entries = Object.entries(tracedFields(state, context));
  const end = entries.findIndex(([, value], index) => index > 0 && formatFlow(value).length > MAX_FIELD_CHARACTERS);
  if (!plan.system.isBuiltIn || end < 0) return entries;
  return entries.filter(([field, value], index) => index < end || readFields.has(field) || mentions(value, item));
}

/** The fields that the property reads come first. Of a large field, only the entries with the item. */
function formatState(fields: readonly [string, unknown][], { readFields, item }: Subject): string {
  const narrow = (value: unknown): unknown => {
    if (formatFlow(value).length <= MAX_FIELD_CHARACTERS || !mentions(value, item)) return value;
    if (Array.isArray(value)) return [...value.filter((each) => mentions(each, item)), '...'];
    const entries = Object.entries(value as object).filter(([key, each]) => mentions({ [key]: each }, item));
    return typeof value === 'object' ? Object.fromEntries([...entries, ['...', '...']]) : value;
  };
  const entries = fields.map(([field, value]) => [field, narrow(value)] as const);
  entries.sort(([one], [other]) => Number(readFields.has(other)) - Number(readFields.has(one)));
  return formatFlowWithin(Object.fromEntries(entries), MAX_STATE_CHARACTERS);
}

/** Null if new things still happen shortly before the deadline. */
export function findLoop(patterns: readonly Pattern[], runner: CounterfactualRunner, subject: Subject): Loop | null {
  const end = findEndOfStem(patterns, runner, subject);
  if (end === null) return null;
  const later = patterns.flatMap((pattern) => findRepetitions(pattern, end.us, runner));
  // A pattern that ends early is no part of the loop.
  const middleUs = (end.us + (runner.deadlineUs ?? 0)) / 2;
  const weightOf = ({ steps, isNew }: Repetition) => steps.length * (isNew ? NEW_PATTERN_WEIGHT : 1);
  const repeated = later
    .filter(({ steps }) => steps.length > 1 && lastTimeOf(steps) > middleUs)
    .filter(({ isNew, isTimer }, _, all) => isNew || !isTimer || all.every((each) => each.isTimer))
    .sort((one, other) => weightOf(other) - weightOf(one));
  if (end.claim === null && repeated.length === 0) return null;
  const after = `After ${formatDuration(end.us)}`;
  const marked = 'steps marked "loop" repeat until the deadline';
  const silence = later.every(({ isTimer }) => isTimer) ? ', and no message arrives' : '';
  // Only a longer run can tell whether the system is stuck or slow: see `diagnoseDeadline`.
  const quiet = `From ${formatDuration(end.us)} to the deadline, ${end.claim}${silence}${repeated.length > 0 ? `. The ${marked}` : ''}`;
  return {
    sentence: sentence(end.claim === null ? `${after}, the ${marked}` : quiet),
    fromUs: end.us,
    steps: new Map(repeated.slice(0, MAX_LOOP_STEPS).map(({ steps }) => [steps[0], steps.length])),
  };
}

/** @returns as `claim` what does not happen afterwards; null if the system may only be slow. */
function findEndOfStem(patterns: readonly Pattern[], runner: CounterfactualRunner, { readFields }: Subject) {
  const isEarly = (us: number) => us <= (1 - MIN_STUCK_SHARE) * (runner.deadlineUs ?? 0);
  const lastUs = (some: readonly Pattern[]) => Math.max(0, maxOf(some.map(({ steps }) => lastTimeOf(steps))));
  const changing = patterns.filter(({ fields }) => fields.length > 0);
  const read = changing.filter(({ fields }) => fields.some((field) => readFields.has(field)));
  const rareUs = lastUs(changing.filter(isRare));
  const disturbance = runner.stepsBeforeFailure.findLast(
    ({ event, facts }) =>
      ['action-end', 'calm', 'restart'].includes(event.kind) || facts.some(({ what }) => what === 'fault'),
  );
  const fromUs = Math.max(disturbance?.event.timeUs ?? 0, runner.question.us, isEarly(rareUs) ? rareUs : 0);
  const ends = [
    ...(runner.isSmall ? [{ us: lastUs(changing), claim: 'no state changes' }] : []),
    ...(runner.isSmall && read.length > 0
      ? [{ us: lastUs(read), claim: 'no field that the property reads changes' }]
      : []),
    { us: rareUs, claim: null },
  ];
  return ends.map(({ us, claim }) => ({ us: Math.max(us, fromUs), claim })).find(({ us }) => isEarly(us)) ?? null;
}

/** The steps of one pattern with one sender, after the stem. */
interface Repetition {
  readonly steps: readonly ExplainedStep[];
  /** What also happened before the property became false is probably a heartbeat. */
  readonly isNew: boolean;
  readonly isTimer: boolean;
}

function findRepetitions({ steps }: Pattern, fromUs: number, { question }: CounterfactualRunner): Repetition[] {
  const later = steps.filter(({ step }) => step.event.timeUs > fromUs);
  const senderOf = ({ step, fact }: ExplainedStep) => (fact.what === 'drop' ? fact.drop.from : step.event.peer);
  return [...new Set(later.map(senderOf))].map((sender) => ({
    steps: later.filter((each) => senderOf(each) === sender),
    isNew: steps[0].step.event.timeUs >= question.us,
    isTimer: inputKindOf(steps[0]) === 'timer',
  }));
}

const lastTimeOf = (steps: readonly ExplainedStep[]) => steps[steps.length - 1].step.event.timeUs;

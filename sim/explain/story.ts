/**
 * The events that led to a failure, as text: faults, operations, the messages that mattered,
 * missing answers, and the failure itself. `shrink` prints it at the end.
 *
 * This file makes the story; read it first. `chronicle.ts` records which event caused which,
 * `relevance.ts` finds the messages that mattered by dropping each in turn, and `words.ts` has the
 * texts for events, which other commands use too.
 */
import type { Address, Kinded } from '../contract/protocol-types.ts';
import { DEFECT, type Failure } from '../hunt/failure.ts';
import { type HasTime, unlessOutOfTime } from '../hunt/has-time.ts';
import type { Plan } from '../scenario/plan.ts';
import { factText, nameOf, type TextContext, textContextOf, valueText } from '../steps/words.ts';
import { formatDuration } from '../time.ts';
import { type Chronicle, causesOf, chronicleOf, onsetOf, type RunStep } from './chronicle.ts';
import { type Relevance, relevanceOf } from './relevance.ts';

export interface StoryLine {
  readonly us: number;
  /** Number of the event. */
  readonly event: number;
  readonly text: string;
  /** How often this happened in a row; only the first time is shown. */
  readonly times: number;
}

export interface Story {
  /** When the story begins; before that, only routine events happened. */
  readonly fromUs: number;
  readonly lines: readonly StoryLine[];
  readonly ending: string;
  readonly endUs: number;
}

/** The story, or only its end if there is no time to play the run for it. */
export function storyWithin(plan: Plan, failure: Failure, hasTime: HasTime): Story {
  const { us, event } = failure;
  const untold = { us, event, text: 'there was no time to find out what led to it', times: 1 };
  return (
    unlessOutOfTime(() => storyOf(plan, failure, hasTime)) ??
    ({ fromUs: 0, lines: [untold], ending: endingOf(failure), endUs: us } satisfies Story)
  );
}

/** @throws OutOfTime if there is no time to play the run for it. */
export function storyOf(plan: Plan, failure: Failure, hasTime: HasTime): Story {
  // A failure found at the end may have begun long before; the story ends when it began.
  const onset =
    failure.kind === 'safety'
      ? failure.event
      : (onsetOf(plan, failure.property, failure.event, hasTime) ?? failure.event);
  const chronicle = chronicleOf(plan, onset, hasTime);
  const fromUs = beginningOf(chronicle);
  const relevance = failure.property === DEFECT ? null : relevanceOf(plan, chronicle, failure, fromUs, hasTime);
  const lines = linesOf(chronicle, relevance, fromUs);
  return { fromUs, lines, ending: endingOf(failure), endUs: chronicle.simulation.nowUs };
}

function endingOf({ property, message }: Failure): string {
  return `${property}: ${message}`;
}

/** The time of the first fault or operation; 0 if there is none. */
function beginningOf({ steps }: Chronicle): number {
  const first = steps.find(
    ({ actions, inputs }) => actions.length > 0 || inputs.some(({ input }) => input.kind === 'operation'),
  );
  return first?.event.timeUs ?? 0;
}

function linesOf(chronicle: Chronicle, relevance: Relevance | null, fromUs: number): readonly StoryLine[] {
  const { steps, simulation } = chronicle;
  const context = textContextOf(simulation);
  const isRelevant = relevantSteps(chronicle, relevance);
  const questions = answeredBy(chronicle, isRelevant);
  const started = startedBy(chronicle);
  const answered = new Set(questions.values());
  const lines = steps.flatMap((step, index) => {
    if (step.event.timeUs < fromUs) return [];
    const { timeUs: us, number: event } = step.event;
    const question = questions.get(index);
    const texts =
      question === undefined
        ? textsOf(index, isRelevant(index) && !answered.has(index), started.get(index) ?? [], chronicle, context)
        : [exchangeText(steps[question], step, context)];
    return texts.map((text) => ({ us, event, text, times: 1 }));
  });
  return gathered(lines);
}

/** The request of each reply that shares a line with it: no fault happened between the two. */
function answeredBy({ steps }: Chronicle, isRelevant: (index: number) => boolean): ReadonlyMap<number, number> {
  const questions = new Map<number, number>();
  steps.forEach(({ inputs, cause }, index) => {
    if (inputs.length !== 1 || inputs[0].input.kind !== 'reply' || cause < 0) return;
    if (steps[cause].inputs.length !== 1 || steps[cause].inputs[0].input.kind !== 'request') return;
    if (!isRelevant(index) || !isRelevant(cause)) return;
    const isQuiet = steps.slice(cause, index + 1).every(({ actions, ended }) => actions.length + ended.length === 0);
    if (isQuiet) questions.set(index, cause);
  });
  return questions;
}

/** `n3 asks n7: getNeighbours → neighbours: predecessor n3`. */
function exchangeText(question: RunStep, answer: RunStep, context: TextContext): string {
  const [{ process, input }] = question.inputs;
  const reply = answer.inputs[0].input as { readonly message?: Kinded };
  return `${factText({ what: 'input', process, input }, context)} → ${valueText('message', reply.message as Kinded, context)}`;
}

/** Messages that mattered, missing answers that made a process act, and the step that failed. */
function relevantSteps({ steps }: Chronicle, relevance: Relevance | null): (index: number) => boolean {
  if (relevance === null) return () => true;
  const relevant = new Set(relevance.arrivals);
  const last = steps.length - 1;
  // If the failure came from time passing, the last event may have nothing to do with it.
  const { concerned } = relevance;
  const isAboutThem = ({ process, input }: RunStep['inputs'][number]) =>
    input.kind !== 'timer' && (concerned.size === 0 || concerned.has(process));
  if (steps[last].inputs.some(isAboutThem)) relevant.add(last);
  for (const index of [...relevance.arrivals, last]) {
    for (const cause of causesOf(steps, index)) {
      const [handed] = steps[cause].inputs;
      if (handed?.input.kind === 'failure') relevant.add(cause);
      // Timers are left out: the story shows their effects.
      else if (handed !== undefined && handed.input.kind !== 'timer') break;
    }
  }
  return (index) => relevant.has(index);
}

/** The processes that each step started. */
function startedBy({ steps }: Chronicle): ReadonlyMap<number, readonly Address[]> {
  const started = new Map<number, Address[]>();
  for (const { cause, event } of steps) {
    if (event.kind !== 'start') continue;
    const others = started.get(cause);
    if (others === undefined) started.set(cause, [event.process]);
    else others.push(event.process);
  }
  return started;
}

/** Faults and operations always have a line, because the scenario has only the necessary ones. */
function textsOf(
  index: number,
  isRelevant: boolean,
  started: readonly Address[],
  { steps }: Chronicle,
  context: TextContext,
): readonly string[] {
  const { event, actions, inputs, cause, ended } = steps[index];
  const isMade = cause >= 0 && steps[cause].actions.length > 0;
  const concerned = [...started, ...ended].map((address) => nameOf(address, context));
  // The operation's own line is enough.
  const isOperation = inputs.some(({ input }) => input.kind === 'operation');
  const faults = isOperation
    ? []
    : actions.flatMap(({ label, changed, lasts }) => (changed > 0 || lasts ? [withNames(label, concerned)] : []));
  const starts =
    event.kind === 'start' && event.sequence < 0 && cause >= 0 && !isMade
      ? [`${nameOf(event.process, context)} starts again`]
      : [];
  const ends = event.kind === 'action-end' ? [`the fault that began at ${formatDuration(event.bornUs)} ends`] : [];
  const handed = inputs.flatMap(({ process, input }) =>
    isRelevant || input.kind === 'operation' || input.kind === 'leave'
      ? [factText({ what: 'input', process, input }, context)]
      : [],
  );
  return [...faults, ...ends, ...starts, ...handed];
}

/** Adds the names of processes that the label lacks: `crash any 2 (n3, n7)`. */
function withNames(label: string, names: readonly string[]): string {
  const lacking = names.filter((name) => !label.split(/[ ,()]+/).includes(name));
  return lacking.length === 0 ? label : `${label} (${lacking.join(', ')})`;
}

/** Joins equal lines that follow each other. */
function gathered(lines: readonly StoryLine[]): readonly StoryLine[] {
  const result: StoryLine[] = [];
  for (const line of lines) {
    const last = result.at(-1);
    if (last !== undefined && last.text === line.text) result[result.length - 1] = { ...last, times: last.times + 1 };
    else result.push(line);
  }
  return result;
}

/** The story as lines of text. */
export function storyText({ fromUs, lines, ending, endUs }: Story): readonly string[] {
  const width = Math.max(...lines.map(({ us }) => formatDuration(us).length), formatDuration(endUs).length);
  const at = (us: number) => formatDuration(us).padStart(width);
  return [
    ...(fromUs > 0 ? [`${at(fromUs)}  nothing relevant happened before`] : []),
    ...lines.map(({ us, text, times }) => `${at(us)}  ${text}${times > 1 ? ` (${times} times)` : ''}`),
    `${at(endUs)}  ${ending.split('\n')[0]}`,
  ];
}

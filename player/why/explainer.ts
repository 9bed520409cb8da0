/**
 * "Why?" in a session. The explanation is computed in the background, and grows while the user
 * reads it.
 */

import type { Address, OperationRecord } from '../../sim/index.ts';
import { eventBudget, type HasTime } from '../../sim/tools/runs/time-limit.ts';
import { WHY_EVENTS } from '../../sim/tools/why/budget.ts';
import { isFailure } from '../../sim/tools/why/explain.ts';
import {
  type Explanation as Found,
  processesOf,
  type RunQuestion,
  runToCompletion,
  type Sentence,
  type StepText,
  splitSentences,
  type WhyQuestion,
  type WhySubject,
} from '../../sim/tools/why/question.ts';
import { openingSentences } from '../../sim/tools/why/sentences.ts';
import { why } from '../../sim/tools/why/why.ts';
import type { Driver } from '../pacing/driver.ts';
import type { Player } from '../time-travel/player.ts';
import type { EventMarker, PropertyMarker } from '../timeline/event-markers.ts';
import { createEntry, type LogEntry } from '../timeline/log-entry.ts';
import type { TimedInjection, Timeline } from '../timeline/timeline.ts';

export interface ExplanationView extends Omit<Found, 'steps'> {
  readonly steps: readonly (StepText & { readonly entry: LogEntry })[];
  /** The processes involved; a UI can hide the others. Those named in the sentences come first. */
  readonly processes: readonly Address[];
  /** By address, as in the explained run. Earlier, or on a branch, an address may have no process or another one. */
  readonly names?: readonly string[];
}

/** Null for a marker that is neither a result nor a property. */
export function questionAt(marker: EventMarker): WhyQuestion | null {
  const { event, timeUs: us } = marker;
  if (marker.kind === 'ended') return { kind: 'answer', record: marker.record, event, us };
  if (!('meaning' in marker)) return null;
  return { kind: 'property', name: marker.label, state: propertyStateAt(marker), event, us };
}

function propertyStateAt({ kind, meaning }: PropertyMarker): 'true' | 'not true' | 'violated' {
  if (kind === 'restored') return 'true';
  return meaning === 'allowed' ? 'not true' : 'violated';
}

/** An explanation that was made in advance, for a session that cannot run the system's code. */
export interface PreparedExplanation {
  readonly key: string;
  readonly view: ExplanationView;
}

export function prepareExplanation(subject: WhySubject, hasTime: HasTime): PreparedExplanation {
  const view = toExplanationView(runToCompletion(why(subject, () => [hasTime])));
  // That session cannot start the branch without a cause.
  const sentences = view.sentences.map(({ without: _, ...sentence }) => sentence);
  return { key: keyOf(subject.question), view: { ...view, sentences } };
}

function keyOf(question: WhyQuestion | RunQuestion): string {
  switch (question.kind) {
    case 'run':
      return question.text;
    case 'answer':
      return `${question.kind} ${question.event} ${question.record.id}`;
    case 'property':
      return `${question.kind} ${question.event} ${question.name}`;
    case 'message':
      return `${question.kind} ${question.event} `;
  }
}

export class Explainer {
  /** Shown until it is dismissed. */
  explanation: ExplanationView | null = null;
  private readonly player: Player;
  private readonly driver: Driver;
  private readonly prepared: readonly PreparedExplanation[];
  private asked: {
    readonly question: WhyQuestion | RunQuestion;
    readonly timeline: number;
    readonly event: number;
  } | null = null;
  private names: readonly string[] = [];
  private cancel = () => {};
  /** How many of its causes were tried in turn. */
  private tried = 0;

  constructor(player: Player, driver: Driver, prepared: readonly PreparedExplanation[] = []) {
    this.prepared = prepared;
    this.player = player;
    this.driver = driver;
  }

  /** Explains the current event, or the run so far. The question needs no replay, so it is there at once. */
  ask(question: WhyQuestion | RunQuestion): void {
    const { simulation, timeline } = this.player;
    this.dismiss();
    this.asked = {
      question,
      timeline: timeline.id,
      event: question.kind === 'run' ? simulation.events : question.event,
    };
    const { world } = simulation;
    this.names = Array.from({ length: world.size }, (_, address) => world.process(address).name);
    const prepared = this.prepared.find(({ key }) => key === keyOf(question));
    if (prepared !== undefined) {
      this.explanation = { ...prepared.view, names: this.names };
      return;
    }
    const work = why({ question, run: simulation }, () => [eventBudget(WHY_EVENTS)]);
    const opening = question.kind === 'run' ? null : openingSentences(question, simulation);
    // The first step reads the run, which the user may then move.
    const first = work.next().value;
    this.show({
      question: '',
      sentences: [],
      steps: [],
      isFinal: false,
      ...((question.kind === 'run' || isFailure(question, simulation.plan)) && { awaitsCause: true }),
      ...(opening ?? first),
    });
    const runSlice = () => {
      const isTimeUp = this.driver.startSlice();
      let found: Found | undefined;
      do found = work.next().value;
      while (found === undefined && !isTimeUp());
      if (found !== undefined) this.show(found);
      if (found !== undefined) this.driver.wake();
      if (found?.isFinal !== true) this.cancel = this.driver.defer(runSlice);
    };
    // The session requests its frame after this call. Deferring twice lets that frame come first.
    this.cancel = this.driver.defer(() => {
      this.cancel = this.driver.defer(runSlice);
    });
  }

  dismiss(): void {
    this.cancel();
    this.explanation = null;
    this.asked = null;
    this.tried = 0;
  }

  isAbout(record: OperationRecord | null): boolean {
    return this.asked?.question.kind === 'answer' && this.asked.question.record.id === record?.id;
  }

  /** Whether the run is at the event that is explained. */
  get isAtExplained(): boolean {
    return this.asked?.timeline === this.player.timeline.id && this.asked.event === this.player.simulation.events;
  }

  /** The timeline whose run is explained. */
  get timeline(): Timeline {
    return this.player.timelines.find(({ id }) => id === this.asked?.timeline) ?? this.player.timeline;
  }

  /** @param index counts the causes that a branch can leave out. By default they take turns. */
  chooseCause(index: number | undefined): Sentence | undefined {
    const causes = this.explanation?.sentences.filter(({ without }) => without !== undefined) ?? [];
    if (index !== undefined) return causes[index];
    // A request that comes before the analysis has found a cause must not use up the turn of the first one.
    if (causes.length === 0) return undefined;
    return sortByImportance(causes)[this.tried++ % causes.length];
  }

  /** Seeks to just after this event, on the timeline that is explained. */
  goAfter(afterEvent: number): void {
    const { player, timeline } = this;
    this.driver.halt();
    const event = Math.max(afterEvent, player.firstEvent);
    const thenUs = timeline.injections.findLast((each) => each.afterEvent <= event)?.atUs ?? 0;
    player.goTo({ timeline, event, timeUs: null, thenUs });
    player.finishSeek();
  }

  /** Seeks to just before the events of this time, on the timeline that is explained. */
  goBefore(timeUs: number): void {
    const { player, timeline } = this;
    this.driver.halt();
    const atStart = { timeline, event: player.firstEvent, timeUs: null };
    player.goTo(timeUs === 0 ? atStart : { timeline, event: null, timeUs: timeUs - 1 });
    player.finishSeek();
  }

  /** Until its beginning is known, an explanation shows only its progress, so that no text moves while it is read. */
  private show(found: Found): void {
    const view = { ...toExplanationView(found), names: this.names };
    if (found.beginning)
      this.explanation = { ...view, sentences: [offerRemoval(found.beginning, this.timeline)], steps: [] };
    else if (found.awaitsCause)
      this.explanation = {
        ...view,
        sentences: view.sentences.filter(({ isProgress }) => isProgress),
        steps: [],
        awaitsCause: true,
      };
    else this.explanation = { ...view, sentences: view.sentences.map((each) => offerRemoval(each, this.timeline)) };
  }
}

const byTime = (one: Sentence, other: Sentence) => (one.without?.afterEvent ?? 0) - (other.without?.afterEvent ?? 0);

/** The causes of the summary, then the other faults and losses, then the operations. Of each, the latest is first. */
function sortByImportance(causes: readonly Sentence[]): readonly Sentence[] {
  const { summary, conditions } = splitSentences(causes);
  const latestFirst = conditions.toSorted((one, other) => byTime(other, one));
  return [
    ...summary,
    ...latestFirst.filter((each) => !each.isOperation),
    ...latestFirst.filter((each) => each.isOperation),
  ];
}

/**
 * A fault of the user's own is left out by a run that repeats the other injections, and an action of the
 * scenario by skipping its event. What no branch can leave out, such as a setting, is not called the cause.
 */
function offerRemoval(sentence: Sentence, timeline: Timeline): Sentence {
  const { injected, scheduled, without, text, unnamedText = text } = sentence;
  if (injected !== undefined && listOtherInjections(timeline, injected) !== null)
    return { ...sentence, without: { afterEvent: injected[0].afterEvent, actions: [] } };
  if (scheduled !== undefined) return { ...sentence, without: { afterEvent: 0, actions: [] } };
  return without === undefined ? { ...sentence, text: unnamedText } : sentence;
}

/** Null unless the timeline has all of `removed`, and knows the times of its other injections. */
export function listOtherInjections(
  { injections }: Timeline,
  removed: NonNullable<Sentence['injected']>,
): readonly TimedInjection[] | null {
  const others = injections.filter(
    ({ afterEvent, label }) => !removed.some((each) => each.afterEvent === afterEvent && each.label === label),
  );
  const timed = others.flatMap(({ action, label, entry, atUs }) =>
    atUs === undefined ? [] : { action, label, entry, timeUs: atUs },
  );
  return timed.length === others.length && others.length + removed.length <= injections.length ? timed : null;
}

export function toExplanationView({ question, sentences, steps, isFinal, isFailure = true }: Found): ExplanationView {
  const named = [...sentences.flatMap(({ processes }) => processes), ...steps.flatMap(({ fact }) => processesOf(fact))];
  const entries = steps.map(({ step, fact, ...text }) => ({ entry: createEntry(fact, step.event), ...text }));
  return {
    question,
    sentences,
    isFinal,
    isFailure,
    steps: entries,
    processes: [...new Set(named)].filter((each) => each >= 0),
  };
}

/**
 * "Why?" in a session. The explanation is computed in the background, and grows while the user
 * reads it.
 */

import type { Address, OperationRecord } from '../../sim/index.ts';
import { eventBudget, type HasTime } from '../../sim/tools/runs/time-limit.ts';
import {
  type Explanation as Found,
  processesOf,
  runToCompletion,
  type Sentence,
  type StepText,
  type WhyQuestion,
} from '../../sim/tools/why/question.ts';
import { openingSentences } from '../../sim/tools/why/sentences.ts';
import { type RunQuestion, WHY_EVENTS, type WhySubject, why } from '../../sim/tools/why/why.ts';
import type { Driver } from '../playback/driver.ts';
import type { EventMarker } from '../playback/event-markers.ts';
import { createEntry, type LogEntry } from '../playback/log-entry.ts';
import type { Player } from '../playback/player.ts';

export interface ExplanationView extends Omit<Found, 'steps'> {
  readonly steps: readonly (StepText & { readonly entry: LogEntry })[];
  /** The processes involved; a UI can hide the others. Those named in the sentences come first. */
  readonly processes: readonly Address[];
}

/** Null for a marker that is neither an answer nor a property. */
export function questionAt(marker: EventMarker): WhyQuestion | null {
  const { event, timeUs: us } = marker;
  if (marker.kind === 'ended') return { kind: 'answer', record: marker.record, event, us };
  if (!('meaning' in marker)) return null;
  const state = marker.kind === 'restored' ? 'true' : marker.meaning === 'allowed' ? 'not true' : 'violated';
  return { kind: 'property', name: marker.label, state, event, us };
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
  if (question.kind === 'run') return question.text;
  const subject = question.kind === 'answer' ? question.record.id : 'name' in question ? question.name : '';
  return `${question.kind} ${question.event} ${subject}`;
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
  private cancel = () => {};
  /** How many of its causes were tried in turn. */
  private tried = 0;

  constructor(player: Player, driver: Driver, prepared: readonly PreparedExplanation[] = []) {
    this.prepared = prepared;
    this.player = player;
    this.driver = driver;
  }

  /**
   * Explains the current event, or the run so far. The first sentences need no replay, so they are
   * there at once.
   */
  ask(question: WhyQuestion | RunQuestion): void {
    const { simulation, timeline } = this.player;
    this.dismiss();
    this.asked = {
      question,
      timeline: timeline.id,
      event: question.kind === 'run' ? simulation.events : question.event,
    };
    this.explanation = this.prepared.find(({ key }) => key === keyOf(question))?.view ?? null;
    if (this.explanation !== null) return;
    const work = why({ question, run: simulation }, () => [eventBudget(WHY_EVENTS)]);
    const opening = question.kind === 'run' ? null : openingSentences(question, simulation);
    // The first step reads the run, which the user may then move.
    const first = work.next().value;
    this.explanation = toExplanationView({
      question: '',
      sentences: [],
      steps: [],
      isFinal: false,
      ...(opening ?? first),
    });
    const runSlice = () => {
      const isTimeUp = this.driver.startSlice();
      let found: Found | undefined;
      do found = work.next().value;
      while (found === undefined && !isTimeUp());
      if (found !== undefined) this.explanation = toExplanationView(found);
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

  /**
   * Seeks to just before a cause, by default the next one in time.
   * @returns the intervention that removes it.
   */
  goBefore(cause: number | undefined): Sentence['without'] {
    const { player } = this;
    const changes = this.explanation?.sentences.flatMap(({ without }) => without ?? []) ?? [];
    const inOrder = changes.toSorted((one, other) => one.afterEvent - other.afterEvent);
    const change = cause === undefined ? inOrder[this.tried++ % changes.length] : changes[cause];
    if (change === undefined) return undefined;
    this.driver.halt();
    const timeline = player.timelines.find(({ id }) => id === this.asked?.timeline) ?? player.timeline;
    const event = Math.max(change.afterEvent, player.firstEvent);
    const thenUs = timeline.injections.findLast(({ afterEvent }) => afterEvent <= event)?.atUs ?? 0;
    player.goTo({ timeline, event, timeUs: null, thenUs });
    player.finishSeek();
    return change;
  }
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

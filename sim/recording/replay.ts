/**
 * Plays a recording: runs the scenario's text again, repeats each injection at its place, and
 * checks every fingerprint. If one differs, the replay stops, because it is another run from there
 * on.
 */

import { breakdownText, errorText } from '../engine/breakdown.ts';
import type { ObservedEvent } from '../engine/observer.ts';
import { Simulation } from '../engine/simulation.ts';
import type { Plan } from '../scenario/plan.ts';
import { isEarlier } from '../scenario/version.ts';
import { type Fact, type StepReader, StepRecorder } from '../steps/recorder.ts';
import { datedEventText, type TextContext } from '../steps/words.ts';
import { mayPass } from './recorder.ts';
import type { Injection, RecordedMoment, Recording, Spot } from './recording.ts';
import { checkOf } from './trail.ts';

/** Where a replay differs from its recording. */
export interface Divergence {
  /** The last event number at which both were the same. */
  readonly agreed: number;
  /** The first check that differs. The first different event is this one or before. */
  readonly differs: number;
  readonly expected: string;
  readonly found: string;
  /** The check that found it. */
  readonly at: 'trail' | 'moment' | 'end';
  /** The events of the replay after `agreed` up to `differs`, or the first of them. */
  readonly events: readonly ObservedEvent[];
  /** What happened instead of an event: the run ended early, or the engine threw. */
  readonly instead: string | null;
}

/** How many events are kept since the last check. */
const KEPT = 64;

export class Replay {
  readonly recording: Recording;
  readonly simulation: Simulation;
  divergence: Divergence | null = null;
  /** The last event at which the run is known to be the same, and the events after it. */
  private agreed = 0;
  private readonly since: ObservedEvent[] = [];
  private nextCheck = 0;
  private nextMoment = 0;
  private over = false;

  /** @param plan the plan of the recording. @param readers also get all steps. */
  constructor(recording: Recording, plan: Plan, ...readers: readonly StepReader[]) {
    this.recording = recording;
    const read = (fact: Fact) => fact.what === 'event' && this.hear(fact.event);
    this.simulation = new Simulation(plan, { observer: new StepRecorder({ read }, ...readers) });
    this.look();
  }

  /** Whether it has reached the end of the recording, or differs from it. */
  get finished(): boolean {
    return this.over || this.divergence !== null;
  }

  /** The number of moments that were played. */
  get passed(): number {
    return this.nextMoment;
  }

  /**
   * Plays at most `atMost` events, up to event number `until`.
   * @param stops whether to stop after each bookmark. @returns the number of events.
   */
  play(atMost = Number.POSITIVE_INFINITY, stops = false, until = Number.POSITIVE_INFINITY): number {
    let played = 0;
    while (played < atMost && !this.finished) {
      const before = this.nextMoment;
      if (this.isDue(this.goal)) {
        this.pass();
        if (stops && this.recording.moments[before]?.kind === 'bookmark') return played;
        continue;
      }
      if (this.simulation.events >= until || !this.step()) break;
      played++;
    }
    return played;
  }

  /** The next moment, or the end. */
  private get goal(): Spot {
    return this.recording.moments[this.nextMoment] ?? this.recording.ended;
  }

  private isDue({ event, us }: Spot): boolean {
    const { simulation } = this;
    if (simulation.events < event) return false;
    // The moment may be at a time between two events.
    if (mayPass(simulation, us)) simulation.runUntil(us);
    return true;
  }

  private step(): boolean {
    try {
      if (this.simulation.step()) return this.look();
    } catch (error) {
      return this.diverge('trail', 'an event', 'an error', String(error));
    }
    const { events, breakdown } = this.simulation;
    const { event } = this.goal;
    const why = breakdown === null ? '' : `: ${breakdownText(breakdown)}`;
    const instead = `the run ends after event ${events}, the recorded one had ${event} and more${why}`;
    return this.diverge('end', 'an event', 'the end', instead, event);
  }

  /** Compares the run with the checks of the trail that are due. False if it differs. */
  private look(): boolean {
    const { every, checks } = this.recording.trail;
    const { events } = this.simulation;
    const due = Math.min(checks.length, Math.floor(events / every));
    if (due <= this.nextCheck) return true;
    const found = checkOf(this.simulation.fingerprint);
    for (const expected of checks.slice(this.nextCheck, due)) {
      if (expected !== found) return this.diverge('trail', expected, found);
      this.nextCheck++;
      this.agreed = events;
    }
    this.since.length = 0;
    return true;
  }

  /** Plays the next moment, or checks the end. */
  private pass(): void {
    const moment = this.recording.moments[this.nextMoment];
    if (moment === undefined) {
      this.over = true;
      this.compare(this.recording.ended, 'end');
      return;
    }
    const spot = this.spot();
    if (moment.kind === 'injection' && !this.inject(moment)) return;
    this.compare(moment, 'moment', spot);
    this.nextMoment++;
  }

  /** False if the injection is not possible, because the run differs. */
  private inject({ action, label }: Injection): boolean {
    try {
      this.simulation.inject(action, label);
      return true;
    } catch (error) {
      return this.diverge('moment', label, 'an error', `"${label}" cannot be done: ${errorText(error)}`);
    }
  }

  private spot(): Spot {
    const { events, nowUs } = this.simulation;
    return { event: events, us: nowUs };
  }

  /** @param spot the place of the run; for an injection, before it. */
  private compare(place: RecordedMoment | Recording['ended'], at: 'moment' | 'end', spot = this.spot()): void {
    const { events, fingerprint } = this.simulation;
    const isThere = spot.event === place.event && spot.us === place.us;
    if (isThere && fingerprint === place.fingerprint) {
      this.agreed = events;
      this.since.length = 0;
      return;
    }
    const expected = isThere ? place.fingerprint : `event ${place.event} at ${place.us} us`;
    const found = isThere ? fingerprint : `event ${spot.event} at ${spot.us} us`;
    this.diverge(at, expected, found);
  }

  private diverge(
    at: Divergence['at'],
    expected: string,
    found: string,
    instead: string | null = null,
    differs = this.simulation.events,
  ): false {
    this.divergence ??= { agreed: this.agreed, differs, expected, found, at, events: this.since.slice(), instead };
    return false;
  }

  private hear(event: ObservedEvent): void {
    if (this.since.length < KEPT) this.since.push(event);
  }
}

/** @param engine the version of this program. */
export function divergenceLines(
  divergence: Divergence,
  recording: Recording,
  engine: string,
  context: TextContext,
): readonly string[] {
  const { agreed, differs, expected, found, events, instead } = divergence;
  const exact = differs - agreed === 1;
  const named = events
    .slice(0, SHOWN)
    .map((event, index) => `${index === 0 ? '  found:' : '    then'} ${datedEventText(event, context)}`);
  const versions =
    recording.engine === engine
      ? `  recorded by the same version, ${engine}, so the run depends on more than the scenario and the seed`
      : `  recorded by version ${recording.engine}, this is ${engine}`;
  return [
    agreed === 0 ? '  they differ from the beginning' : `  up to event ${agreed} both agree`,
    exact
      ? `  event ${differs} is the first that differs: expected ${expected}, found ${found}`
      : `  the first event that differs is one of ${agreed + 1} to ${differs}: expected ${expected} after the last of them, found ${found}`,
    ...(instead === null ? [] : [`  ${instead}`]),
    ...named,
    versions,
    ...(context.system.corrections ?? [])
      .filter(({ since }) => isEarlier(recording.engine, since))
      .map(({ since, what }) => `  corrected in ${since}: ${what}`),
  ];
}

/** How many events are shown. */
const SHOWN = 4;

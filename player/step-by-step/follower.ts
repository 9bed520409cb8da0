/**
 * Chooses the operation that the picture follows: from its start to its end, and then until
 * there is another one. A request that the user has started stays until the user turns to another.
 */

import { pushAll } from '../../sim/base/collections.ts';
import type { InFlight, OperationId, OperationRecord } from '../../sim/index.ts';
import type { Clock } from '../clock.ts';
import type { Player } from '../time-travel/player.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Injection } from '../timeline/timeline.ts';
import type { Texts } from '../wording/texts.ts';
import { type TracedMessage, traceRequest } from './request-trace.ts';
import { RequestTracer } from './request-tracer.ts';

/** A result stays visible at least this long while the run plays. */
const RESULT_VISIBLE_MS = 1500;
/** The followed operation is searched among this many ended ones. */
const MAX_SEARCHED = 500;

/** A request is traced through at most this many entries of the log. */
const MAX_ENTRIES = 200_000;

/** A request with all its messages, those that lie ahead too. */
interface TracedRequest {
  readonly record: OperationRecord;
  readonly timeline: Player['timeline'];
  readonly messages: readonly TracedMessage[];
  /** The events of its start, of each message, and of its end. */
  readonly events: readonly number[];
}

export class Follower {
  /**
   * Non-null while the user holds the request: the event at which the list of results is frozen, so
   * that the cursor stays on the request.
   */
  heldAt: number | null = null;
  /** Whether the requests that the timeline replays count as the user's own, as in a lecture. */
  ownsReplayed = false;
  /** The user has chosen the followed request, so it stays. */
  isChosen = false;
  private traced: TracedRequest | null = null;
  /** The messages of the last request that was read from the log after its end. Many frames show the same one. */
  private logged: (Pick<TracedRequest, 'record' | 'timeline' | 'messages'> & { readonly untilUs: number }) | null =
    null;
  private readonly player: Player;
  private readonly clock: Clock;
  private id: OperationId | null = null;
  /** When the result was first shown; null before. */
  private resultShownMs: number | null = null;
  /** The operations that the user has started, on any timeline. */
  private readonly adopted = new Map<Injection, OperationId>();

  constructor(player: Player, clock: Clock) {
    this.player = player;
    this.clock = clock;
  }

  /** The latest request that the user has started before this position, in its current state. */
  get own(): OperationRecord | null {
    const { timeline, position, simulation, log, requests } = this.player;
    const findId = (each: Injection) => this.adopted.get(each) ?? (this.ownsReplayed ? requests.get(each) : undefined);
    const id = timeline.injections
      .slice(0, position.injections)
      .map(findId)
      .findLast((each) => each !== undefined);
    if (id === undefined) return null;
    const pending = simulation.world.pending().find((each) => each.id === id);
    if (pending !== undefined) return pending;
    const marker = log.markers.findResult(id);
    return marker?.kind === 'ended' ? marker.record : null;
  }

  /** Makes the operation that the last injection has started the user's own. */
  adopt(id: OperationId): void {
    const { injections } = this.player.timeline;
    this.adopted.set(injections[injections.length - 1], id);
  }

  /** From now on, the user's requests are like all others. */
  disown(): void {
    this.adopted.clear();
    this.ownsReplayed = false;
  }

  /**
   * The followed operation in its current state; null if there was none yet.
   * @param isSeeking whether the run only passes through the current event.
   */
  current(isPlaying: boolean, isSeeking: boolean): OperationRecord | null {
    const { own } = this;
    if (own !== null && (this.heldAt === null || isPlaying)) return this.setFollowed(own);
    const pending = this.player.simulation.world.pending();
    const known = this.find(pending);
    if (this.heldAt !== null && (isSeeking || (known === null && !isPlaying))) return known;
    // Another request would only distract from a property that was just violated.
    if (known === null && !isPlaying && this.player.log.justViolated !== undefined)
      return this.setFollowed(this.justEnded());
    if (known === null || isSeeking) {
      const found = this.setFollowed(this.justEnded() ?? pending.at(-1) ?? this.lastEnded());
      if (isSeeking) this.release();
      return found;
    }
    if (known.endUs === null) {
      this.resultShownMs = null;
      return known;
    }
    this.resultShownMs ??= this.clock.now();
    const isOver = isPlaying && !this.isChosen && this.clock.now() - this.resultShownMs >= RESULT_VISIBLE_MS;
    if (!isOver) return known;
    // A fast operation can begin and end between two frames.
    const next = pending.at(-1) ?? this.lastEnded();
    return next === null || next.id === known.id ? known : this.setFollowed(next);
  }

  /** Makes the next call of `current` choose another operation. Call this before a seek. */
  release(): void {
    this.id = null;
    this.heldAt = null;
  }

  /** Follows the next pending operation, or else the one that ended last. */
  next(): OperationRecord | null {
    const pending = this.player.simulation.world.pending();
    const next = pending.find(({ id }) => this.id !== null && id > this.id) ?? pending[0] ?? this.lastEnded();
    this.disown();
    this.setFollowed(next);
    this.isChosen = next !== null;
    return next;
  }

  /** Shows this one. While the run plays, others follow. */
  show(record: OperationRecord): void {
    if (![...this.adopted.values(), this.own?.id].includes(record.id)) this.disown();
    this.setFollowed(record);
  }

  /** Follows the request of the current step. */
  turnTo(id: OperationId): void {
    this.id = id;
  }

  /** Shows the operation that began last. It may have its result already. */
  showNewest(): OperationRecord | null {
    const [pending, ended] = [this.player.simulation.world.pending().at(-1), this.lastEnded()];
    return this.setFollowed(pending !== undefined && pending.id > (ended?.id ?? -1) ? pending : ended);
  }

  /** Shows this one until the user releases it, or plays beyond its end. */
  hold(record: OperationRecord, listedUpTo: number): void {
    const heldAt = this.heldAt ?? listedUpTo;
    this.show(record);
    this.heldAt = heldAt;
    this.trace(record);
  }

  /** The event of the held request's next or previous message. It wraps around at the end. */
  adjacentEvent(direction: 1 | -1): number {
    const now = this.player.destination ?? this.player.simulation.events;
    const { events = [now] } = this.traced ?? {};
    return (
      (direction === 1
        ? (events.find((event) => event > now) ?? events[1])
        : events.findLast((event) => event < now)) ?? events[0]
    );
  }

  /** When the held request began. If a user has started it, that is between two events. */
  get heldSinceUs(): number {
    return this.traced?.record.startUs ?? 0;
  }

  /** Which message of the held request this is; null if none is held. */
  heldText(texts: Texts): string | null {
    if (this.heldAt === null || this.traced === null) return null;
    const { messages: trace } = this.traced;
    const index = trace.findLastIndex(({ event }) => event <= this.player.simulation.events);
    if (index < 0)
      return trace.length === 0 ? 'This request needs no message.' : `The request begins. Messages: ${trace.length}`;
    const { from, to, message, kind } = trace[index];
    return `${index + 1} of ${trace.length}: ${texts.name(from)} → ${texts.name(to)}${kind === 'loss' ? ', lost' : ''}: ${texts.message(message)}`;
  }

  /**
   * The messages of an operation so far.
   * @param maySeek whether the run may seek back for those that are no longer in the log.
   */
  messagesSoFar(record: OperationRecord, maySeek: boolean): readonly TracedMessage[] {
    const { log, simulation } = this.player;
    if (maySeek && record.endUs !== null && !(log.entries[0]?.timeUs < record.startUs)) this.trace(record);
    if (this.traced === null || !this.isTraced(record)) return this.readFromLog(record);
    return this.traced.messages.flatMap(({ failure, ...rest }) => {
      const sent = failure && failure.event <= simulation.events ? { ...rest, failure } : rest;
      if (sent.event <= simulation.events) return sent;
      const flying = { kind: sent.sentAs ?? sent.kind, event: Infinity, timeUs: undefined, dropCause: undefined };
      return sent.sentIn <= simulation.events ? { ...sent, ...flying } : [];
    });
  }

  /** The messages of a pending operation that are on their way. */
  findFlights(record: OperationRecord): readonly InFlight[] {
    const own = new Set(this.messagesSoFar(record, false).map(({ sequence }) => sequence));
    return this.player.simulation.findInFlight(({ sequence }) => own.has(sequence));
  }

  private readFromLog(record: OperationRecord): readonly TracedMessage[] {
    const { log, simulation, timeline } = this.player;
    const { logged } = this;
    if (logged?.record === record && logged.timeline === timeline && logged.untilUs < simulation.nowUs)
      return logged.messages;
    const messages = traceRequest(record, log.entries, simulation);
    // Its messages may go on after its result.
    const untilUs = messages.reduce((us, { timeUs = Infinity }) => Math.max(us, timeUs), record.endUs ?? Infinity);
    if (log.entries[0]?.timeUs < record.startUs && untilUs < simulation.nowUs)
      this.logged = { record, timeline, messages, untilUs };
    return messages;
  }

  private isTraced({ id }: OperationRecord): boolean {
    return this.traced?.record.id === id && this.traced.timeline === this.player.timeline;
  }

  /** Replays the request from its start to its end, and returns to the current position. */
  private trace(record: OperationRecord): void {
    const { player } = this;
    if (this.isTraced(record)) return;
    const here = player.currentTarget();
    player.goToTime(record.startUs - 1);
    if (record.startUs === 0) player.goToEvent(0);
    player.finishSeek();
    const entries: LogEntry[] = [];
    const isEnd = ({ kind, operation }: LogEntry) => kind === 'outcome' && operation === record.id;
    const tracer = new RequestTracer(record);
    for (let hasMoved = true; hasMoved && !tracer.isOver && entries.length < MAX_ENTRIES;) {
      const last = player.log.entries.at(-1);
      hasMoved = player.forward(tracer.outlastsResult ? Infinity : (record.endUs ?? Infinity), 1) > 0;
      const added = player.log.entries.slice(player.log.entries.lastIndexOf(last as LogEntry) + 1);
      pushAll(entries, added);
      tracer.select(added);
    }
    const trace = traceRequest(record, entries, player.simulation);
    const start = entries.find(({ sequence }) => sequence === record.startSequence);
    // The run may end while a message is in flight.
    const arrived = trace.filter(({ event }) => event < Infinity);
    const events = [start, ...arrived, entries.find(isEnd)].flatMap((each) => each?.event ?? []).sort((a, b) => a - b);
    this.traced = {
      record,
      timeline: player.timeline,
      messages: trace,
      events: events.length > 0 ? events : [player.simulation.events],
    };
    player.goTo(here);
    player.finishSeek();
  }

  private setFollowed(record: OperationRecord | null): OperationRecord | null {
    this.isChosen = false;
    this.heldAt = null;
    this.resultShownMs = null;
    this.id = record?.id ?? null;
    return record;
  }

  private find(pending: readonly OperationRecord[]): OperationRecord | null {
    if (this.id === null) return null;
    const isIt = ({ id }: OperationRecord) => id === this.id;
    return pending.find(isIt) ?? this.latestResults(MAX_SEARCHED).find(isIt) ?? null;
  }

  private justEnded(): OperationRecord | null {
    const last = this.lastEnded();
    return last?.endUs === this.player.simulation.nowUs ? last : null;
  }

  private lastEnded(): OperationRecord | null {
    return this.latestResults(1)[0] ?? null;
  }

  private latestResults(limit: number): readonly OperationRecord[] {
    const { log, simulation } = this.player;
    return log.markers.latestResults(simulation.events, limit, simulation.nowUs, simulation.injections.length);
  }
}

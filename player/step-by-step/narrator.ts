/**
 * Chooses the steps of a run, event by event. It never looks ahead and knows no real time, so
 * playing, stepping, seeking and replaying all give the same steps.
 *
 * Scripted and injected requests and faults are always steps. The repair of such a fault goes before
 * the requests of the workload. Under churn, requests and repairs take turns.
 *
 * Each repair has an ending: the recovery, or else how the system stands once it has become quiet.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { OperationId, OperationRecord, Simulation } from '../../sim/index.ts';
import { neededRepair } from '../../sim/report/recoveries.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import type { Moment } from '../timeline/timeline.ts';
import { describeLatestRepair } from '../wording/repair-text.ts';
import { Texts } from '../wording/texts.ts';
import { assessEnding, type Ending, findQuietUs, findRecoveryUs, MIN_QUIET_US } from './ending.ts';
import { isMessage, RequestTracer } from './request-tracer.ts';
import type { Observation } from './scout.ts';
import {
  type Cause,
  type Change,
  createRepair,
  MAX_NODES_WITH_ALL_CHANGES,
  type PlaybackStep,
  type RequestStep,
} from './step.ts';

/** Under churn, the turn of the repairs ends after this many steps, or after this time. */
const [STEPS_PER_TURN, TURN_US] = [4, 3 * SECOND];
/** Churn counts as going on for this long after a node has come or gone. */
const CHURN_US = 30 * SECOND;
/** A system may never recover, so the workload waits at most this long for a repair. */
const [PRIORITY_US, PRIORITY_UNDER_CHURN_US] = [60 * SECOND, 15 * SECOND];
/** A request that is pending for longer no longer keeps other requests out. */
const PATIENCE_US = 10 * SECOND;
/** Further copies of a message are retries. They are counted in its row, but are no steps. */
const MAX_EQUAL_HOPS = 2;
/** Some systems never become quiet, so changes postpone an ending only for this long after the fault. */
const MAX_POSTPONED_US = 120 * SECOND;
/** Under a lasting fault, changes may never stop. The ending comes after this many, or after this many repetitions in a row. */
const [MAX_LASTING_CHANGES, MAX_LASTING_REPEATS] = [50, 6];

interface FollowedRequest {
  readonly record: OperationRecord;
  readonly isInjected: boolean;
  readonly tracer: RequestTracer;
  /** How often each hop has occurred, by its ends and its text. */
  readonly hops: Map<string, number>;
}

export class Narrator {
  /** In order. No two have the same moment. */
  readonly steps: PlaybackStep[] = [];
  private readonly simulation: Simulation;
  private readonly texts: Texts;
  private readonly preferred: OperationId | null;
  private requests: readonly FollowedRequest[] = [];
  private repair = createRepair();
  /** Of the last event or injection. */
  private moment: Moment = { event: 0, injections: 0, timeUs: 0 };
  /** The time of the recovery that has no step yet. An event of the same time may undo it. */
  private recoveryUs: number | null = null;
  /** The time without a new change in a repair that has no ending yet. Its length is found after `MIN_QUIET_US`. */
  private quiet: { readonly sinceUs: number; readonly forUs?: number } | null = null;
  /** The changes since the last cause, and how many of the latest ones were repetitions. */
  private seen = { sinceUs: 0, changes: new Set<string>(), repeats: 0 };
  private priorityUntilUs = 0;
  private churnUntilUs = 0;
  /** The turn of the repairs began with the last result. */
  private turn = { untilUs: 0, firstStep: 0 };

  /** @param preferred a request that the user looks at. It is followed even if it is not its turn. */
  constructor(simulation: Simulation, preferred: OperationId | null) {
    this.simulation = simulation;
    this.texts = new Texts(simulation.plan.system, simulation.world, simulation);
    this.preferred = preferred;
  }

  /** The time after whose events `finishInstant` must be called, because the repair may end there. */
  get dueUs(): number {
    const { sinceUs = Infinity, forUs = MIN_QUIET_US } = this.quiet ?? {};
    return this.recoveryUs ?? sinceUs + forUs;
  }

  read(observation: Observation): void {
    const { moment, begun, isInjected, cause, change } = observation;
    const count = this.steps.length;
    this.moment = moment;
    if (cause !== null) this.readCause(cause, moment);
    const isFault = this.steps.length > count;
    for (const record of begun) this.considerRequest(record, isInjected);
    const found = this.requests.flatMap((request) => this.readRequest(request, observation) ?? []);
    const hop = found.find(({ kind }) => kind === 'result') ?? found.at(-1);
    if (hop !== undefined && !isFault) this.addRequestStep(hop);
    if (change !== null && hop === undefined && !isFault) this.readChange(change, moment);
    // The hop is the step of this event, but what it has changed is also a part of the repair.
    else if (change !== null && this.repair.cause !== null) this.repair.changes.push(change);
    if (change !== null) this.updateQuietTime(change);
    this.readRecovery();
  }

  /** An ending is a step of its own, so it stands one microsecond after the last events. */
  finishInstant(): void {
    const { repair, recoveryUs, dueUs } = this;
    const ending = recoveryUs === null ? this.endQuietRepair() : this.endWithRecovery();
    if (ending === null) return;
    this.steps.push({ ...this.moment, timeUs: dueUs + 1, kind: 'ending', repair, ending });
    [this.recoveryUs, this.quiet, this.priorityUntilUs] = [null, null, 0];
    // After any other ending, a recovery may still come.
    if (ending.kind === 'recovered' || ending.kind === 'intact') this.repair = createRepair();
  }

  // --- Requests ---

  private considerRequest(record: OperationRecord, isInjected: boolean): void {
    const isChosen = isInjected || record.id === this.preferred;
    const isDue = record.scripted ? !this.activeRequests.some(isScripted) : this.isTurnOfWorkload;
    if (!isChosen && !isDue) return;
    const others = isInjected ? [] : this.requests.filter(isScripted);
    const tracer = new RequestTracer(record);
    this.requests = [...others, { record, isInjected, tracer, hops: new Map() }];
    if (this.repair.cause === null) this.startRepair(null);
  }

  private get activeRequests(): readonly FollowedRequest[] {
    return this.requests.filter(({ record }) => this.simulation.nowUs < record.startUs + PATIENCE_US);
  }

  private get isTurnOfWorkload(): boolean {
    const { nowUs } = this.simulation;
    const isTurnOfRepairs = nowUs < this.turn.untilUs && this.steps.length - this.turn.firstStep <= STEPS_PER_TURN;
    return this.activeRequests.length === 0 && nowUs >= this.priorityUntilUs && !(this.hasChurn && isTurnOfRepairs);
  }

  private readRequest(request: FollowedRequest, { moment, entries, begun }: Observation): RequestStep | null {
    const { record, isInjected, tracer, hops } = request;
    const hop = tracer.select(entries).find(isHop);
    const step = { ...moment, request: record.id, isInjected, arrival: hop && toArrival(hop) };
    if (tracer.isOver) {
      this.requests = this.requests.filter((each) => each !== request);
      this.turn = { untilUs: moment.timeUs + TURN_US, firstStep: this.steps.length };
      return { ...step, kind: 'result' };
    }
    if (begun.includes(record)) return { ...step, kind: 'request' };
    if (hop === undefined) return null;
    const key = `${hop.peer} ${hop.process} ${hop.step === null} ${this.texts.entry(hop)}`;
    const times = (hops.get(key) ?? 0) + 1;
    hops.set(key, times);
    return times > MAX_EQUAL_HOPS ? null : { ...step, kind: 'hop' };
  }

  /** Messages that travel side by side, such as the copies of a multicast, are one step. */
  private addRequestStep(step: RequestStep): void {
    const last = this.steps.at(-1);
    const { bornUs = step.timeUs } = step.arrival ?? {};
    const isSimultaneous = last?.kind === 'hop' && last.request === step.request && last.timeUs === step.timeUs;
    if (isSimultaneous && bornUs < step.timeUs) this.steps.pop();
    this.steps.push(step);
  }

  // --- Repairs ---

  private get hasChurn(): boolean {
    return this.simulation.nowUs < this.churnUntilUs;
  }

  private get isLarge(): boolean {
    return this.simulation.world.size > MAX_NODES_WITH_ALL_CHANGES;
  }

  /** Whether a change or churn may be a step now. A small, quiet network has time for all. */
  private get hasTimeForRepair(): boolean {
    const { nowUs } = this.simulation;
    const isCrowded = this.isLarge || this.hasChurn;
    if (isCrowded && this.activeRequests.length > 0) return false;
    const recent = this.steps.slice(-STEPS_PER_TURN).filter((step) => 'repair' in step && step.timeUs > nowUs - SECOND);
    return !this.isLarge || recent.length < STEPS_PER_TURN;
  }

  private readCause(cause: Cause, moment: Moment): void {
    if (cause.isChurn) this.churnUntilUs = cause.timeUs + CHURN_US;
    else {
      this.priorityUntilUs = cause.timeUs + (this.hasChurn ? PRIORITY_UNDER_CHURN_US : PRIORITY_US);
      this.requests = this.requests.filter(isScripted);
    }
    this.quiet = { sinceUs: cause.timeUs };
    this.seen = { sinceUs: cause.timeUs, changes: new Set(), repeats: 0 };
    this.startRepair(cause);
    if (!cause.isChurn || this.hasTimeForRepair) this.steps.push({ ...moment, kind: 'fault', repair: this.repair });
    else this.repair.omitted.push(moment.event);
  }

  /** What was omitted since the last step of a repair is counted in the new list. */
  private startRepair(cause: Cause | null): void {
    const lastEvent = this.steps.findLast((step) => 'repair' in step)?.event ?? 0;
    const { faults, omitted } = this.repair;
    this.repair = {
      cause,
      faults: cause?.isFault && !cause.isChurn ? [...faults, cause] : faults,
      changes: [],
      omitted: omitted.filter((event) => event > lastEvent),
    };
  }

  private readChange(change: Change, moment: Moment): void {
    const { repair } = this;
    if (this.hasTimeForRepair) {
      repair.changes.push(change);
      this.steps.push({ ...moment, kind: 'change', repair, arrival: toArrival(change.entry) });
    } else {
      repair.omitted.push(moment.event);
    }
  }

  private readRecovery(): void {
    const { simulation } = this;
    const hidden = this.repair.cause === null ? findHiddenCause(simulation) : null;
    if (hidden !== null) this.startRepair(hidden);
    this.recoveryUs = findRecoveryUs(simulation);
  }

  /** Only a new change postpones the ending. */
  private updateQuietTime({ entry, does }: Change): void {
    const { seen, quiet } = this;
    if (quiet === null) return;
    const { timeUs } = this.moment;
    const key = `${entry.process} ${does.join()}`;
    seen.repeats = seen.changes.has(key) ? seen.repeats + 1 : 0;
    seen.changes.add(key);
    const isEndless = seen.repeats >= MAX_LASTING_REPEATS || this.repair.changes.length >= MAX_LASTING_CHANGES;
    if (isEndless && this.simulation.recoveries.lastingFault !== null) this.quiet = { sinceUs: timeUs, forUs: 0 };
    else if (seen.repeats === 0 && timeUs < seen.sinceUs + MAX_POSTPONED_US) this.quiet = { sinceUs: timeUs };
  }

  private endWithRecovery(): Ending {
    return {
      kind: 'recovered',
      text: describeLatestRepair(this.simulation, this.repair.cause?.timeUs ?? null).join(' '),
    };
  }

  /** Null if the quiet time goes on. */
  private endQuietRepair(): Ending | null {
    const { quiet, simulation, dueUs } = this;
    if (quiet === null) return null;
    const ending = assessEnding(simulation);
    const { sinceUs, forUs = findQuietUs(simulation, ending) } = quiet;
    // No seek could reach an ending that stands right before an event of the same time.
    this.quiet = { sinceUs, forUs: simulation.nextEventUs === sinceUs + forUs + 1 ? forUs + 1 : forUs };
    return this.dueUs === dueUs ? ending : null;
  }
}

const isScripted = ({ record }: FollowedRequest) => record.scripted;

const isHop = (entry: LogEntry) =>
  entry.process !== entry.peer && (isMessage(entry) || entry.kind === 'loss' || entry.kind === 'failure');

const toArrival = (entry: LogEntry) =>
  isMessage(entry) ? { sequence: entry.sequence, bornUs: entry.bornUs } : undefined;

/**
 * The cause of a repair that goes on although the steps have shown no fault for it; null if there is none.
 * The restart of `restart: after 10s` is no step, and damage can come after an ending.
 */
function findHiddenCause({ recoveries: { latest }, nowUs }: Simulation): Cause | null {
  if (latest === null || !neededRepair(latest) || (latest.recoveredUs ?? Infinity) < nowUs) return null;
  return { text: 'an earlier fault', timeUs: latest.startUs, isFault: false, isChurn: false };
}

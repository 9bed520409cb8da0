/**
 * One of several runs, and what it has shown so far. The run only moves forward. Each request is kept with
 * the times of its start and its end, so any earlier moment can be shown without simulating it again.
 */

import { OVERDUE } from '../../sim/contract/engine-verdicts.ts';
import type { Address, OperationId } from '../../sim/contract/protocol-types.ts';
import type { OperationRecord } from '../../sim/contract/world.ts';
import { BY_CHURN } from '../../sim/engine/observer.ts';
import { endsFaults } from '../../sim/faults/kinds.ts';
import { allProcesses, type Plan, Simulation } from '../../sim/index.ts';
import { isFalseAlarm } from '../../sim/observers/recovery/condition.ts';
import { type Firing, isEndedByRestart } from '../../sim/observers/recovery/fault-log.ts';
import type { Split } from '../../sim/observers/recovery/splits.ts';
import { type RequestCounts, type Result, resultOf, UNSERVED_RESULT } from '../../sim/report/requests.ts';
import { scoreSides } from '../../sim/report/sides.ts';
import { findPeerRole } from '../../sim/scenario/common-names.ts';
import { overdueAfterUs } from '../../sim/scenario/deadlines.ts';
import type { TimedInjection } from '../timeline/timeline.ts';

export interface TrackedRequest {
  readonly startUs: number;
  /** Null if no process had such clients. */
  readonly client: Address | null;
  /** The time since the latest publication of its file began; undefined for all but requests for such files. */
  readonly fileAgeUs?: number | undefined;
  /** If it is still pending after this time, it has no result. */
  readonly dueUs: number;
  /** Null while it is pending. */
  end: RequestEnd | null;
}

interface RequestEnd {
  readonly us: number;
  readonly result: Result;
  /** For a failure: whether its client or its publisher stood falsely declared dead, or had declared another so. */
  readonly hadFalseAlarm: boolean;
  /** Why no process accepted it. */
  readonly cause?: string;
}

/** The latest split of the network at some moment, with the results of its sides up to then. */
export interface SplitReading {
  readonly split: Split;
  readonly scores: readonly RequestCounts[];
}

/** The sums up to some moment. Servers send messages too, but count as no peers, so that all systems have the same divisor. */
export interface Traffic {
  readonly nowUs: number;
  readonly messages: number;
  readonly peerUs: number;
  readonly processes: number;
}

/** What a run had when processes stopped. Those that start later must not change what is said about that. */
export interface Census {
  /** How many processes had been started. */
  readonly size: number;
  /** By role, the processes that ran, with the victims. */
  readonly running: ReadonlyMap<string, number>;
}

/** Events between two readings of the clock. They are few, because events can become slow at any time. */
const SLICE = 32;
const UNFINISHED: Result = { class: 'unfinished', kind: null };
const OVERDUE_RESULT: Result = { class: 'noResult', kind: OVERDUE };

/** What a report at that time says of the request. */
export function resultAt({ end, dueUs }: TrackedRequest, nowUs: number): Result {
  if (end !== null && end.us <= nowUs) return end.result;
  return nowUs > dueUs ? OVERDUE_RESULT : UNFINISHED;
}

export const stopsProcesses = (kind: string) => kind === 'pause' || isEndedByRestart(kind);

export class Track {
  readonly simulation: Simulation;
  /** In the order of their starts. */
  readonly requests: TrackedRequest[] = [];
  /** One for each step that the run has passed; null before the first split. */
  readonly readings: (SplitReading | null)[] = [];
  /** Also one for each step. */
  readonly traffic: Traffic[] = [];
  /** The ordinary peers that ran after the latest disturbance. */
  private peers = { sinceUs: -1 as number | null, count: 0 };
  /** For each fault that stops processes, by its moment. */
  private readonly censuses = new Map<Firing['began'], Census>();
  private readonly limitUs: number;
  /** The latest of each file. */
  private readonly publications = new Map<string, OperationRecord>();
  private seenFirings = 0;
  private readonly pending = new Map<OperationId, readonly [TrackedRequest, publisher: Address | undefined]>();
  /** How many of the run's bad requests it has searched for unserved ones. */
  private seenBad = 0;

  constructor(plan: Plan, limitUs: number) {
    // A script may begin an operation before the constructor returns.
    const created = (simulation: Simulation) => Object.assign(this, { simulation });
    const began = (record: OperationRecord) => this.onBegan(record);
    const ended = (record: OperationRecord) => this.onEnded(record);
    this.simulation = new Simulation(plan, { observer: { isMuted: true, created, began, ended } });
    this.limitUs = limitUs;
  }

  /** Runs to the time of the next step. @returns false if the time was up before. */
  advance(timeUs: number, isTimeUp: () => boolean): boolean {
    while (this.simulation.runUntil(Math.min(timeUs, this.limitUs), SLICE) >= SLICE) if (isTimeUp()) return false;
    this.readings.push(this.read());
    this.traffic.push(this.readTraffic());
    return true;
  }

  private readTraffic(): Traffic {
    const { nowUs, counters, lastDisturbanceUs, world, plan } = this.simulation;
    const last = this.traffic.at(-1) ?? { nowUs, peerUs: 0 };
    const peerUs = last.peerUs + this.peers.count * (nowUs - last.nowUs);
    if (this.peers.sinceUs !== lastDisturbanceUs) {
      const peerRole = findPeerRole(plan.system);
      const running = allProcesses(world).filter(({ role, status }) => role === peerRole && status === 'up');
      this.peers = { sinceUs: lastDisturbanceUs, count: running.length };
    }
    return { nowUs, messages: counters.sent, peerUs, processes: world.size };
  }

  /** Carries out the action at the last step, unless the run has ended before. @returns whether it has changed anything. */
  inject({ action, label, timeUs }: TimedInjection): boolean {
    if (this.simulation.contractViolation !== null || timeUs > this.limitUs) return false;
    const { changed, lasts } = this.simulation.inject(action, label);
    this.readings[this.readings.length - 1] = this.read();
    return changed > 0 || lasts;
  }

  /** The faults and the changes by churn up to that time, without the actions that end a fault. */
  listFirings(untilUs: number): readonly Firing[] {
    return this.simulation.observers.faultLog.firings.filter(
      ({ kind, began }) => began.us <= untilUs && !endsFaults(kind),
    );
  }

  findCensus(crash: Firing): Census {
    return this.censuses.get(crash.began) ?? this.takeCensus(crash);
  }

  private takeCensus({ began }: Firing): Census {
    const { world } = this.simulation;
    const running = new Map<string, number>();
    for (let address = 0; address < world.size; address++) {
      const { role, startedAtUs, stoppedAtUs } = world.process(address);
      const hadStopped = stoppedAtUs !== null && stoppedAtUs >= startedAtUs && stoppedAtUs < began.us;
      if (!hadStopped) running.set(role, (running.get(role) ?? 0) + 1);
    }
    return { size: world.size, running };
  }

  private read(): SplitReading | null {
    this.addUnserved();
    const { firings } = this.simulation.observers.faultLog;
    for (const firing of firings.slice(this.seenFirings))
      if (firing.fault !== BY_CHURN && stopsProcesses(firing.kind))
        this.censuses.set(firing.began, this.takeCensus(firing));
    this.seenFirings = firings.length;
    const split = this.simulation.observers.splits.list.at(-1);
    return split === undefined ? null : { split, scores: scoreSides(split, this.simulation) };
  }

  private onBegan(record: OperationRecord): void {
    const { id, issuer, operation, startUs } = record;
    const { simulation } = this;
    this.addUnserved();
    const dueUs = startUs + overdueAfterUs(simulation.plan, operation.kind);
    const file = simulation.findFile(id);
    const isPublication = operation.kind === simulation.plan.system.builtIn?.publishing.operation;
    if (file !== undefined && isPublication) this.publications.set(file, record);
    const source = file === undefined || isPublication ? undefined : this.publications.get(file);
    const request = { startUs, client: issuer, fileAgeUs: source && startUs - source.startUs, dueUs, end: null };
    this.requests.push(request);
    this.pending.set(id, [request, source?.issuer]);
  }

  private onEnded(record: OperationRecord): void {
    const [request, publisher] = this.pending.get(record.id) ?? [];
    if (request === undefined) return;
    this.pending.delete(record.id);
    const result = resultOf(record, this.simulation);
    const hadFalseAlarm = result.class !== 'correct' && this.hasFalseAlarm([request.client, publisher]);
    request.end = { us: this.simulation.nowUs, result, hadFalseAlarm };
  }

  private hasFalseAlarm(among: readonly unknown[]): boolean {
    return this.simulation.reactions.latest.some(
      ({ address, loss }) =>
        loss !== null && isFalseAlarm(loss) && (among.includes(address) || among.includes(loss.address)),
    );
  }

  private addUnserved(): void {
    const { badRequests } = this.simulation.observers.faultLog;
    for (; this.seenBad < badRequests.length; this.seenBad++) {
      const request = badRequests[this.seenBad];
      if (!('cause' in request)) continue;
      const { atUs, process, cause } = request;
      const end = { us: atUs, result: UNSERVED_RESULT, hadFalseAlarm: this.hasFalseAlarm([process]), cause };
      this.requests.push({ startUs: atUs, client: process, dueUs: atUs, end });
    }
  }
}

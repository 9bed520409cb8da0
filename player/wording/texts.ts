/** Texts for what happens in a run: the system's own texts, or JSON where it has none. */

import {
  type Address,
  formatDuration,
  type Kinded,
  type OperationRecord,
  type Simulation,
  type System,
  type World,
} from '../../sim/index.ts';
import type { BadRequest } from '../../sim/report/bad-requests.ts';
import { nameOperation } from '../../sim/report/metrics/operations.ts';
import { formatResult, type Result, resultOfVerdict } from '../../sim/report/requests.ts';
import { dropText, nameOf, readableState, tracedState, valueText } from '../../sim/steps/text.ts';
import type { EventMarker } from '../timeline/event-markers.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import { describeFaults } from './fault-text.ts';
import { notTrueText } from './property-text.ts';

export class Texts {
  readonly system: System;
  readonly world: World;
  private readonly run: Pick<Simulation, 'judged'> | undefined;
  /** A text may depend on the judge's state, as the version of a file does. */
  private cache = { judged: undefined as unknown, texts: new WeakMap<LogEntry, string>() };
  /** Each frame asks for the selected node's state and the one before. A server's may be huge. */
  private lastStates: readonly { readonly state: unknown; readonly judged: unknown; readonly readable: unknown }[] = [];

  constructor(system: System, world: World, run?: Pick<Simulation, 'judged'>) {
    this.system = system;
    this.world = world;
    this.run = run;
  }

  get judged(): unknown {
    return this.run?.judged;
  }

  /** Empty for no process, such as the sender of a timer: a list leaves that cell blank. */
  name(address: Address): string {
    return address < 0 ? '' : nameOf(address, this);
  }

  message(message: unknown): string {
    return this.format('message', message);
  }

  timer(timer: unknown): string {
    return this.format('timer', timer);
  }

  operation(operation: unknown): string {
    return this.format('operation', operation);
  }

  outcome(outcome: unknown): string {
    return this.format('outcome', outcome);
  }

  /** An unserved request has only its kind. */
  request({ source, operation }: BadRequest): string {
    return 'id' in source ? this.operation(source.operation) : nameOperation(operation);
  }

  /** How an operation has ended, in the terms of the report. */
  result({ judgement }: OperationRecord): Result {
    return resultOfVerdict(this.system, judgement?.verdict ?? 'aborted');
  }

  /** Only the result of an outcome, for a narrow list. */
  brief(outcome: unknown): string {
    const named = (address: Address) => nameOf(address, this);
    return (
      this.system.describe?.brief?.(outcome as Kinded, named, this.world.config, this.judged) ?? this.outcome(outcome)
    );
  }

  /** What happened, without its time and place. */
  entry(entry: LogEntry): string {
    const { judged } = this;
    if (judged !== this.cache.judged) this.cache = { judged, texts: new WeakMap() };
    let text = this.cache.texts.get(entry);
    if (text === undefined) {
      text = this.entryText(entry);
      this.cache.texts.set(entry, text);
    }
    return text;
  }

  marker(marker: EventMarker): string {
    switch (marker.kind) {
      case 'fault':
        // Only a label that names its victims is clear by itself.
        return marker.named !== undefined && marker.detail?.victims !== undefined
          ? describeFaults([marker], (address) => this.name(address))
          : (marker.named ?? marker.label);
      case 'violated':
        return marker.meaning === 'allowed' ? `${marker.label} ${notTrueText(marker)}` : `${marker.label} violated`;
      case 'restored':
        return `${marker.label} holds`;
      case 'begun':
        return `${this.name(marker.process)}: ${this.operation(marker.operation)}`;
      case 'ended':
        return `${this.name(marker.record.issuer)}: ${this.operation(marker.record.operation)} → ${formatResult(this.result(marker.record))}`;
      case 'bookmark':
        return marker.label;
    }
  }

  private entryText(entry: LogEntry): string {
    const { kind, subject, detail, peer } = entry;
    switch (kind) {
      case 'message':
      case 'request':
      case 'reply':
        return this.message(subject);
      case 'timer':
        return this.timer(subject);
      case 'operation':
        return this.operation(subject);
      case 'outcome': {
        const outcome = subject === null ? '' : ` ${this.outcome(subject)}`;
        return `${detail}${outcome} (${formatDuration(entry.timeUs - entry.bornUs)})`;
      }
      case 'note':
        return this.format('note', subject) + detail;
      case 'loss':
        return `${this.message(subject)}, ${dropText(detail, entry.transfer)}`;
      case 'network':
        return entry.transfer === undefined ? detail : `${this.message(subject)}, ${detail}`;
      case 'failure':
        if (entry.isDisconnect) return `the connection to ${this.name(peer)} ends (${detail})`;
        return `${this.name(peer)} did not respond (${detail})`;
      default:
        return detail;
    }
  }

  state(state: unknown): unknown {
    const { judged } = this;
    const known = this.lastStates.find((each) => each.state === state && each.judged === judged) ?? {
      state,
      judged,
      readable: readableState(state, this),
    };
    this.lastStates = [known, ...this.lastStates.filter((each) => each !== known).slice(0, 1)];
    return known.readable;
  }

  /** The few fields of a state that the system finds most important, or else all. */
  traceState(state: unknown): unknown {
    return this.system.describe?.traceState === undefined ? this.state(state) : tracedState(state, this);
  }

  private format(what: 'message' | 'timer' | 'operation' | 'outcome' | 'note', value: unknown): string {
    return value === null || value === undefined ? '' : valueText(what, value as Kinded, this);
  }
}

/**
 * The hops of a request before version 0.15.0, which missed retries and pauses. The timing of older
 * key scripts depends on them. Nothing is drawn from them.
 */
import type { Address, InFlight, OperationRecord, Simulation } from '../../sim/index.ts';
import type { LogEntry } from '../playback/log-entry.ts';
import { isMessage } from './request-tracer.ts';

const causeOf = ({ releasedBy, cause }: LogEntry) => releasedBy ?? cause;

export class LegacyHops {
  /** The events that the request has caused, by their sequence numbers. */
  private readonly own = new Map<number, LogEntry>();
  private readonly record: OperationRecord;
  private readonly entries: readonly LogEntry[];

  constructor(record: OperationRecord, log: readonly LogEntry[] = []) {
    this.record = record;
    this.entries = log.filter(({ timeUs }) => timeUs >= record.startUs);
    this.select(this.entries);
  }

  /** Reads further entries. @returns those of the request. */
  select(entries: readonly LogEntry[]): readonly LogEntry[] {
    for (const entry of entries) if (this.isCaused(entry)) this.own.set(entry.sequence, entry);
    return entries.filter(({ sequence }) => this.own.has(sequence));
  }

  findFlights(simulation: Simulation): readonly InFlight[] {
    const flights = simulation.findInFlight(({ cause }) => this.hasSent(cause, this.record.issuer));
    return flights.filter(({ cause, from, to }) => from !== to && this.hasSent(cause, from));
  }

  /** Its arrivals and losses, up to its result. */
  list(result: LogEntry | undefined): readonly LogEntry[] {
    const entries = this.entries.slice(0, result && this.entries.indexOf(result));
    const strays = result === undefined ? [] : this.findStrays(result);
    return entries.filter((entry) => {
      const { kind, peer, process, subject, sequence, step } = entry;
      if (subject === null || peer === process) return false;
      if (kind === 'loss') return this.hasSent(sequence, peer);
      return isMessage(entry) && step !== null && (this.own.has(sequence) || strays.includes(entry));
    });
  }

  private hasSent(sequence: number, from: Address): boolean {
    return this.own.has(sequence) || (sequence === this.record.startSequence && from === this.record.issuer);
  }

  private isCaused(entry: LogEntry): boolean {
    const { id, startSequence, startUs } = this.record;
    const [{ kind, operation }, cause] = [entry, causeOf(entry)];
    if (kind === 'operation') return operation === id && cause === startSequence;
    if (kind === 'timer' || (kind === 'network' && entry.peer < 0 && entry.subject !== null))
      return !['timer', 'operation', undefined].includes(this.own.get(cause)?.kind);
    const isFirst = operation === id && (cause === startSequence || this.entries[0]?.timeUs > startUs);
    return (isFirst || this.own.has(cause)) && (isMessage(entry) || kind === 'network' || kind === 'failure');
  }

  private findStrays(result: LogEntry): readonly LogEntry[] {
    const { own, record } = this;
    const events = new Map(this.entries.toReversed().map((entry) => [entry.sequence, entry]));
    const chain: LogEntry[] = [];
    for (let at = events.get(result.sequence); at && !own.has(at.sequence); at = events.get(causeOf(at))) {
      if (causeOf(at) >= at.sequence) break;
      if (isMessage(at)) chain.push(at);
      if (isMessage(at) && at.kind !== 'reply' && at.peer === record.issuer && own.size === 0) return chain;
    }
    const first = chain.findIndex(({ kind }) => kind !== 'reply');
    if (first < 0) return chain;
    return chain.slice(0, first + (chain[first].kind === 'message' || chain[first].peer === record.issuer ? 1 : 0));
  }
}

/**
 * Says which messages belong to a request. It reads the log forwards and takes each message from
 * the step that sent it, so an attempt is known from its start, whatever becomes of it.
 *
 * - A step belongs to the request if its input does, and then so does what it sends.
 * - A reply or a failure belongs where its call does, whichever step has caused it.
 * - A server's timer belongs to it while the server owes its response. So does the issuer's, if it was
 *   set after a response or a failure, or sends with the same purpose again. Other timers are routine.
 * - A request ends with its result. But one that returns in its first step, as a broadcast does, goes
 *   on until none of its messages is on its way.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { Address, InFlight, Kinded, OperationRecord } from '../../sim/index.ts';
import type { LogEntry, Sending } from '../timeline/log-entry.ts';

/** A step of a process. */
interface Act {
  readonly entry: LogEntry;
  readonly isOwn: boolean;
  /** The message that it handled, or the call that failed. */
  readonly via: Sent | undefined;
  readonly sent: Sent[];
}

export interface Sent extends Sending {
  readonly from: Address;
  /** Undefined if it was sent before the first entry. */
  readonly by?: Act;
  /** The call that it responds to, if it is a reply. */
  readonly call?: Sent | undefined;
  readonly isOwn: boolean;
  /** The sequence number of the event in which it arrives. */
  sequence?: number;
  /** It has reached its receiver, where it may wait to be handled. */
  hasArrived?: boolean;
  /** Where it was handled or lost. */
  end?: LogEntry;
  failure?: LogEntry;
  /** The request has gone on without waiting for it. */
  isGivenUp?: boolean;
}

/** Messages may answer each other without end, and a picture cannot show thousands. */
const AFTER_RESULT = { maxUs: 10 * SECOND, maxMessages: 500 };

export const isMessage = ({ kind }: LogEntry) => kind === 'message' || kind === 'request' || kind === 'reply';

export class RequestTracer {
  /** The request's own messages, and those of others that it has waited for. */
  readonly messages = new Set<Sent>();
  /** By sequence number: the steps of an event, after those that it comes from if it has none. */
  private readonly acts = new Map<number, readonly Act[]>();
  private readonly calls = new Map<number | undefined, Sent>();
  private readonly record: OperationRecord;
  private readonly hasGap: boolean;
  private last: Act | undefined;
  /** The request's own messages that have been neither handled nor lost. */
  private readonly open = new Set<Sent>();
  private resultUs: number | null = null;
  private nowUs = 0;
  /** Whether it has a result, and goes on after that. */
  outlastsResult = false;

  /** @param hasGap whether the log has lost the request's first entries. */
  constructor(record: OperationRecord, hasGap = false) {
    this.record = record;
    this.hasGap = hasGap;
  }

  /** Reads further entries. @returns those of the request. */
  select(entries: readonly LogEntry[]): readonly LogEntry[] {
    return entries.filter((entry) => this.read(entry));
  }

  /** Whether no further entry belongs to the request. */
  get isOver(): boolean {
    if (this.resultUs === null) return false;
    if (!this.outlastsResult || this.open.size === 0) return true;
    return this.nowUs > this.resultUs + AFTER_RESULT.maxUs || this.messages.size > AFTER_RESULT.maxMessages;
  }

  private readResult({ timeUs, subject }: LogEntry): void {
    if (subject !== null) this.addStrays(this.last);
    this.resultUs = timeUs;
    this.outlastsResult =
      subject !== null && this.last?.entry.kind === 'operation' && this.last.isOwn && this.open.size > 0;
  }

  private read(entry: LogEntry): boolean {
    const { kind, sequence, cause, process, peer, subject, step, sent } = entry;
    if (!this.acts.has(sequence)) this.acts.set(sequence, this.acts.get(cause) ?? []);
    this.nowUs = entry.timeUs;
    if (kind === 'outcome' && entry.operation === this.record.id) this.readResult(entry);
    const hasMessage = subject !== null && (isMessage(entry) || kind === 'loss' || entry.detail === 'queued');
    const via = hasMessage
      ? (this.find(sequence, peer, process, subject) ?? this.addEarlier(entry))
      : this.findCall(entry);
    if (via !== undefined && kind === 'failure') this.recordFailure(via, entry);
    if (via !== undefined && hasMessage) this.recordArrivalOrLoss(via, entry);
    if (step === null && sent === undefined) return via?.isOwn ?? false;
    return this.addAct({ entry, via, isOwn: via?.isOwn ?? this.isOwnStep(entry), sent: [] });
  }

  private recordFailure(call: Sent, entry: LogEntry): void {
    call.failure = entry;
    this.open.delete(call);
  }

  private recordArrivalOrLoss(message: Sent, entry: LogEntry): void {
    const { kind, sequence, step } = entry;
    const isHandled = step !== null;
    const isLost = kind === 'loss';
    message.sequence ??= sequence;
    message.hasArrived ||= !isLost;
    // Of two copies, the first that is handled counts.
    if ((isHandled || isLost) && !message.end?.step) message.end = entry;
    if (isHandled || isLost) this.open.delete(message);
    if (kind === 'request' && isHandled) this.calls.set(entry.call, message);
  }

  hasSentIn(sequence: number): boolean {
    return this.actsOf(sequence).some(({ sent }) => sent.some(({ isOwn }) => isOwn));
  }

  findFlight({ cause, from, to, message }: InFlight): Sent | undefined {
    return this.find(cause, from, to, message);
  }

  private addAct(act: Act): boolean {
    const { sequence, process: from, kind, sent = [] } = act.entry;
    this.acts.set(sequence, [...this.actsOf(sequence).filter(({ entry }) => entry.sequence === sequence), act]);
    this.last = act;
    if (act.isOwn && (kind === 'timer' || kind === 'failure')) this.giveUp(act.entry);
    for (const sending of sent) {
      const isReply = sending.kind === 'reply';
      const call = isReply ? this.calls.get(sending.to) : undefined;
      if (isReply && call === undefined) continue;
      const each = { ...sending, from, to: call?.from ?? sending.to, by: act, call, isOwn: (call ?? act).isOwn };
      act.sent.push(each);
      if (!each.isOwn) continue;
      this.messages.add(each);
      this.open.add(each);
    }
    if (act.sent.some(({ isOwn }) => isOwn)) this.addStrays(act);
    return act.isOwn;
  }

  /** A timer need not be a timeout: it gives up only what it tries again, and what waits at its receiver. */
  private giveUp({ kind, call, sent = [] }: LogEntry): void {
    if (call !== undefined) return;
    const purposes = new Set(sent.map(({ purpose }) => purpose));
    for (const each of this.messages)
      each.isGivenUp ||= kind === 'failure' || each.sequence !== undefined || purposes.has(each.purpose);
  }

  private actsOf(sequence: number, process?: Address): readonly Act[] {
    return (this.acts.get(sequence) ?? []).filter(({ entry }) => entry.process === (process ?? entry.process));
  }

  private isOwnStep({ kind, operation, cause, process, call, step, sent }: LogEntry): boolean {
    const { id, issuer } = this.record;
    if (kind === 'operation') return operation === id;
    if (call !== undefined) return this.calls.get(call)?.isOwn ?? false;
    const setter = this.actsOf(cause, process).at(-1);
    if (!(setter?.isOwn ?? (this.hasGap && operation === id))) return false;
    // Without a step, these are the effects that have waited for a slow disk.
    if (kind !== 'timer') return step === null;
    if (this.resultUs !== null) return false;
    if (process !== issuer) return this.owesResponse(process);
    const [first] = this.messages;
    if (first === undefined || sent === undefined || setter?.via !== undefined) return true;
    return [first, ...(setter?.sent ?? [])].some(({ purpose }) => sent.some((each) => each.purpose === purpose));
  }

  private owesResponse(process: Address): boolean {
    const sent = [...this.messages].filter(({ from }) => from === process);
    const isOpen = (asked: Sent) =>
      !sent.some(({ call, to }) => (asked.kind === 'request' ? call === asked : to === asked.from));
    return [...this.messages].some((each) => each.to === process && each.kind !== 'reply' && isOpen(each));
  }

  private findCall({ kind, sequence, process, peer, tag, isDisconnect }: LogEntry): Sent | undefined {
    if (kind !== 'failure' || isDisconnect) return undefined;
    const fits = (each: Sent) => each.kind === 'request' && each.to === peer && each.failure === undefined;
    return this.choose(sequence, process, fits, (each) => each.tag === tag);
  }

  private find(sequence: number, from: Address, to: Address, message: Kinded): Sent | undefined {
    // The receiver of a late reply is not known any more.
    const fits = (each: Sent) => (each.to === to || to < 0) && each.message.kind === message.kind;
    return this.choose(sequence, from, fits, (each) => each.message === message);
  }

  /** The causes of an event lead to its sender's step, unless a crash, a restart or a timeout came between. */
  private choose(sequence: number, from: Address, fits: (sent: Sent) => boolean, isSame: (sent: Sent) => boolean) {
    const near = this.actsOf(sequence, from).flatMap(({ sent }) => sent.filter(fits));
    const same = near.filter(isSame);
    return (
      same.find(({ end }) => end === undefined) ??
      same[0] ??
      [...this.messages].findLast((each) => each.from === from && isSame(each) && fits(each)) ??
      // A live network has only copies of its messages.
      near.find(({ end }) => end === undefined) ??
      near[0]
    );
  }

  private addEarlier({ kind, peer: from, process: to, subject, operation, step }: LogEntry): Sent | undefined {
    if (step === null) return undefined;
    const isOwn = this.hasGap && operation === this.record.id;
    const sent = { kind: kind as Sent['kind'], from, to, message: subject as Kinded, isOwn };
    if (isOwn) this.messages.add(sent);
    return sent;
  }

  /** Another request's step serves this one: it has waited in a queue, or responses were mixed up. */
  private addStrays(act: Act | undefined): void {
    const hasWaited = this.messages.size === 0;
    for (let sent = act?.via; sent !== undefined && !sent.isOwn; sent = sent.by?.via) {
      this.messages.add(sent.call ?? sent).add(sent);
      if (sent.kind !== 'reply' && (!hasWaited || sent.from === this.record.issuer)) break;
    }
  }
}

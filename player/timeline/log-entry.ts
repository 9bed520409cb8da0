/** An entry of the event log, and how a fact of the run becomes one. */
import type { TransferProgress } from '../../sim/contract/world.ts';
import type { Address, Kinded, ObservedDrop, ObservedEvent } from '../../sim/index.ts';
import type { Fact, FactOf } from '../../sim/steps/recorder.ts';
import { dropCause, stallText } from '../../sim/steps/text.ts';
import type { Position } from './timeline.ts';

/** What an entry is about. The filter chooses among these. */
export const ENTRY_KINDS = [
  'message',
  'request',
  'reply',
  'failure',
  'timer',
  'operation',
  'outcome',
  'note',
  'loss',
  'fault',
  'property',
  'start',
  'leave',
  'network',
  'schedule',
] as const;

export type EntryKind = (typeof ENTRY_KINDS)[number];

/** `shown`: a violation that the scenario expects. */
export type Rating = 'right' | 'wrong' | 'shown';

/** One thing that happened. An event may add several entries. */
export interface LogEntry extends Position {
  readonly timeUs: number;
  readonly kind: EntryKind;
  /** The process concerned, or −1. */
  readonly process: Address;
  /** The sender of a message; the intended receiver of a lost one; or −1. */
  readonly peer: Address;
  /** Message, timer, operation, outcome or note. */
  readonly subject: Kinded | null;
  /** Text from the engine or the judge. */
  readonly detail: string;
  /** For a property; see `PropertyMarker`. */
  readonly clause?: string;
  readonly bad: boolean;
  /** For results and properties: ✓ or ✗; null if the entry is neutral. */
  readonly rating: Rating | null;
  readonly sequence: number;
  /** Sequence number of the event that caused it, −1 for the scenario. */
  readonly cause: number;
  /** See `ObservedEvent`. */
  readonly releasedBy?: number | undefined;
  /** The client's operation that led to it, or null. */
  readonly operation: number | null;
  /** When the message was sent or the timer was set. */
  readonly bornUs: number;
  /** The state of the process before this step; null if no process took a step. */
  readonly step: { readonly before: unknown } | null;
  /** For a transfer that stalls, resumes or is aborted. */
  readonly transfer?: TransferProgress;
  /** What the process has sent in this step, or after its slow write. */
  sent?: Sending[];
  /** The id of the request that it handles, or that its timer takes from a queue. */
  readonly call?: number | undefined;
  /** Of a failure. */
  readonly tag?: unknown;
  /** The failure is the end of a connection. */
  readonly isDisconnect?: true;
}

export interface Sending {
  readonly kind: 'message' | 'request' | 'reply';
  /** For a reply, the id of its request. */
  readonly to: number;
  readonly message: Kinded;
  readonly purpose?: string | undefined;
  readonly tag?: unknown;
}

/** For a headline. In a built-in system, the event says more than the name of a property that it has changed. */
export const findLastEvent = (entries: readonly LogEntry[]) => entries.findLast(({ clause }) => clause === undefined);

/** Whether the network lost the message. Otherwise it arrived, but no process took it. */
export function isLostInTransit({ detail, transfer }: LogEntry): boolean {
  return transfer !== undefined || detail === 'lost' || detail === 'cut' || detail === 'removed';
}

export type EntryFields = Partial<LogEntry> & Pick<LogEntry, 'kind'>;

const NETWORK_EVENTS = new Set([
  'connect',
  'accept',
  'retransmit',
  'probe',
  'stray',
  'repeat',
  'depart',
  'release',
  'blocked',
  'timeout',
  'held',
  'failure',
]);

export const EMPTY_FIELDS = { process: -1, peer: -1, subject: null, detail: '', bad: false, rating: null, step: null };

/** The entry for one fact of an explanation. */
export function createEntry(
  fact: Fact,
  { number: event, timeUs, sequence, cause, bornUs, process, says, operation }: ObservedEvent,
): LogEntry {
  const entry = { ...EMPTY_FIELDS, event, injections: 0, timeUs, sequence, cause, bornUs, operation };
  if (fact.what === 'input') return { ...entry, ...inputFields(fact.input), process: fact.process };
  if (fact.what === 'drop') return { ...entry, ...lossFields(fact.drop), cause: sequence, bornUs: timeUs };
  if (fact.what === 'transfer') return { ...entry, ...stallFields(fact) };
  return fact.what === 'fault'
    ? { ...entry, kind: 'fault', detail: fact.label, bad: true }
    : { ...entry, kind: 'start', process, detail: says ?? 'starts' };
}

export function lossFields(drop: ObservedDrop): EntryFields {
  const { from, to, message, transfer } = drop;
  return {
    kind: 'loss',
    process: to,
    peer: from,
    subject: message,
    detail: dropCause(drop),
    bad: true,
    ...(transfer && { transfer }),
  };
}

export function stallFields({ transfer }: FactOf<'transfer'>): EntryFields {
  const { from, to, message, isStalled } = transfer;
  return {
    kind: 'network',
    process: to,
    peer: from,
    subject: message,
    detail: stallText(transfer),
    bad: isStalled,
    transfer,
  };
}

export function kindOfEvent({ kind, says }: ObservedEvent): EntryKind {
  switch (kind) {
    case 'datagram':
      return 'message';
    case 'timer':
    case 'request':
    case 'reply':
    case 'start':
      return kind;
    default:
      if (says !== null) return 'note';
      return NETWORK_EVENTS.has(kind) ? 'network' : 'schedule';
  }
}

export function inputFields(input: FactOf<'input'>['input']): EntryFields {
  // The machine has its own types. For the log, everything with a kind can be a subject.
  const given = input as FactOf<'input'>['input'] & { message?: Kinded; timer?: Kinded; operation?: Kinded };
  const parts = { subject: given.message ?? given.timer ?? given.operation ?? null, detail: '', bad: false };
  switch (given.kind) {
    case 'datagram':
      return { ...parts, kind: 'message', peer: given.from, detail: given.group ?? '' };
    case 'operation':
      return { ...parts, kind: 'operation', ...(given.id >= 0 && { operation: given.id }) };
    case 'request':
      return { ...parts, kind: 'request', peer: given.from, call: given.id };
    case 'reply':
      return { ...parts, kind: given.kind, peer: given.from };
    case 'failure':
      return { ...parts, kind: 'failure', peer: given.to, detail: given.reason, bad: true, tag: given.tag };
    case 'disconnect':
      return { ...parts, kind: 'failure', peer: given.peer, detail: given.reason, isDisconnect: true };
    case 'leave':
      return { ...parts, kind: 'leave', detail: 'is asked to leave' };
    default:
      return { ...parts, kind: given.kind };
  }
}

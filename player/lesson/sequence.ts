/**
 * The sequence diagram of a step: a lane for each process, and a row for each message in the order
 * of arrival. Operations, timeouts, faults and violations are rows too. It has no coordinates.
 */
import { formatDuration } from '../../sim/base/time.ts';
import type { Address } from '../../sim/index.ts';
import { MAX_LANES, parseTime, type SequenceFigure } from '../../sim/recording/lesson/figures.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import { comparePositions } from '../timeline/timeline.ts';
import { chooseLanes } from '../view-model/space-time.ts';
import type { Flight, ViewModel } from '../view-model/view-model.ts';

export interface SequenceDiagram {
  /** The names of the processes, from left to right. */
  readonly lanes: readonly string[];
  readonly rows: readonly SequenceRow[];
  /** Whether there were earlier rows. */
  readonly isCut: boolean;
}

export interface SequenceRow {
  /**
   * - `message`, `lost`, `in flight`: an arrow between two lanes.
   * - `event`: a text on the lane `to`.
   * - `banner`: a text across all lanes.
   */
  readonly kind: 'message' | 'lost' | 'in flight' | 'event' | 'banner';
  readonly us: number;
  /** Indexes of lanes. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly rating: 'right' | 'wrong' | null;
  /** When the message was sent, if the rows above it happened meanwhile; else null. */
  readonly sentAt: string | null;
}

const MAX_ROWS = 14;

export function buildSequence(view: ViewModel, figure: SequenceFigure): SequenceDiagram {
  const { from = 0, processes, messages } = figure;
  const fromUs = parseTime(from);
  const isWanted = (kind = '') => messages === undefined || messages.includes(kind);
  const candidates = view.entries.filter(
    (entry) => entry.timeUs >= fromUs && (isMessage(entry) ? isWanted(entry.subject?.kind) : isNotable(entry)),
  );
  const lanes =
    processes?.flatMap((name) => view.peers.find((peer) => peer.name === name)?.address ?? []) ??
    chooseLanes(candidates.slice(-MAX_ROWS), [], MAX_LANES);
  const entries = candidates.filter(
    (entry, index) => hasLanes(entry, lanes) && !isDropped(entry, candidates[index + 1]),
  );
  const flights = view.flights.filter(
    ({ from, to, kind, sentAtUs }) => isBetweenLanes(from, to, lanes) && isWanted(kind) && sentAtUs >= fromUs,
  );
  const shown = entries.toSorted(abortsLast).slice(-MAX_ROWS);
  const rows = [
    ...shown.map((entry) => toRow(entry, shown, lanes, view)),
    ...flights.map((flight) => toFlightRow(flight, lanes)),
  ];
  return {
    lanes: lanes.map((address) => view.texts.name(address)),
    rows: rows.slice(-MAX_ROWS),
    isCut: entries.length + flights.length > MAX_ROWS,
  };
}

const isMessage = ({ kind }: LogEntry) => ['message', 'request', 'reply', 'loss'].includes(kind);

/** A message that arrives at a crashed process has two entries: its arrival, and then its loss. */
const isDropped = (entry: LogEntry, next: LogEntry | undefined) =>
  next?.kind === 'loss' &&
  next.sequence === entry.sequence &&
  next.subject === entry.subject &&
  next.process === entry.process;

const isAbort = ({ kind, subject }: LogEntry) => kind === 'outcome' && subject === null;

/** The log has a crash only after the operations that it aborted, but a cause belongs above its effect. */
const abortsLast = (one: LogEntry, other: LogEntry) =>
  comparePositions(one, other) || Number(isAbort(one)) - Number(isAbort(other));

const isBanner = ({ kind }: LogEntry) => kind === 'fault' || kind === 'property';

function isNotable({ kind, rating }: LogEntry): boolean {
  if (kind === 'property') return rating === 'wrong' || rating === 'shown';
  return ['operation', 'outcome', 'failure', 'fault', 'note'].includes(kind);
}

const isBetweenLanes = (from: Address, to: Address, lanes: readonly Address[]) =>
  from !== to && lanes.includes(from) && lanes.includes(to);

function hasLanes(entry: LogEntry, lanes: readonly Address[]): boolean {
  if (isMessage(entry)) return isBetweenLanes(entry.peer, entry.process, lanes);
  return isBanner(entry) || lanes.includes(entry.process);
}

function toRow(entry: LogEntry, all: readonly LogEntry[], lanes: readonly Address[], view: ViewModel): SequenceRow {
  const { kind, timeUs: us, subject } = entry;
  const { texts } = view;
  const to = lanes.indexOf(entry.process);
  if (isMessage(entry)) {
    const sentAt = wasDelayed(entry, all) ? formatDuration(Math.round(entry.bornUs / 1e3) * 1e3) : null;
    const arrow = { us, from: lanes.indexOf(entry.peer), to, text: texts.message(subject), sentAt };
    return kind === 'loss' ? { ...arrow, kind: 'lost', rating: 'wrong' } : { ...arrow, kind: 'message', rating: null };
  }
  const rating = entry.rating === 'shown' ? 'wrong' : entry.rating;
  const text = describeEvent(entry, view);
  return { kind: isBanner(entry) ? 'banner' : 'event', us, from: to, to, text, rating, sentAt: null };
}

function describeEvent(entry: LogEntry, { texts }: ViewModel): string {
  if (entry.kind !== 'outcome') return texts.entry(entry);
  return entry.subject === null ? 'no response' : texts.outcome(entry.subject);
}

/** A level arrow would hide that a slow message was overtaken, which is the cause of many bugs. */
function wasDelayed(message: LogEntry, all: readonly LogEntry[]): boolean {
  const delayOf = ({ timeUs, bornUs }: LogEntry) => timeUs - bornUs;
  const others = all.filter((each) => each !== message && isMessage(each) && each.kind !== 'loss');
  const isSlow = others.length === 0 || others.some((each) => delayOf(message) > 3 * delayOf(each));
  const isMeanwhile = ({ timeUs }: LogEntry) => timeUs > message.bornUs && timeUs < message.timeUs;
  return message.kind !== 'loss' && isSlow && all.some(isMeanwhile);
}

function toFlightRow({ from, to, text, sentAtUs }: Flight, lanes: readonly Address[]): SequenceRow {
  const arrow = { from: lanes.indexOf(from), to: lanes.indexOf(to) };
  return { kind: 'in flight', us: sentAtUs, ...arrow, text, rating: null, sentAt: null };
}

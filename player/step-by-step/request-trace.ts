/**
 * The messages of one request. They come from the log, so each arrow of a picture is a message of
 * the run.
 */
import type { Address, Arrow, Kinded, OperationRecord, Simulation } from '../../sim/index.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import { isMessage, RequestTracer, type Sent } from './request-tracer.ts';

export interface TracedMessage {
  readonly from: Address;
  readonly to: Address;
  readonly message: Kinded;
  readonly kind: 'message' | 'request' | 'reply' | 'loss';
  /** What a lost message was until then. */
  readonly sentAs?: Sent['kind'];
  /** The event in which it arrived or was lost; Infinity while it is in flight. */
  readonly event: number;
  /** The time of that event; undefined while it is in flight. */
  readonly timeUs?: number | undefined;
  /** Of its flight; −1 if it has not left, such as a request that waits for its connection. */
  readonly sequence: number;
  /** The event that sent it: its sequence number, and its number in the run. */
  readonly cause: number;
  readonly sentIn: number;
  readonly sentAtUs?: number | undefined;
  /** The state of its sender before the step that sent it. */
  readonly senderState?: unknown;
  /** It belongs to another request, but the result came from it. */
  readonly isStray: boolean;
  /** Why it was lost. */
  readonly dropCause?: string | undefined;
  /** Why its sender has stopped waiting for a reply, and in which event. */
  readonly failure?: { readonly reason: string; readonly event: number };
}

/** In order of arrival. */
export function traceRequest(
  record: OperationRecord,
  log: readonly LogEntry[],
  network?: Pick<Simulation, 'findInFlight'>,
): readonly TracedMessage[] {
  const end = log.findLastIndex(({ kind, operation }) => kind === 'outcome' && operation === record.id);
  const entries = log.slice(
    log.findLastIndex(({ timeUs }) => timeUs < record.startUs) + 1,
    end < 0 ? undefined : end + 1,
  );
  const tracer = new RequestTracer(record, entries[0]?.timeUs > record.startUs);
  tracer.select(entries);
  let last = log[end];
  for (let index = end + 1; tracer.outlastsResult && !tracer.isOver && index < log.length; index++) {
    last = log[index];
    tracer.select([last]);
  }
  const { messages, isOver } = tracer;
  // Messages in flight go to the end, in the order in which they will arrive.
  for (const flight of network?.findInFlight(({ cause }) => tracer.hasSentIn(cause)) ?? []) {
    const sent = tracer.findFlight(flight);
    if (sent === undefined || sent.end !== undefined || !messages.delete(sent)) continue;
    sent.sequence = flight.sequence;
    messages.add(sent);
  }
  // What is still on its way at the end stays only if the request has gone on without it.
  return [...messages]
    .filter((sent) => sent.from !== sent.to && (!isOver || sent.end || sent.isGivenUp))
    .map((sent) => toTraced(sent, isOver ? last : undefined))
    .sort((a, b) => a.event - b.event);
}

function toTraced(sent: Sent, result: LogEntry | undefined): TracedMessage {
  const { from, to, message, kind, sequence = -1, by, end, failure, isOwn } = sent;
  const last = end ?? failure ?? result;
  // A call that times out while it waits at a paused or busy receiver has arrived, and is not lost.
  const isWaiting = end === undefined && failure !== undefined && sent.hasArrived;
  const isLost = last !== undefined && !end?.step && !isWaiting;
  return {
    from,
    to,
    message,
    kind: isLost ? 'loss' : kind,
    event: last?.event ?? Infinity,
    timeUs: last?.timeUs,
    sequence,
    cause: by?.entry.sequence ?? end?.cause ?? -1,
    sentIn: by?.entry.event ?? 0,
    sentAtUs: by?.entry.timeUs,
    senderState: by?.entry.step?.before,
    isStray: !isOwn,
    ...(isLost && { sentAs: kind, dropCause: end?.detail ?? (failure ? 'abandoned' : 'late') }),
    ...(failure && { failure: { reason: failure.detail, event: failure.event } }),
  };
}

/** The messages among the steps of an explanation. */
export function traceExplanation(steps: readonly { readonly entry: LogEntry }[]): readonly TracedMessage[] {
  return steps.flatMap(({ entry }) => {
    const { kind, peer: from, process: to, subject: message, event, sequence, cause } = entry;
    if (message === null || from === to || !(isMessage(entry) || kind === 'loss')) return [];
    return {
      from,
      to,
      message,
      kind: kind as TracedMessage['kind'],
      event,
      sequence,
      cause,
      sentIn: event,
      isStray: false,
    };
  });
}

export function fateOf({ kind, event }: TracedMessage): Arrow['fate'] {
  if (kind === 'loss') return 'lost';
  return event === Infinity ? 'sent' : 'arrived';
}

/** The arrows of a trace, in order. A message that was sent again has one arrow. */
export function toArrows(
  trace: readonly TracedMessage[],
  isWrong: boolean,
  textOf: (message: Kinded) => string,
): readonly Arrow[] {
  const arrows: Arrow[] = [];
  const steps = new Map<number, number>();
  const replies = new Set(trace.filter(({ kind }) => kind === 'reply').map(({ message }) => message));
  for (const traced of trace.toSorted((a, b) => a.sentIn - b.sentIn)) {
    const { from, to, message, kind, event, timeUs, sentAtUs, cause, isStray, sequence, failure } = traced;
    const fate = fateOf(traced);
    if (fate === 'sent' && sequence < 0) continue;
    const asked = replies.has(message) ? arrows.findLastIndex((each) => each.from === to && each.to === from) : -1;
    if (asked >= 0) {
      arrows[asked] = { ...arrows[asked], endUs: timeUs, ...(fate === 'arrived' && { reply: message }) };
      continue;
    }
    const step = steps.get(cause) ?? steps.size + 1;
    steps.set(cause, step);
    const same = arrows.findIndex((each) => each.step === step && each.to === to && each.message === message);
    const words = [textOf(message), message.kind];
    arrows[same < 0 ? arrows.length : same] = {
      from,
      to,
      message,
      reply: null,
      step,
      fate,
      startUs: sentAtUs,
      endUs: timeUs,
      arrivedIn: fate === 'arrived' ? event : undefined,
      isWrong: isWrong && isStray && kind === 'message',
      words,
      ...(failure && { hasFailed: true }),
    };
  }
  return arrows;
}

/** The arrows since the request was last quiet for longer than `quietUs`; none if it is so now. */
export function selectCurrentArrows(arrows: readonly Arrow[], nowUs: number, quietUs: number): readonly Arrow[] {
  let sinceUs = nowUs;
  for (const { startUs, endUs = nowUs } of arrows.toSorted((a, b) => (b.endUs ?? nowUs) - (a.endUs ?? nowUs)))
    if (sinceUs - endUs <= quietUs) sinceUs = Math.min(sinceUs, startUs ?? endUs);
  return arrows.filter(({ endUs = nowUs }) => endUs >= sinceUs);
}

/** Unusual arrivals of messages: duplicates, and messages that come late. */

import type { Address } from '../../contract/protocol-types.ts';
import type { RecordedCopy, RecordedPacket } from '../../engine/recorded-draws.ts';
import { arrivalEventOf, type RunStep } from '../../steps/recorder.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import { toExplainedStep } from './messages.ts';
import { type ExplainedStep, OTHER_SEEDS, type Pausable } from './question.ts';

/** A message that the network duplicated at random, and that arrived twice. */
export interface Duplicate {
  readonly packet: RecordedPacket;
  readonly copy: RecordedCopy;
  readonly second: ExplainedStep;
}

export interface LateMessage {
  readonly packet: RecordedPacket;
  readonly delayUs: number;
  /** The delay with which it would not have been late. */
  readonly onTimeUs: number;
  /** Undefined if it is not among the recorded steps. */
  readonly arrival: ExplainedStep | undefined;
}

/** A message is late if it takes this many times the median of its link, or if it is overtaken. */
const LATE_FACTOR = 3;
/** The median of fewer packets says little, so such a link is compared with all links. */
const MIN_SAMPLES = 4;
/** Each late message costs several replays, and a lossy network has hundreds. */
const MAX_TRIED = 8;

export function findDuplicates({ draws, steps }: CounterfactualRunner): readonly Duplicate[] {
  const arrivalOf = indexArrivals(steps);
  return draws.packets.flatMap((packet) => {
    const { copy } = packet;
    if (copy === null || packet.delayUs === null) return [];
    const [one, other] = [arrivalOf(packet, packet.sequence), arrivalOf(packet, copy.sequence)];
    if (one === undefined || other === undefined) return [];
    return { packet, copy, second: one.step.event.number < other.step.event.number ? other : one };
  });
}

/** For a step that delivers a datagram again: the step that delivered it first. */
export function findFirstDelivery(step: RunStep, steps: readonly RunStep[]): RunStep | undefined {
  const { kind, cause, process, subject } = arrivalEventOf(step);
  if (kind !== 'datagram') return undefined;
  const first = steps.find(
    ({ event }) => event.subject === subject && event.cause === cause && event.process === process,
  );
  if (first?.event === arrivalEventOf(step)) return undefined;
  return first && (steps.find(({ arrival }) => arrival === first.event) ?? first);
}

/**
 * A late message to one of these processes without whose delay the failure does not occur, also with
 * other delays of all other packets. The latest in proportion are tried first.
 */
export function* findLateCause(
  runner: CounterfactualRunner,
  receivers: readonly Address[],
): Pausable<LateMessage | null> {
  const late = findLateMessages(runner, receivers).sort(
    (one, other) => other.delayUs * one.onTimeUs - one.delayUs * other.onTimeUs,
  );
  for (const message of late.slice(0, MAX_TRIED)) if (yield* isNecessary(message, runner)) return message;
  return null;
}

function* isNecessary({ packet, onTimeUs }: LateMessage, runner: CounterfactualRunner): Pausable<boolean> {
  const faster = { packet, delayUs: onTimeUs };
  if ((yield* runner.rerun({ faster }, packet.event)) !== 'holds') return false;
  for (const seed of OTHER_SEEDS)
    if ((yield* runner.rerun({ faster, delays: { fromUs: packet.us, seed } }, packet.event)) === 'fails') return false;
  return true;
}

/** Those sent before the failure. One that is still in flight then can be a cause too. */
function findLateMessages(runner: CounterfactualRunner, receivers: readonly Address[]): LateMessage[] {
  const arrivalOf = indexArrivals(runner.steps);
  const sent = runner.draws.packets.filter(({ delayUs, message }) => delayUs !== null && message !== null);
  const received = sent.filter(({ to }) => receivers.includes(to));
  const links = Map.groupBy(received, ({ from, to }) => `${from} ${to}`);
  const overallUs = medianDelayUs(sent);
  return [...links.values()].flatMap((packets) => {
    const usualUs = packets.length < MIN_SAMPLES ? overallUs : medianDelayUs(packets);
    /** The earliest arrival of the packets that were sent later. */
    let nextArrivalUs = Infinity;
    return packets.toReversed().flatMap((packet) => {
      const delayUs = packet.delayUs ?? 0;
      const inOrderUs = nextArrivalUs - packet.us;
      nextArrivalUs = Math.min(nextArrivalUs, packet.us + delayUs);
      const isLate = delayUs > LATE_FACTOR * usualUs || delayUs > inOrderUs;
      if (!isLate || !runner.precedesFailure({ number: packet.event, timeUs: packet.us })) return [];
      return { packet, delayUs, onTimeUs: Math.min(usualUs, inOrderUs), arrival: arrivalOf(packet, packet.sequence) };
    });
  });
}

function medianDelayUs(packets: readonly RecordedPacket[]): number {
  const delays = packets.map(({ delayUs }) => delayUs ?? 0).sort((one, other) => one - other);
  return delays[(delays.length - 1) >> 1] ?? 0;
}

/** Finds the step in which a process got a packet's message, by the sequence number of its arrival. */
function indexArrivals(steps: readonly RunStep[]) {
  const bySequence = new Map(steps.map((step) => [arrivalEventOf(step).sequence, step]));
  return ({ message }: RecordedPacket, sequence: number): ExplainedStep | undefined => {
    const step = bySequence.get(sequence);
    if (step === undefined || arrivalEventOf(step).subject !== message) return undefined;
    // A paused process gets its input in a later step.
    return toExplainedStep(step) ?? (step.facts.length === 1 ? { step, fact: step.facts[0] } : undefined);
  };
}

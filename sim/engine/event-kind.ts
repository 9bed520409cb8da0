/** The kinds of events, and which part of the engine handles each. */
import type { Engine } from './engine.ts';
import type { Turn } from './environment/turn.ts';
import type { ScheduledEvent } from './event-queue.ts';

interface EventKind {
  /** As in traces. */
  readonly name: string;
  /** Whether its `target` and `peer` are both processes, or only its `target`, or neither. */
  readonly about: 'pair' | 'process' | 'scenario';
  readonly handle: (event: ScheduledEvent, engine: Engine) => void;
  /**
   * A verb phrase for logs and exports, for an event that is shown although no state machine gets
   * an input.
   */
  readonly says: string | null;
}

/** By number. Numbers are part of the fingerprint, so they never change. */
export const EVENTS: EventKind[] = [];

function kind(
  number: number,
  name: string,
  about: EventKind['about'],
  handle: EventKind['handle'],
  says: string | null = null,
): number {
  EVENTS[number] = { name, about, handle, says };
  return number;
}

/** An event of the scenario. The environment decides first whether it is skipped. */
function scenarioHandler(carryOut: Parameters<Engine['environment']['handle']>[1]): EventKind['handle'] {
  return (event, { environment }) => environment.handle(event, carryOut);
}

const onAction = scenarioHandler(({ target }, { actions }) => actions.injectPlanned(target));
const onActionEnd = scenarioHandler((event, { actions }) => actions.onEnd(event));
const onChurn = scenarioHandler((event, { churn }) => churn.onChurn(event));
const onSession = scenarioHandler(({ target, peer, extra }, { churn }) => churn.onSession(target, peer, extra));
const onWorkload = scenarioHandler(({ target, peer, extra, payload }, { workloads, clients }) =>
  payload === null ? workloads.onWorkload(target, peer, extra) : clients.onTurn(payload as Turn),
);
const onFaultRate = scenarioHandler(({ target }, { actions }) => actions.onFaultRate(target));

/** A datagram reaches its receiver. */
export const DATAGRAM = kind(1, 'datagram', 'pair', (event, { transport }) => transport.datagrams.onDatagram(event));
/** A process's timer fires. */
export const TIMER = kind(2, 'timer', 'process', (event, { timers }) => timers.fire(event));
/** A request reaches its receiver. */
export const REQUEST = kind(3, 'request', 'pair', (event, { transport }) => transport.onRequest(event));
/** A reply reaches the requester. */
export const REPLY = kind(4, 'reply', 'pair', (event, { transport }) => transport.onReply(event));
/** A request times out. */
export const TIMEOUT = kind(5, 'timeout', 'pair', (event, { transport }) => transport.onTimeout(event));
/** A connection request reaches the receiver's host (TCP only). */
export const CONNECT = kind(6, 'connect', 'pair', (event, { connections }) => connections.onConnect(event));
/** The acceptance of a connection reaches the requester (TCP only). */
export const ACCEPT = kind(7, 'accept', 'pair', (event, { connections }) => connections.onAccept(event));
/** The requester learns that its request was refused, reset or unreachable. */
export const FAILURE = kind(8, 'failure', 'pair', (event, { connections }) => connections.onFailure(event));
/** A lost segment is sent again (TCP only). */
export const RETRANSMIT = kind(9, 'retransmit', 'pair', (event, { connections }) =>
  connections.segments.onRetransmit(event),
);
/** An input that waited during a pause, or for the end of its service time, reaches its process. */
export const HELD = kind(10, 'held', 'process', (event, { lifecycle }) => lifecycle.releaseHeld(event));
/** A crash ends: the process restarts, unless another fault keeps it down. */
export const RESTART = kind(11, 'restart', 'process', onActionEnd);
/** A timed action of the scenario starts. */
export const ACTION = kind(12, 'action', 'scenario', onAction);
/** A fault with a duration ends. */
export const ACTION_END = kind(13, 'action-end', 'scenario', onActionEnd);
/** Churn by rate: a process joins, leaves or crashes. */
export const CHURN = kind(14, 'churn', 'scenario', onChurn);
/** A process's session ends. */
export const SESSION = kind(15, 'session', 'process', onSession);
/** A workload starts an operation. */
export const WORKLOAD = kind(16, 'workload', 'scenario', onWorkload);
/** A fault by rate starts. */
export const FAULT_RATE = kind(17, 'fault-rate', 'scenario', onFaultRate);
/** A process starts for the first time. Never queued, only counted and hashed. */
export const START = kind(18, 'start', 'process', () => {}, 'starts');
/** A large message has left its sender, so other transfers get more bandwidth. */
export const TRANSMITTED = kind(19, 'transmitted', 'scenario', (_, { transfers }) => transfers.onTransmitted());
/** A slow disk has finished a write. */
export const SAVED = kind(20, 'saved', 'process', (event, { lifecycle }) => lifecycle.onSaved(event), 'has saved');
/** A packet reaches the NAT of its receiver, which drops it. Takes the place of its arrival. */
export const BLOCKED = kind(21, 'blocked', 'pair', (event, { connections }) => connections.segments.onBlocked(event));
/** A stalled transfer tries its path again. */
export const PROBE = kind(22, 'probe', 'pair', (event, { transfers }) => transfers.onProbe(event));
/** A retransmitted segment reaches a host on which its connection no longer exists. */
export const STRAY = kind(23, 'stray', 'pair', (event, { connections }) => connections.onStray(event));
/** The calm phase of the network begins. */
export const CALM = kind(24, 'calm', 'scenario', (_, { environment }) => environment.actions.onCalm());
/** A crash with `force` has waited for its moment as long as it may. */
export const FORCE = kind(
  25,
  'force',
  'process',
  ({ target }, { aimedFaults }) => aimedFaults.onForce(target),
  'reaches the deadline of an aimed crash',
);

export function isMessage({ kind }: ScheduledEvent): boolean {
  return kind === DATAGRAM || kind === REQUEST || kind === REPLY;
}

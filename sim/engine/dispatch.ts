import { EngineBugError } from '../base/assert.ts';
import type { ProtocolTypes } from '../contract/protocol-types.ts';
import type { Engine } from './engine.ts';
import * as kinds from './event-kind.ts';
import type { ScheduledEvent } from './scheduled-event.ts';
import { withFields } from './stored-event.ts';

/** Gives an event to the part of the engine that handles its kind. The most frequent kinds come first. */
export function dispatch<P extends ProtocolTypes>(scheduled: ScheduledEvent, engine: Engine<P>): void {
  const event = withFields(scheduled);
  const { transport, connections } = engine;
  switch (event.kind) {
    case kinds.DATAGRAM:
      transport.datagrams.onDatagram(event);
      break;
    case kinds.TIMER:
      engine.timers.fire(event);
      break;
    case kinds.REQUEST:
    case kinds.REPLY:
    case kinds.CONNECT:
    case kinds.ACCEPT:
    case kinds.STRAY:
    case kinds.REPEAT:
    case kinds.FAILURE:
      connections.onSegment(event);
      break;

    case kinds.TIMEOUT:
      engine.requests.onTimeout(event);
      break;
    case kinds.RETRANSMIT:
      connections.onRetransmit(event.task, event.bornUs);
      break;
    case kinds.BLOCKED:
      transport.onBlocked(event.task);
      break;
    case kinds.DEPART:
      transport.sendQueues.onDepart(event.task);
      break;
    case kinds.RELEASE:
      engine.channels.onRelease(event.task);
      break;
    case kinds.TRANSMITTED:
      engine.transfers.onTransmitted();
      break;
    case kinds.PROBE:
      engine.transfers.onProbe(event);
      break;
    case kinds.CALM:
      engine.environment.actions.onCalm();
      break;

    case kinds.START:
      throw new EngineBugError('a start is never scheduled');
    case kinds.HELD:
      engine.lifecycle.releaseHeld(event.task);
      break;
    case kinds.SAVED:
      engine.lifecycle.onSaved(event);
      break;
    case kinds.FORCE:
      engine.aimedFaults.onForce(event.task.address);
      break;

    // This compiles only if all other kinds are tasks of the scenario.
    default:
      engine.environment.handle(event.task, event.sequence);
  }
}

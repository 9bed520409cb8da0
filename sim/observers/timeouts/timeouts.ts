import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { TIMEOUT, type Timeout } from '../../engine/event-kind.ts';
import type { PendingRequest } from '../../engine/network/request.ts';
import type { Drop, Observer } from '../../engine/observer.ts';
import { isTask, type ScheduledEvent, type TaskEvent } from '../../engine/scheduled-event.ts';
import { RunReader, type SnapshotOf } from '../part.ts';
import { ShortTimeouts } from './short-timeouts.ts';
import { SpuriousTimeouts } from './spurious-timeouts.ts';

/** Finds the timeouts of requests that a report warns of. */
export class Timeouts<P extends ProtocolTypes> extends RunReader<P> implements Observer<P> {
  /** On a live network, the real processes time out, and the engine knows no pending requests. */
  readonly isNeeded = this.run.plan.live === undefined;
  readonly short = new ShortTimeouts();
  readonly spurious: SpuriousTimeouts<P> = new SpuriousTimeouts(this.run);

  beforeEvent(event: ScheduledEvent | null): void {
    if (event !== null && isTask(event, TIMEOUT)) this.onTimeout(event);
  }

  onDrop({ requestId }: Drop): void {
    if (requestId !== undefined) this.spurious.onLateReply(requestId);
  }

  private onTimeout({ task, timeUs, bornUs }: TaskEvent<Timeout>): void {
    const request = this.run.transport.requestOf(task);
    const roundTripsUs = this.roundTripsUs(request);
    this.short.add(request.message, timeUs - bornUs, roundTripsUs);
    this.spurious.onTimeout(request, bornUs, roundTripsUs);
  }

  private roundTripsUs({ from, to }: PendingRequest): number {
    const { members, network, transport } = this.run;
    if (members.shareHost(from, to)) return 0;
    const roundTripUs = network.meanDelayUs(from, to) + network.meanDelayUs(to, from);
    // Over TCP, the handshake takes one more round trip.
    return transport.overTcp ? 2 * roundTripUs : roundTripUs;
  }

  snapshot() {
    return { short: this.short.snapshot(), spurious: this.spurious.snapshot() };
  }

  restore({ short, spurious }: SnapshotOf<Timeouts<P>>): void {
    this.short.restore(short);
    this.spurious.restore(spurious);
  }
}

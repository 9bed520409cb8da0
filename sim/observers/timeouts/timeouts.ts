import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { PendingRequest } from '../../engine/network/request.ts';
import type { Drop, Observer } from '../../engine/observer.ts';
import { RunReader, type SnapshotOf } from '../part.ts';
import { ShortTimeouts } from './short-timeouts.ts';
import { SpuriousTimeouts } from './spurious-timeouts.ts';

/** Finds the timeouts of requests that a report warns of. */
export class Timeouts<P extends ProtocolTypes> extends RunReader<P> implements Observer<P> {
  readonly isNeeded = true;
  readonly short = new ShortTimeouts();
  readonly spurious: SpuriousTimeouts<P> = new SpuriousTimeouts(this.run);

  onDrop({ requestId }: Drop): void {
    if (requestId !== undefined) this.spurious.onLateReply(requestId);
  }

  onTimeout(request: PendingRequest, sentUs: number): void {
    const roundTripsUs = this.roundTripsUs(request);
    this.short.add(request.message, this.run.nowUs - sentUs, roundTripsUs);
    this.spurious.onTimeout(request, sentUs, roundTripsUs);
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

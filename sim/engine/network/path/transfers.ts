import type { Address, ProtocolTypes } from '../../../contract/protocol-types.ts';
import { TRANSMITTED } from '../../event-kind.ts';
import type { ScheduledEvent } from '../../event-queue.ts';
import type { SnapshotOf } from '../../part.ts';
import { EnginePart } from '../../part.ts';
import { fairShares, type SharedLink } from './fair-shares.ts';
import { ReceivedPacket } from './received.ts';

/** A larger message needs several Ethernet frames, so other packets can pass between them. */
const PACKET_BYTES = 1500;

/** A large message that is being sent. */
interface Transfer {
  /** Its arrival, if all shares stay as they are. */
  readonly packet: ScheduledEvent;
  /** From the end of the transmission to the arrival. */
  readonly latencyUs: number;
  /** The bandwidth limits on its path. */
  readonly links: readonly SharedLink[];
  /** What is left to send since the last change, and when this will be done. */
  readonly bits: number;
  readonly perSecond: number;
  readonly endUs: number;
}

/**
 * Files and other large messages share the links on their path fairly, as TCP connections do.
 * Whenever one begins or ends, the others get new shares, and their arrivals are rescheduled.
 */
export class Transfers<P extends ProtocolTypes> extends EnginePart<P> {
  /** False if all messages wait in one queue. */
  private readonly isOn = this.engine.plan.network.transfers !== 'queued';
  private current: readonly Transfer[] = [];
  private lastChangeUs = 0;
  /** The end of the first transmission that ends. */
  private nextEnd: ScheduledEvent | null = null;

  takes(bytes: number): boolean {
    return this.isOn && bytes > PACKET_BYTES;
  }

  /** @param packet its arrival event, scheduled as if transmission took no time. */
  begin(packet: ScheduledEvent, bytes: number, links: readonly SharedLink[]): void {
    if (links.length === 0) return;
    const { timeUs, bornUs } = packet;
    const transfer = { packet, latencyUs: timeUs - bornUs, links, bits: 8 * bytes, perSecond: 0, endUs: Infinity };
    this.share([...this.unfinished(), transfer]);
  }

  /**
   * Some transmissions have ended.
   * @param isCut whether a partition separates the two.
   * @returns the messages that will not arrive for this reason.
   */
  onEnd(isCut: (from: Address, to: Address) => boolean): readonly ScheduledEvent[] {
    const { nowUs } = this.engine;
    this.nextEnd = null;
    // Without latency, it has arrived already.
    const leaving = this.current.filter(({ endUs, latencyUs }) => endUs === nowUs && latencyUs > 0);
    const cut = leaving.filter(({ packet }) => isCut(packet.peer, packet.target));
    this.share(this.unfinished());
    return this.dropAll(cut);
  }

  /**
   * Ends the transfers to a process that ends, and those from it if it crashes.
   * @returns the messages.
   */
  stop(address: Address, crashed: boolean): readonly ScheduledEvent[] {
    const isStopped = ({ packet }: Transfer) => packet.target === address || (crashed && packet.peer === address);
    const unfinished = this.unfinished();
    const stopped = unfinished.filter(isStopped);
    if (stopped.length > 0) this.share(unfinished.filter((each) => !isStopped(each)));
    return this.dropAll(stopped);
  }

  /** Ends the transfer of a message that is taken off the wire. */
  forget(packet: ScheduledEvent): void {
    if (this.current.some((each) => each.packet === packet))
      this.share(this.unfinished().filter((each) => each.packet !== packet));
  }

  private dropAll(transfers: readonly Transfer[]): readonly ScheduledEvent[] {
    for (const { packet } of transfers) this.engine.queue.remove(packet);
    return transfers.map(({ packet }) => packet);
  }

  /** The transfers that are still being sent, with what is left of them. */
  private unfinished(): readonly Transfer[] {
    const { nowUs } = this.engine;
    const passedUs = nowUs - this.lastChangeUs;
    return this.current
      .filter(({ endUs }) => endUs > nowUs)
      .map((each) => ({ ...each, bits: each.bits - (each.perSecond * passedUs) / 1e6 }));
  }

  /** Gives each transfer its new share. */
  private share(transfers: readonly Transfer[]): void {
    const { nowUs, queue } = this.engine;
    const shares = fairShares(transfers.map(({ links }) => links));
    this.current = transfers.map((each, index) => {
      const perSecond = shares[index];
      if (perSecond === each.perSecond) return each;
      const endUs = nowUs + Math.ceil((each.bits * 1e6) / perSecond);
      return { ...each, perSecond, endUs, packet: this.reschedule(each.packet, endUs + each.latencyUs) };
    });
    this.lastChangeUs = nowUs;
    const firstUs = Math.min(...this.current.map(({ endUs }) => endUs));
    if (this.nextEnd?.timeUs === firstUs) return;
    if (this.nextEnd !== null) queue.remove(this.nextEnd);
    this.nextEnd = firstUs === Infinity ? null : this.engine.schedule(firstUs - nowUs, TRANSMITTED, -1, -1, 0, null);
  }

  private reschedule(packet: ScheduledEvent, timeUs: number): ScheduledEvent {
    const later = new ReceivedPacket(packet, timeUs);
    this.engine.queue.remove(packet);
    this.engine.queue.add(later);
    return later;
  }

  snapshot() {
    return { current: this.current, lastChangeUs: this.lastChangeUs, nextEnd: this.nextEnd };
  }

  restore({ current, lastChangeUs, nextEnd }: SnapshotOf<Transfers<P>>): void {
    this.current = current;
    this.lastChangeUs = lastChangeUs;
    this.nextEnd = nextEnd;
  }
}

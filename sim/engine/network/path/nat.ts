/**
 * Hosts behind a NAT. A packet from outside passes only through a *mapping*, which packets from the
 * inside create and renew (RFC 4787, REQ-6). All others are dropped without a response.
 *
 * A mapping belongs to one port of the inside host:
 * - All UDP uses one port, so any datagram to a host lets that host's datagrams in
 *   (*address-dependent filtering*, RFC 4787, section 5).
 * - Each TCP connection has a port of its own, so it lets only its own segments in. It never exposes
 *   the port on which the host listens.
 *
 * The exception is the *simultaneous open* (RFC 5382, REQ-2): two hosts behind NATs that connect to
 * each other at about the same time both get through. That is hole punching for TCP.
 */
import { SECOND } from '../../../base/time.ts';
import type { StreamFamily } from '../../../random/streams.ts';
import type { NatPlan, Selector } from '../../../scenario/plan.ts';
import type { DropReason } from '../../measure/counters.ts';
import type { SnapshotOf } from '../../part.ts';
import { linkKey, type PathModel } from './model.ts';

/** What a packet belongs to: the id of an open TCP connection, or one of the three values below. */
export type NatSession = number;
export const UDP_SESSION = 0;
/** A SYN that no mapping awaits. */
export const UNSOLICITED = -1;
/** The last segments of a closed connection. They pass, and open nothing. */
export const CLOSED_SESSION = -2;

/** Requests have no ports that could show a deliberate simultaneous open, so their times decide. */
const SIMULTANEOUS_US = SECOND;

interface Mappings {
  /** Whether the server began a connection to the client at about the same time. */
  isSimultaneous: boolean;
  /** Until when the NAT lets packets in, by the link from the host inside to the one outside. */
  readonly openUntilUs: Map<number, number>;
}

/** The first SYN of a connection. */
interface Attempt {
  readonly session: NatSession;
  readonly startUs: number;
}

export class Nat implements PathModel {
  private readonly plan: NatPlan;
  private readonly random: StreamFamily;
  /** As before the correction `natDecidesAtArrival`. */
  private readonly decidesAtSending: boolean;
  private isInside: boolean[] = [];
  private sessions = new Map<NatSession, Mappings>();
  /** The latest attempts of a host behind a NAT, by the link to its server. Replaced, not changed. */
  private attempts = new Map<number, readonly Attempt[]>();

  constructor(plan: NatPlan, random: StreamFamily, decidesAtSending = false) {
    this.decidesAtSending = decidesAtSending;
    this.plan = plan;
    this.random = random;
  }

  place(host: number, isIn: (who: Selector) => boolean): void {
    const { who, share } = this.plan;
    this.isInside[host] = isIn(who) && this.random.stream(host).chance(share);
  }

  send(from: number, to: number, _bytes: number, nowUs: number, session = UDP_SESSION): 0 | DropReason {
    this.open(from, to, nowUs, session);
    return this.decidesAtSending && !this.isOpen(to, from, nowUs, session) ? 'nat' : 0;
  }

  /**
   * Whether a packet that arrives now passes.
   * @param transferSinceUs for a large message: when it began. Its many packets, and their
   * acknowledgements, have kept both NATs open since then.
   */
  admits(from: number, to: number, transferSinceUs: number | null, nowUs: number, session: NatSession): boolean {
    if (transferSinceUs === null) return this.isOpen(to, from, nowUs, session);
    this.open(from, to, nowUs, session);
    if (!this.isOpen(to, from, transferSinceUs, session)) return false;
    this.open(to, from, nowUs, session);
    return true;
  }

  open(host: number, other: number, nowUs: number, session: NatSession): void {
    if (!this.isInside[host] || session < UDP_SESSION) return;
    const { timeoutUs, tcpTimeoutUs = timeoutUs } = this.plan;
    const key = linkKey(host, other);
    const { openUntilUs } = this.sessions.get(session) ?? this.begin(host, other, nowUs, session);
    const untilUs = nowUs + (session === UDP_SESSION ? timeoutUs : tcpTimeoutUs);
    // A packet that waits for the access link has opened it for a later time already.
    openUntilUs.set(key, Math.max(untilUs, openUntilUs.get(key) ?? 0));
  }

  /** Only a client begins a TCP session here: no SYN from a public host reaches a server inside. */
  private begin(client: number, server: number, nowUs: number, session: NatSession): Mappings {
    const mappings = { isSimultaneous: false, openUntilUs: new Map() };
    this.sessions.set(session, mappings);
    if (session === UDP_SESSION) return mappings;
    for (const attempt of this.listAttempts(server, client, nowUs)) {
      mappings.isSimultaneous = true;
      const opposite = this.sessions.get(attempt.session);
      if (opposite !== undefined) opposite.isSimultaneous = true;
    }
    const earlier = this.listAttempts(client, server, nowUs);
    this.attempts.set(linkKey(client, server), [...earlier, { session, startUs: nowUs }]);
    return mappings;
  }

  /** The attempts that count as simultaneous with one at this time. */
  private listAttempts(client: number, server: number, atUs: number): readonly Attempt[] {
    const attempts = this.attempts.get(linkKey(client, server)) ?? [];
    return attempts.filter(({ startUs }) => Math.abs(startUs - atUs) <= SIMULTANEOUS_US);
  }

  /** The connection is closed. */
  forget(session: NatSession): void {
    this.sessions.delete(session);
  }

  private isOpen(host: number, other: number, atUs: number, session: NatSession): boolean {
    if (!this.isInside[host] || session === CLOSED_SESSION) return true;
    const mappings = this.sessions.get(session);
    if (mappings === undefined) return false;
    const untilUs = mappings.openUntilUs.get(linkKey(host, other));
    return untilUs === undefined ? mappings.isSimultaneous : untilUs > atUs;
  }

  snapshot() {
    return {
      isInside: this.isInside.slice(),
      sessions: copySessions(this.sessions),
      attempts: [...this.attempts],
    };
  }

  restore({ isInside, sessions, attempts }: SnapshotOf<Nat>): void {
    this.isInside = isInside.slice();
    this.sessions = new Map(copySessions(sessions));
    this.attempts = new Map(attempts);
  }
}

function copySessions(sessions: Iterable<readonly [NatSession, Mappings]>): [NatSession, Mappings][] {
  return Array.from(sessions, ([session, { isSimultaneous, openUntilUs }]) => [
    session,
    { isSimultaneous, openUntilUs: new Map(openUntilUs) },
  ]);
}

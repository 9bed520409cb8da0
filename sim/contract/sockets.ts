/**
 * The messages of hosted code that uses UDP or TCP sockets. A state machine sends them with
 * `ctx.send`, and gets them as datagrams. The engine carries TCP segments on a connection
 * (`engine/network/sockets.ts`). A process listens on a TCP port by joining its group.
 */
import { formatPrintableBytes } from '../base/flow-style.ts';
import type { Kinded } from './protocol-types.ts';

/** The IP addresses and ports of a packet. */
export interface Route {
  readonly from: string;
  readonly fromPort: number;
  readonly to: string;
  readonly toPort: number;
}

/** One of the two sockets of a connection. It is also the tag of the connection's failure. */
export interface SocketId {
  /** Drawn by the client. */
  readonly connection: number;
  readonly isClient: boolean;
}

/** A datagram of `node:dgram`. */
export interface UdpPacket {
  readonly kind: 'udp';
  readonly $route: Route;
  /** In hexadecimal. */
  readonly data: string;
}

const TCP_TEXTS = {
  'tcp-syn': 'SYN',
  'tcp-syn-ack': 'connection opens (SYN-ACK)',
  'tcp-ack': 'connection opens (ACK)',
  /** Without data, it probes a full window. */
  'tcp-data': 'window probe',
  'tcp-window': 'window update',
  'tcp-keepalive': 'keep-alive probe',
  'tcp-fin': 'end of stream (FIN)',
  /** The socket does not read any more either. It stays on its host if a FIN was sent before. */
  'tcp-close': 'connection closes (FIN)',
  'tcp-reset': 'reset (RST)',
};

/** It names the socket of its sender. */
export interface TcpSegment extends SocketId {
  readonly kind: keyof typeof TCP_TEXTS;
  readonly $route: Route;
  /** In hexadecimal. */
  readonly data?: string;
  /** In bytes of the stream: where the data begins, or how much the sender of a window update has read. */
  readonly offset?: number;
}

export type SocketPacket = UdpPacket | TcpSegment;

export const ANY_IP = '0.0.0.0';
export const LISTENER_PREFIX = 'TCP ';

export const listenerGroup = (ip: string, port: number) => `${LISTENER_PREFIX}${ip}:${port}`;

export const isSocketPacket = (message: Kinded): message is SocketPacket =>
  (message.kind === 'udp' || Object.hasOwn(TCP_TEXTS, message.kind)) && '$route' in message;

export const isTcpSegment = (message: Kinded): message is TcpSegment =>
  isSocketPacket(message) && message.kind !== 'udp';

/** Whether a host may send or handle segments of this kind without the code of a process. */
export const isControlSegment = (kind: string) => Object.hasOwn(TCP_TEXTS, kind) && kind !== 'tcp-data';

/** The tag of the input `failure`, for a connection. */
export interface SocketTag {
  readonly $socket: SocketId;
  /** Of what this socket sends. */
  readonly route: Route;
}

export const isSocketTag = (tag: unknown): tag is SocketTag =>
  typeof tag === 'object' && tag !== null && '$socket' in tag;

export function reverseRoute({ from, fromPort, to, toPort }: Route): Route {
  return { from: to, fromPort: toPort, to: from, toPort: fromPort };
}

/** Whether the packets of one route are the responses to those of the other. */
export function isReverseOf(one: Route, other: Route): boolean {
  return (
    one.from === other.to && one.to === other.from && one.fromPort === other.toPort && one.toPort === other.fromPort
  );
}

export const formatPorts = ({ fromPort, toPort }: Route) => `${fromPort}>${toPort}`;

const countBytes = ({ data = '' }: SocketPacket) => data.length / 2;

/** The entry of the table of messages for all packets. A text has the payload if that is printable. */
export const SOCKET_PACKETS = {
  purpose: 'sockets',
  /** With the headers of IP, and of UDP or TCP. */
  bytes: (packet: SocketPacket) => (packet.kind === 'udp' ? 28 : 40) + countBytes(packet),
  text(packet: SocketPacket): string {
    const size = countBytes(packet) === 1 ? '1 byte' : `${countBytes(packet)} bytes`;
    const payload = `${size} ${formatPrintableBytes(packet.data ?? '') ?? ''}`.trimEnd();
    if (packet.kind === 'udp') return `UDP ${formatPorts(packet.$route)} ${payload}`;
    return `TCP ${formatPorts(packet.$route)} ${packet.data ? payload : TCP_TEXTS[packet.kind]}`;
  },
};

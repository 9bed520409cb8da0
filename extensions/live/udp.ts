/** UDP sockets, and an IP multicast group that never leaves this host. */
import { randomInt } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';

export const LOOPBACK = '127.0.0.1';

export interface SocketAddress {
  readonly host: string;
  readonly port: number;
}

const PROBE_MS = 1_000;
/** Room for a few of the largest datagrams. By default, macOS sends none above 9,216 bytes. */
const MIN_BUFFER_BYTES = 200_000;

export async function bindUdp({ host, port }: SocketAddress, reuseAddr = false): Promise<Socket> {
  const socket = createSocket({ type: 'udp4', reuseAddr });
  try {
    await once(socket.bind(port, host), 'listening');
    if (socket.getSendBufferSize() < MIN_BUFFER_BYTES) socket.setSendBufferSize(MIN_BUFFER_BYTES);
    if (socket.getRecvBufferSize() < MIN_BUFFER_BYTES) socket.setRecvBufferSize(MIN_BUFFER_BYTES);
  } catch (error) {
    socket.close();
    throw error;
  }
  // An error while receiving is a lost datagram, which protocols expect.
  return socket.on('error', () => {});
}

/**
 * A socket that gets this group's datagrams, and joins it on loopback. Linux and macOS deliver them
 * to a socket that is bound to the group. Windows refuses that address, and wants the interface's.
 */
export async function joinGroup(group: SocketAddress): Promise<Socket> {
  const socket = await bindUdp(process.platform === 'win32' ? { ...group, host: LOOPBACK } : group, true);
  try {
    socket.addMembership(group.host, LOOPBACK);
  } catch (error) {
    socket.close();
    throw error;
  }
  return socket;
}

/** Its multicasts use the loopback interface, with a TTL of 0. */
export function confineMulticast(socket: Socket): void {
  socket.setMulticastInterface(LOOPBACK);
  socket.setMulticastTTL(0);
  socket.setMulticastLoopback(true);
}

/**
 * Chooses a group of the local scope (RFC 2365), and tests it. The socket holds its port until it
 * is closed. Null if this host has no multicast on loopback.
 */
export async function openGroup(): Promise<{ readonly address: SocketAddress; readonly socket: Socket } | null> {
  const host = `239.255.${randomInt(1, 250)}.${randomInt(1, 250)}`;
  const opened: Socket[] = [];
  try {
    const socket = await joinGroup({ host, port: 0 });
    opened.push(socket, await bindUdp({ host: LOOPBACK, port: 0 }));
    const [, sender] = opened;
    const { port } = socket.address();
    confineMulticast(sender);
    sender.send('probe', port, host);
    await once(socket, 'message', { signal: AbortSignal.timeout(PROBE_MS) });
    sender.close();
    return { address: { host, port }, socket };
  } catch {
    for (const socket of opened) socket.close();
    return null;
  }
}

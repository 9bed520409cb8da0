/**
 * Sends what the sockets of a module write. TCP keeps no message boundaries: the writes of one step
 * are joined, and then split at seeded places, so that bugs in framing show.
 */

import { hashText } from '../../../sim/base/hash.ts';
import type { Context } from '../../../sim/contract/machine.ts';
import type { ProtocolTypes } from '../../../sim/contract/protocol-types.ts';
import type { SocketPacket, TcpSegment } from '../../../sim/contract/sockets.ts';
import { isBroadcast, isLoopback, isMulticast, toAddress } from './ip.ts';
import type { ModuleOutput } from './lines.ts';

/** The maximum segment size on Ethernet. */
const MAX_SEGMENT_BYTES = 1460;
/** Length prefixes are among the first bytes, so half of the cuts are there. */
const PREFIX_BYTES = 4;

/** Appends the data of each TCP socket to its first write. */
export function joinWrites(outputs: readonly ModuleOutput[]): readonly ModuleOutput[] {
  const joined: ModuleOutput[] = [];
  const writes = new Map<string, { data?: string }>();
  for (const output of outputs) {
    if (output.kind !== 'packet' || output.packet.kind !== 'tcp-data') {
      joined.push(output);
      continue;
    }
    const packet = { ...output.packet };
    const socket = `${packet.connection} ${packet.isClient}`;
    const first = writes.get(socket);
    if (first === undefined) {
      writes.set(socket, packet);
      joined.push({ kind: 'packet', packet });
    } else first.data = `${first.data}${packet.data}`;
  }
  return joined;
}

/** @param size how many processes there are. */
export function sendPacket<P extends ProtocolTypes>(packet: SocketPacket, size: number, ctx: Context<P>): void {
  const { to } = packet.$route;
  if (isMulticast(to)) ctx.multicast(to, packet);
  else if (isBroadcast(to)) for (let address = 0; address < size; address++) ctx.send(address, packet);
  else {
    const address = isLoopback(to) ? ctx.self : toAddress(to);
    for (const part of packet.kind === 'tcp-data' ? split(packet) : [packet]) ctx.send(address, part);
  }
}

function* split(write: TcpSegment): Iterable<TcpSegment> {
  let { data = '', offset = 0 } = write;
  do {
    const bytes = chooseSize(Math.min(data.length / 2, MAX_SEGMENT_BYTES), `${offset} ${write.connection}`);
    yield { ...write, data: data.slice(0, 2 * bytes), offset };
    data = data.slice(2 * bytes);
    offset += bytes;
  } while (data !== '');
}

/** Cuts one segment in four short. A hash decides, so other traffic does not move the cuts of a re-run. */
function chooseSize(maxBytes: number, position: string): number {
  const hash = hashText(position);
  const [choice, draw] = [hash >>> 29, (hash >>> 8) & 0xffff];
  if (maxBytes < 2 || choice > 1) return maxBytes;
  return 1 + (draw % Math.min(maxBytes - 1, choice === 0 ? PREFIX_BYTES : Infinity));
}

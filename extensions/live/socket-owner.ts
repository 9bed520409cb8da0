/**
 * All users of a host can connect to loopback. Linux lists each TCP socket with its owner (proc_net(5)),
 * so a server can tell its own user from the others, and `curl` needs no token.
 */
import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { endianness } from 'node:os';

/** An IPv4 connection, as its server sees it. */
type Connection = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>;

const ROOT = 0;
/** A client may use a socket of IPv6 for an address of IPv4, as Java does. */
const TABLES = ['/proc/net/tcp', '/proc/net/tcp6'];
const MAPPED_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255];

/** Whether the client belongs to this process's user, or to root. True on a system that does not tell. */
export async function isOwnUser(connection: Connection): Promise<boolean> {
  const table = await readTables();
  if (!/^ *\d+:/m.test(table)) return true;
  // The kernel may skip a row if sockets close while it writes the table.
  const owner = findOwner(table, connection) ?? findOwner(await readTables(), connection);
  return owner === process.geteuid?.() || owner === ROOT;
}

async function readTables(): Promise<string> {
  return (await Promise.all(TABLES.map((file) => readFile(file, 'latin1').catch(() => '')))).join('');
}

/** The user id of the client's socket; null if no process has that socket any more. */
export function findOwner(table: string, connection: Connection): number | null {
  const { localAddress = '', localPort = 0, remoteAddress = '', remotePort = 0 } = connection;
  for (const prefix of [[], MAPPED_PREFIX]) {
    const ends = `${formatEnd(prefix, remoteAddress, remotePort)} ${formatEnd(prefix, localAddress, localPort)}`;
    // A closed socket has the inode 0, and may be listed as root's.
    const row = new RegExp(`: ${ends}(?: \\S+){4} +(\\d+) +\\d+ [1-9]`).exec(table);
    if (row !== null) return Number(row[1]);
  }
  return null;
}

/** `0100007F:1BBC` for 127.0.0.1:7100. An address consists of 32-bit words in the host's byte order. */
function formatEnd(prefix: readonly number[], address: string, port: number): string {
  const bytes = Buffer.alloc(prefix.length + 4);
  bytes.set([...prefix, ...address.split('.').map(Number)]);
  if (endianness() === 'LE') bytes.swap32();
  return `${bytes.toString('hex')}:${port.toString(16).padStart(4, '0')}`.toUpperCase();
}

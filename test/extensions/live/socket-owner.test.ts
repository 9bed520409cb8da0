import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { endianness } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { findOwner, isOwnUser } from '../../../extensions/live/socket-owner.ts';

/** In the format of Linux. The server has the port 7100, and belongs to the user 1000. */
const TABLE = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1BBC 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 5100 1
   1: 0100007F:1BBC 0100007F:9C41 01 00000000:00000000 00:00000000 00000000  1000        0 5101 1
   2: 0200007F:9C41 0100007F:1BBC 01 00000000:00000000 00:00000000 00000000  1000        0 5102 1
   3: 0100007F:9C41 0100007F:1BBC 01 00000000:00000000 00:00000000 00000000  1001        0 5103 1
   4: 0100007F:9C42 0100007F:1BBC 05 00000000:00000000 03:00001770 00000000     0        0 0 3
   0: 0000000000000000FFFF00000100007F:9C43 0000000000000000FFFF00000100007F:1BBC 01 00000000:00000000 00:00000000 00000000 100200        0 5104 1
`;

test.runIf(endianness() === 'LE').each([
  ['an open socket', 40_001, 1001],
  ['a closed socket', 40_002, null],
  ['a socket of IPv6', 40_003, 100_200],
  ['a socket that is gone', 40_004, null],
])('the owner of %s, with the port %i, is %s', (_, remotePort, owner) => {
  const connection = { localAddress: '127.0.0.1', localPort: 7100, remoteAddress: '127.0.0.1', remotePort };
  expect(findOwner(TABLE, connection)).toBe(owner);
});

test.runIf(process.platform === 'linux')('a client of this process is the own user, until it has closed', async () => {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const client = connect(server.address().port, '127.0.0.1');
  const [socket] = await once(server, 'connection');
  onTestFinished(() => void socket.destroy());
  expect(await isOwnUser(socket)).toBe(true);
  await once(client.destroy(), 'close');
  expect(await isOwnUser(socket)).toBe(false);
});

/**
 * `net`, `dgram` and `dns` on the simulated network, written against Node's documentation.
 * `network.ts` is a node's interface, and `endpoint.ts` the flow control of a TCP socket.
 * Retransmission, resets and the effects of crashes are the engine's (`sim/engine/network/tcp-streams.ts`).
 */
import { borrowAll } from '../clone.ts';
import { real } from '../outside.ts';
import { refuse, withRefusals } from '../refusals.ts';
import { createSocket, UdpSocket } from './dgram.ts';
import { dns, dnsPromises } from './dns.ts';

/** Older packages call these classes without `new`. */
function allowCall<Class extends new (...args: never[]) => object>(target: Class): Class {
  const apply = (_: Class, self: unknown, args: unknown[]) =>
    self instanceof target
      ? refuse('util.inherits with a class of net', 'use extends')
      : Reflect.construct(target, args);
  return new Proxy(target, { apply });
}

function createNet(): object {
  // A socket is a stream, and streams take milliseconds to load.
  const { Socket, connect } = require('./socket.ts') as typeof import('./socket.ts');
  const { Server } = require('./server.ts') as typeof import('./server.ts');
  return withRefusals('net', {
    ...borrowAll(real('net'), /^isIP/),
    Socket: allowCall(Socket),
    Server: allowCall(Server),
    connect,
    createConnection: connect,
    createServer: (...args: ConstructorParameters<typeof Server>) => new Server(...args),
  });
}

const createDnsPromises = () => withRefusals('dns/promises', dnsPromises);

export const SOCKET_MODULES = {
  net: createNet,
  dgram: () => withRefusals('dgram', { createSocket, Socket: UdpSocket }),
  dns: () => withRefusals('dns', { ...dns, promises: createDnsPromises() }),
  'dns/promises': createDnsPromises,
};

// A module that runs the code that a test gives its node. The code reports with `see`.
import dgram from 'node:dgram';
import dns from 'node:dns/promises';
import net from 'node:net';
import os from 'node:os';
import programs from './programs.cjs';

// The top level runs before the module has its host.
const [{ address: ip }] = os.networkInterfaces().eth0;

export default function run(host) {
  const seen: unknown[] = [];
  const see = (value: unknown) => seen.push(value);
  /** Reports the events of a socket, each with its second of the run. */
  const watch = (socket) => {
    for (const name of ['connect', 'data', 'end', 'error'])
      socket.on(name, (value) =>
        see(`${Math.floor((Date.now() - Date.UTC(2025)) / 1000)}s ${value?.code ?? value ?? name}`),
      );
    return socket;
  };
  const scope = { host, net, dgram, dns, ip, programs, see, watch };
  host.view(() => seen);
  new Function(...Object.keys(scope), host.config.code[host.nodes.indexOf(host.name)] ?? '')(...Object.values(scope));
}

/** What `live` prints besides the report: who listens where, and what the processes dropped. */

import { table } from '../../../cli/text/layout.ts';
import { counted } from '../../../sim/base/format.ts';
import { formatDuration, type Plan } from '../../../sim/index.ts';
import type { LiveNetwork } from '../network.ts';
import { describesNetwork } from '../refusals.ts';
import type { SocketAddress } from '../udp.ts';
import type { LiveOptions } from './command.ts';

export function addressLines(
  { simulation: { world }, processes }: LiveNetwork,
  plan: Plan,
  group: SocketAddress | undefined,
  { keep }: LiveOptions,
): readonly string[] {
  const rows = Array.from(processes.children, ([address, { pid }]) => {
    const { name, role } = world.process(address);
    const { host, port } = processes.book[address] as SocketAddress;
    return [name, role, `http://${host}:${port}`, `pid ${pid}`];
  });
  return [
    ...table(rows, ['left', 'left', 'left', 'left'], 2, Infinity),
    `Multicast: ${group === undefined ? 'a copy to each process' : `${group.host}:${group.port}, on loopback only`}.`,
    ...(describesNetwork(plan)
      ? ["The scenario's `network` does not apply: messages have the delays of loopback."]
      : []),
    `Running ${keep ? 'until Ctrl-C' : `for ${formatDuration(plan.durationUs)} of the scenario's time`}. GET / lists the routes of a process.`,
  ];
}

export function dropLines({ processes }: LiveNetwork): readonly string[] {
  const { malformed, unsent } = processes.drops;
  return [
    ...(malformed === 0 ? [] : [`The processes dropped ${counted(malformed, 'malformed message')}.`]),
    ...(unsent === 0 ? [] : [`${counted(unsent, 'datagram')} could not be sent.`]),
  ];
}

/** A user's `kill -9` cannot be told from that of an operating system without memory. */
export function killWarnings({ killedFromOutside }: LiveNetwork): readonly string[] {
  return Array.from(killedFromOutside, (name) => `${name} was killed from outside, and not by the scenario.`);
}

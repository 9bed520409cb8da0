/** What supernodes and superpeers say about their indexes in a headline. */
import {
  counted,
  formatNumber,
  type NetworkSide,
  type ProtocolTypes,
  type Violation,
  type World,
} from '../../sim/protocol.ts';
import type { Item } from './holder-index.ts';
import type { Registry } from './registrations.ts';
import { entriesOf } from './trie.ts';
import { nameOf } from './world.ts';

/** For a violation about a server and a holder. */
export function describeInaccuracy<P extends ProtocolTypes>({ processes }: Violation, world: World<P>): string {
  const [server, holder] = processes.map((address) => nameOf(address, world));
  return processes[1] < world.size && world.alive(processes[1])
    ? `the index of ${server} is wrong about the files of ${holder}`
    : `${server} still lists the files of ${holder}, which is gone`;
}

export const describeFalseNegative = () => 'a search has missed a file that was available all the time';

/** Names one of the processes that no server has registered, and counts the others. */
export function describeUnregistered<P extends ProtocolTypes>({ processes }: Violation, world: World<P>): string {
  const { name } = world.process(processes[0]);
  const others = processes.length === 1 ? '' : ` and ${formatNumber(processes.length - 1)} more`;
  return `no index has the files of ${name}${others}`;
}

/** How many of the indexed files each side of a partition can find. Null if each finds all. */
export function describeSplitIndex<P extends ProtocolTypes>(
  role: string,
  sides: readonly NetworkSide[],
  world: World<P>,
): string | null {
  const servers = sides.map(({ members }) =>
    members.map((each) => world.process(each)).filter((each) => each.role === role),
  );
  const without = sides.find((_, index) => servers[index].length === 0);
  if (without !== undefined) return `${without.name} has no ${role}`;
  const listKeys = ({ state }: (typeof servers)[number][number]) =>
    entriesOf((state as Registry<Item>).index.byKey).map(([key]) => key);
  const keys = servers.map((own) => new Set(own.flatMap(listKeys)));
  const { size: all } = keys.reduce((a, b) => a.union(b));
  if (keys.every(({ size }) => size === all)) return null;
  const share = (size: number) => `${formatNumber(size)} of ${counted(all, 'file')}`;
  if (sides.length > 2)
    return `the index is split: no side lists more than ${share(Math.max(...keys.map(({ size }) => size)))}`;
  return `the index is split: ${sides[0].name} lists ${share(keys[0].size)}, and ${sides[1].name} lists ${formatNumber(keys[1].size)}`;
}

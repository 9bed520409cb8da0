/**
 * The peers at the addresses that the configuration file lists: first those that the scenario
 * names, or n0, n1, …
 */
import { z } from 'zod';
import {
  type Address,
  type Membership,
  memoize,
  type ProcessSpec,
  type Random,
  SetupError,
  settings,
} from '../../../sim/protocol.ts';
import { createDealer, type PickFiles } from '../../common/catalogue.ts';
import { parseHost, zEndpoint } from '../../common/endpoints.ts';
import { checkGroup, freeNames } from '../../common/membership.ts';
import { zFiles } from '../../common/participants.ts';
import { allAddresses, liveProcesses, processesWithRole } from '../../common/world.ts';
import { sortedNames } from '../metadata.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';
import type { GossipConfig } from './config.ts';
import { chooseNeighbours, relink } from './topology.ts';

/** What a scenario can say about a peer, at the start and when it joins. */
const peerSettings = settings({
  files: zFiles
    .optional()
    .describe('The files in its folder: names, or a number of files to draw. Default: as `config.files` says.'),
  value: z.number().optional().describe('Its input value for push-sum. Default: the number of peers before it.'),
  address: zEndpoint
    .optional()
    .describe('Its address and port, such as 10.0.0.1:5000. Peers with the same address share a host.'),
});

type PeerSettings = z.output<typeof peerSettings>;

const joinArguments = peerSettings.extend({
  name: z.string().min(1).optional().describe('Its name. Default: n and the number of peers before it.'),
});

export const membership: Membership<GossipTypes> = {
  participants: { peer: peerSettings },
  populate(config, { participants, random }) {
    const deal = config.dealsFiles ? createDealer(listCatalogue(config), random) : undefined;
    if (participants.length === 0)
      return allAddresses({ size: config.started }).map((address) =>
        makeSpec(address, `n${address}`, config, random, {}, deal),
      );
    return participants.map(({ name, host, settings: own }, address) => {
      const spec = makeSpec(address, name, config, random, peerSettings.parse(own), deal);
      return { ...spec, host: host ?? spec.host };
    });
  },
  returns: true,
  joinArguments,
  join(world, args, random) {
    const { name, ...own } = joinArguments.parse(args);
    const { size, config } = world;
    // Not with `world.named`: before a run, an error about a name that it misses is taken for a
    // later join.
    if (name !== undefined && processesWithRole(world, 'peer').some((peer) => peer.name === name)) {
      throw new SetupError(`join: there is a "${name}" already; use \`restart\` to bring it back`);
    }
    // Addresses are never used twice, so a fixed configuration file must list one more.
    if (size < countRoom(config)) return makeSpec(size, name ?? freeName(size, world), config, random, own);
    if (name === undefined) return null;
    throw new SetupError(
      `join: the configuration file has only ${config.peers} peers, without ${name}; expected config.listed: ${size + 1}`,
    );
  },
  reboot({ size, config }, { address, boot }) {
    const before = boot.listed ?? config.peers;
    if (size <= before) return boot;
    return { ...boot, listed: size, neighbours: relink(boot.neighbours, address, before, size, config.topology) };
  },
  whyFull: ({ size, config }) =>
    size < countRoom(config)
      ? null
      : `all ${config.peers} peers that the configuration file lists have started (raise config.listed)`,
  scale(world, group, size, random) {
    checkGroup(group, 'peers');
    const live = liveProcesses(world).map(({ address }) => address);
    const room = Math.min(size - live.length, countRoom(world.config) - world.size);
    const addresses = Array.from({ length: Math.max(0, room) }, (_, i) => world.size + i);
    const join = addresses.map((address) => makeSpec(address, freeName(address, world), world.config, random));
    return { join, leave: live.slice(size) };
  },
};

/** How many peers can ever start. */
const countRoom = ({ hasFixedList, peers }: GossipConfig) => (hasFixedList ? peers : Infinity);

/** `n3`, or `n3-2` if a participant is called n3. */
function freeName(address: Address, world: GossipWorld): string {
  return freeNames(world, (number) => (number === 1 ? `n${address}` : `n${address}-${number}`), 1)[0];
}

function drawFiles(count: number, { catalogue }: GossipConfig, random: Random): readonly string[] {
  const drawn = new Set<number>();
  while (drawn.size < count)
    drawn.add(random.isExhaustive ? drawOther(drawn, catalogue, random) : random.int(catalogue));
  return [...drawn].map(fileName);
}

/** A number below `end` that is not taken, with a single draw. */
function drawOther(taken: ReadonlySet<number>, end: number, random: Random): number {
  const ascending = [...taken].sort((a, b) => a - b);
  return ascending.reduce((number, one) => (one <= number ? number + 1 : number), random.int(end - taken.size));
}

function makeSpec(
  address: Address,
  name: string,
  config: GossipConfig,
  random: Random,
  { files = config.filesAtStart, value = address, address: endpoint }: PeerSettings = {},
  pick: PickFiles<string> = (count) => drawFiles(count, config, random),
): ProcessSpec<GossipTypes> {
  const publishes = address < (config.maxPublishers ?? Infinity);
  const pickNames = (count: number) => (publishes ? sortedNames(pick(count)) : []);
  const names = typeof files === 'number' ? pickNames(files) : files;
  const listed = Math.max(config.peers, address + 1);
  const neighbours = chooseNeighbours(address, listed, config.topology, random);
  const boot = { publishes, files: names, neighbours, value, ...(listed > config.peers && { listed }) };
  return { role: 'peer', name, host: parseHost(endpoint), boot };
}

/** The i-th name of the catalogue. */
export function fileName(i: number): string {
  return `file-${i}`;
}

export const listCatalogue = memoize(({ catalogue }: GossipConfig) =>
  Array.from({ length: catalogue }, (_, i) => fileName(i)),
);

/**
 * Which processes exist at the start, and where. A scenario names them under `participants:`, as
 * each host of the original had a configuration file. A role without names is generated.
 */
import { z } from 'zod';
import { type Address, type ConfigureSetup, type Participant, SetupError, settings } from '../../../sim/protocol.ts';
import { checkCatalogueSize, deriveCatalogueSize } from '../../common/catalogue.ts';
import {
  checkHosts,
  filterByRole,
  findReferencedIndex,
  resolveHost,
  zAddress,
  zFiles,
} from '../../common/participants.ts';
import { checkStartSize } from '../../common/start-size.ts';
import { GUEST, type NodePlacement, type Placement } from '../locations.ts';
import { fileNames } from '../resources.ts';

/** The keys of a participant, by role. */
export const PARTICIPANTS = {
  node: settings({
    address: zAddress.describe('Its host and port, such as host-2:8000. Default: the next free port of its host.'),
    supernode: z.string().optional().describe('Its supernode, by name. Default: the nodes are spread evenly.'),
    files: zFiles
      .optional()
      .describe('Names of its files, or how many it draws from the catalogue. Default: it has none.'),
  }),
  supernode: settings({
    address: zAddress.describe('Its host and port, such as host-1:5000. Default: the next free port of its host.'),
  }),
};

type Role = keyof typeof PARTICIPANTS;

/** The settings that generate processes. */
interface GeneratorSettings {
  readonly catalogue?: number | undefined;
  readonly copiesPerFile?: number | undefined;
  readonly supernodes?: number | undefined;
  readonly supernodesPerHost: number;
  readonly nodesPerHost: number;
  readonly filesPerNode: number;
}

/** A process that has a host, but perhaps no port yet. */
interface Site {
  readonly role: Role;
  readonly name: string;
  readonly host: string;
  /** `host:port`, or null for the next free port. */
  readonly address: string | null;
  /** Null if it is generated. */
  readonly participant: Participant | null;
}

const FIRST_PORT = { supernode: 5000, node: 8000 };
const NODES = 3;
export const MIN_SUPERNODES = 2;
const NODES_PER_SUPERNODE = 25;
const CATALOGUE = 100;

/** @throws SetupError for participants that contradict each other or the settings. */
export function deploy(
  chosen: GeneratorSettings,
  setup: ConfigureSetup,
): { readonly supernodes: readonly Placement[]; readonly nodes: readonly NodePlacement[] } {
  const { nodes: size, participants } = setup;
  const catalogue = catalogueSize(chosen, setup);
  if (filterByRole(participants, 'node').length === 0)
    checkCatalogueSize('filesPerNode', chosen.filesPerNode, catalogue);
  const named = { supernode: namedSites(participants, 'supernode'), node: namedSites(participants, 'node') };
  const count = named.node.length || (size ?? NODES);
  checkStartSize('filesPerNode', 'files', count, chosen.filesPerNode);
  if (named.supernode.length > 0 && (chosen.supernodes ?? named.supernode.length) !== named.supernode.length) {
    throw new SetupError(
      `supernodes: ${chosen.supernodes}, expected ${named.supernode.length}, as many as participants with \`role: supernode\``,
    );
  }
  const supernodes = named.supernode.length
    ? named.supernode
    : generate(
        'supernode',
        chosen.supernodes ?? Math.max(MIN_SUPERNODES, Math.ceil(count / NODES_PER_SUPERNODE)),
        1,
        chosen.supernodesPerHost,
      );
  const nextHost = 1 + new Set(supernodes.map(({ host }) => host)).size;
  const nodes = named.node.length ? named.node : generate('node', count, nextHost, chosen.nodesPerHost);
  checkNames([...supernodes, ...nodes]);
  const placements = assignEndpoints([...supernodes, ...nodes]);
  const names = supernodes.map(({ name }) => name);
  // Nodes with the same home share one list.
  const orders = names.map((_, home) => supernodesStartingAt(home, names.length));
  const homeOf = (participant: Participant | null, turn: number) =>
    participant?.settings.supernode === undefined
      ? turn % names.length
      : findReferencedIndex(participant, 'supernode', names);
  return {
    supernodes: placements.slice(0, names.length),
    nodes: nodes.map(({ participant }, i) => ({
      ...placements[names.length + i],
      supernodes: orders[homeOf(participant, i)],
      files: participant === null ? chosen.filesPerNode : readFiles(participant, catalogue),
    })),
  };
}

/** How many files are generated, if any. */
export function catalogueSize(chosen: GeneratorSettings, { nodes, participants }: ConfigureSetup): number {
  const { catalogue, copiesPerFile, filesPerNode } = chosen;
  const named = filterByRole(participants, 'node');
  const [holders, usual] = named.length > 0 ? [named, 0] : [nodes ?? NODES, filesPerNode];
  return catalogue ?? deriveCatalogueSize(copiesPerFile, holders, usual) ?? CATALOGUE;
}

function namedSites(participants: readonly Participant[], role: Role): readonly Site[] {
  return filterByRole(participants, role).map((participant) => {
    const { name } = participant;
    const { address = null } = PARTICIPANTS[role].parse(participant.settings);
    return { role, name, host: resolveHost(participant) ?? name, address, participant };
  });
}

function generate(role: Role, count: number, firstHost: number, perHost: number): readonly Site[] {
  return Array.from({ length: count }, (_, i) => {
    const host = `host-${firstHost + Math.floor(i / perHost)}`;
    return { role, name: `${role}-${i + 1}`, host, address: null, participant: null };
  });
}

/** A participant may have the name of a generated process: often its role is missing. */
function checkNames(sites: readonly Site[]): void {
  const generated = new Map(sites.filter(({ participant }) => participant === null).map((site) => [site.name, site]));
  for (const { name, participant } of sites) {
    const other = participant === null ? undefined : generated.get(name);
    if (other === undefined) continue;
    const message = `there is a generated ${other.role} "${name}"; expected another name, or \`role: ${other.role}\``;
    throw new SetupError(message, participant);
  }
}

/** Gives each process its address: that of the scenario, or the next free port of its host. */
function assignEndpoints(sites: readonly Site[]): readonly Placement[] {
  checkHosts(sites.flatMap(({ participant }) => participant ?? []));
  const taken = new Set(sites.map(({ address }) => address));
  return sites.map(({ role, name, host, address, participant }) => {
    let port = FIRST_PORT[role];
    while (address === null && taken.has(`${host}:${port}`)) port += 1;
    const endpoint = address ?? `${host}:${port}`;
    if (GUEST.test(endpoint)) throw new SetupError(`${host} is for nodes that join later`, participant);
    taken.add(endpoint);
    return { name, host, endpoint };
  });
}

/** All supernodes, the node's own one first. If it dies, its nodes spread over the others. */
export function supernodesStartingAt(home: Address, supernodes: number): Address[] {
  return Array.from({ length: supernodes }, (_, i) => (home + i) % supernodes);
}

function readFiles(participant: Participant, maxFiles: number): NodePlacement['files'] {
  const { files = [] } = PARTICIPANTS.node.parse(participant.settings);
  const refused = (message: string) => new SetupError(message, participant, 'files');
  if (typeof files === 'number') {
    if (files > maxFiles) throw refused(`expected at most ${maxFiles} files, the size of the catalogue`);
    return files;
  }
  return fileNames(files, refused);
}

/**
 * The peers that a scenario names: what it can say about each, and mistakes that no schema can
 * find.
 */
import { z } from 'zod';
import { type Participant, SetupError, settings } from '../../../sim/protocol.ts';
import { zEndpoint } from '../../common/endpoints.ts';
import { formatNames } from '../../common/incidents.ts';
import { zFiles } from '../../common/participants.ts';

const zPeerName = z.union([z.string(), z.int()]).transform(String);

const zPeer = settings({
  address: zEndpoint
    .optional()
    .describe(
      'Its address and port. Its identifier is the SHA-1 of this text. Peers with the same address share a host.',
    ),
  id: z.int().min(0).optional().describe('Its identifier, in place of a SHA-1.'),
  files: zFiles
    .optional()
    .describe('Its own directory, which it shares: the names of the files, or their number. Default: config.files.'),
  successors: z
    .array(zPeerName)
    .min(1)
    .optional()
    .describe(
      'Names of the peers in its successor list at the start. The peers with such a list are then the members, and the others wait until they join.',
    ),
  predecessor: zPeerName.optional().describe('Name of its predecessor at the start, next to `successors`.'),
  via: z
    .string()
    .optional()
    .describe(
      'Its bootstrap peer: it joins through this one, also after a crash. The name of a peer above it, or its own name to create the ring. Default: as `config.start` says.',
    ),
});

export const PARTICIPANTS = { peer: zPeer };

function settingsOf({ settings: given }: Participant): z.output<typeof zPeer> {
  return given as z.output<typeof zPeer>;
}

/** What the scenario says of one peer. Null: nothing. */
export interface NamedPeer {
  /** The text whose SHA-1 is its identifier. */
  readonly address: string | null;
  readonly id: number | null;
  readonly files: number | readonly string[] | null;
  /** The name of its bootstrap peer, if that is another one. */
  readonly via: string | null;
  /** What it knows at the start; null if that is left to the ring. */
  readonly pointers: { readonly successors: readonly string[]; readonly predecessor: string | null } | null;
}

/** In order of their addresses. With virtual nodes `ana` has the peers `ana.0`, `ana.1`, … */
export function namedPeers(
  all: readonly Participant[],
  virtualNodes: number,
): readonly (readonly [string, NamedPeer])[] {
  const numbers = Array.from({ length: virtualNodes }, (_, index) => (virtualNodes === 1 ? '' : `.${index}`));
  return all.flatMap((participant) => {
    const { name } = participant;
    const { address, id = null, files = null, via = name, successors, predecessor = null } = settingsOf(participant);
    return numbers.map((number, index): readonly [string, NamedPeer] => [
      `${name}${number}`,
      {
        address: address === undefined ? null : `${address}${number}`,
        id,
        // The host has one directory.
        files: index === 0 ? files : 0,
        via: via === name ? null : `${via}${numbers[0]}`,
        pointers: successors === undefined ? null : { successors, predecessor },
      },
    ]);
  });
}

/** Checks the pointers that a scenario gives. @throws SetupError for the first contradiction. */
export function checkPointers(all: readonly Participant[], listLength: number, virtualNodes: number): void {
  const names = all.map(({ name }) => name);
  for (const participant of all) {
    const { successors, predecessor } = settingsOf(participant);
    const wrong = (what: string, key = 'successors') => new SetupError(what, participant, key);
    if (predecessor !== undefined && successors === undefined) {
      throw wrong('a predecessor needs `successors` next to it', 'predecessor');
    }
    if (successors === undefined) continue;
    if (virtualNodes > 1) throw wrong(`one list is not enough for ${virtualNodes} virtual nodes`);
    if (successors.length > listLength) {
      throw wrong(`${successors.length} successors, but a list has at most ${listLength} (config.successors)`);
    }
    for (const [key, name] of [...successors.map((one) => ['successors', one]), ['predecessor', predecessor]]) {
      if (name !== undefined && !names.includes(name)) {
        throw wrong(`there is no "${name}"; expected one of: ${formatNames(names)}`, key);
      }
    }
  }
}

/** @throws SetupError for the first contradiction. */
export function checkParticipants(all: readonly Participant[], ringSize: number, virtualNodes: number): void {
  const owners = { id: new Map<unknown, string>(), address: new Map<unknown, string>() };
  const above = new Set<string>();
  for (const participant of all) {
    const { name } = participant;
    const { id, via } = settingsOf(participant);
    above.add(name);
    if (id !== undefined && id >= ringSize) {
      throw new SetupError(`${id} does not fit, idBits allows 0 to ${ringSize - 1}`, participant, 'id');
    }
    if (id !== undefined && virtualNodes > 1) {
      throw new SetupError(`one identifier is not enough for ${virtualNodes} virtual nodes`, participant, 'id');
    }
    if (via !== undefined && !above.has(via)) {
      throw new SetupError(
        `there is no "${via}" above; expected one of: ${formatNames([...above])}`,
        participant,
        'via',
      );
    }
    for (const key of ['id', 'address'] as const) {
      const value = settingsOf(participant)[key];
      const other = owners[key].get(value);
      if (value !== undefined && other !== undefined) {
        throw new SetupError(`${other} has the same ${key}: ${value}`, participant, key);
      }
      owners[key].set(value, name);
    }
  }
}

// Peers and files for Chord's tests. Addresses are the same as identifiers.

import type { Peer, PeerState, SharedFile } from '../../../protocols/chord/state.ts';
import type { ChordTypes } from '../../../protocols/chord/types.ts';
import { NO_PROCESS, type ProcessSpec } from '../../../sim/protocol.ts';
import { formatValue } from '../../support/protocols/values.ts';

const PEERS: readonly Peer[] = Array.from({ length: 64 }, (_, id) => ({ id, address: id }));

/** The peer with this identifier. A negative number is padding. */
export const p = (id: number): Peer => (id < 0 ? { id: -id, address: NO_PROCESS } : PEERS[id]);
export const file = (key: number, bytes = 1000): SharedFile => ({ key, name: `f${key}`, bytes });
export const files = (...keys: readonly number[]) => keys.map((key) => file(key));
const maybe = (id: number | null) => (id === null ? null : p(id));

/** Parts of a state, with identifiers for peers and keys for files. */
export interface Tables extends Partial<Pick<PeerState, 'phase' | 'directory' | 'busy' | 'deferred'>> {
  readonly before?: number | null;
  readonly list?: readonly number[];
  readonly fingers?: readonly (number | null)[];
  readonly via?: readonly number[];
  readonly store?: readonly number[];
}

export function withTables(state: PeerState, { before, list, fingers, via, store, ...rest }: Tables): PeerState {
  return {
    ...state,
    ...rest,
    predecessor: before === undefined ? state.predecessor : maybe(before),
    successors: list?.map(p) ?? state.successors,
    fingers: fingers?.map(maybe) ?? state.fingers,
    bootstraps: via?.map(p) ?? state.bootstraps,
    store: store === undefined ? state.store : files(...store),
  };
}

/** Writes peers as `n32`, padding as `pad33`, and the files above as `file20` or `file20v2`. */
export function abbreviate(text: string): string {
  return text
    .replaceAll(/\{id: (\d+), address: \1\}/g, 'n$1')
    .replaceAll(/\{id: (\d+), address: -1\}/g, 'pad$1')
    .replaceAll(/\{key: (\d+), name: f\1, bytes: 1000\}/g, 'file$1')
    .replaceAll(/\{key: (\d+), name: f\1, bytes: 1000, (?:upload: \d+, )?version: (\d+)\}/g, 'file$1v$2');
}

/** A process and its boot on one line, with identifiers for peers and names for files. */
export function formatProcess(spec: ProcessSpec<ChordTypes> | null): string {
  if (spec === null) return 'no process';
  const { name, host, again, boot } = spec;
  const fields = formatValue(boot)
    .replaceAll(/\{id: (\d+), address: \d+(?:, host: \w+)?\}/g, '$1')
    .replaceAll(/\{key: \d+, name: ([^,]+), bytes: \d+\}/g, '$1');
  return `${name}${host === null ? '' : ` on ${host}`}${again === undefined ? '' : ', again'}: ${fields}`;
}

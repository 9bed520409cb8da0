/** The list of all processes. Frames share it, and its entries, until a status changes. */
import { memoize } from '../../sim/base/collections.ts';
import type { Address, ProcessStatus, ProcessView, Simulation } from '../../sim/index.ts';

/** What every picture shows of a process. */
export interface Peer {
  readonly address: Address;
  readonly name: string;
  readonly role: string;
  readonly status: ProcessStatus;
}

/** With the columns beside the list, a frame reads no object of an unchanged process. */
const lastListOf = memoize((_: Simulation) => ({
  peers: [] as Peer[],
  processes: [] as ProcessView[],
  statuses: [] as ProcessStatus[],
}));

/** @returns the processes by address, and how many of them are live and down. */
export function listPeers(simulation: Simulation): { peers: readonly Peer[]; live: number; down: number } {
  const last = lastListOf(simulation);
  const { world } = simulation;
  const { size } = world;
  let peers = last.peers.length === size ? last.peers : last.peers.slice(0, size);
  let [live, down] = [0, 0];
  for (let address = 0; address < size; address++) {
    const process = world.process(address);
    const status = simulation.statusOf(address);
    if (status === 'down') down++;
    else if (status !== 'gone') live++;
    // On another branch, the address may belong to another process.
    if (address < peers.length && last.processes[address] === process && last.statuses[address] === status) continue;
    last.processes[address] = process;
    last.statuses[address] = status;
    if (peers === last.peers) peers = peers.slice();
    peers[address] = describePeer(process);
  }
  last.peers = peers;
  return { peers, live, down };
}

export function describePeer({ address, name, role, status }: ProcessView): Peer {
  return { address, name, role, status };
}

/** The list of all processes. Frames share it, and its entries, until a status changes. */
import { memoize } from '../../sim/base/collections.ts';
import type { ProcessRecord } from '../../sim/engine/processes/process-record.ts';
import type { Address, ProcessStatus, ProcessView, Simulation } from '../../sim/index.ts';
import type { EventMarker } from '../timeline/event-markers.ts';
import { isChurn } from '../wording/fault-text.ts';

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

/** What `restart: all` would start once all hosts are up, without the processes that are away because of churn. */
export function listRestartable(
  peers: readonly Peer[],
  { world, plan, events }: Simulation,
  markers: readonly EventMarker[],
): readonly Peer[] {
  const returns = plan.system.membership.returns === true;
  const removedAtUs = new Map<string | undefined, number>();
  for (const marker of markers.filter(({ event }) => event <= events))
    if (marker.kind === 'fault' && isChurn(marker) && ['crash', 'leave'].includes(marker.detail?.kind ?? ''))
      removedAtUs.set(marker.detail?.target, marker.timeUs);
  return peers.filter(({ address, name, status }) => {
    if (address >= world.size || !(status === 'down' || (status === 'gone' && returns))) return false;
    const { incarnation, startedAtUs, isRetired } = world.process(address) as ProcessRecord;
    return incarnation > 0 && !isRetired && (removedAtUs.get(name) ?? -1) < startedAtUs;
  });
}

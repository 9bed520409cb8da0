/**
 * The requests and connections between processes that a fault has held up. They can time out after the
 * fault has ended, and a process then gives up a live one. That damage belongs to the fault, so a
 * recovery waits for them.
 */
import type { Address, ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import { Channel } from '../../engine/network/channel.ts';
import { PendingRequest } from '../../engine/network/request.ts';
import { RunReader, type SnapshotOf } from '../part.ts';
import { hasHarmfulDisk } from './lasting-faults.ts';

export const RUNNING_TIMEOUT = 'a request that the fault has delayed may still time out';

/** What delays messages between two disturbances. */
export interface Obstacles {
  /** The processes that are paused, or wait for their disk. */
  readonly stalled: ReadonlySet<Address>;
  /** For each partition: the index of each process's side. */
  readonly cuts: readonly ReadonlyMap<Address, number>[];
  /** Whether links are degraded, or a fault waits for a message. */
  readonly delaysAny: boolean;
}

export class RunningTimeouts<P extends ProtocolTypes> extends RunReader<P> {
  /** Null if no fault lasts. */
  private obstacles: Obstacles | null = null;
  private requests: RequestId[] = [];

  /** @param isLasting whether a pause, or a fault of the network or a disk, is in effect from now on. */
  onDisturbance(subjects: readonly Address[], isLasting: boolean): void {
    const { processes, connections, aimedFaults } = this.run;
    const hasRestart = subjects.some((address) => processes[address].live && processes[address].incarnation > 1);
    if (this.obstacles !== null || hasRestart) {
      const delayed = connections.table
        .all()
        .filter((each) =>
          each instanceof PendingRequest ? this.isDelayed(each) : each instanceof Channel && this.isOpen(each.id),
        );
      this.requests = [...new Set([...this.requests.filter((id) => this.isOpen(id)), ...delayed.map(({ id }) => id)])];
    }
    this.obstacles = isLasting || aimedFaults.hasMessageFaults ? this.findObstacles() : null;
  }

  /** Cheap enough for each event. */
  isAnyRunning(): boolean {
    const { requests } = this;
    while (requests.length > 0 && !this.isOpen(requests[requests.length - 1])) requests.pop();
    return requests.length > 0;
  }

  /** To give up a process that is down does no damage. */
  private isOpen(id: RequestId): boolean {
    const { connections, world } = this.run;
    const connection = connections.table.get(id);
    if (connection === null || !world.alive(connection.to)) return false;
    if (connection instanceof PendingRequest) return !connection.isOrphan;
    return !(connection instanceof Channel) || (connection.mayEnd && world.alive(connection.from));
  }

  private isDelayed({ id, from, to, timeout, server, status }: PendingRequest): boolean {
    if (timeout === null || !this.isOpen(id)) return false;
    if (timeout.bornUs < this.run.processes[to].startedAtUs) return true;
    if (this.obstacles === null) return false;
    const { stalled, cuts, delaysAny } = this.obstacles;
    if (stalled.has(from) || stalled.has(to)) return true;
    // A long poll has reached its server, and waits for no packet.
    if (server === 'open' && status === 'arrived') return false;
    return delaysAny || cuts.some((sides) => sides.has(from) && sides.has(to) && sides.get(from) !== sides.get(to));
  }

  private findObstacles(): Obstacles {
    const { processes, network, aimedFaults } = this.run;
    const stalled = processes.filter((process) => process.status === 'paused' || hasHarmfulDisk(process));
    const cuts = network
      .listCuts(processes.length)
      .map(({ sides }) => new Map(sides.flatMap((side, index) => side.map((address) => [address, index] as const))));
    return {
      stalled: new Set(stalled.map(({ address }) => address)),
      cuts,
      delaysAny: network.hasDegradations || aimedFaults.hasMessageFaults,
    };
  }

  snapshot() {
    return { obstacles: this.obstacles, requests: [...this.requests] };
  }

  restore({ obstacles, requests }: SnapshotOf<RunningTimeouts<P>>): void {
    this.obstacles = obstacles;
    this.requests = [...requests];
  }
}

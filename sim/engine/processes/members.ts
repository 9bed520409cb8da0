import type { Machine } from '../../contract/machine.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { ProcessSpec } from '../../contract/system.ts';
import { unusedName } from '../../scenario/names/unused-name.ts';
import type { Plan } from '../../scenario/plan.ts';
import { ContractViolationError } from '../contract-violation.ts';
import type { SnapshotOf } from '../part.ts';
import type { Population } from './matching.ts';
import { Host, ProcessRecord, ProcessTable } from './process-record.ts';

/** All processes, past and present, and their hosts. */
export class Members<P extends ProtocolTypes = ProtocolTypes> implements Population {
  readonly processes: ProcessRecord<P>[] = [];
  readonly table = new ProcessTable<P>();
  readonly hosts = new Map<string, Host>();
  /** The live processes, in an order that only the run determines. */
  readonly live: Address[] = [];
  /** Processes that exited on their own, without being asked to leave. */
  readonly selfExited: Address[] = [];
  private sharedHosts = false;
  private readonly names = new Map<string, Address>();
  /** Whether any clock was ever wrong. */
  private skewed = false;
  /** The total up time of processes that have ended. */
  private endedUpUs = 0;
  /** See `originOf`. A record's entry never changes, so checkpoints need no copy. */
  private readonly origins = new WeakMap<ProcessRecord<P>, ProcessRecord<P>>();

  plan!: Plan;
  placement: Population['placement'] = null;
  /** The roles that faults do not touch; see `Role.isExternal`. */
  externalRoles: readonly string[] = [];

  isExternal(address: Address): boolean {
    return this.externalRoles.length > 0 && this.externalRoles.includes(this.processes[address].role);
  }

  isLive(address: Address): boolean {
    return this.processes[address].live;
  }

  originOf(address: Address): ProcessRecord<P> {
    return this.origins.get(this.processes[address]) ?? this.processes[address];
  }

  /** The newcomer takes the other's place in groups, regions and draws. */
  recordReplacement(newcomer: ProcessRecord<P>, replaced: ProcessRecord<P>): void {
    this.origins.set(newcomer, this.originOf(replaced.address));
  }

  /** Creates a process without starting it. */
  create(spec: ProcessSpec<P>, machine: Machine<P>): ProcessRecord<P> {
    const address = this.processes.length;
    const name = spec.name ?? unusedName(spec.role, address, this);
    if (this.names.has(name)) throw new ContractViolationError('valid members', `two processes are named ${name}`);
    const hostName = spec.host ?? name;
    let host = this.hosts.get(hostName);
    if (host === undefined) {
      host = new Host(hostName, address);
      this.hosts.set(hostName, host);
    } else {
      host.processes = [...host.processes, address];
      this.sharedHosts = true;
    }
    const process = new ProcessRecord<P>(this.table, address, spec.role, name, host, machine, spec.boot);
    this.names.set(name, address);
    this.processes.push(process);
    return process;
  }

  /** Removes the newest process: it could not start, so it has no state. */
  forget({ name, host, address }: ProcessRecord<P>): void {
    this.processes.pop();
    this.names.delete(name);
    const shared = this.hosts.get(host);
    if (shared === undefined) return;
    shared.processes = shared.processes.filter((each) => each !== address);
    if (shared.processes.length === 0) this.hosts.delete(host);
  }

  named(name: string): ProcessRecord<P> | undefined {
    const address = this.names.get(name);
    return address === undefined ? undefined : this.processes[address];
  }

  shareHost(one: Address, other: Address): boolean {
    return one === other || (this.sharedHosts && this.processes[one].hostRecord === this.processes[other].hostRecord);
  }

  started(process: ProcessRecord<P>, nowUs: number): void {
    process.status = 'up';
    process.incarnation++;
    process.startedAtUs = nowUs;
    process.liveIndex = this.live.push(process.address) - 1;
    process.isLeaving = false;
    const place = this.selfExited.indexOf(process.address);
    if (place >= 0) this.selfExited.splice(place, 1);
  }

  ended(process: ProcessRecord<P>, status: 'down' | 'gone', nowUs: number): void {
    const { live } = this;
    process.status = status;
    process.stoppedAtUs = nowUs;
    this.endedUpUs += nowUs - process.startedAtUs;
    const last = live.pop() as Address;
    if (last !== process.address) {
      live[process.liveIndex] = last;
      this.processes[last].liveIndex = process.liveIndex;
    }
    process.liveIndex = -1;
  }

  /** The total up time of all processes, in virtual time. */
  upUs(nowUs: number): number {
    let upUs = this.endedUpUs;
    for (const address of this.live) upUs += nowUs - this.processes[address].startedAtUs;
    return upUs;
  }

  setClock(process: ProcessRecord<P>, nowUs: number, offsetUs: number, rate: number): void {
    process.hostRecord.setClock(nowUs, offsetUs, rate);
    this.skewed = true;
  }

  /** The time on the process's clock. */
  localUs(address: Address, nowUs: number): number {
    return this.skewed ? this.processes[address].hostRecord.localUs(nowUs) : nowUs;
  }

  /** Converts a duration on the process's clock to virtual time. */
  realUs(address: Address, localUs: number): number {
    return this.skewed ? this.processes[address].hostRecord.realUs(localUs) : localUs;
  }

  snapshot() {
    return {
      processes: this.processes.map((record) => ({
        record,
        state: record.snapshot(),
      })),
      hosts: [...this.hosts.values()].map((host) => ({ host, state: { ...host } })),
      live: this.live.slice(),
      selfExited: this.selfExited.slice(),
      endedUpUs: this.endedUpUs,
      placement: this.placement,
    };
  }

  restore(saved: SnapshotOf<Members<P>>): void {
    this.processes.length = 0;
    this.names.clear();
    for (const { record, state } of saved.processes) {
      record.restore(state);
      this.processes.push(record);
      this.names.set(record.name, record.address);
    }
    this.hosts.clear();
    this.skewed = false;
    for (const { host, state } of saved.hosts) {
      Object.assign(host, state);
      this.skewed ||= host.skewed;
      this.hosts.set(host.name, host);
    }
    this.live.length = 0;
    for (const address of saved.live) this.live.push(address);
    this.selfExited.length = 0;
    this.selfExited.push(...saved.selfExited);
    this.endedUpUs = saved.endedUpUs;
  }
}

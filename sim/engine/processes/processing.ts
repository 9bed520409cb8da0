/**
 * Service times: a process is a single server with an unbounded FIFO queue. The queue is the one
 * that a pause and a slow disk use too. A message or a client's operation is handled at the end of
 * its service. All other inputs, such as timers, wait for their turn, but take no time.
 */
import type { Input } from '../../contract/input.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import { activeEndUs } from '../../scenario/cool-down.ts';
import type { Selector } from '../../scenario/plan.ts';
import { HELD } from '../event-kind.ts';
import { ScheduledEvent } from '../event-queue.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';
import { drawClasses } from './classes.ts';
import { HeldInputs } from './held-inputs.ts';
import { carriesMessage } from './machines.ts';
import type { ProcessRecord } from './process-record.ts';
import { matches } from './selection.ts';

/** The totals of a process over all its incarnations. The cool-down does not count. */
export interface ServerTotals {
  upUs: number;
  busyUs: number;
  /** The inputs whose service has begun, and the sum of their times in the queue. */
  served: number;
  waitedUs: number;
}

/** A time in which the queue of a process was never empty, and the process never paused. */
export interface BusyPeriod {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly served: number;
  readonly maxWaitUs: number;
}

/** A process with a service time. */
export interface Server extends ServerTotals {
  /** The index of its entry in the plan's `processing`. */
  readonly entry: number;
  /** The end of the current service; null if the process is idle, paused, down or waits for its disk. */
  end: ScheduledEvent | null;
  /** The rest of a service that a pause has interrupted. */
  leftUs: number | null;
  isUp: boolean;
  /** `upUs` and `busyUs` are complete up to this time. */
  countedUs: number;
  period: BusyPeriod | null;
  /** The busy period with the most services. */
  longest: BusyPeriod | null;
}

export const NO_TOTALS: Readonly<ServerTotals> = { upUs: 0, busyUs: 0, served: 0, waitedUs: 0 };
const IDLE = { end: null, leftUs: null, period: null };

export class Processing<P extends ProtocolTypes> extends EnginePart<P> {
  private readonly entries = this.engine.plan.processing ?? [];
  private readonly random = this.engine.streams.named('processing');
  private selectors: readonly Selector[] = [];
  private servers = new Map<Address, Server>();

  has({ address }: ProcessRecord<P>): boolean {
    return this.servers.has(address);
  }

  /** Copies of the servers, with their totals up to now. */
  read(): ReadonlyMap<Address, Server> {
    return new Map([...this.servers].map(([address, server]) => [address, this.countTime({ ...server })]));
  }

  begin(): void {
    this.selectors = drawClasses(this.entries, this.engine.members, this.random);
  }

  /** The last entry that matches a process at its first start holds for all its incarnations. */
  started(process: ProcessRecord<P>): void {
    if (this.entries.length === 0) return;
    const entry = this.selectors.findLastIndex((who) => matches(process, who, this.engine.members));
    const unused = { ...NO_TOTALS, ...IDLE, entry, isUp: false, countedUs: 0, longest: null };
    const server = this.servers.get(process.address) ?? unused;
    if (server.entry < 0) return;
    this.countTime(server).isUp = true;
    this.servers.set(process.address, server);
    process.held ??= new HeldInputs();
  }

  /** Stops the current service of a process that has paused or ended. */
  interrupt({ address, live }: ProcessRecord<P>): void {
    const server = this.servers.get(address);
    if (server === undefined) return;
    const { end, leftUs } = this.countTime(server);
    if (end !== null) this.engine.queue.remove(end);
    Object.assign(server, IDLE, { isUp: live });
    if (live) server.leftUs = end === null ? leftUs : end.timeUs - this.engine.nowUs;
  }

  /** Takes an input for a process that holds its inputs, with or without a service time. */
  hold(process: ProcessRecord<P>, input: Input<P>, timerId: number): void {
    const { machines, observer, current: sequence, operation, nowUs: atUs } = this.engine;
    const { address, held, status } = process;
    const server = this.servers.get(address);
    if (server === undefined) {
      held?.push(input, timerId);
      return;
    }
    const serviceUs = this.drawServiceUs(server, address, input);
    if (serviceUs === null && held?.isEmpty && status === 'up') {
      machines.step(address, input);
      return;
    }
    held?.push(input, timerId, { sequence, operation, atUs, serviceUs });
    if (observer?.isMuted !== true) observer?.queued?.(address, input as Input<never>);
    this.serveNext(process);
  }

  private drawServiceUs({ entry }: Server, address: Address, input: Input<P>): number | null {
    if (input.kind !== 'operation' && !carriesMessage(input)) return null;
    const { draws, nowUs } = this.engine;
    const us = this.random.sampleUs(this.entries[entry].time);
    if (draws === null) return us;
    const subject = input.kind === 'operation' ? input.operation.kind : `${input.from} ${input.message.kind}`;
    return draws.serviceUs(`${address} ${subject}`, us, nowUs);
  }

  /** Begins or continues the service of the first input in the queue, if the process is free. */
  serveNext({ address, held, status, write, incarnation }: ProcessRecord<P>): void {
    const { engine } = this;
    const { nowUs } = engine;
    const server = this.servers.get(address) as Server;
    if (held === null || status !== 'up' || write !== null || server.end !== null) return;
    if (held.isEmpty) {
      server.period = null;
      return;
    }
    // The rest of a step, after a slow write, has no arrival.
    const { sequence = engine.current, operation = -1, atUs = nowUs, serviceUs = null } = held.firstArrival ?? {};
    if (serviceUs !== null && server.leftUs === null) this.countService(server, nowUs - atUs);
    const endUs = nowUs + (server.leftUs ?? serviceUs ?? 0);
    // The cause of the step is the arrival of its input, and not the step before it.
    const end = new ScheduledEvent(endUs, engine.scheduled++, HELD, address, -1, incarnation, null, sequence, atUs);
    end.operation = operation;
    engine.queue.add(end);
    this.countTime(server).end = end;
    server.leftUs = null;
  }

  /** Called at the end of a service, or of a slow write. */
  finish(process: ProcessRecord<P>): void {
    this.countTime(this.servers.get(process.address) as Server).end = null;
    this.engine.lifecycle.handleHeld(process, process.held?.shift());
    this.serveNext(process);
  }

  /** Must precede each change of `isUp` and `end`. */
  private countTime(server: Server): Server {
    const us = Math.min(this.engine.nowUs, activeEndUs(this.engine.plan)) - server.countedUs;
    if (server.isUp) server.upUs += us;
    if (server.end !== null) server.busyUs += us;
    server.countedUs += us;
    return server;
  }

  private countService(server: Server, waitUs: number): void {
    const { nowUs, plan } = this.engine;
    const { fromUs = nowUs, served = 0, maxWaitUs = 0 } = server.period ?? {};
    // A wait before the period was due to a pause, and not to load.
    const longestUs = Math.max(maxWaitUs, Math.min(waitUs, nowUs - fromUs));
    server.period = { fromUs, untilUs: nowUs, served: served + 1, maxWaitUs: longestUs };
    if (served >= (server.longest?.served ?? 0)) server.longest = server.period;
    if (nowUs > activeEndUs(plan)) return;
    server.served++;
    server.waitedUs += waitUs;
  }

  snapshot() {
    return { servers: this.read(), random: this.random.snapshot() };
  }

  restore({ servers, random }: SnapshotOf<Processing<P>>): void {
    this.servers = new Map([...servers].map(([address, server]) => [address, { ...server }]));
    this.random.restore(random);
  }
}

// A world in which nothing happens by itself. A test sets the time and the states, and asks a judge or a picture.

import {
  type Address,
  type InFlight,
  type OperationRecord,
  type ProcessSpec,
  type ProcessView,
  type ProtocolTypes,
  type SceneFocus,
  startOf,
  type World,
} from '../../../sim/index.ts';
import { Stream } from '../../../sim/random/stream.ts';
import type { AnySystem } from './runs.ts';

export class StillWorld<P extends ProtocolTypes, J> implements World<P> {
  nowUs = 0;
  flights: readonly InFlight<P>[] = [];
  isConnected = true;
  readonly seed = '1';
  readonly config: P['Config'];
  readonly all: ProcessView<P>[] = [];
  private readonly system: AnySystem<P, J>;

  /** The processes of the system, each in its first state. */
  constructor(system: AnySystem<P, J>, config: P['Config']) {
    this.system = system;
    this.config = config;
    const setup = { nodes: null, participants: [], seed: this.seed, random: new Stream(1), absent: new Set<Address>() };
    for (const spec of system.membership.populate(config, setup)) this.add(spec);
  }

  get size(): number {
    return this.all.length;
  }

  process(address: Address): ProcessView<P> {
    if (this.all[address] === undefined) throw new RangeError(`there is no process ${address}`);
    return this.all[address];
  }

  named(name: string): ProcessView<P> | undefined {
    return this.all.find((process) => process.name === name);
  }

  alive(address: Address): boolean {
    return ['up', 'paused'].includes(this.all[address]?.status);
  }

  reachable(): boolean {
    return this.isConnected;
  }

  inFlight(): readonly InFlight<P>[] {
    return this.flights;
  }

  pending(): readonly OperationRecord<P>[] {
    return [];
  }

  ended(): readonly OperationRecord<P>[] {
    return [];
  }

  addressOf(name: string): Address {
    const process = this.named(name);
    if (process === undefined) throw new Error(`there is no ${name}`);
    return process.address;
  }

  add({ role, name, boot }: ProcessSpec<P>): Address {
    const address = this.size;
    const state = this.firstState(address, role, boot);
    const life = { status: 'up', incarnation: 1, startedAtUs: this.nowUs, stoppedAtUs: null } as const;
    this.all.push({ address, role, name: name ?? '', host: name ?? '', boot, state, ...life });
    return address;
  }

  firstState(self: Address, role: string, boot: P['Boot'], durable: P['Durable'] | null = null): P['State'] {
    const surroundings = { self, nowUs: this.nowUs, config: this.config, random: new Stream(1) };
    return startOf(this.system.roles[role].machine, boot, durable, surroundings).state;
  }

  set(name: string, some: Partial<ProcessView<P>>): void {
    const address = this.addressOf(name);
    this.all[address] = { ...this.all[address], ...some };
  }

  /** Replaces some fields of a state. @returns the change, as a judge observes it. */
  patch(name: string, some: Partial<P['State']>) {
    const { address, state: before } = this.process(this.addressOf(name));
    const after = { ...(before as object), ...some } as P['State'];
    this.set(name, { state: after });
    return { kind: 'changed', address, before, after } as const;
  }
}

export function recordOf<P extends ProtocolTypes>(
  issuer: Address,
  operation: P['Operation'],
  outcome: P['Outcome'] | null,
  some: Partial<OperationRecord<P>> = {},
): OperationRecord<P> {
  const rest = { id: 0, startUs: 0, endUs: 0, judgement: null, startSequence: 0, scripted: false };
  return { issuer, operation, outcome, status: 'completed', ...rest, ...some };
}

/** A viewer who sees all processes, and has chosen nothing. */
export function focusOn<P extends ProtocolTypes>(world: World<P>, some: Partial<SceneFocus<P>> = {}): SceneFocus<P> {
  const shown = Array.from({ length: world.size }, (_, address) => world.process(address));
  return { selected: null, followed: null, isHeld: false, arrows: [], answers: [], named: new Set(), shown, ...some };
}

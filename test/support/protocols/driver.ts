// Drives state machines without the engine: a message arrives, or a timer fires, only when a command
// says so. States and inputs are frozen. `test/README.md` lists the commands.

import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import {
  type Address,
  type Effect,
  formatDuration,
  type Input,
  type Machine,
  type ProtocolTypes,
  parseDuration,
  type Random,
  type Step,
  startOf,
  stepOf,
} from '../../../sim/index.ts';
import type { Parts } from './runs.ts';
import { type Fields, formatFields, formatValue, merge, parseValues } from './values.ts';

/** What the driver needs to know about a system. */
export interface Fixture<P extends ProtocolTypes = ProtocolTypes> {
  /** The configuration for the options of `setup`. */
  configure(options: Parts): P['Config'];
  readonly roles: Readonly<Record<string, Role>>;
  /** For each kind of value, the fields that a script may leave out. */
  readonly defaults?: Readonly<Record<string, Fields>>;
  /** Replaces the abbreviations in a value that a script has written. */
  expand?(text: string): string;
  /** Abbreviates a line of output. */
  abbreviate?(line: string): string;
  /** The value of an effect as text, or null to leave the effect out. Default: all its fields. */
  describe?(effect: Effect<P>): string | null;
  /** The fields of a state whose changes are printed after each step. */
  watch?(state: P['State']): object | undefined;
  /** What `show` prints. */
  show?(state: P['State']): readonly string[];
  /** Default: always the largest number, so that a transcript shows the range. */
  random?(self: Address): Random;
}

export interface Role {
  // biome-ignore lint/suspicious/noExplicitAny: each role has types of its own
  readonly machine: Machine<any>;
  /** Its address, unless the command names one. */
  readonly self: Address;
  // biome-ignore lint/suspicious/noExplicitAny: each system has its own configuration
  boot(self: Address, config: any): object;
}

interface Process {
  readonly machine: Machine<ProtocolTypes>;
  state: unknown;
  /** Its requests that have not ended, the oldest first. */
  readonly requests: Effect[];
  /** The timer of each kind that it has set last. */
  readonly timers: Map<string, unknown>;
}

interface Datagram {
  readonly from: Address;
  readonly to: Address;
  readonly message: unknown;
}

const COMMAND =
  /^(?:n(?<self>\d+) )?(?<verb>\w+)(?: from n(?<from>\d+)(?: \((?<last>last )?(?<kind>\w+)\))?:)? ?(?<rest>.*)$/;

/** Far more than the messages of any transcript. */
const MAX_DELIVERIES = 10_000;

const LARGEST = {
  shuffle: (items) => [...items],
  double: () => 0.5,
  int: (count) => count - 1,
  sampleUs: (time) => (time.kind === 'constant' ? time.us : 9_000_000),
} as Random;

export class Driver<P extends ProtocolTypes = ProtocolTypes> {
  private readonly fixture: Fixture;
  private readonly config: unknown;
  private readonly processes = new Map<Address, Process>();
  private readonly disks = new Map<Address, unknown>();
  private readonly randoms = new Map<Address, Random>();
  private readonly inFlight: Datagram[] = [];
  /** The process that started last. Commands without an address go to it. */
  private current: Address = 0;
  private nowUs = 0;
  /** Incoming requests and operations are numbered from 1. */
  private lastId = 0;

  constructor(fixture: Fixture<P>, options: Parts = {}) {
    this.fixture = fixture;
    this.config = deepFreeze(fixture.configure(options));
  }

  /** The state of the process that started last. */
  get state(): P['State'] {
    return this.processAt(this.current).state;
  }

  /** Runs one command, and returns its output. */
  run(command: string): readonly string[] {
    const parts = COMMAND.exec(command)?.groups;
    if (parts === undefined) throw new Error('expected a command');
    return this.dispatch(parts).map((line) => this.fixture.abbreviate?.(line) ?? line);
  }

  private dispatch({ verb, rest, last, kind, ...addresses }: Record<string, string>): readonly string[] {
    const self = Number(addresses.self ?? this.current);
    const from = Number(addresses.from);
    // `MESSAGE tag TAG` answers a request that the script has not seen.
    const [first, , tag] = parseValues(this.fixture.expand?.(rest) ?? rest, this.fixture.defaults);
    const value = this.toObject(first);
    const takeTag = () => this.toObject(tag) ?? this.endRequest(self, from, kind, last !== undefined);
    switch (verb) {
      case 'start':
        return this.start(addresses.self, value);
      case 'request':
        return this.step(self, { kind: 'request', from, id: ++this.lastId, message: value });
      case 'operation':
        return this.step(self, { kind: 'operation', id: ++this.lastId, operation: value });
      case 'datagram':
        return this.step(self, { kind: 'datagram', from, group: null, message: value });
      case 'reply':
        return this.step(self, { kind: 'reply', from, message: value, tag: takeTag() });
      case 'failure':
        return this.step(self, { kind: 'failure', to: from, reason: first, tag: takeTag() });
      case 'timer':
        return this.step(self, { kind: 'timer', timer: this.processAt(self).timers.get(rest) ?? value });
      case 'leave':
        return this.step(self, { kind: 'leave' });
      case 'deliver':
      case 'duplicate':
      case 'lose':
        return rest === 'all' ? this.transportAll(verb) : this.transport(verb, rest);
      case 'show':
        return this.fixture.show?.(this.processAt(self).state) ?? [];
      default:
        this.change(verb, self, first);
        return [];
    }
  }

  /** The commands that are no step of a machine. */
  private change(verb: string, self: Address, value: unknown): void {
    if (verb === 'at') this.nowUs = parseDuration(String(value)) ?? fail('expected a time such as 5s');
    else if (verb === 'set') this.processAt(self).state = merge(this.processAt(self).state, value);
    else if (verb === 'disk') this.disks.set(self, value);
    else if (verb === 'crash') this.processes.delete(self);
    else fail(`there is no command "${verb}"`);
  }

  /** Where an object is expected, a word is its kind. */
  private toObject(value: unknown): Fields {
    return typeof value === 'string' ? { kind: value, ...this.fixture.defaults?.[value] } : (value as Fields);
  }

  private start(address: string | undefined, { kind, ...given }: Fields): readonly string[] {
    const role = this.fixture.roles[String(kind)] ?? fail(`there is no role "${kind}"`);
    const self = Number(address ?? role.self);
    const boot = deepFreeze(merge(role.boot(self, this.config), given));
    const process: Process = { machine: role.machine, state: null, requests: [], timers: new Map() };
    this.current = self;
    this.processes.set(self, process);
    return this.apply(self, startOf(role.machine, boot, this.disks.get(self) ?? null, this.environment(self)));
  }

  private step(self: Address, input: Fields): readonly string[] {
    const process = this.processes.get(self);
    if (process === undefined) return [`n${self} is not running`];
    const frozen = deepFreeze(input) as unknown as Input<ProtocolTypes>;
    return this.apply(self, stepOf(process.machine, deepFreeze(process.state), frozen, this.environment(self)));
  }

  private apply(self: Address, { state, effects }: Step<ProtocolTypes>): readonly string[] {
    const process = this.processAt(self);
    const before = process.state;
    process.state = state;
    for (const effect of effects) {
      const { kind, target, value, name } = effect;
      if (kind === 'send') this.inFlight.push({ from: self, to: target, message: value });
      if (kind === 'request') process.requests.push(effect);
      if (kind === 'setTimer') process.timers.set(name, value);
      if (kind === 'save') this.disks.set(self, value);
    }
    return [...effects.flatMap((effect) => this.formatEffect(effect)), ...this.formatChanges(before, state)];
  }

  private endRequest(self: Address, to: Address, kind: string | undefined, last: boolean): unknown {
    const { requests } = this.processAt(self);
    const matches = ({ target, value }: Effect) => target === to && (!kind || (value as Fields).kind === kind);
    const index = last ? requests.findLastIndex(matches) : requests.findIndex(matches);
    return index < 0 ? fail(`there is no such open request to n${to}`) : requests.splice(index, 1)[0].tag;
  }

  private transport(verb: string, link: string): readonly string[] {
    const index = this.inFlight.findIndex(({ from, to }) => link === `n${from} n${to}`);
    const datagram = this.inFlight[index] ?? fail('there is no such datagram in flight');
    if (verb !== 'duplicate') this.inFlight.splice(index, 1);
    const { from, to, message } = datagram;
    return verb === 'lose' ? [] : this.step(to, { kind: 'datagram', from, group: null, message });
  }

  /** Also the datagrams that follow from those in flight. */
  private transportAll(verb: string): readonly string[] {
    const lines: string[] = [];
    for (let count = 0; this.inFlight.length > 0; count++) {
      if (count === MAX_DELIVERIES) fail('the processes never stop sending');
      const link = `n${this.inFlight[0].from} n${this.inFlight[0].to}`;
      const output = this.transport(verb, link);
      if (output.length > 0) lines.push(link.replace(' ', ' to '), ...output.map((line) => `  ${line}`));
    }
    return lines;
  }

  private formatEffect(effect: Effect): readonly string[] {
    const { describe = ({ value }) => (value === null ? '' : formatValue(value)) } = this.fixture;
    const text = describe(effect);
    if (text === null) return [];
    return [text === '' ? formatHead(effect) : `${formatHead(effect)}: ${text}`];
  }

  /** `state {}` is a new object with the same fields: the engine compares references, and sees a change. */
  private formatChanges(before: unknown, after: unknown): readonly string[] {
    const { watch } = this.fixture;
    if (watch === undefined || before === after) return [];
    if (before === null) return [`state ${formatValue(watch(after))}`];
    const old = watch(before) as Fields;
    const fields = Object.entries(watch(after) ?? {});
    return [`state ${formatFields(fields.filter(([key, now]) => formatValue(now) !== formatValue(old[key])))}`];
  }

  private environment(self: Address) {
    const random = this.randoms.get(self) ?? this.fixture.random?.(self) ?? LARGEST;
    this.randoms.set(self, random);
    return { self, nowUs: this.nowUs, config: this.config, random };
  }

  private processAt(self: Address): Process {
    return this.processes.get(self) ?? fail(`n${self} is not running`);
  }
}

function formatHead({ kind, target, us, name }: Effect): string {
  const timer = target === 0 ? 'timer' : `timer ${target}`;
  switch (kind) {
    case 'send':
      return `send to n${target}`;
    case 'request':
      return `request to n${target} for ${formatDuration(us)}`;
    case 'reply':
    case 'complete':
      return `${kind} ${target}`;
    case 'setTimer':
      return `${timer} in ${formatDuration(us)}`;
    case 'cancelTimer':
      return `cancel ${timer}: ${name}`;
    default:
      return `${kind} ${name}`.trimEnd();
  }
}

function fail(message: string): never {
  throw new Error(message);
}

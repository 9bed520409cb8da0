/** The operating-system processes of a live network: it starts and kills them, and has the address book. */
import type { ChildProcess } from 'node:child_process';
import type { Address } from '../../sim/contract/protocol-types.ts';
import type { ProcessView } from '../../sim/contract/world.ts';
import type { Done, Drops, FromParticipant, NetworkSetup } from './channel.ts';
import { Child, type Termination } from './child.ts';
import { MAX_PROCESSES } from './refusals.ts';
import { LOOPBACK, type SocketAddress } from './udp.ts';

/** The network cannot start or continue. The message is for the user. */
export class LiveError extends Error {
  override readonly name = 'LiveError';
}

export interface ProcessesOptions {
  readonly setup: NetworkSetup;
  /** Starts a process that calls `runParticipant`. */
  fork(): ChildProcess;
  /** The port for its first start; 0 for any. */
  portFor(process: ProcessView): number;
  onMessage(address: Address, child: Child, message: Exclude<FromParticipant, Done>): void;
  onEnd(address: Address, termination: Termination): void;
}

export class Processes {
  /** A process keeps its port when it restarts. */
  readonly book: (SocketAddress | undefined)[] = [];
  /** By address. */
  readonly children = new Map<Address, Child>();
  private readonly options: ProcessesOptions;
  /** Node takes longer to start than many timeouts last, so one process waits for the next start. */
  private spare: Child | null = null;
  private readonly droppedEarlier = { malformed: 0, unsent: 0 };
  private isClosed = false;

  constructor(options: ProcessesOptions) {
    this.options = options;
  }

  /** Gives each of these a process that listens, and tells all where they are. @throws LiveError */
  async launch(wanted: readonly ProcessView[]): Promise<void> {
    const missing = wanted.filter(({ address }) => !this.children.has(address));
    if (missing.length === 0 || this.isClosed) return;
    const size = this.children.size + missing.length;
    if (size > MAX_PROCESSES)
      throw new LiveError(`it needs ${size} processes; a live network has at most ${MAX_PROCESSES}`);
    const hasNewPorts = missing.some(({ address }) => this.book[address] === undefined);
    const errors = await Promise.all(missing.map((process) => this.listen(process)));
    if (this.isClosed) return;
    if (errors.some((error) => error !== null))
      throw new LiveError(errors.filter((error) => error !== null).join('\n'));
    const uninformed = hasNewPorts ? [...this.children.keys()] : missing.map(({ address }) => address);
    await Promise.all(
      uninformed.map((address) => this.children.get(address)?.order({ kind: 'book', book: this.book })),
    );
    if (!this.isClosed) this.spare ??= new Child(this.options.fork());
  }

  /** @returns the error, or null. */
  private async listen(process: ProcessView): Promise<string | null> {
    const { address, name, role } = process;
    const { setup, fork, portFor, onMessage } = this.options;
    const wanted = this.book[address]?.port ?? portFor(process);
    const { spare } = this;
    const child = spare ?? new Child(fork());
    this.spare = null;
    this.children.set(address, child);
    child.onMessage = (message) => onMessage(address, child, message);
    const order = { kind: 'listen', setup, self: address, role, port: wanted } as const;
    const { port, error } = await (spare === null ? child.orderWithoutTimeout(order) : child.order(order));
    if (port === undefined) {
      await child.kill();
      // The spare may have been killed or stopped while it waited.
      return spare === null || this.isClosed ? `${name}: ${error}` : this.listen(process);
    }
    void child.ended.then((termination) => this.onEnd(address, child, termination));
    this.book[address] = { host: LOOPBACK, port };
    return null;
  }

  private onEnd(address: Address, { drops }: Child, termination: Termination): void {
    this.children.delete(address);
    this.droppedEarlier.malformed += drops.malformed;
    this.droppedEarlier.unsent += drops.unsent;
    if (!this.isClosed) this.options.onEnd(address, termination);
  }

  /** Asks all processes what they have dropped. One that is killed takes its newest counts with it. */
  async refreshDrops(): Promise<void> {
    await Promise.all(Array.from(this.children.values(), (child) => child.order({ kind: 'count' })));
  }

  get drops(): Drops {
    const all = [this.droppedEarlier, ...Array.from(this.children.values(), ({ drops }) => drops)];
    const sum = (key: keyof Drops) => all.reduce((total, each) => total + each[key], 0);
    return { malformed: sum('malformed'), unsent: sum('unsent') };
  }

  /** Sends SIGKILL to all before it returns its promise. */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all([...this.children.values(), this.spare].map((child) => child?.kill()));
  }
}

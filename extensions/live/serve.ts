/** Runs one process of a system inside a user's program. */
import { randomInt } from 'node:crypto';
import { explainUnreadable, FORMATS } from '../../sim/base/formats.ts';
import { listHostedCode } from '../../sim/contract/hosting.ts';
import type { Address, Kinded, OperationId, ProtocolTypes } from '../../sim/contract/protocol-types.ts';
import type { System } from '../../sim/contract/system.ts';
import { Stream } from '../../sim/random/stream.ts';
import { Streams } from '../../sim/random/streams.ts';
import { MAX_LIVE_ADDRESSES } from '../../sim/scenario/live-log.ts';
import { planOf } from '../../sim/scenario/plan-of.ts';
import type { PlanParts } from '../../sim/scenario/plan-parts.ts';
import { createLossCheck, readSaved, writeDurably } from './disk.ts';
import { Endpoint } from './endpoint.ts';
import { Host } from './host.ts';
import { parseOperation } from './operation-check.ts';
import { HOSTED_CODE_REFUSAL } from './refusals.ts';
import { LOOPBACK, type SocketAddress } from './udp.ts';

/** All processes of a network must get the same options, apart from `self`, `file` and `onError`. */
export interface ServeOptions extends Pick<PlanParts, 'variant' | 'traits' | 'settings' | 'participants' | 'seed'> {
  /** The address book: where each process listens, by address. A port alone is on loopback. */
  readonly addresses: readonly (number | `${string}:${number}`)[];
  /** The address of this process: its index in `addresses`. */
  readonly self: Address;
  /** The file for what it saves. Without one, it starts empty each time. */
  readonly file?: string;
  /** As a scenario's `nodes:`. Default: the number of addresses. */
  readonly nodes?: number;
  /**
   * Gets what a handler throws; such a step does nothing. Also gets the first error of each kind
   * in sending a message, or in saving what JSON cannot restore. Default: it is printed.
   */
  onError?(error: unknown): void;
}

/** A running process. */
export interface LiveProcess<P extends ProtocolTypes> {
  /** The current state of its state machine. */
  readonly state: P['State'];
  /** How many malformed messages it has dropped. */
  readonly malformed: number;
  /**
   * Gives it an operation, and waits for the outcome. Rejects an invalid operation, which does
   * nothing. Also rejects after the timeout, or if the process ends first; then the operation may
   * still take effect.
   */
  call(operation: P['Operation'], timeoutMs?: number): Promise<P['Outcome']>;
  /** Asks it to leave gracefully. When it exits, its sockets close. */
  leave(): void;
  /** Ends it at once, as a crash does. */
  close(): void;
}

/** Starts one process of a system on real sockets. Rejects if it cannot listen. */
export async function serve<P extends ProtocolTypes>(
  // biome-ignore lint/suspicious/noExplicitAny: only the types of the protocol matter here
  system: System<P, any, any, any>,
  options: ServeOptions,
): Promise<LiveProcess<P>> {
  const { file, onError = console.error, ...network } = options;
  const { self } = network;
  const { book, config, spec } = prepare(system as unknown as System, network);
  const durable = file === undefined ? null : readData(file);
  const endpoint = new Endpoint({
    self,
    network: system.name,
    kinds: system.messages ? Object.keys(system.messages) : null,
    warn: (text) => onError(new Error(text)),
  });
  const calls = new Map<OperationId, (result: Kinded | Error) => void>();
  const close = () => {
    host.stop();
    endpoint.close();
    for (const end of calls.values()) end(new Error('the process has ended'));
  };
  const save = file === undefined ? null : createSaver(file, onError);
  let thrown: unknown = null;
  const host = new Host({
    self,
    machine: system.roles[spec.role].machine,
    config,
    endpoint,
    speed: 1,
    nowUs: () => Math.floor((performance.timeOrigin + performance.now()) * 1_000),
    commit: ({ saves }) => saves && save?.(saves.value),
    onComplete: (id, outcome) => calls.get(id)?.(outcome),
    // The last datagrams and replies leave first.
    onExit: () => setTimeout(close),
    onError(error, { input }) {
      thrown = error;
      if (input !== null && 'message' in input) endpoint.dropped.malformed++;
      if (input !== null && input.kind !== 'operation') onError(error);
    },
  });
  endpoint.book = book;
  await endpoint.listen(book[self]);
  try {
    if (!host.start(spec.boot, durable, new Stream(randomInt(2 ** 47)))) throw thrown;
  } catch (error) {
    close();
    throw error;
  }
  // Ids must not repeat after a restart: a protocol may use them to find duplicates.
  let lastId = Date.now() * 1_000;
  const call = (given: P['Operation'], timeoutMs = 10_000) =>
    new Promise<P['Outcome']>((resolve, reject) => {
      if (!host.isRunning) throw new Error('the process has ended');
      const operation = parseOperation(given, system as unknown as System, config);
      const id = ++lastId;
      const timeout = setTimeout(() => end(new Error(`no outcome after ${timeoutMs} ms`)), timeoutMs);
      const end = (result: Kinded | Error) => {
        clearTimeout(timeout);
        calls.delete(id);
        if (result instanceof Error) reject(result);
        else resolve(result);
      };
      calls.set(id, end);
      if (!host.give({ kind: 'operation', id, operation })) end(new Error('its handler threw', { cause: thrown }));
    });
  return {
    get state() {
      return host.state;
    },
    get malformed() {
      return endpoint.dropped.malformed;
    },
    call,
    leave: () => void host.give({ kind: 'leave' }),
    close,
  };
}

/** The configuration and the boot value are those of a scenario with the same settings. */
function prepare(system: System, options: Omit<ServeOptions, 'file' | 'onError'>) {
  const { addresses, self, nodes = addresses.length, ...parts } = options;
  if (listHostedCode(system).length > 0) throw new RangeError(HOSTED_CODE_REFUSAL);
  if (addresses.length > MAX_LIVE_ADDRESSES) throw new RangeError(`expected at most ${MAX_LIVE_ADDRESSES} addresses`);
  if (addresses[self] === undefined) throw new RangeError(`self: found ${self}, expected an index of addresses`);
  const book = addresses.map(parseAddress);
  const { config, participants, seed } = planOf(system, { ...parts, nodes });
  const setup = { nodes, participants, seed, random: new Streams(seed).setup, absent: new Set<Address>() };
  const specs = system.membership.populate(config, setup);
  if (specs.length !== book.length)
    throw new RangeError(`addresses: found ${book.length}, but ${system.name} has ${specs.length} processes`);
  return { book, config, spec: specs[self] };
}

const FORMAT_KEY = 'peerscope-saved';

function createSaver(file: string, onError: (error: Error) => void): (data: unknown) => void {
  const checkLosses = createLossCheck((text) => onError(new Error(`${file}: ${text}`)));
  return (data) => {
    checkLosses(data);
    writeDurably(file, { [FORMAT_KEY]: FORMATS['saved data'], data });
  };
}

/** Null if nothing was saved. A file without a format number is the data itself. */
function readData(file: string): unknown {
  const saved = readSaved<{ readonly [FORMAT_KEY]?: unknown; readonly data?: unknown }>(file);
  if (saved?.[FORMAT_KEY] === undefined) return saved;
  const problem = explainUnreadable('saved data', saved[FORMAT_KEY]);
  if (problem !== null) throw new Error(`${file}: ${problem}`);
  return saved.data;
}

function parseAddress(address: number | string): SocketAddress {
  const [, host = LOOPBACK, port = '0'] = /^(?:([\w.-]+):)?(\d{1,5})$/.exec(String(address)) ?? [];
  if (Number(port) >= 1 && Number(port) <= 65_535) return { host, port: Number(port) };
  throw new RangeError(`addresses: found ${address}, expected a port, or host:port with an IPv4 host`);
}

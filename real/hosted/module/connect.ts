/** Gives a module its host, and turns the host's calls into lines. This file runs inside the realm. */
import type { Host, HostStorage } from './host.ts';
import type { CallResult, CallSource, ModuleInput, ModuleOutput, SocketInput, StorageCall } from './lines.ts';
import { decode, encode } from './values.ts';

export interface Connection {
  receive(line: string): void;
  /** Call it when all code of a step has run. It writes the view, if that has changed. */
  endStep(): void;
}

/** @param main the module's default export. */
export function connect(main: unknown, writeLine: (line: string) => void): Connection {
  if (typeof main !== 'function')
    throw new TypeError('the module has no default export that is a function: write export default (host) => { … }');
  return new ModuleConnection(main as (host: Host) => unknown, writeLine);
}

type StartInput = Extract<ModuleInput, { kind: 'start' }>;
type HandledInput = Exclude<ModuleInput, StartInput | CallResult | SocketInput>;
type Handler = (value: never, from: string) => unknown;

const REGISTER = { message: 'onMessage', request: 'onRequest', operation: 'onOperation' } as const;
const EFFECTS: Partial<Record<ModuleOutput['kind'], CallSource['effect']>> = {
  send: 'send',
  request: 'request',
  respond: 'reply',
  set: 'save',
  delete: 'save',
};
const DEFAULT_TIMEOUT_MS = 1000;

class ModuleConnection implements Connection {
  private readonly main: (host: Host) => unknown;
  private readonly writeLine: (line: string) => void;
  private readonly handlers: Partial<Record<HandledInput['kind'], Handler>> = {};
  private readonly calls = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>();
  private lastCall = 0;
  /** Inputs that came before their handler. Null once `main` has finished. */
  private early: HandledInput[] | null = [];
  private readView: () => unknown = () => null;
  private lastView = encode({ kind: 'view', value: null });
  private reportsSources = false;
  /** A response is the result of a handler, so its source is the call of `onRequest`. */
  private requestHandlerStack = '';

  constructor(main: (host: Host) => unknown, writeLine: (line: string) => void) {
    this.main = main;
    this.writeLine = writeLine;
  }

  receive(line: string): void {
    const input = decode(line) as Exclude<ModuleInput, SocketInput>;
    // Nobody awaits these promises, so an error is an unhandled rejection, which crashes the node.
    if (input.kind === 'start') void this.start(input);
    else if ('call' in input) this.settle(input);
    else void this.handle(input);
  }

  endStep(): void {
    const line = encode({ kind: 'view', value: this.readView() });
    if (line !== this.lastView) this.writeLine(line);
    this.lastView = line;
  }

  private async start(input: StartInput): Promise<void> {
    const { main } = this;
    if (input.reportsSources) this.reportSources();
    await main(this.createHost(input));
    const early = this.early ?? [];
    this.early = null;
    for (const each of early) void this.handle(each);
  }

  private async handle(input: HandledInput): Promise<void> {
    const handler = this.handlers[input.kind];
    if (handler === undefined && this.early !== null) {
      this.early.push(input);
    } else if (input.kind === 'leave') {
      await (handler as (() => unknown) | undefined)?.();
      this.write({ kind: 'exit' });
    } else {
      if (handler === undefined) throw new Error(`the module has no handler: call host.${REGISTER[input.kind]}`);
      const value = await handler(input.value as never, 'from' in input ? input.from : '');
      if ('id' in input) this.write({ kind: input.kind === 'request' ? 'respond' : 'complete', id: input.id, value });
    }
  }

  private register(kind: HandledInput['kind'], handler: Handler): void {
    this.handlers[kind] = handler;
    if (this.reportsSources && kind === 'request') this.requestHandlerStack = currentStack();
    if (this.early === null) return;
    const waiting = this.early.filter((input) => input.kind === kind);
    this.early = this.early.filter((input) => input.kind !== kind);
    // Not at once: the module is in the middle of its setup.
    for (const input of waiting) void Promise.resolve().then(() => this.handle(input));
  }

  private createHost({ name, nodes, config, boot }: StartInput): Host {
    return {
      name,
      nodes,
      peers: nodes.filter((each) => each !== name),
      config,
      boot,
      send: (to, value) => this.write({ kind: 'send', to: checkString('host.send', to), value }),
      request: (to, value, { timeoutMs = DEFAULT_TIMEOUT_MS } = {}) => {
        checkString('host.request', to);
        if (!(timeoutMs > 0)) throw new RangeError(`host.request: found timeoutMs ${timeoutMs}, expected more than 0`);
        return this.call((call) => ({ kind: 'request', call, to, value, timeoutMs }));
      },
      onMessage: (handler) => this.register('message', handler),
      onRequest: (handler) => this.register('request', handler),
      onOperation: (handler) => this.register('operation', handler),
      onLeave: (handler) => this.register('leave', handler),
      storage: this.createStorage(),
      view: (read) => {
        this.readView = read;
      },
    };
  }

  private createStorage(): HostStorage {
    const ask = <Result>(kind: StorageCall['kind'], key: string, value?: unknown) =>
      this.call<Result>((call) => ({ kind, call, key: checkString(`host.storage.${kind}`, key), value }));
    return {
      get: (key) => ask('get', key),
      set: (key, value) => ask('set', key, value),
      delete: (key) => ask('delete', key),
      keys: () => ask('keys', ''),
    };
  }

  private call<Result>(makeOutput: (call: number) => ModuleOutput): Promise<Result> {
    const call = ++this.lastCall;
    this.write(makeOutput(call));
    // Made now, so that a failure has the stack of the caller.
    const origin = new Error();
    return new Promise((resolve, reject) => {
      this.calls.set(call, { resolve, reject: (error) => reject(withStackOf(origin, error)) });
    });
  }

  private settle(result: CallResult): void {
    const pending = this.calls.get(result.call);
    this.calls.delete(result.call);
    if (result.kind === 'result') pending?.resolve(result.value);
    else pending?.reject(toError(result));
  }

  private write(output: ModuleOutput): void {
    this.writeLine(encode(output));
    const effect = this.reportsSources ? EFFECTS[output.kind] : undefined;
    if (effect === undefined || !('value' in output)) return;
    const stack = effect === 'reply' ? this.requestHandlerStack : currentStack();
    this.write({ kind: 'source', effect, value: output.value, stack });
  }

  private reportSources(): void {
    this.reportsSources = true;
    for (const name of ['setTimeout', 'setInterval'] as const)
      globalThis[name] = new Proxy(globalThis[name], {
        apply: (set, self, args) => {
          this.write({ kind: 'source', effect: 'setTimer', stack: currentStack() });
          return Reflect.apply(set, self, args);
        },
      }) as never;
  }
}

const currentStack = () => new Error().stack ?? '';

function toError(result: Exclude<CallResult, { kind: 'result' }>): Error {
  if (result.kind === 'disk full') return Object.assign(new Error('no space left on the disk'), { code: 'ENOSPC' });
  const { to, reason } = result;
  return Object.assign(new Error(`the request to ${to} failed: ${reason}`), { name: 'RequestError', reason });
}

function withStackOf(origin: Error, error: Error): Error {
  error.stack = origin.stack?.replace(/^.*/, () => String(error)) ?? String(error);
  return error;
}

function checkString(method: string, value: string): string {
  if (typeof value === 'string') return value;
  throw new TypeError(`${method}: found ${String(value)} as the first argument, expected a string`);
}

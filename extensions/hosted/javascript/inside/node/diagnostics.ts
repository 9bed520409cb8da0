/** The module `diagnostics_channel`. Many packages make channels when they load. Nobody can subscribe. */
import type { AnyFunction } from '../outside.ts';
import { makeRefusals, withRefusals } from '../refusals.ts';

const call = (traced: AnyFunction, _context: unknown, self: unknown, ...args: unknown[]) => traced.apply(self, args);

const channel = (name: string) => ({
  name,
  hasSubscribers: false,
  publish() {},
  runStores: (context: unknown, traced: AnyFunction, ...rest: [unknown]) => call(traced, context, ...rest),
  withStoreScope: () => ({ [Symbol.dispose]() {} }),
  ...makeRefusals('diagnostics_channel.Channel', 'bindStore subscribe unbindStore unsubscribe'),
});

const tracingChannel = (name: string) => ({
  ...Object.fromEntries(['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map((event) => [event, channel(name)])),
  hasSubscribers: false,
  ...makeRefusals('diagnostics_channel.TracingChannel', 'subscribe unsubscribe'),
  traceSync: call,
  tracePromise: call,
  traceCallback: (traced: AnyFunction, _position: number, ...rest: [unknown, unknown]) => call(traced, ...rest),
});

export function createDiagnostics(): object {
  return withRefusals('diagnostics_channel', { channel, tracingChannel, hasSubscribers: () => false });
}

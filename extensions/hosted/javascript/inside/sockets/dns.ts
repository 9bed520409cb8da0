/** `dns.lookup`. Only `localhost` and the names of nodes resolve. */
import { LOOPBACK_IP } from '../../../module/ip.ts';
import { nextTick, setImmediate } from '../event-loop.ts';
import { createError, requireType } from '../node/errors.ts';
import { real } from '../outside.ts';
import { createSystemError } from './errors.ts';
import { findIp, onSocketInput, writeOutput } from './network.ts';

type Options = { readonly family?: number | string; readonly all?: boolean } | number | null | undefined;
type Found = string | readonly { readonly address: string; readonly family: number }[];
type Callback = (error: Error | null, found?: Found, family?: number) => void;

/** Sockets take such a function as an option. */
export type Lookup = (hostname: string, options: Options, callback: Callback) => void;

const queries = new Map<number, (ip: string | null) => void>();
let lastQuery = 0;

onSocketInput((input) => {
  if (input.kind !== 'resolved') return;
  const respond = queries.get(input.query);
  queries.delete(input.query);
  respond?.(input.ip);
});

function resolveName(name: string, respond: (ip: string | null) => void): void {
  const known = name === 'localhost' ? LOOPBACK_IP : findIp(name);
  if (known === null) {
    queries.set(++lastQuery, respond);
    writeOutput({ kind: 'resolve', query: lastQuery, name });
  } else setImmediate(() => respond(known));
}

function lookup(hostname: string, ...rest: [Callback] | [Options, Callback]): void {
  const [options, callback] = (typeof rest[0] === 'function' ? [{}, rest[0]] : rest) as [Options, Callback];
  requireType('hostname', hostname, 'string');
  requireType('callback', callback, 'function');
  const { family = 0, all = false } = typeof options === 'number' ? { family: options } : (options ?? {});
  if (![0, 4, 6, 'IPv4', 'IPv6'].includes(family))
    throw createError(TypeError, 'ERR_INVALID_ARG_VALUE', `"family" must be 0, 4 or 6, not ${family}`);
  const succeed = (address: string, version: number) =>
    all ? callback(null, [{ address, family: version }]) : callback(null, address, version);
  const version = real('net').isIP(hostname);
  if (version !== 0) nextTick(succeed, hostname, version);
  else
    resolveName(hostname, (ip) => {
      if (ip !== null && !String(family).endsWith('6')) succeed(ip, 4);
      else callback(createSystemError('getaddrinfo', 'ENOTFOUND', { hostname }));
    });
}

/** The IP address for a socket. */
export function resolveHost(host: string, callback: (found: Error | string) => void, custom: Lookup = lookup): void {
  custom(host, {}, (error, found = []) => callback(error ?? (typeof found === 'string' ? found : found[0].address)));
}

function lookupAsync(hostname: string, options?: Options): Promise<unknown> {
  return new Promise((resolve, reject) =>
    lookup(hostname, options, (error, address, family) => {
      if (error === null) resolve(typeof address === 'string' ? { address, family } : address);
      else reject(error);
    }),
  );
}

export const dns = { lookup: Object.assign(lookup, { [Symbol.for('nodejs.util.promisify.custom')]: lookupAsync }) };
export const dnsPromises = { lookup: lookupAsync };

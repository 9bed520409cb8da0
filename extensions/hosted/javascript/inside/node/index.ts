/**
 * The built-in modules of a realm. Each is made on first use; one that is not listed only refuses.
 *
 * Small differences from Node, besides those in `docs/reference/hosted-code.md`:
 * - Promises of built-in functions, such as `events.once`, may settle a few jobs earlier or later.
 * - `buffer` has no pool, and `allocUnsafe` returns zeros.
 * - `readline` never treats its input as a terminal.
 * - Hashes and ciphers are no instances of `crypto.Hash` and the like, and become streams on demand.
 * - There is no event `warning`, and `performance.mark` and `performance.measure` do nothing.
 * - `util.inspect` shows promises, events and signals in another form, and ignores `inspect.styles`.
 * - `structuredClone` does not reject a `WeakRef`, or Node's own objects such as a `URL`.
 */

import { performance } from '../clock.ts';
import { borrow, borrowAll, borrowClass } from '../clone.ts';
import { timerFunctions } from '../event-loop.ts';
import { FOLDER, outside, real, resolveFile } from '../outside.ts';
import { makeRefusals, withRefusals } from '../refusals.ts';
import { SOCKET_MODULES } from '../sockets/index.ts';
import { listInterfaces } from '../sockets/network.ts';
import { BroadcastChannel } from '../web/broadcast-channel.ts';
import { atob, btoa } from '../web/encoding.ts';
import { createAssert } from './assert.ts';
import { Buffer } from './buffer.ts';
import { createConsole } from './console.ts';
import { createCrypto } from './crypto.ts';
import { createDiagnostics } from './diagnostics.ts';
import { EventEmitter } from './emitter.ts';
import { requireType } from './errors.ts';
import { createEvents } from './events.ts';
import { createFs } from './fs.ts';
import { process } from './process.ts';
import { readline } from './readline.ts';
import { consumers, loadStreams } from './stream.ts';
import { timerPromises } from './timers.ts';
import { createUrl } from './url.ts';
import { createUtil } from './util.ts';

const getMember = (name: string, member: string) => (requireBuiltin(name) as Record<string, object>)[member];

/** The functions of a real module whose names match, and our own. The others refuse. */
const borrowModule = (name: string, names: RegExp, own = {}) =>
  withRefusals(name, { ...borrowAll(outside.getBuiltin(name)!, names), ...own });

const BUILTINS: Readonly<Record<string, () => object>> = {
  assert: () => createAssert(real('assert'), requireBuiltin('assert/strict')),
  'assert/strict': () => createAssert(real('assert').strict),
  buffer: createBuffer,
  cluster: createCluster,
  console: createConsole,
  crypto: createCrypto,
  diagnostics_channel: createDiagnostics,
  events: createEvents,
  fs: createFs,
  'fs/promises': () => getMember('fs', 'promises'),
  module: () =>
    withRefusals('module', { createRequire, builtinModules: [...real('module').builtinModules], globalPaths: [] }),
  net: () => borrowModule('net', /^isIP/),
  os: () => withRefusals('os', { ...OS }),
  path: createPath,
  'path/posix': () => getMember('path', 'posix'),
  'path/win32': () => getMember('path', 'win32'),
  perf_hooks: () => withRefusals('perf_hooks', { performance }),
  process: () => process,
  querystring: () => borrowModule('querystring', /code$|escape$|parse|stringify/),
  readline: () => withRefusals('readline', { ...readline, promises: requireBuiltin('readline/promises') }),
  'readline/promises': () => withRefusals('readline/promises', { ...readline }),
  stream: loadStreams,
  'stream/consumers': () => withRefusals('stream/consumers', consumers),
  'stream/promises': () => getMember('stream', 'promises'),
  string_decoder: () => ({ StringDecoder: borrowClass(real('string_decoder').StringDecoder) }),
  timers: () => ({ ...timerFunctions, promises: timerPromises }),
  'timers/promises': () => timerPromises,
  tty: () => withRefusals('tty', { isatty: () => false }),
  url: createUrl,
  util: createUtil,
  'util/types': () => getMember('util', 'types'),
  worker_threads: createWorkerThreads,
  zlib: () => borrowModule('zlib', /Sync$|^crc32$/),
  ...(outside.kind === 'module' && SOCKET_MODULES),
};

function createBuffer(): object {
  const constants = { MAX_LENGTH: 0xffff_ffff, MAX_STRING_LENGTH: 0x1fff_ffe8 };
  const limits = { constants, kMaxLength: constants.MAX_LENGTH, kStringMaxLength: constants.MAX_STRING_LENGTH };
  // Packages test whether these exist.
  const missing = { Blob: undefined, File: undefined };
  const own = { Buffer, atob, btoa, INSPECT_MAX_BYTES: 50 };
  return borrowModule('buffer', /^is|^transcode$/, { ...own, ...limits, ...missing });
}

function createCluster(): object {
  const roles = { isPrimary: true, isMaster: true, isWorker: false };
  const state = { workers: {}, settings: {}, schedulingPolicy: 2 };
  return withRefusals('cluster', Object.assign(new EventEmitter(), roles, state));
}

function createWorkerThreads(): object {
  return withRefusals('worker_threads', {
    isMainThread: true,
    isInternalThread: false,
    threadId: 0,
    threadName: '',
    parentPort: null,
    workerData: null,
    resourceLimits: {},
    locks: makeRefusals('worker_threads.locks', 'query request'),
    BroadcastChannel,
  });
}

const OS = {
  EOL: '\n',
  devNull: '/dev/null',
  hostname: () => outside.name,
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  release: () => '0.0.0',
  endianness: () => 'LE',
  homedir: () => FOLDER,
  tmpdir: () => '/tmp',
  availableParallelism: () => 1,
  cpus: () => [{ model: 'simulated', speed: 0 }],
  networkInterfaces: () => (outside.kind === 'module' ? listInterfaces() : {}),
  uptime: process.uptime,
};

function createPath(): object {
  const [posix, win32] = [real('path').posix, real('path').win32].map((original) => {
    const { sep, delimiter } = original;
    const resolve = (...paths: string[]) => borrow(original.resolve)(FOLDER, ...paths);
    const relative = (from: string, to: string) => original.relative(resolve(from), resolve(to));
    return { ...borrowAll(original, /^[a-z]/), resolve, relative, sep, delimiter };
  });
  Object.assign(win32, { posix, win32 });
  return Object.assign(posix, { posix, win32 });
}

const loaded = new Map<string, object>();

/** @throws if Node has no such module. */
export function requireBuiltin(specifier: string): object {
  const name = specifier.replace(/^node:/, '');
  return loaded.getOrInsertComputed(name, () =>
    Object.hasOwn(BUILTINS, name) ? BUILTINS[name]() : refuseModule(specifier),
  );
}

/** `process.getBuiltinModule`. */
export function getBuiltinModule(id: string): object | undefined {
  requireType('id', id, 'string');
  return outside.getBuiltin(id) === undefined ? undefined : requireBuiltin(id);
}

function refuseModule(specifier: string): object {
  const original = outside.getBuiltin(specifier);
  if (original !== undefined) return withRefusals(specifier.replace(/^node:/, ''), {}, original);
  const message = `Cannot find module '${specifier}': it must be installed, named by a string literal, and no native addon`;
  throw Object.assign(new Error(message), { code: 'MODULE_NOT_FOUND' });
}

/** By the name of its file. */
const requires = new Map<string, unknown>();

export function registerRequire(filename: string, require: unknown): void {
  requires.set(resolveFile(filename), require);
}

function createRequire(from: string | URL): unknown {
  return requires.get(resolveFile(from)) ?? requireBuiltin;
}

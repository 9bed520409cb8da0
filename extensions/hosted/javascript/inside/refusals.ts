/**
 * What cannot be virtual. A program may import it, since packages import much that they never use.
 * A call throws an error that says what to use instead.
 */
import { write } from './output.ts';
import { outside } from './outside.ts';

const isModule = outside.kind === 'module';

/** The first that matches the name counts. */
const ALTERNATIVES: readonly (readonly [RegExp, string])[] = [
  [/^dns\b/, isModule ? 'use dns.lookup with the name of a node' : 'write messages to stdout'],
  [
    /^(fetch|WebSocket|EventSource|net|tls|dgram|https?|http2)\b/,
    isModule ? 'use node:net, node:dgram, host.send() or host.request()' : 'write messages to stdout',
  ],
  [/^(fs|sqlite)\b/, isModule ? 'use host.storage, or import a JSON file' : 'keep data in memory, and log to stderr'],
  [/^(child_process|cluster|worker_threads)\b/, 'a node is one thread: call the code directly'],
  [/^crypto\b/, 'use a package in JavaScript, such as @noble/curves, which takes its randomness from the seed'],
  [/^zlib\b/, 'use the function whose name ends in Sync'],
  [/^async_hooks\b/, 'pass the context as an argument'],
  [/^Atomics\b/, 'wait with setTimeout'],
];

const reported = new Set<string>();
const newlyRefused: string[] = [];

/** The names that were first refused since the last call. */
export const takeRefused = (): string[] => newlyRefused.splice(0);

/** The program may catch the error and retry for ever, so the log and the report name the API. */
export function noteRefusal(name: string, message: string): void {
  if (reported.has(name)) return;
  reported.add(name);
  newlyRefused.push(name);
  write(2, `${message}\n`);
}

/** The errors that say what this process lacks. V8 writes the first two. */
const limitErrors = new Set(['Deno is not defined', 'Bun is not defined']);

/** Notes a call of an API that a real process would have. @returns the message for the program. */
export function noteUnavailable(api: string, alternative?: string): string {
  const message = `${api} is not available in a simulation${alternative === undefined ? '' : `: ${alternative}`}`;
  limitErrors.add(message);
  noteRefusal(api, message);
  return message;
}

/** A program may wrap such an error, or log it and exit, so only the error's text is left of it. */
export const quotesLimitError = (text: string): boolean => [...limitErrors].some((error) => text.includes(error));

/** The package that makes the current call, and the one through which the user's code reached it. */
function nameCallers(): string {
  const frames = String(new Error().stack).split('\n').slice(1);
  const names = frames.map((frame) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(frame)?.[1]);
  const packages = names.slice(0, [...names, undefined].indexOf(undefined));
  if (packages.length === 0) return '';
  return ` (called by the package ${[...new Set([packages[0], packages.at(-1)])].join(' for ')})`;
}

export function refuse(name: string, alternative = ALTERNATIVES.find(([names]) => names.test(name))?.[1]): never {
  const message = noteUnavailable(name + nameCallers(), alternative);
  throw Object.assign(new Error(message), { code: 'ERR_NOT_SIMULATED' });
}

/** A function or class that refuses when it is called. */
export function makeRefusal(name: string): () => never {
  // Not an arrow function, because `new` and `extends` must get as far as the call.
  return function refused() {
    return refuse(name);
  };
}

/** Members of `owner` that refuse. @param names separated by white space. */
export function makeRefusals(owner: string, names: string): Record<string, () => never> {
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, makeRefusal(`${owner}.${name}`)]));
}

/** Our part of a module of Node. Its other functions refuse, and its constants are copied. */
export function withRefusals<Own extends object>(name: string, own: Own, original = outside.getBuiltin(name)): Own {
  for (const [key, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(original ?? {}))) {
    if (key in own) continue;
    // A getter of the real Node might load more, or print a warning.
    const isCode = descriptor.get !== undefined || typeof descriptor.value === 'function';
    if (!isCode && !/^([A-Z]\w+|constants|codes)$/.test(key)) continue;
    const value = isCode ? makeRefusal(`${name}.${key}`) : JSON.parse(JSON.stringify(descriptor.value) ?? 'null');
    Object.defineProperty(own, key, { value, enumerable: descriptor.enumerable!, writable: true, configurable: true });
  }
  return own;
}

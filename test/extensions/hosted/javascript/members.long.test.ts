// Each member of a module or object that a realm imitates exists there, if only to refuse by name.
// Otherwise a user reads "x is not a function", and looks for the fault in their own code.
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeProgram } from '../../../support/cli/write-program.ts';
import { runSockets } from '../../support/sockets.ts';
import { runInNode } from './harness.ts';

const root = temporaryFolder();

const MODULES = `assert assert/strict buffer cluster console crypto dgram diagnostics_channel dns dns/promises events fs
  fs/promises module net os path perf_hooks process querystring readline readline/promises stream stream/consumers
  stream/promises string_decoder timers timers/promises tty url util util/types worker_threads zlib`.split(/\s+/);

/** Their own members count, and those of their classes. */
const NAMESPACES = [
  ...MODULES.map((name) => `load('${name}')`),
  ...['Readable', 'Writable', 'Duplex'].map((name) => `load('stream').${name}`),
  "load('crypto').KeyObject",
  'process.memoryUsage',
  'Buffer',
  'URL',
  'AbortSignal',
];

/** Only the members of their classes count, because Node keeps its internals in fields. */
const INSTANCES = [
  ...['Readable', 'Writable', 'Duplex', 'Transform'].map((name) => `new (load('stream').${name})()`),
  "load('net').createServer()",
  "new (load('net').Socket)()",
  "load('dgram').createSocket('udp4')",
  "load('readline').createInterface(new (load('stream').PassThrough)())",
  "load('crypto').generateKeyPairSync('ed25519').publicKey",
  "load('diagnostics_channel').channel('a')",
  "load('diagnostics_channel').tracingChannel('a')",
  "new (load('string_decoder').StringDecoder)()",
  'setTimeout(() => {})',
  'setImmediate(() => {})',
  'Buffer.alloc(0)',
  'performance',
  'crypto',
  'crypto.subtle',
  'new AbortController()',
  'AbortSignal.abort()',
  "new BroadcastChannel('a')",
  'new DOMException()',
  "new CustomEvent('a')",
  'new TextDecoder()',
  'new TextEncoder()',
  "new URL('file:///')",
  'new URLSearchParams()',
];

/** What Node has for itself, and does not document. */
const INTERNAL = /^(_|super_$|usingDomains$|kMaxEventTarget|moduleLoadList$|domain$|writeKnownBuffer$)/;

/** Defines `listMembers(object)`. A well-known symbol is written as in a program, such as `Symbol.dispose`. */
const LIST_MEMBERS = `function listMembers(object) {
  if ([null, Object.prototype, Function.prototype].includes(object)) return [];
  const names = Reflect.ownKeys(object).flatMap((key) =>
    typeof key === 'string' ? [key] : key.description.match(/^Symbol\\.(async)?(dispose|iterator)$/i)?.[0] ?? []);
  return [...names, ...listMembers(Object.getPrototypeOf(object))];
}
const load = process.getBuiltinModule;`;

const SUBJECTS = [...NAMESPACES, ...INSTANCES];
const OF_ANY_FUNCTION = ['length', 'name', 'prototype', 'constructor', 'arguments', 'caller'];

let inNode: string[][];
let inRealm: string[][];
beforeAll(() => {
  const classes = INSTANCES.map((instance) => `Object.getPrototypeOf(${instance})`);
  const source = `${LIST_MEMBERS} console.log(JSON.stringify([${[...NAMESPACES, ...classes]}].map(listMembers)))`;
  inNode = JSON.parse(runInNode(writeProgram(root, `${source}; process.stdout.write('', () => process.exit())`))[0]);
  [[inRealm]] = runSockets([`${LIST_MEMBERS} see([${SUBJECTS}].map(listMembers))`]);
});

test.each(SUBJECTS)('%s has all members of the real one', (subject) => {
  const index = SUBJECTS.indexOf(subject);
  const wanted = inNode[index].filter((name) => !INTERNAL.test(name) && !OF_ANY_FUNCTION.includes(name));
  expect(wanted.length).toBeGreaterThan(0);
  expect(wanted.filter((name) => !inRealm[index].includes(name)).join(' ')).toBe('');
});

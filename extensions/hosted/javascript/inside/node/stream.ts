/**
 * The module `stream`: Node's own files, which each realm runs again, so that they use its promises,
 * `nextTick` and `Buffer`. `prelude-build.mjs` copies them.
 */
import { TextDecoder } from '../web/encoding.ts';
import { Buffer } from './buffer.ts';
import { createInternals, primordials } from './stream-internals.ts';

/** By Node's name for each file. `prelude-build.mjs` declares it. */
declare const $nodeFiles: Readonly<
  Record<string, (module: { exports: unknown }, require: (name: string) => unknown, primordials: object) => void>
>;

const modules = new Map<string, { exports: unknown }>();
let internals: Readonly<Record<string, object>> | undefined;

/** The first call runs the files, which takes milliseconds. */
export const loadStreams = () => requireNodeFile('stream') as typeof import('node:stream');

function requireNodeFile(name: string): unknown {
  internals ??= createInternals(requireNodeFile);
  if (Object.hasOwn(internals, name)) return internals[name];
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  if (!Object.hasOwn($nodeFiles, name)) throw new Error(`the streams of this Node need ${name}: use Node 26`);
  // The files require each other in circles, so a module is known before it has run.
  const module = modules.getOrInsert(name, { exports: {} });
  $nodeFiles[name](module, requireNodeFile, primordials);
  return module.exports;
}

type Source = AsyncIterable<string | Uint8Array>;

/** As a `Blob` reads its parts. */
function toBytes(chunk: unknown): Uint8Array {
  if (ArrayBuffer.isView(chunk)) return new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  return chunk instanceof ArrayBuffer ? new Uint8Array(chunk) : Buffer.from(String(chunk));
}

async function buffer(source: Source): Promise<Uint8Array> {
  const chunks = [];
  for await (const chunk of source) chunks.push(toBytes(chunk));
  return Buffer.concat(chunks);
}

async function text(source: Source): Promise<string> {
  const decoder = new TextDecoder();
  let all = '';
  for await (const chunk of source) all += typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true });
  return all + decoder.decode();
}

/** The module `stream/consumers`. Node's own needs `Blob`. */
export const consumers = {
  buffer,
  text,
  arrayBuffer: async (source: Source) => (await buffer(source)).buffer,
  bytes: async (source: Source) => new Uint8Array(await buffer(source)),
  json: async (source: Source) => JSON.parse(await text(source)),
};

/** The module `stream`: the npm package readable-stream, and what that lacks. `prelude.ts` changes its `read`. */
import type { Duplex, DuplexOptions, Writable } from 'node:stream';
import { nextTick } from '../event-loop.ts';
import { makeRefusal } from '../refusals.ts';
import { TextDecoder } from '../web/encoding.ts';
import { createAbortError } from './abortable.ts';
import { Buffer } from './buffer.ts';

/** Node's default. The package has 16 KiB. */
const HIGH_WATER_MARK_BYTES = 64 * 1024;

let streams: typeof import('node:stream') | undefined;

/** The first call loads the package, which takes milliseconds. */
export function loadStreams(): typeof import('node:stream') {
  if (streams !== undefined) return streams;
  const { Stream } = require('readable-stream');
  for (const name of ['Readable', 'Writable', 'Duplex'])
    for (const method of ['fromWeb', 'toWeb']) Stream[name][method] = makeRefusal(`stream.${name}.${method}`);
  Stream.setDefaultHighWaterMark(false, HIGH_WATER_MARK_BYTES);
  Stream.Writable.prototype[Symbol.asyncDispose] = disposeWritable;
  streams = Object.assign(Stream, { duplexPair });
  return Stream;
}

async function disposeWritable(this: Writable): Promise<void> {
  if (!this.destroyed) this.destroy(this.writableFinished ? undefined : createAbortError({ reason: undefined }));
  await loadStreams()
    .promises.finished(this)
    .catch((error: Error) => {
      if (error.name !== 'AbortError') throw error;
    });
}

function duplexPair(options?: DuplexOptions): Duplex[] {
  /** For each side, the callback of the write that waits until the other side reads. */
  const waiting: (() => void)[][] = [[], []];
  const createSide = (own: number): Duplex =>
    new (loadStreams().Duplex)({
      ...options,
      read: () => waiting[1 - own].pop()?.(),
      write(chunk, _encoding, done) {
        // An empty chunk causes no read.
        if (chunk.length === 0) return nextTick(done);
        waiting[own].push(done);
        sides[1 - own].push(chunk);
      },
      final: (done) => sides[1 - own].once('end', done).push(null),
    });
  const sides = [0, 1].map(createSide);
  return [...sides];
}

type Source = AsyncIterable<string | Uint8Array>;

async function buffer(source: Source): Promise<Uint8Array> {
  const chunks = [];
  for await (const chunk of source) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

const text = async (source: Source) => new TextDecoder().decode(await buffer(source));

/** The module `stream/consumers`. */
export const consumers = {
  buffer,
  text,
  arrayBuffer: async (source: Source) => (await buffer(source)).buffer,
  json: async (source: Source) => JSON.parse(await text(source)),
};

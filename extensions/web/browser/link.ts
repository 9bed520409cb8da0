/** Encodes a whole run as a URL fragment, and decodes it. It works in browsers and in Node. */

import type { RunData } from '../../../player/run-data.ts';
import { FORMATS } from '../../../sim/base/formats.ts';
import { MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from '../../../sim/scenario/language/bounds.ts';

/** A scenario with its data, and a long session. A short link can inflate to gigabytes. */
const MAX_RUN_BYTES = 4 * MAX_TEXT_LENGTH + MAX_DATA_LENGTH;

export class LinkTooLargeError extends Error {
  override readonly name = 'LinkTooLarge';
}

export async function encodeRun(run: RunData): Promise<string> {
  const bytes = await pipeBytes(
    new CompressionStream('deflate-raw'),
    new TextEncoder().encode(JSON.stringify({ format: FORMATS.run, ...run })),
  );
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/**
 * @throws LinkTooLargeError, or another error if the text is not an encoded run: a URL can be
 * truncated when it is copied.
 */
export async function decodeRun(text: string): Promise<RunData> {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = await pipeBytes(
    new DecompressionStream('deflate-raw'),
    Uint8Array.from(binary, (character) => character.charCodeAt(0)),
  );
  return JSON.parse(new TextDecoder().decode(bytes)) as RunData;
}

async function pipeBytes(
  stream: CompressionStream | DecompressionStream,
  bytes: Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  let [read, written] = [0, 0];
  // Browsers inflate each piece at once, so small pieces let the limit stop them early.
  const pieces = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull(controller) {
      if (read < bytes.length) controller.enqueue(bytes.subarray(read, read + PIECE_BYTES));
      else controller.close();
      read += PIECE_BYTES;
    },
  });
  const reader = pieces.pipeThrough(stream).getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    written += part.value.length;
    if (written > MAX_RUN_BYTES) {
      await reader.cancel();
      throw new LinkTooLargeError();
    }
    parts.push(part.value);
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}

const PIECE_BYTES = 16_384;

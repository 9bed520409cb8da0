/** Encodes a whole run as a URL fragment, and decodes it. It works in browsers and in Node. */
import type { RunData } from './run-data.ts';

export async function encodeRun(run: RunData): Promise<string> {
  const bytes = await pipeBytes(new CompressionStream('deflate-raw'), new TextEncoder().encode(JSON.stringify(run)));
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** @throws if the text is not an encoded run: a URL can be truncated when it is copied. */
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
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

/** The module `fs` has stdin, stdout and stderr, and no files but the `.wasm` files of the bundle. */
import { setImmediate } from '../event-loop.ts';
import { write } from '../output.ts';
import { type AnyFunction, FOLDER, outside, real, resolveFile } from '../outside.ts';
import { refuse, withRefusals } from '../refusals.ts';
import { Buffer } from './buffer.ts';
import { getOutput, getStdin, readBlocking, readLater } from './stdio.ts';

type File = number | string;
type Range = number | { offset?: number; length?: number } | null;

const DEVICES = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

const toDescriptor = (file: File) => (typeof file === 'number' ? file : DEVICES.indexOf(file));

function requireDescriptor(name: string, file: File, ...allowed: number[]): number {
  return allowed.includes(toDescriptor(file)) ? toDescriptor(file) : refuse(`fs.${name}`);
}

/** The part of a buffer that the arguments of `read` or `write` select. */
function selectBytes(buffer: ArrayBufferView, range?: Range, count?: number | null): Uint8Array {
  const { offset = 0, length = count } = typeof range === 'number' ? { offset: range } : (range ?? {});
  return new Uint8Array(buffer.buffer, buffer.byteOffset + offset, length ?? buffer.byteLength - offset);
}

function writeSync(name: string, file: File, data: string | Uint8Array, range?: Range, count?: number): number {
  const bytes = typeof data === 'string' ? Buffer.from(data) : selectBytes(data, range, count);
  write(requireDescriptor(name, file, 1, 2), bytes);
  return bytes.length;
}

function readSync(file: File, buffer: Uint8Array, range?: Range, count?: number): number {
  requireDescriptor('readSync', file, 0);
  return readBlocking(selectBytes(buffer, range, count));
}

function read(file: File, ...args: unknown[]): void {
  requireDescriptor('read', file, 0);
  const callback = args.pop() as AnyFunction;
  const [buffer = Buffer.alloc(16_384), range, count] = args as [Uint8Array?, Range?, number?];
  readLater(selectBytes(buffer, range, count), (bytesRead) => callback(null, bytesRead, buffer));
}

function writeAsync(name: string, ...args: unknown[]): void {
  const callback = args.pop() as AnyFunction;
  const written = writeSync(name, ...(args as [File, string]));
  setImmediate(callback, null, written, args[1]);
}

function readFileSync(file: File | URL): Uint8Array {
  if (toDescriptor(file as File) === 0)
    refuse('fs.readFileSync(0)', 'it waits for the end of stdin, which never comes; read lines with readline');
  const { resolve } = real('path').posix;
  const path = resolveFile(file);
  for (const { name, assets } of outside.files)
    for (const [asset, bytes] of Object.entries(assets))
      if (resolve(FOLDER, name, '..', asset) === path) return Buffer.from(bytes);
  return refuse('fs.readFileSync');
}

export function createFs(): object {
  const writeWhole = (name: string) => (file: File, data: string) => void writeSync(name, file, data);
  const promises = withRefusals(
    'fs.promises',
    { readFile: async (file: File) => readFileSync(file) },
    real('fs').promises,
  );
  return withRefusals('fs', {
    promises,
    read,
    readSync,
    write: writeAsync.bind(null, 'write'),
    writeSync: writeSync.bind(null, 'writeSync'),
    writeFileSync: writeWhole('writeFileSync'),
    appendFileSync: writeWhole('appendFileSync'),
    openSync: (file: File) => requireDescriptor('openSync', file, 0, 1, 2),
    closeSync() {},
    fsyncSync() {},
    // Only macOS has these.
    lchmod: undefined,
    lchmodSync: undefined,
    existsSync: () => false,
    readFileSync,
    createReadStream(file: File, options?: { fd?: number }) {
      requireDescriptor('createReadStream', options?.fd ?? file, 0);
      return getStdin();
    },
    createWriteStream: (file: File, options?: { fd?: number }) =>
      getOutput(requireDescriptor('createWriteStream', options?.fd ?? file, 1, 2) as 1 | 2),
  });
}

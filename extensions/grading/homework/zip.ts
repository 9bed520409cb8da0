/**
 * Zip files, with limits on what they expand to. Entries are inflated one at a time, in memory.
 * fflate never writes more than an archive declares, so the limits are checked before inflating.
 */
import { strFromU8, type UnzipFileInfo, unzipSync } from 'fflate';
import { formatNumber } from '../../../sim/base/format.ts';
import { mebibytes } from '../../../sim/recording/size.ts';
import type { InputFile } from './files.ts';

const MIB = 1_048_576;

/** A zip file is read as a whole. */
export const MAX_ZIP_BYTES = 1_024 * MIB;

/** What a zip file may still expand to, together with the zip files in it. */
interface Allowance {
  readonly limit: { readonly bytes: number; readonly files: number };
  bytes: number;
  files: number;
}

/** The outermost zip file may have a whole class, with an HTML file of 2 MB for each task. */
const OUTER = { bytes: 4_096 * MIB, files: 50_000 };
/** One inside it is the work of one student, and must leave enough for the others. */
const INNER = { bytes: 256 * MIB, files: 500 };
const MAX_DEPTH = 3;
/** Files and folders in one zip file. Its list is read again for each file. */
const MAX_ENTRIES = 5_000;

/** One allowance for each zip file around a file, the outermost first. */
export type Nesting = readonly Allowance[];

export function isZip(bytes: Uint8Array): boolean {
  const start = String.fromCharCode(...bytes.subarray(0, 4));
  return start === 'PK\x03\x04' || start === 'PK\x05\x06';
}

/** Whether these are the entries of a document of Word, Excel or LibreOffice, which is a zip file too. */
export function isOfficeDocument(entries: readonly InputFile[]): boolean {
  return entries.some(({ name }) => name === '[Content_Types].xml' || name === 'mimetype');
}

/** @returns its files, and their nesting. @throws Error if it is damaged or exceeds a limit. */
export function openZip(zip: Uint8Array, around: Nesting): { entries: readonly InputFile[]; nesting: Nesting } {
  if (around.length === MAX_DEPTH) throw new Error(`zip files are nested more than ${MAX_DEPTH} deep`);
  const entries = listEntries(zip).flatMap(({ name, size, originalSize, compression }, index) => {
    const path = name.replaceAll('\\', '/');
    // An entry that is not compressed has the size that it takes, whatever it declares.
    const file = { name: path, size: compression === 0 ? size : originalSize, read: () => inflateEntry(zip, index) };
    return path.endsWith('/') ? [] : file;
  });
  const limit = around.length === 0 ? OUTER : INNER;
  const nesting = [...around, { limit, ...limit }];
  const bytes = entries.reduce((sum, { size }) => sum + size, 0);
  const exceeded = nesting.findLast((left) => bytes > left.bytes || entries.length > left.files);
  if (exceeded !== undefined) throw tooLarge(exceeded.limit);
  for (const left of nesting) {
    left.bytes -= bytes;
    left.files -= entries.length;
  }
  return { entries, nesting };
}

function tooLarge({ bytes, files }: Allowance['limit']): Error {
  return new Error(`the zip file expands to more than ${mebibytes(bytes)} or ${formatNumber(files)} files`);
}

function listEntries(zip: Uint8Array): readonly UnzipFileInfo[] {
  const entries: UnzipFileInfo[] = [];
  const isFull = () => entries.length > MAX_ENTRIES;
  try {
    unzipSync(zip, {
      // Many programs write UTF-8 without setting its flag.
      filenameDecoder: (name) => strFromU8(name),
      filter(entry) {
        entries.push(entry);
        if (isFull()) throw new Error(`the zip file has more than ${formatNumber(MAX_ENTRIES)} entries`);
        return false;
      },
    });
  } catch (error) {
    throw isFull() ? error : new Error('the zip file is damaged or incomplete');
  }
  return entries;
}

/** By position, because two entries may have the same name. */
function inflateEntry(zip: Uint8Array, wanted: number): Uint8Array {
  let index = 0;
  try {
    return Object.values(unzipSync(zip, { filter: () => index++ === wanted }))[0];
  } catch {
    throw new Error('it cannot be unpacked: it is encrypted, damaged, or compressed in an unusual way');
  }
}

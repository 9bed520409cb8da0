/**
 * Decodes text files: UTF-8 or UTF-16, with or without a byte order mark, with any line endings.
 * All input files go through here.
 */
import { firstIndex } from '../base/collections.ts';

/** The file cannot be decoded unambiguously. The message says what it contains instead. */
export class NotTextError extends Error {
  override readonly name = 'NotText';
}

/** @returns the text, in which each line ends with `\n`. @throws NotTextError */
export function decodeText(bytes: Uint8Array): string {
  const other = OTHER_FILES.find(({ start }) => start.every((byte, index) => bytes[index] === byte));
  if (other !== undefined) throw new NotTextError(other.why);
  const encoding = detectEncoding(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new NotTextError(
      encoding === 'utf-8' ? notUtf8(bytes) : `it begins as ${encoding.toUpperCase()}, but is damaged`,
    );
  }
  if (text.includes('\0')) throw new NotTextError('it is a binary file, not a text');
  return withLineFeeds(text);
}

/** Decodes with replacement characters for invalid bytes: enough to detect the type of the file. */
export function decodeTextLossy(bytes: Uint8Array): string {
  return withLineFeeds(new TextDecoder(detectEncoding(bytes)).decode(bytes));
}

const OTHER_FILES = [
  { start: [0xff, 0xfe, 0, 0], why: 'it is UTF-32: save it as UTF-8' },
  { start: [0x1f, 0x8b], why: 'it is compressed (gzip): unpack it first' },
  { start: [0x50, 0x4b, 3, 4], why: 'it is a ZIP archive or a spreadsheet: unpack it, or save the table as CSV' },
  { start: [0xd0, 0xcf, 0x11, 0xe0], why: 'it is an old Office file: save the table as CSV' },
];

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Without a byte order mark, zero bytes reveal UTF-16: every second byte of Latin text is zero. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const start = bytes.subarray(0, 64);
  const zeros = [0, 1].map((half) => start.filter((byte, index) => index % 2 === half && byte === 0).length);
  const threshold = start.length / 3;
  if (zeros[1] > threshold && zeros[0] === 0) return 'utf-16le';
  if (zeros[0] > threshold && zeros[1] === 0) return 'utf-16be';
  return 'utf-8';
}

/** Shows the first invalid byte as Windows-1252, the most likely encoding of such a file. */
function notUtf8(bytes: Uint8Array): string {
  const at = firstWrongByte(bytes);
  const line = bytes.subarray(0, at).filter((byte) => byte === LINE_FEED).length + 1;
  const letter = new TextDecoder('windows-1252').decode(bytes.subarray(at, at + 1));
  return `it is not UTF-8: line ${line} has a "${letter}" as Windows-1252 (ANSI) writes it. Save the file as UTF-8`;
}

const LINE_FEED = 10;

function firstWrongByte(bytes: Uint8Array): number {
  const isRight = (length: number, stream: boolean) => {
    try {
      new TextDecoder('utf-8', { fatal: true }).decode(bytes.subarray(0, length), { stream });
      return true;
    } catch {
      return false;
    }
  };
  let right = firstIndex(bytes.length, (length) => !isRight(length + 1, true));
  // The error may be in a multi-byte sequence that began earlier.
  while (!isRight(right, false)) right--;
  return right;
}

/** The files of old Macintosh systems have only carriage returns. */
function withLineFeeds(text: string): string {
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

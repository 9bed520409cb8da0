/**
 * The recording of a live network grows while the network runs, because its run cannot be repeated.
 * The file begins with a whole recording, the head. Below its digest follows `appended:`, a list
 * with one line for each segment of the log: its entries, and the position that the run has reached.
 *
 * A line has a digest that covers all lines before it too. A kill or a full disk can tear only the
 * last line, and the reader ignores that one.
 */
import { z } from 'zod';
import { sha256Hex } from '../base/hash.ts';
import type { LiveEntry } from '../scenario/live-log.ts';
import { serializeChecksums } from './checksums.ts';
import { parseEntries, toStoredEntry } from './live-log.ts';
import { serializeObserved } from './observed.ts';
import { checkJsonSize, inflate, MAX_JSON_BYTES, packBytes, toJsonBytes } from './packed.ts';
import type { Recording } from './recording.ts';
import { checkFileSize, recordingText } from './write.ts';

const KEY = 'appended:\n';
const LINE = /^- \{ sha256: "([0-9a-f]{16})", segment: (.*) \}$/;

/** Only the last segment of a run has the checksums: they are larger than most segments. */
export type Segment = Pick<Recording, 'ended'> &
  Partial<Pick<Recording, 'trail'>> & { readonly live: readonly LiveEntry[] };

const chainDigest = (previous: string, json: string) => sha256Hex(previous + json).slice(0, 16);

/** Makes the text of a growing file, and keeps nothing of it. */
export class LogAppender {
  /** The beginning of the file. */
  readonly head: string;
  private digest = '';
  private fileBytes: number;
  private jsonBytes = 0;
  private observed: Readonly<Record<string, unknown>> = {};

  /** @param start the run before the first entry of its log. */
  constructor(start: Recording) {
    this.head = recordingText({ ...start, live: [] }) + KEY;
    this.fileBytes = new TextEncoder().encode(this.head).length;
  }

  /** The next line of the file. @throws RecordingTooLarge if a reader would refuse the file then. */
  formatSegment({ ended: { observed, ...ended }, trail, live }: Segment): string {
    const bytes = toJsonBytes(live.map(toStoredEntry));
    this.jsonBytes += bytes.length;
    checkJsonSize(this.jsonBytes);
    const changes =
      observed && this.takeChanges({ ...serializeObserved(observed), ...(!trail && { trail: undefined }) });
    const json = JSON.stringify({
      ended,
      observed: changes,
      trail: trail && serializeChecksums(trail),
      log: packBytes(bytes).replaceAll('\n', ''),
    });
    this.digest = chainDigest(this.digest, json);
    const line = `- { sha256: "${this.digest}", segment: ${json} }\n`;
    this.fileBytes += line.length;
    checkFileSize(this.fileBytes);
    return line;
  }

  /** The parts of `observed` that differ from the segment before. Most segments have no new field. */
  private takeChanges(observed: Readonly<Record<string, unknown>>): object {
    const before = this.observed;
    this.observed = observed;
    const isNew = ([key, value]: [string, unknown]) => JSON.stringify(value) !== JSON.stringify(before[key]);
    return Object.fromEntries(Object.entries(observed).filter(isNew));
  }
}

/** The head of a file, and its appended lines. @param text ends with a line feed. */
export function splitAppended(text: string): { readonly head: string; readonly lines: readonly string[] } {
  const start = text.indexOf(`\n${KEY}`) + 1;
  if (start === 0) return { head: text, lines: [] };
  const lines = text.slice(start + KEY.length).split('\n');
  return { head: text.slice(0, start), lines: lines.slice(0, -1) };
}

/** The JSON of each segment, without a torn last one; null if an earlier line was changed. */
export function verifySegments(lines: readonly string[]): readonly string[] | null {
  const segments: string[] = [];
  let previous = '';
  for (const line of lines) {
    const [, digest, json = ''] = LINE.exec(line) ?? [];
    if (digest !== chainDigest(previous, json))
      return digest === undefined && segments.length === lines.length - 1 ? segments : null;
    segments.push(json);
    previous = digest;
  }
  return segments;
}

const zSegment = z.strictObject({
  ended: z.looseObject({}),
  observed: z.looseObject({}).optional(),
  trail: z.unknown().optional(),
  log: z.string(),
});

/**
 * The entries of all segments, and the keys of the head that the last one replaces.
 * @throws if a segment is malformed, or if all together are too large.
 */
export function joinSegments(segments: readonly string[]): { readonly live: LiveEntry[]; readonly latest: object } {
  const live: LiveEntry[] = [];
  let latest = {};
  let observed: object | undefined;
  let room = MAX_JSON_BYTES;
  for (const segment of segments) {
    const { log, ended, trail, observed: changes } = zSegment.parse(JSON.parse(segment));
    const json = inflate(log, room);
    room -= json.length;
    for (const entry of parseEntries(JSON.parse(json), live.at(-1)?.us)) live.push(entry);
    observed = changes && { ...observed, ...changes };
    latest = { ended: { ...ended, ...(observed && { observed }) }, trail };
  }
  return { live, latest };
}

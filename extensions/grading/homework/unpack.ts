/**
 * Finds the recordings in the files of a class: as they are, in HTML files, in links, and in zip
 * files. Content decides, not the name. Each other file gets a row that says why it has none. All
 * files are read as data: no code in them runs.
 */
import { decodeTextLossy } from '../../../sim/files/text.ts';
import { extractEmbeddedRun } from '../../../sim/recording/html-file.ts';
import { RECORDING_HEADER } from '../../../sim/recording/recording.ts';
import { MAX_RECORDING_BYTES, mebibytes } from '../../../sim/recording/size.ts';
import { type FoundRecording, failedRow, type InputFile, otherRow, type UngradedRow } from './files.ts';
import { decodeLink, findLinks } from './links.ts';
import { isOfficeDocument, isZip, MAX_ZIP_BYTES, type Nesting, openZip } from './zip.ts';

type Found = FoundRecording | UngradedRow;

/** What macOS adds to folders and zip files. */
const SKIPPED = /(^|\/)(\.DS_Store$|\._[^/]*$|__MACOSX\/)/;
/** These have thousands of files, so each gets one row. */
export const TOOL_FOLDER = /(^|\/)(node_modules|\.git)\//;

/** In the order of their names. Only one file is in memory at a time, with the zip files around it. */
export async function* findRecordings(files: readonly InputFile[], nesting: Nesting = []): AsyncGenerator<Found> {
  const toolFolders = new Set<string>();
  for (const file of files.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    if (SKIPPED.test(file.name)) continue;
    const tool = TOOL_FOLDER.exec(file.name);
    if (tool === null) {
      yield* unpackFile(file, nesting);
      continue;
    }
    const folder = file.name.slice(0, tool.index + tool[0].length);
    if (!toolFolders.has(folder)) yield otherRow(folder, 'the folder of a tool');
    toolFolders.add(folder);
  }
}

async function* unpackFile({ name, size, read }: InputFile, nesting: Nesting): AsyncGenerator<Found> {
  const refuse = (why: string) => (/\.(recording|rec|zip)$/i.test(name) ? failedRow : otherRow)(name, why);
  const limit = /\.zip$/i.test(name) ? MAX_ZIP_BYTES : MAX_RECORDING_BYTES;
  let found = 0;
  try {
    if (size > limit) return yield refuse(`it is larger than ${mebibytes(limit)}`);
    const bytes = await read();
    for await (const each of isZip(bytes) ? unpackZip(name, bytes, nesting) : unpackText(name, bytes)) {
      found++;
      yield each;
    }
    if (found === 0) yield refuse(bytes.length === 0 ? 'it is empty' : 'it has no recording, and no link to one');
  } catch (error) {
    yield failedRow(name, (error as Error).message);
  }
}

async function* unpackZip(file: string, bytes: Uint8Array, around: Nesting): AsyncGenerator<Found> {
  const { entries, nesting } = openZip(bytes, around);
  if (isOfficeDocument(entries)) return yield otherRow(file, 'an office document');
  yield* findRecordings(
    entries.map((entry) => ({ ...entry, name: `${file}/${entry.name}` })),
    nesting,
  );
}

function* unpackText(file: string, bytes: Uint8Array): Generator<Found> {
  const text = decodeTextLossy(bytes);
  if (text.startsWith(RECORDING_HEADER) && !text.includes(`\n${RECORDING_HEADER}`)) return yield { file, bytes };
  const embedded = readEmbeddedRun(text);
  if (embedded !== null) return yield toFound(file, embedded, 'the HTML file');
  const pasted = findPastedRecordings(text);
  for (const [index, recording] of pasted.entries())
    yield { file: index === 0 ? file : `${file} (recording ${index + 1})`, bytes: new TextEncoder().encode(recording) };
  const links = findLinks(text);
  for (const [index, fragment] of links.entries()) {
    const name = links.length > 1 || pasted.length > 0 ? `${file} (link ${index + 1})` : file;
    const content = decodeLink(fragment);
    yield 'run' in content ? toFound(name, content.run, 'the link') : failedRow(name, content.problem);
  }
}

function readEmbeddedRun(text: string): unknown {
  try {
    return extractEmbeddedRun(text);
  } catch {
    throw new Error('the run in the HTML file is damaged or incomplete');
  }
}

/** The recordings between other text, as in an email. */
function findPastedRecordings(text: string): readonly string[] {
  const [, ...parts] = `\n${text}`.split(`\n${RECORDING_HEADER}`);
  return parts.flatMap((part) => {
    const digest = /^sha256: [0-9a-f]{64}$/m.exec(part);
    if (digest !== null) return RECORDING_HEADER + part.slice(0, digest.index + digest[0].length);
    // A truncated submission must get a row too. Other text may just quote a draft.
    return /^sheet:/m.test(part) ? RECORDING_HEADER + part : [];
  });
}

function toFound(file: string, run: unknown, container: string): Found {
  const recording = (run as { readonly recording?: unknown } | null)?.recording;
  if (typeof recording !== 'string') return otherRow(file, `${container} has no recording`);
  return { file, bytes: new TextEncoder().encode(recording) };
}

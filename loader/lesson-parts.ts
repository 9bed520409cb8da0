/** Finds the parts of a lesson that has several: in their files, or in one HTML file. */

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { parse } from 'yaml';
import { readEmbeddedParts } from '../player/lesson/embedded-parts.ts';
import type { RunData } from '../player/recording/run-data.ts';
import { decodeTextLossy } from '../sim/files/text.ts';
import { extractEmbeddedRun } from '../sim/recording/html-file.ts';
import { type LessonDetails, listLessonParts } from '../sim/recording/lesson/course.ts';
import type { Recording } from '../sim/recording/recording.ts';
import type { LoadContext } from './context.ts';
import { orNull, tryOrExplain } from './process/errors.ts';
import { portableJoin } from './process/paths.ts';
import { type Env, resolveUserPath } from './process/user.ts';
import { listFolder } from './read.ts';
import { readRecordingBytes } from './read-recording.ts';
import { type LoadedRecording, loadPlayableRecording, openStored } from './recording.ts';

export interface PartFile {
  readonly file: string;
  /** Without the folder and `.recording`, as `next` has it. */
  readonly name: string;
  readonly details: LessonDetails;
  /** There if `file` is an HTML file with all parts. */
  readonly recording?: Recording;
}

export type LoadedPart = LoadedRecording & Pick<PartFile, 'name'>;

type OpenedFile = Pick<LoadedRecording, 'file' | 'recording'>;

export const lessonName = (file: string): string => basename(file, '.recording');

/** In order. A submission has its other parts in it, so none are looked for. */
export function findOtherParts({ file, recording }: OpenedFile, env: Env): readonly PartFile[] {
  const { lesson: details, sheet } = recording;
  if (details?.part === undefined || sheet !== undefined) return [];
  const embedded = listEmbedded(file, env);
  if (embedded.length > 0) return embedded.filter((each) => each.details.part !== details.part);
  const own = { file, name: lessonName(file), details };
  const neighbours = listNeighbours(file, env).flatMap((each) => orNull(() => peekAtPart(each, env)) ?? []);
  return listLessonParts(own, neighbours).filter((part) => part !== own);
}

/** @throws InputError if one of them cannot be played. */
export async function loadOtherParts(opened: OpenedFile, context: LoadContext): Promise<readonly LoadedPart[]> {
  // A part gives its warnings when it is opened itself.
  const quiet = { ...context, warn: () => {} };
  return Promise.all(findOtherParts(opened, context.env).map((part) => loadPart(part, quiet)));
}

/** @throws InputError if it cannot be played. */
export async function loadPart(
  { file, name, recording }: Omit<PartFile, 'details'>,
  context: LoadContext,
): Promise<LoadedPart> {
  const loaded = await loadPlayableRecording(file, context, recording);
  if (recording === undefined) return { ...loaded, name };
  return { ...loaded, name, recording: openStored(file, loaded.recording, loaded.plan, context) };
}

function listEmbedded(file: string, env: Env): readonly PartFile[] {
  const run = extractEmbeddedRun(decodeTextLossy(readRecordingBytes(file, env))) as RunData | null;
  const parts = tryOrExplain(file, () => readEmbeddedParts(run, 'another part of its lesson'));
  return parts.flatMap(({ name, recording }) =>
    recording.lesson ? { file, name, details: recording.lesson, recording } : [],
  );
}

/** Lessons share a folder, or each has a folder of its name. */
function listNeighbours(file: string, env: Env): readonly string[] {
  const folder = dirname(file);
  const path = resolveUserPath(folder, env);
  const beside = listFolder(path, /\.recording$/).map((name) => portableJoin(folder, name));
  if (basename(path) !== lessonName(file)) return beside;
  const inFolders = listFolder(dirname(path), /./).map((name) => portableJoin(folder, '..', name, `${name}.recording`));
  return [...beside, ...inFolders];
}

/** Also of a draft. Most of these files are no input of the command, so they do not count as read. */
function peekAtPart(file: string, env: Env): PartFile | null {
  const path = resolveUserPath(file, env);
  // Reading a named pipe would wait for a writer.
  if (!statSync(path).isFile()) return null;
  const text = decodeTextLossy(readFileSync(path));
  if (!/\bpart\W+\d/.test(text)) return null;
  const { lesson, sheet }: Partial<Recording> = parse(text, { logLevel: 'error' });
  return lesson?.part === undefined || sheet !== undefined ? null : { file, name: lessonName(file), details: lesson };
}

/** Finds the files of a lesson that has several parts. */

import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { parse } from 'yaml';
import { decodeTextLossy } from '../sim/files/text.ts';
import { type LessonDetails, listLessonParts } from '../sim/recording/lesson/course.ts';
import type { Recording } from '../sim/recording/recording.ts';
import type { LoadContext } from './context.ts';
import { orNull } from './process/errors.ts';
import { portableJoin } from './process/paths.ts';
import { type Env, resolveUserPath } from './process/user.ts';
import { listFolder } from './read.ts';
import { type LoadedRecording, loadPlayableRecording } from './recording.ts';

export interface PartFile {
  readonly file: string;
  /** Without the folder and `.recording`, as `next` has it. */
  readonly name: string;
  readonly details: LessonDetails;
}

type OpenedFile = Pick<LoadedRecording, 'file' | 'recording'>;

export const lessonName = (file: string): string => basename(file, '.recording');

/** In order. A submission has its other parts in it, so none are looked for. */
export function findOtherParts({ file, recording }: OpenedFile, env: Env): readonly PartFile[] {
  const { lesson: details, sheet } = recording;
  if (details?.part === undefined || sheet !== undefined) return [];
  const own = { file, name: lessonName(file), details };
  const neighbours = listNeighbours(file, env).flatMap((each) => orNull(() => peekAtPart(each, env)) ?? []);
  return listLessonParts(own, neighbours).filter((part) => part !== own);
}

/** @throws InputError if one of them cannot be played. */
export async function loadOtherParts(opened: OpenedFile, context: LoadContext): Promise<readonly LoadedRecording[]> {
  // A part gives its warnings when it is opened itself.
  const quiet = { ...context, warn: () => {} };
  return Promise.all(findOtherParts(opened, context.env).map(({ file }) => loadPlayableRecording(file, quiet)));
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
  const text = decodeTextLossy(readFileSync(resolveUserPath(file, env)));
  if (!/\bpart\W+\d/.test(text)) return null;
  const { lesson, sheet }: Partial<Recording> = parse(text, { logLevel: 'error' });
  return lesson?.part === undefined || sheet !== undefined ? null : { file, name: lessonName(file), details: lesson };
}

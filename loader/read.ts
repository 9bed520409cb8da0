/** Reads files and folders, with limits on their size and with errors that a user understands. */

import { closeSync, fstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { shellQuote } from '../sim/base/escape.ts';
import { decodeText } from '../sim/files/text.ts';
import { nearest } from '../sim/scenario/errors/nearest.ts';
import { isTooLong, MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from '../sim/scenario/language/bounds.ts';
import { similarNames } from './find.ts';
import { noteInput } from './inputs.ts';
import { describeError, InputError, orNull, tryOrExplain } from './process/errors.ts';
import { portableJoin, portableRelative } from './process/paths.ts';
import { commandName, type Env, resolveUserPath } from './process/user.ts';

/**
 * Reads a file with a size limit, so it is safe for pipes, endless devices and huge files.
 * @throws the operating system's error, or an Error if there are more than `maxBytes`.
 */
export function readBytes(path: string, maxBytes: number): Buffer {
  const file = openSync(path, 'r');
  noteInput(path);
  try {
    const { size } = fstatSync(file);
    if (size > maxBytes) throw tooLarge(maxBytes);
    const parts: Buffer[] = [];
    let length = 0;
    for (;;) {
      const part = Buffer.allocUnsafe(65_536);
      const read = readSync(file, part);
      if (read === 0) return Buffer.concat(parts);
      parts.push(part.subarray(0, read));
      length += read;
      if (length > maxBytes) throw tooLarge(maxBytes);
    }
  } finally {
    closeSync(file);
  }
}

function tooLarge(maxBytes: number): Error {
  return new Error(`it is larger than ${maxBytes / 1_048_576} MiB, the limit for such a file`);
}

export function isFolder(path: string, env: Env): boolean {
  return statSync(resolveUserPath(path, env), { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Whether a path is this folder, or below it. Both are absolute. */
export function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

/**
 * A path for a file that the user may hand on: from their working directory, or only the name if it
 * is outside. Other folders would tell the name of their account.
 */
export function toPortablePath(file: string, env: Env): string {
  const [path, folder] = [file, '.'].map((each) => resolveUserPath(each, env));
  return isInside(path, folder) ? portableRelative(folder, path) : basename(path);
}

/**
 * The same for the absolute paths in a message, such as one of Node's. The home folder becomes `~`.
 * @param files as the message spells them. The folders of those outside the working directory are left out too.
 */
export function hideFolders(text: string, env: Env, files: readonly string[]): string {
  const hide = (text: string, folder: string, by = '') =>
    dirname(folder) === folder
      ? text
      : text.replaceAll(`${pathToFileURL(folder).href}/`, by).replaceAll(folder + sep, by);
  const here = resolveUserPath('.', env);
  const outside = files.filter((file) => !isInside(resolveUserPath(file, env), here)).map(dirname);
  // A folder that lies in another one comes first.
  const folders = [here, ...outside].sort((a, b) => b.length - a.length);
  const shortened = folders.reduce((each, folder) => hide(each, folder), text);
  return hide(shortened, homedir(), '~/');
}

/** A scenario's text, or a file of keys. @throws like `readBytes`. */
export function readTextAt(path: string): string {
  const text = decodeText(readBytes(path, MAX_TEXT_LENGTH + MAX_DATA_LENGTH));
  if (isTooLong(text)) throw tooLarge(MAX_TEXT_LENGTH);
  return text;
}

/** @throws InputError with the reason. @param commands names that the user may have meant. */
export function readScenario(file: string, env: Env, commands: readonly string[]): string {
  const path = resolveUserPath(file, env);
  try {
    return readTextAt(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    let hint: string | null = null;
    if (code === 'ENOENT') hint = missingFileHint(file, path, commands, env);
    if (code === 'EISDIR') hint = `${commandName(env)} list ${shellQuote(file)}`;
    throw new InputError(`${file}: ${describeError(error)}${hint === null ? '' : `\n  hint: ${hint}`}`);
  }
}

function missingFileHint(file: string, path: string, commands: readonly string[], env: Env): string {
  const command = file.includes('/') || file.includes('.') ? null : nearest(file, commands);
  if (command !== null) return `did you mean the command "${command}"?`;
  const neighbour = nearest(basename(path), listFolder(dirname(path), /\.ya?ml$/));
  if (neighbour !== null) return `did you mean ${portableJoin(dirname(file), neighbour)}?`;
  const similar = similarNames(file);
  if (similar.length > 0) return `did you mean ${similar.join(', ')}?`;
  return `${commandName(env)} list shows the scenarios`;
}

/** The names in a folder that match, sorted; none if it cannot be read. */
export function listFolder(folder: string, pattern: RegExp): readonly string[] {
  return (orNull(() => readdirSync(folder)) ?? []).filter((name) => pattern.test(name)).sort();
}

/** Reads a file that the user named. @throws InputError with the reason. */
export function readText(file: string, env: Env): string {
  return tryOrExplain(file, () => readTextAt(resolveUserPath(file, env)));
}

export function parseJsonLine(line: string, location: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new InputError(`${location}: found a damaged line, expected JSON`);
  }
}

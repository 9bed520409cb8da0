// Writes files, by one rule: a file gets its final name only when it is complete, and replaces only
// what the user has agreed to replace.
//
// Until then it is a *part file* in the same folder, such as `a.csv.1234-0.part`. So a killed process
// or a full disk never leaves half a file under the name, and no reader sees one.
//
// This is JavaScript, because the launcher and the code cache use it before any TypeScript can run.

import {
  closeSync,
  fsyncSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';

/** @typedef {string | Uint8Array | Iterable<string>} Content A text that may be too long for one string comes in pieces. */

/** @typedef {string | null} Version Identifies a file as it is at one moment; null for no file. */

/** In place of a version, for a file that belongs to Peerscope, such as a cache. */
export const ANY_VERSION = 'any';

/** @param {string} file @returns {Version} */
export function readVersion(file) {
  try {
    const { ino, size, mtimeNs } = lstatSync(file, { bigint: true });
    return `${ino} ${size} ${mtimeNs}`;
  } catch {
    return null;
  }
}

/**
 * Writes the complete file or nothing.
 * @param {string} file
 * @param {Content} content
 * @param {Version} replaces the version that may be replaced
 * @param {{ readonly flush?: boolean }} options `flush` waits until the content is on the disk
 */
export function writeWhole(file, content, replaces = null, options = {}) {
  const part = writePart(file, content, options);
  try {
    commitPart(part, file, replaces);
  } catch (error) {
    rmSync(part, { force: true });
    throw error;
  }
}

/**
 * Writes a file without replacing another: as `name.yaml`, or `name-2.yaml` and so on if the name
 * is taken. A file that already has this text is not written again.
 * @param {string} folder @param {string} name @param {string} ending @param {string} text
 * @returns the name of the file
 */
export function writeNew(folder, name, ending, text) {
  const part = writePart(join(folder, '.new'), text, { flush: true });
  try {
    return basename(commitAsNew(part, join(folder, name + ending), (file) => hasText(file, text)));
  } finally {
    rmSync(part, { force: true });
  }
}

/**
 * Writes all of these files, with their folders, or none of them.
 * @param {readonly { file: string, content: Content, replaces: Version }[]} files
 */
export function writeAll(files) {
  const folders = new Set(files.flatMap(({ file }) => listMissingFolders(dirname(file))));
  /** @type {string[]} */
  const parts = [];
  try {
    for (const folder of folders) mkdirSync(folder, { recursive: true });
    for (const { file, content } of files) parts.push(writePart(file, content));
    for (const { file, replaces } of files) checkVersion(file, replaces);
    for (const [index, { file, replaces }] of files.entries()) commitPart(parts[index], file, replaces);
  } catch (error) {
    for (const part of parts) rmSync(part, { force: true });
    for (const folder of [...folders].reverse()) removeIfEmpty(folder);
    throw error;
  }
}

// --- The two steps, for a file that grows while a command runs ---

/** Creates an empty part file, with the permissions of the file that it may replace. @param {string} file */
export function openPart(file) {
  const mode = statSync(file, { throwIfNoEntry: false })?.mode;
  for (let number = 0; ; number++) {
    const part = `${file}.${process.pid}-${number}.part`;
    try {
      return { part, descriptor: openSync(part, 'wx', mode) };
    } catch (error) {
      if (!isTaken(error)) throw error;
    }
  }
}

/**
 * Leaves nothing if it fails.
 * @param {string} file @param {Content} content @param {{ readonly flush?: boolean }} options
 * @returns the path of the part file
 */
export function writePart(file, content, { flush = false } = {}) {
  const { part, descriptor } = openPart(file);
  const pieces = typeof content === 'string' || content instanceof Uint8Array ? [content] : content;
  try {
    try {
      for (const piece of pieces) writeFileSync(descriptor, piece);
      if (flush) fsyncSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
    return part;
  } catch (error) {
    rmSync(part, { force: true });
    throw error;
  }
}

/**
 * Gives a part file its final name. It stays if that fails.
 * @param {string} part @param {string} file @param {Version} replaces
 * @throws an error with the code `ECHANGED` if another file has the name now
 */
export function commitPart(part, file, replaces) {
  checkVersion(file, replaces);
  if (replaces !== null) renameSync(part, file);
  else if (!claimName(part, file)) throw createChangedError(file);
}

/**
 * Gives a part file the first free name of `a.csv`, `a-2.csv` and so on.
 * @param {string} part @param {string} file
 * @param {(file: string) => boolean} isEqual whether an existing file can serve in its place
 * @returns the path that it has now
 */
export function commitAsNew(part, file, isEqual = () => false) {
  const ending = extname(file);
  const stem = file.slice(0, file.length - ending.length);
  for (let number = 1; ; number++) {
    const path = number === 1 ? file : `${stem}-${number}${ending}`;
    if (claimName(part, path) || isEqual(path)) return path;
  }
}

/** A file that was deleted meanwhile is in nobody's way. @param {string} file @param {Version} replaces */
function checkVersion(file, replaces) {
  if (replaces === ANY_VERSION) return;
  const found = readVersion(file);
  if (found !== null && found !== replaces) throw createChangedError(file);
}

/** @param {string} path */
function createChangedError(path) {
  return Object.assign(new Error(`${basename(path)} was created or changed while the command ran`), {
    code: 'ECHANGED',
  });
}

/** False if the name is taken. Unlike a rename, a link never replaces a file. @param {string} part @param {string} file */
function claimName(part, file) {
  try {
    linkSync(part, file);
  } catch (error) {
    if (isTaken(error) || readVersion(file) !== null) return false;
    // Some file systems have no links.
    renameSync(part, file);
  }
  rmSync(part, { force: true });
  return true;
}

/** @param {unknown} error */
const isTaken = (error) => /** @type {NodeJS.ErrnoException} */ (error).code === 'EEXIST';

/** @param {string} file @param {string} text */
function hasText(file, text) {
  try {
    return readFileSync(file, 'utf8') === text;
  } catch {
    return false;
  }
}

/** The outermost comes first. @param {string} folder @returns {readonly string[]} */
function listMissingFolders(folder) {
  const isThere = readVersion(folder) !== null || dirname(folder) === folder;
  return isThere ? [] : [...listMissingFolders(dirname(folder)), folder];
}

/** @param {string} folder */
function removeIfEmpty(folder) {
  try {
    rmdirSync(folder);
  } catch {
    // It has a file of someone else, or could not be created.
  }
}

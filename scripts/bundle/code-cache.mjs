// Stores V8's compiled code of a script for the next command.
//
// V8 compiles a function when it is first called, so the cache grows: each new use, such as another scenario,
// writes it again. The file has a checksum, a line of JSON with the uses, and V8's data. V8 itself checks only
// the length of the source, and may crash on damaged data. So the checksum covers the source too.

import { accessSync, constants, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { crc32 } from 'node:zlib';
import { findCacheFolder, storeInCache } from '../../loader/disk/cache.mjs';

/** After this many uses, the cache has all that matters. */
const MAX_USES = 20;
const CHECKSUM_BYTES = 4;

export class CodeCache {
  /** Compiled code fits only one version of V8, with the same flags. */
  #tag = cachedDataVersionTag();
  /** @type {readonly string[]} */
  #uses = [];
  #url;
  #fileName;
  #sourceChecksum;

  /**
   * @param {string} url of the script; the compiled code contains it
   * @param {Buffer} source
   * @param {string} name of the cache: a script may have several
   */
  constructor(url, source, name) {
    this.#fileName = `${name}-${this.#tag}`;
    this.#url = url;
    this.#sourceChecksum = crc32(source, crc32(url));
  }

  /** V8's data; undefined if there is none, or if it is stale or damaged. */
  read() {
    try {
      const file = readFileSync(join(findFolder(this.#url), this.#fileName));
      const content = file.subarray(CHECKSUM_BYTES);
      if (file.readUInt32LE() !== crc32(content, this.#sourceChecksum)) return undefined;
      const end = content.indexOf('\n');
      this.#uses = JSON.parse(content.toString('utf8', 0, end));
      return content.subarray(end + 1);
    } catch {
      return undefined;
    }
  }

  /** @param {import('node:vm').Script} script @param {string} use */
  update(script, use) {
    const uses = script.cachedDataRejected ? [] : this.#uses;
    if (uses.includes(use) || uses.length >= MAX_USES) return;
    const content = Buffer.concat([Buffer.from(`${JSON.stringify([...uses, use])}\n`), script.createCachedData()]);
    if (cachedDataVersionTag() !== this.#tag) return;
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32LE(crc32(content, this.#sourceChecksum));
    storeInCache(join(findFolder(this.#url), this.#fileName), Buffer.concat([checksum, content]));
  }
}

/** Beside the script; for a read-only installation, in the user's cache folder. @param {string} url */
function findFolder(url) {
  const beside = fileURLToPath(new URL('.', url));
  try {
    accessSync(beside, constants.W_OK);
    return join(beside, 'compiled');
  } catch {
    return findCacheFolder(crc32(url).toString(16));
  }
}

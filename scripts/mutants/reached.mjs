// Notes which blocks of the sources a test file executes, also in the threads and processes that it starts:
// `NODE_OPTIONS` imports this module into each of them. The probes of `blocks.ts` call `$reached`.

import { appendFileSync } from 'node:fs';

/** A probe in an inner loop costs a look at this table. */
const seen = new Uint8Array(1 << 16);
let note = process.env.PEERSCOPE_REACHED;

Object.assign(globalThis, {
  /** @param {number} block */
  $reached(block) {
    if (seen[block] === 1) return;
    seen[block] = 1;
    if (note !== undefined) appendFileSync(note, `${block}\n`);
  },
  /** @param {string} file for the notes about the next test file */
  $noteIn(file) {
    seen.fill(0);
    note = file;
  },
});

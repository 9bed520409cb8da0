/** Tells `reached.mjs` in which file to note what the current test file executes. */
import { join, relative } from 'node:path';
import { expect } from 'vitest';

const testFile = relative(process.cwd(), expect.getState().testPath ?? '');
const note = join(process.env.PEERSCOPE_REACHED_FOLDER ?? '', encodeURIComponent(testFile));
(globalThis as unknown as { $noteIn(file: string): void }).$noteIn(note);
process.env.PEERSCOPE_REACHED = note; // for threads and processes

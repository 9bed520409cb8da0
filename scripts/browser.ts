/** The browser of this machine, for tests, benchmarks and pictures of the page. */

import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { orNull } from '../loader/process/errors.ts';

/** The headless shell comes first: it loads no browser UI, which takes seconds for each window. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
const FOLDERS = (process.env.PATH ?? '').split(delimiter);

/** The browser on the PATH; undefined if there is none. */
export const executablePath = NAMES.flatMap((name) => FOLDERS.map((folder) => join(folder, name))).find(
  (file) => orNull(() => accessSync(file, constants.X_OK)) !== null,
);

export function launch(): Promise<Browser> {
  if (executablePath === undefined) throw new Error('There is no Chromium on the PATH: apt-get install chromium');
  // Chromium refuses to run as root with its sandbox, and containers have no room for shared memory.
  return chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage'] });
}

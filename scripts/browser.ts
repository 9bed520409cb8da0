/** The browser of this machine, for tests, benchmarks and pictures of the page. */

import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium, type LaunchOptions } from 'playwright-core';
import { orNull } from '../loader/process/errors.ts';

/** The headless shell comes first: it loads no browser UI, which takes seconds for each window. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
const FOLDERS = (process.env.PATH ?? '').split(delimiter);

const findProgram = (names: readonly string[]) =>
  names
    .flatMap((name) => FOLDERS.map((folder) => join(folder, name)))
    .find((file) => orNull(() => accessSync(file, constants.X_OK)) !== null);

/** The browser on the PATH; undefined if there is none. */
export const executablePath = findProgram(NAMES);

/** The same without the headless shell, which has no back/forward cache. */
export const wholeBrowserPath = findProgram(NAMES.slice(1));

export function launch(options: LaunchOptions = {}): Promise<Browser> {
  if (executablePath === undefined) throw new Error('There is no Chromium on the PATH: apt-get install chromium');
  // Chromium refuses to run as root with its sandbox, and containers have no room for shared memory.
  return chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage'], ...options });
}

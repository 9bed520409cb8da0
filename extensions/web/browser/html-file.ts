/** Saves a run as one HTML file with the simulator in it, as the command `page` does. */

import type { RunData } from '../../../player/recording/run-data.ts';
import { FORMATS } from '../../../sim/base/formats.ts';
import { pruneTranslations } from '../translations/prune-translations.ts';
import { download } from './download.ts';
import { site } from './hosting.ts';
import { t } from './language/t.ts';

/**
 * @param readRun is called only when nothing can fail any more, so it may count the run as saved.
 * @returns the sentence that tells the user the result.
 */
export async function saveHtmlFile(readRun: () => RunData | Promise<RunData>, name: string): Promise<string> {
  const empty = site === undefined ? templateFromDocument() : await fetchTemplate(site);
  if (empty === null) return t('Not saved: the server does not respond.');
  const run = await readRun();
  const data = JSON.stringify({ format: FORMATS.run, ...run }).replaceAll('<', '\\u003c');
  const html = pruneTranslations(empty, run).replace(
    '</noscript>',
    (end) => `${end}\n<script type="application/json" id="run">${data}</script>`,
  );
  download(`${name}.html`, new Blob([html], { type: 'text/html' }));
  return t('Saved as {file}.', { file: `${name}.html` });
}

/** Whether this HTML file has the run. The values of its controls are in the URL. */
export function isInDocument(run: RunData): boolean {
  const own = JSON.parse(document.getElementById('run')?.textContent ?? 'null') as RunData | null;
  // Its URL opens all runs side by side, and not one of them.
  if (own?.experiments !== undefined) return false;
  if (own?.parts?.some(({ recording }) => recording === run.recording)) return true;
  if (own === null || own.recording !== null || run.recording !== null) return own?.recording === run.recording;
  return own.scenario.text === run.scenario.text && own.seed === run.seed;
}

/** Script and style must not change, because the content security policy names their hashes. */
function templateFromDocument(): string {
  const copy = document.documentElement.cloneNode(true) as HTMLElement;
  copy.querySelector('#root')?.replaceChildren();
  copy.querySelector('#run')?.remove();
  delete copy.dataset.ground;
  return `<!doctype html>\n${copy.outerHTML}\n`;
}

/** Null if the site cannot be reached any more. */
async function fetchTemplate(root: string): Promise<string | null> {
  try {
    const response = await fetch(`${root}one-page.txt`);
    return response.ok ? await response.text() : null;
  } catch {
    return null;
  }
}

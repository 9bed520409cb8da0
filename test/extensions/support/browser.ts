/** A real browser for the tests of the page. */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { vi } from 'vitest';
import { type Files, siteFiles } from '../../../extensions/web/cli/site.ts';
import { systems } from '../../../protocols/registry.ts';
import { executablePath, launch } from '../../../scripts/browser.ts';
import { PATIENCE_MS } from '../../support/eventually.ts';
import { sim } from './shell.ts';

if (executablePath === undefined) {
  console.warn('SKIPPED: the page in a browser. These tests need Chromium: apt-get install chromium');
}

let launched: Promise<Browser> | undefined;

/** One Chromium serves all test files of a worker, and ends with the worker. */
export function sharedBrowser(): Promise<Browser> {
  launched ??= launch();
  return launched;
}

/** Call it after the tests of a file. Each tab has a context of its own, so no storage remains. */
export async function closeTabs(): Promise<void> {
  const contexts = (await launched)?.contexts() ?? [];
  await Promise.all(contexts.map((context) => context.close()));
}

let built: Promise<Files> | undefined;

/** The files of the site, built once for all tests. */
export function site(): Promise<Files> {
  built ??= siteFiles(systems, null, (reason) => {
    throw new Error(reason);
  });
  return built;
}

/** Writes a page by the command. @returns its file. */
export async function written(source: string, folder: string): Promise<string> {
  const file = join(folder, `${source.replaceAll(/\W+/g, '-')}.html`);
  const env = { INIT_CWD: process.cwd() };
  const { code, err } = await sim(['page', source, '--out', file, '--force'], { systems, env });
  if (code !== 0) throw new Error(err);
  return file;
}

/** The same for the text of a scenario. */
export function writtenFromText(text: string, folder: string): Promise<string> {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, text);
  return written(file, folder);
}

/** A tab that opens one page after the other: a new one for each would take longer than many a test. */
export interface Tab {
  readonly page: Page;
  /** What went wrong in the last page: errors, and requests that leave the machine. */
  readonly problems: string[];
}

/** @param near requests that do not leave the machine. */
export async function newTab(
  browser: Browser,
  options: BrowserContextOptions = {},
  near = /^(file|data|blob):/,
): Promise<Tab> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  page.on('dialog', (dialog) => {
    if (dialog.type() === 'beforeunload') {
      // A test may leave its work behind. One that waits for this question answers it.
      if (page.listenerCount('dialog') === 1) void dialog.accept();
      return;
    }
    problems.push(`a dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (!near.test(request.url())) problems.push(`a request to ${request.url()}`);
  });
  return { page, problems };
}

export async function open({ page, problems }: Tab, file: string, hash = ''): Promise<void> {
  problems.length = 0;
  await page.goto(pathToFileURL(file).href + hash);
  await page.locator('[data-fingerprint][aria-busy=false] #picture').waitFor();
}

/** Whether the browser would ask before it leaves the page. */
export const asksToStay = (page: Page) =>
  page.evaluate<boolean>("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");

/** Tries to leave the page, waits for the browser's question, and stays. */
export async function refuseToLeave(page: Page, how: 'location.reload()' | 'history.back()'): Promise<void> {
  await Promise.all([
    page.waitForEvent('dialog').then((dialog) => dialog.dismiss()),
    page.evaluate(`void setTimeout(() => ${how})`),
  ]);
}

/** Drops a file on the page, as from a folder of the desktop. */
export async function drop(page: Page, file: string, event = 'drop'): Promise<void> {
  const given = JSON.stringify([readFileSync(file, 'latin1'), basename(file)]);
  await page.evaluate(`(([content, name]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(content, (each) => each.charCodeAt(0))], name));
    document.body.dispatchEvent(new DragEvent('${event}', { dataTransfer, bubbles: true }));
  })(${given})`);
}

/** Requests to a site that a test serves. */
export const LOCAL = /^(data|blob|http:\/\/localhost:\d+\/)/;

/** Waits until a click or a key has had its effect. */
export const soon = (check: () => Promise<void>) => vi.waitFor(check, { timeout: PATIENCE_MS, interval: 30 });

export async function fingerprintOf(page: Page): Promise<string | null> {
  return page.locator('[data-fingerprint]').getAttribute('data-fingerprint');
}

export async function eventOf(page: Page): Promise<number> {
  return Number(await page.locator('[data-event]').getAttribute('data-event'));
}

export const pinned: Readonly<Record<string, { readonly events: number; readonly fingerprint: string }>> = JSON.parse(
  readFileSync(new URL('../../e2e/scenarios/fingerprints.json', import.meta.url), 'utf8'),
);

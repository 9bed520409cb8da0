/** The famous bugs on the site: each link plays, explains, and can be mended in the editor. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { famousBugs } from '../../../../../extensions/web/cli/gallery.ts';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { readRecording } from '../../../../../sim/recording/read.ts';
import { bookmarksOf } from '../../../../../sim/recording/recording.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, soon } from '../../../support/browser.ts';
import { command } from '../../../support/shell.ts';

let browser: Browser;
let server: Server;
let page: Page;
let problems: readonly string[];

describe.skipIf(executablePath === undefined)('the gallery', () => {
  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page, problems } = await newTab(browser, { viewport: { width: 1280, height: 800 } }, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  // `test/e2e/examples/gallery.full.test.ts` does the same with each bug, without a browser.
  it.each(famousBugs())('$name', async ({ name, title, lesson }) => {
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/index.html`);
    await page.getByRole('link', { name: /^All \d+ bugs/ }).click();
    await page.locator('.gallery').getByRole('heading', { name: title, exact: true }).click();
    await page.locator('#picture').waitFor();
    const onward = page.locator('.steps .main');
    const stops = bookmarksOf(readRecording(Buffer.from(lesson.recording ?? ''), name));
    const why = stops.findIndex(({ panel }) => panel === 'why');
    await page.getByRole('button', { name: `Step ${why + 1}`, exact: true }).click();
    await page.locator('[aria-busy=false] h1', { hasText: stops[why].title }).waitFor();
    await onward.filter({ hasText: 'Why?' }).click();
    await page.getByText(/traits\.\w+=true/).waitFor();

    await page.getByRole('button', { name: 'Edit' }).click();
    const run = page.frameLocator('iframe');
    await run.locator('#picture').waitFor();
    const line = page.locator('.cm-line', { hasText: /^variant:/ });
    await line.click();
    await page.keyboard.press('End');
    while ((await line.textContent()) !== 'variant: ') await page.keyboard.press('Backspace');
    await page.keyboard.insertText('fixed');
    await page.keyboard.press('Control+Enter');
    const fixed = await command([`famous/${name}`, '--set', 'variant=fixed', '--json']);
    const [, fingerprint] = /"fingerprint": "(\w+)"/.exec(fixed.out) ?? [];
    await soon(async () => {
      await run.getByRole('slider').press('End');
      expect(await run.locator('[data-fingerprint]').getAttribute('data-fingerprint')).toBe(fingerprint);
      expect(await run.getByText('is violated').count()).toBe(0);
    });
    expect(problems).toEqual([]);
  });
});

/** Two students share a browser. The first leaves a page behind, and the second must find nothing in it. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { executablePath, launch, wholeBrowserPath } from '../../../../../scripts/browser.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, soon } from '../../../support/browser.ts';

describe.skipIf(executablePath === undefined)('"Start again" reaches', () => {
  let server: Server;
  beforeAll(async () => {
    server = await serve(await site(), 0);
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  const lessonUrl = (name: string) => `http://localhost:${(server.address() as AddressInfo).port}/lessons/${name}.html`;
  const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();

  /** The first student solves the exercise of lesson 10. */
  async function solve(browser: Browser): Promise<Page> {
    const { page } = await newTab(browser, {}, LOCAL);
    await page.goto(lessonUrl('10-which-one-5-supernodes'));
    await page.locator('.dots [aria-label=Exercise]').click();
    for (const name of ['Nodes fail over', 'Responses carry a request ID'])
      await page.getByRole('radiogroup', { name }).getByText('on', { exact: true }).click();
    await click(page, 'Run it');
    await page.getByText('This is the end of the course').waitFor();
    return page;
  }

  async function startAgain(page: Page): Promise<void> {
    await page.goto(lessonUrl('10-which-one-1-gossip'));
    await click(page, 'Start again');
    await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
    await soon(async () => expect(await page.evaluate(`localStorage['peerscope.lessons']`)).not.toContain('failsOver'));
  }

  /** Playwright's locators do not find a page that was restored from the cache. */
  async function readSettings(page: Page): Promise<unknown> {
    const protocol = await page.context().newCDPSession(page);
    const expression = `(async () => {
      const find = async (css) => {
        while (!document.querySelector(css)) await new Promise((done) => setTimeout(done, 20));
        return document.querySelector(css);
      };
      await find('.guesses');
      (await find('.dots [aria-label=Exercise]')).click();
      await find('.setting');
      const values = [...document.querySelectorAll('.setting :checked')].map((each) => each.parentNode.textContent);
      return { values, isRestored: window.isRestored === true };
    })()`;
    return (await protocol.send('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true })).result
      .value;
  }

  const DEFAULTS = ['off', 'off', 'off', 'off'];

  it('another tab', async () => {
    const page = await solve(await sharedBrowser());
    await startAgain(await page.context().newPage());
    expect(await readSettings(page)).toEqual({ values: DEFAULTS, isRestored: false });
  }, 120_000);

  it.skipIf(wholeBrowserPath === undefined)(
    'a page that comes back from the back/forward cache',
    async () => {
      const browser = await launch({
        executablePath: wholeBrowserPath,
        ignoreDefaultArgs: ['--disable-back-forward-cache'],
      });
      onTestFinished(() => browser.close());
      const page = await solve(browser);
      await page.evaluate(`addEventListener('pageshow', ({ persisted }) => (window.isRestored = persisted))`);
      await startAgain(page);
      await Promise.all([page.waitForEvent('framenavigated'), page.evaluate('void setTimeout(() => history.back())')]);
      expect(await readSettings(page)).toEqual({ values: DEFAULTS, isRestored: true });
    },
    120_000,
  );
});

/** A tab with the page of a shipped scenario, on a site that the test serves. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect } from 'vitest';
import { serve } from '../../../cli/site/serve.ts';
import { launch } from '../../../scripts/browser.ts';
import { eventOf, LOCAL, newTab, site, soon } from '../../support/ui/browser.ts';

/** Call it in a `describe`: the server and the browser last for that block. */
export function servedPage() {
  let browser: Browser;
  let server: Server;
  let page: Page;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await launch();
    ({ page } = await newTab(browser, { reducedMotion: 'reduce' }, LOCAL));
  });
  afterAll(async () => {
    await browser?.close();
    server?.close();
  });

  const urlOf = (path: string) => `http://localhost:${(server.address() as AddressInfo).port}/${path}`;
  async function visit(path: string, width = 1280, height = 800): Promise<Page> {
    await page.setViewportSize({ width, height });
    await page.goto('about:blank');
    await page.goto(urlOf(path));
    return page;
  }
  return {
    urlOf,
    visit,
    button: (name: string) => page.getByRole('button', { name, exact: true }),
    /** Opens a run of Chord at 40 s. */
    async show(width?: number, height?: number): Promise<Page> {
      await visit('scenarios/chord-come-and-go.html#0:40.0', width, height);
      await page.locator('[aria-busy=false] .now strong', { hasText: '0:40.0' }).waitFor();
      return page;
    },
    /** Presses a key that moves the run. @returns by how many events. */
    async moveBy(key: string): Promise<number> {
      const before = await eventOf(page);
      await page.keyboard.press(key);
      await soon(async () => expect(await eventOf(page)).not.toBe(before));
      return (await eventOf(page)) - before;
    },
    async holdFirstAnswer(): Promise<void> {
      await page.locator('.answers li > button').first().click();
      await page.locator('.held').waitFor();
    },
  };
}

/** The whole site on a local port, and a browser for it. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, type Tab } from '../../../support/browser.ts';

/** The picture of a run that has arrived at its moment. */
export const PICTURE = '[data-fingerprint][aria-busy=false] #picture';

/**
 * Call it in a `describe`. A test fails for each error that the browser reports.
 * @returns a function that opens a path, once in each test; `script` runs before the page's own.
 */
export function serveSite(): (path: string, options?: BrowserContextOptions, script?: string) => Promise<Page> {
  let browser: Browser;
  let server: Server;
  // A new profile takes longer than most tests, so those with the same options share one.
  const tabs = new Map<string, Tab>();
  let tab: Tab;
  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
  });
  afterEach(async () => {
    await tab.page.evaluate('localStorage.clear()');
    await tab.page.goto('about:blank');
    expect(tab.problems.splice(0)).toEqual([]);
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });
  return async (path, options = {}, script = '') => {
    const key = JSON.stringify([options, script]);
    tab = tabs.get(key) ?? (await newTab(browser, options, LOCAL));
    if (!tabs.has(key)) await tab.page.addInitScript(script);
    tabs.set(key, tab);
    await tab.page.setViewportSize(options.viewport ?? { width: 1280, height: 800 });
    await tab.page.goto(`http://localhost:${(server.address() as AddressInfo).port}/${path}`);
    return tab.page;
  };
}

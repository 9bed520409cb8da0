/** Small things that would annoy a reader of the site, each in a real browser. */

import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runData } from '../../cli/page/html.ts';
import { serve } from '../../cli/site/serve.ts';
import { executablePath, launch } from '../../scripts/browser.ts';
import { encodeRun } from '../../web/link.ts';
import { eventOf, LOCAL, newTab, site, soon } from '../support/ui/browser.ts';

/** One lookup of several hops. */
const FAR = `system: chord
nodes: 64
duration: 10s
config: { idBits: 10, routing: iterative, successors: 1, maintenance: off }
script: [ { at: 1s, lookup: { node: n1, key: 7 } } ]
`;

describe.skipIf(executablePath === undefined)('the page', () => {
  let browser: Browser;
  let server: Server;
  let page: Page;
  let address: string;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    address = `http://localhost:${(server.address() as AddressInfo).port}`;
    browser = await launch();
    ({ page } = await newTab(browser, { reducedMotion: 'reduce' }, LOCAL));
  });
  afterAll(async () => {
    await browser?.close();
    server?.close();
  });

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const show = async (width = 1280, height = 800) => {
    await page.setViewportSize({ width, height });
    await page.goto('about:blank');
    await page.goto(`${address}/scenarios/chord-come-and-go.html#0:40.0`);
    await page.locator('[aria-busy=false] .now strong', { hasText: '0:40.0' }).waitFor();
  };
  const changing = async (key: string) => {
    const before = await eventOf(page);
    await page.keyboard.press(key);
    await soon(async () => expect(await eventOf(page)).not.toBe(before));
    return (await eventOf(page)) - before;
  };
  const hold = async () => {
    await page.locator('.answers li > button').first().click();
    await page.locator('.held').waitFor();
  };

  it('closes a menu by Escape, which then does nothing else, and by a click beside it', async () => {
    await show();
    await hold();
    const open = page.locator('.menu[open]');
    for (const name of ['File', 'Share']) {
      await page.getByText(name, { exact: true }).click();
      expect(await open.count()).toBe(1);
      await page.keyboard.press('Escape');
      expect(await open.count()).toBe(0);
      expect(await page.locator(':focus').textContent()).toBe(name);
      await page.getByText(name, { exact: true }).click();
      await page.locator('.sentence').click();
      expect(await open.count()).toBe(0);
    }
    await changing('(');
    expect(await page.locator('.held').count()).toBe(1);
  });

  it('steps by one event after a click on the timeline', async () => {
    await show();
    await page.locator('.bar').click();
    await page.locator('[aria-busy=false] .now strong', { hasText: /^2:(29|30)/ }).waitFor();
    expect([await changing('ArrowLeft'), await changing('ArrowRight')]).toEqual([-1, 1]);
    expect(await changing('PageUp')).toBeGreaterThan(1);
  });

  it('has a picture whose name stays, whatever happens in it', async () => {
    await show();
    expect(await page.locator('#picture').getAttribute('aria-label')).toBe('Picture of the run: Peers come and go');
  });

  it.each([
    [1280, 800],
    [1024, 768],
    [390, 844],
  ])('keeps its texts in their places from hop to hop, at %i by %i', async (width, height) => {
    await page.setViewportSize({ width, height });
    await page.goto('about:blank');
    await page.goto(
      `${address}/run.html#${await encodeRun(runData({ file: 'far.yaml', text: FAR }, { event: 1000 }))}`,
    );
    await hold();
    const places = new Set<unknown>();
    const [sentences, hops] = [new Set<unknown>(), new Set<number>()];
    for (let hop = 0; hop < 10; hop++) {
      await changing(')');
      sentences.add(await page.locator('.sentence').textContent());
      hops.add(await page.locator('.right .distances tr, .left .distances tr').count());
      places.add(
        await page.evaluate(`[...document.querySelectorAll('.stage, .held, .hint, .expected, .legend')]
          .map((part) => part.className + ' ' + Math.round(part.getBoundingClientRect().top + (part.offsetParent ? scrollY : 0)))
          .join()`),
      );
    }
    expect(sentences.size).toBeGreaterThan(1);
    expect(hops.size).toBeGreaterThan(2);
    expect([...places]).toHaveLength(1);
  });

  it('enlarges the answers in full screen', async () => {
    await show(1920, 1080);
    const size = async () =>
      Number(await page.evaluate(`parseFloat(getComputedStyle(document.querySelector('.answers .cell')).fontSize)`));
    const usual = await size();
    await button('Full screen').click();
    await page.waitForSelector('html:fullscreen');
    // A thirtieth of the screen's height, as the text of a lesson.
    await expect.poll(size, { timeout: 20_000 }).toBeGreaterThanOrEqual(36);
    await button('Full screen').click();
    await soon(async () => expect(await size()).toBe(usual));
  });

  it('stays dark on all pages of the site', async () => {
    await show();
    await button('Dark or light').click();
    for (const path of ['index.html', 'edit.html', 'run.html', 'docs/browser.html', 'scenarios/chord-ring.html']) {
      await page.goto(`${address}/${path}`);
      expect(await page.evaluate('getComputedStyle(document.body).backgroundColor'), path).toBe('rgb(15, 26, 35)');
    }
  });
});

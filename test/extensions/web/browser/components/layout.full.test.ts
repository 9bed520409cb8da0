/** The frame around a run, on a served site: layout, menus, theme and full screen. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { runData } from '../../../../../extensions/web/page/html.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { JOINING } from '../../../../support/ui/scenarios.ts';
import { closeTabs, eventOf, LOCAL, newTab, sharedBrowser, site, soon } from '../../../support/browser.ts';

/** One lookup of several hops. */
const FAR = `system: chord
nodes: 64
duration: 10s
config: { idBits: 10, routing: iterative, successors: 1, maintenance: off }
script: [ { at: 1s, lookup: { node: n1, key: 7 } } ]
`;

/** Call it in a `describe`: the server and the browser last for that block. */
function servedPage() {
  let browser: Browser;
  let server: Server;
  let page: Page;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page } = await newTab(browser, { reducedMotion: 'reduce' }, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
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
    /** Opens a run after its last answer. */
    async show(width?: number, height?: number): Promise<Page> {
      const run = await encodeRun(runData({ file: 'joining.yaml', text: JOINING }, { event: 600 }));
      await visit(`run.html#${run}`, width, height);
      await page.locator('[data-event="600"][aria-busy=false] #picture').waitFor();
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

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('has a picture whose name stays, whatever happens in it', async () => {
    const page = await served.show();
    expect(await page.locator('#picture').getAttribute('aria-label')).toBe('Picture of the run: A peer joins');
  });

  it.each([
    [1280, 800],
    [390, 844],
  ])('keeps its texts in their places from hop to hop, at %i by %i', async (width, height) => {
    const run = await encodeRun(runData({ file: 'far.yaml', text: FAR }, { event: 1000 }));
    const page = await served.visit(`run.html#${run}`, width, height);
    await served.holdFirstAnswer();
    const places = new Set<unknown>();
    const [sentences, hops] = [new Set<unknown>(), new Set<number>()];
    for (let hop = 0; hop < 10; hop++) {
      await served.moveBy(')');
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

  it.each([
    [1280, 720],
    [1280, 610],
    [1024, 768],
  ])('shows the last step, and no part of a row of steps, at %i by %i', async (width, height) => {
    const text = 'system: news\nduration: 5s\nscript: [ { at: 2s, publish: { node: user1 } } ]';
    const run = await encodeRun(runData({ file: 'news.yaml', text }, { event: 1000 }));
    const page = await served.visit(`run.html#${run}`, width, height);
    await served.holdFirstAnswer();
    const measureVisibleShares = (rows: Element[]) =>
      new Promise<number[]>((resolve) => {
        const observer = new IntersectionObserver((all) => resolve(all.map((each) => each.intersectionRatio)));
        for (const row of rows) observer.observe(row);
      });
    let shares: number[] = [];
    for (let step = 0; step < 7; step++) {
      await served.moveBy(')');
      shares = await page.locator('.step-list li').evaluateAll(measureVisibleShares);
      expect(shares.filter((share) => share > 0.05 && share < 0.95)).toEqual([]);
    }
    expect([shares[0], shares.at(-1)].map(Math.round)).toEqual([0, 1]);
  });

  it('enlarges the answers in full screen', async () => {
    const page = await served.show(1920, 1080);
    const size = async () =>
      Number(await page.evaluate(`parseFloat(getComputedStyle(document.querySelector('.answers .cell')).fontSize)`));
    const usual = await size();
    await served.button('Full screen').click();
    await page.waitForSelector('html:fullscreen');
    // A thirtieth of the screen's height, as the text of a lesson.
    await soon(async () => expect(await size()).toBeGreaterThanOrEqual(36));
    await served.button('Full screen').click();
    await soon(async () => expect(await size()).toBe(usual));
  });

  it('closes a menu by Escape, which then does nothing else, and by a click beside it', async () => {
    const page = await served.show();
    await served.holdFirstAnswer();
    const open = page.locator('.menu[open]');
    for (const name of ['File', 'Share']) {
      await page.getByText(name, { exact: true }).click();
      expect(await open.count()).toBe(1);
      await page.keyboard.press('Escape');
      expect(await open.count()).toBe(0);
      expect(await page.locator(':focus').textContent()).toBe(name);
      await page.getByText(name, { exact: true }).click();
      await page.mouse.click(1, 1);
      expect(await open.count()).toBe(0);
    }
    await served.moveBy('(');
    expect(await page.locator('.held').count()).toBe(1);
  });

  it('stays dark on all pages of the site', async () => {
    const page = await served.show();
    await served.button('Dark or light').click();
    for (const path of [
      'index.html',
      'edit.html',
      'run.html',
      'docs/reference/web-ui.html',
      'scenarios/chord-ring.html',
    ]) {
      await page.goto(served.urlOf(path));
      expect(await page.evaluate('getComputedStyle(document.body).backgroundColor'), path).toBe('rgb(15, 26, 35)');
    }
  });

  it('steps by one event after a click on the timeline', async () => {
    const page = await served.show();
    await page.locator('.bar').click();
    await page.locator('[aria-busy=false] .now strong', { hasText: /^0:(49|50)/ }).waitFor();
    expect([await served.moveBy('ArrowLeft'), await served.moveBy('ArrowRight')]).toEqual([-1, 1]);
    expect(await served.moveBy('PageUp')).toBeGreaterThan(1);
  });
});

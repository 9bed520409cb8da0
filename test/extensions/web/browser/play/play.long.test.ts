/** Play in a real browser: controls, challenges and hands on the picture. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { formatShare } from '../../../../../sim/base/format.ts';
import { Simulation } from '../../../../../sim/index.ts';
import { isFull } from '../../../../support/long.ts';
import { loaded } from '../../../../support/sim/play.ts';
import {
  closeTabs,
  fingerprintOf,
  LOCAL,
  newTab,
  open,
  sharedBrowser,
  site,
  soon,
  type Tab,
  written,
} from '../../../support/browser.ts';
import { tried } from '../../../support/preview.ts';

/** A control to move from end to end, and a challenge with the keys that solve it. */
const PLAYS = [
  ['supernode', 'Message loss', 'A lossy network', 'Variant', 'End'],
  ['gossip', 'Message loss', 'Tune the failure detector', 'Failure detector timeout', 'ArrowRight'],
] as const;

const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });
const shares = (page: Page) => page.locator('.play .share td').allTextContents();
const notice = (page: Page, text: RegExp) => page.locator('.notice', { hasText: text }).waitFor();

async function settled(page: Page): Promise<void> {
  await page.locator('.page[aria-busy=false] .play[aria-busy=false]').waitFor();
}

async function middleOf(page: Page, selector: string) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(selector).first().boundingBox()) ?? {};
  return { x: x + width / 2, y: y + height / 2 };
}

/** A point of a line of the picture, at this share of its length. */
function pointOn(page: Page, selector: string, share: number): Promise<{ x: number; y: number }> {
  return page.evaluate(`{
    const line = document.querySelector('#picture ${selector}');
    const { x, y } = line.getPointAtLength(${share} * line.getTotalLength()).matrixTransform(line.getScreenCTM());
    ({ x, y });
  }`);
}

describe.skipIf(executablePath === undefined)('play', () => {
  let browser: Browser;
  let server: Server;
  let address: string;
  let tab: Tab;
  let page: Page;
  const folder = mkdtempSync(join(tmpdir(), 'play-'));

  beforeAll(async () => {
    server = await serve(await site(), 0);
    address = `http://localhost:${(server.address() as AddressInfo).port}`;
    browser = await sharedBrowser();
    tab = await newTab(browser, { permissions: ['clipboard-read', 'clipboard-write'] }, LOCAL);
    ({ page } = tab);
  });
  afterEach(() => expect(tab.problems).toEqual([]));
  afterAll(async () => {
    await closeTabs();
    server?.close();
    rmSync(folder, { recursive: true });
  });

  it.each(isFull ? PLAYS : PLAYS.slice(0, 1))(
    '%s: moves "%s" from end to end and solves "%s", by keys',
    async (system, name, title, lever, key) => {
      const text = readFileSync(`scenarios/play/${system}.yaml`, 'utf8');
      const { positions = [] } = loaded(text).play.controls.find((control) => control.name === name) ?? {};
      const ends = [positions[0], positions[positions.length - 1]].map(({ edits }) => tried(text, edits).right ?? 0);
      await page.goto(address);
      await page.locator(`a[href$="play/${system}.html"]`).click();
      await page.waitForURL(/play/);
      await settled(page);
      await page.goto(`${page.url()}#1:30`);
      await page.locator('.now', { hasText: '1:30.0' }).waitFor();
      await settled(page);
      await slider(page, name).press('Home');
      await settled(page);
      await page.getByLabel('Guess first').fill('75');
      await slider(page, name).press('End');
      await page.getByText('You guessed 75%.').waitFor();
      expect(await shares(page)).toEqual(ends.map((share) => formatShare(share, 1)));
      await settled(page);
      // The picture has the new run too, at the same time.
      const simulation = new Simulation(loaded(text, positions[positions.length - 1].edits).plan);
      simulation.runUntil(90_000_000);
      await soon(async () => expect(await fingerprintOf(page)).toBe(simulation.fingerprint));

      await page.getByLabel('Challenge').selectOption(title);
      await page.getByText('Not solved yet.').waitFor();
      await slider(page, lever).press(key);
      await page.getByText('Solved.', { exact: true }).waitFor();
      await page.reload();
      await page.getByText('Solved.', { exact: true }).waitFor();
    },
  );

  it.runIf(isFull)('a challenge on a phone has its verdict below the controls, and no English in Spanish', async () => {
    const phone = await newTab(browser, { viewport: { width: 390, height: 844 } }, LOCAL);
    const { page } = phone;
    await page.goto(`${address}/scenarios/play/chord.html?lang=es&challenge=Survive+churn`);
    // The scenario's own churn would meet the goal.
    await page.locator('.verdict li.wrong').waitFor();
    const [sliders, verdict] = [
      await page.locator('.sliders').boundingBox(),
      await page.locator('.verdict').boundingBox(),
    ];
    expect(verdict.y - (sliders.y + sliders.height)).toBeLessThan(20);
    expect(await page.locator('.play tbody th').allTextContents()).toContain('Sospechas falsas');
    await page.locator('#hand-in').dispatchEvent('click');
    await page.getByText('Reto: Sobrevivir al churn').waitFor();
    expect(phone.problems).toEqual([]);
  });

  it.runIf(isFull)('changes the run by three gestures, and a link keeps them and the controls', async () => {
    await page.goto(`${address}/scenarios/play/chord.html?set=nodes=8#0:20`);
    await settled(page);
    expect(await slider(page, 'Peers').getAttribute('aria-valuetext')).toBe('8');
    const peer = await middleOf(page, '.peer[data-address="1"]');
    const drag = async () => {
      await page.mouse.move(peer.x, peer.y);
      await page.mouse.down();
      await page.mouse.move(peer.x + 70, peer.y - 70, { steps: 4 });
    };

    // In a zoomed picture, the same move pans.
    await page.mouse.move(peer.x, peer.y);
    await page.mouse.wheel(0, -300);
    await page.getByRole('button', { name: 'Show all' }).waitFor();
    await drag();
    await page.mouse.up();
    await soon(async () => expect((await middleOf(page, '.peer[data-address="1"]')).x).toBeGreaterThan(peer.x + 30));
    await page.getByRole('button', { name: 'Show all' }).click();

    await page.locator('.peer[data-address="0"]').click();
    await page.locator('.selected h2', { hasText: 'n0' }).waitFor();
    const line = await pointOn(page, '.stroke.known', 0.5);
    await page.mouse.click(line.x, line.y);
    await notice(page, /^Started branch 1: partition n/);

    await drag();
    await page.mouse.up();
    await notice(page, /crash n1\./);

    const place = await pointOn(page, '.band', 0.5);
    // It is place 768, give or take a pixel.
    await page.mouse.click(place.x, place.y);
    await page.getByRole('button', { name: /^Look up key 76[789] from n0$/ }).click();
    await page.getByRole('heading', { name: /^n0 looks up key 76[789]/ }).waitFor();
    await page.mouse.click(place.x, place.y);
    await page.getByRole('button', { name: /^Add a peer with identifier 76[789]$/ }).click();
    await notice(page, / 76[789] joins\./);
    await settled(page);
    await page.getByText('With your manual changes.').waitFor();
    const figures = await page.locator('.play td:last-child').allTextContents();

    await page.getByText('Share', { exact: true }).click();
    await page.getByRole('button', { name: 'Copy link to this moment' }).click();
    await page.getByRole('button', { name: 'Copy anyway' }).click();
    await soon(async () => expect(await page.evaluate('navigator.clipboard.readText()')).toContain('run.html'));
    await page.goto(await page.evaluate<string>('navigator.clipboard.readText()'));
    await soon(async () => expect(await page.locator('.play td:last-child').allTextContents()).toEqual(figures));
    expect(await slider(page, 'Peers').getAttribute('aria-valuetext')).toBe('8');
  });

  it.runIf(isFull)('works by touch in a single page on a phone, whose address keeps the controls', async () => {
    const phone = await newTab(browser, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
    const { page } = phone;
    await open(phone, await written('scenarios/play/superpeer.yaml', folder));
    await settled(page);
    await slider(page, 'Superpeers').tap({ position: { x: 10, y: 20 } });
    await page.getByText('Superpeers: 4 → 2').waitFor();
    await page.reload();
    await settled(page);
    expect(await slider(page, 'Superpeers').getAttribute('aria-valuetext')).toBe('2');

    await page.evaluate('scrollTo(0, 0)');
    const from = await middleOf(page, '.peer[aria-label^="superpeer-2"]');
    const fingers = await page.context().newCDPSession(page);
    for (const right of [0, 20, 50, 80]) {
      const touchPoints = [{ x: from.x + right, y: from.y }];
      await fingers.send('Input.dispatchTouchEvent', { type: right === 0 ? 'touchStart' : 'touchMove', touchPoints });
    }
    await fingers.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await notice(page, /crash superpeer-2/);
    expect(phone.problems).toEqual([]);
  });
});

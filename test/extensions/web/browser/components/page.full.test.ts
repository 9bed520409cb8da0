/** What the page shows, in a real browser: each picture, each panel, and what clicks and keys do to them. */

import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { JOINING, SHOWCASES } from '../../../../support/ui/scenarios.ts';
import {
  closeTabs,
  eventOf,
  newTab,
  open,
  sharedBrowser,
  soon,
  type Tab,
  written,
  writtenFromText,
} from '../../../support/browser.ts';
import { expectPinned } from '../pinned.ts';

const folder = temporaryFolder();
let browser: Browser;
let tab: Tab;
let page: Page;

/** @param scenario its text, the name of a shipped one, or a file. */
async function show(scenario: string, time = '', on = tab): Promise<void> {
  const path = scenario.includes('.') ? scenario : `scenarios/${scenario}.yaml`;
  await open(on, await (scenario.includes('\n') ? writtenFromText(scenario, folder) : written(path, folder)));
  if (time === '') return;
  await on.page.evaluate(`location.hash = '${time}'`);
  await on.page.locator('[aria-busy=false] .now strong', { hasText: time.slice(0, 6) }).waitFor();
}

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const peer = (name: string) => page.locator(`.peer[aria-label^="${name},"] .hit`);
const reads = (selector: string, text: string | RegExp) => page.locator(selector, { hasText: text }).first().waitFor();

/** How many pixels of the canvas of messages have the accent colour, the colour of others, and that of losses. */
const painted = async () =>
  page.evaluate(`(() => {
    const canvas = document.querySelector('canvas');
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    const pixels = new Uint32Array(data.buffer);
    return [0xffd55c0b, 0xff8c7f6d, 0xff1e26b3].map((colour) => {
      const places = [];
      for (let at = 0; at < pixels.length; at++) if (pixels[at] === colour) places.push(at);
      const middle = places[places.length >> 1];
      return { count: places.length, x: middle % canvas.width, y: Math.floor(middle / canvas.width) };
    });
  })()`) as Promise<{ count: number; x: number; y: number }[]>;

describe.skipIf(executablePath === undefined)('the page', () => {
  beforeAll(async () => {
    browser = await sharedBrowser();
    tab = await newTab(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
    page = tab.page;
  });
  afterAll(closeTabs);

  describe('of a ring', () => {
    it('shows the selected peer with its fingers', async () => {
      await show(JOINING, '0:04.300');
      await peer('2').click({ force: true });
      await reads('.selected', /Finger/);
      await page.locator('.stroke.known').first().waitFor({ state: 'attached' });
    });

    it('paints messages, tells what one says, and loses it on a click', async () => {
      const [followed, other, lost] = await painted();
      expect(followed.count > 100).toBe(true);
      expect(other.count > 10).toBe(true);
      expect(lost.count).toBe(0);
      const { x = 0, y = 0 } = (await page.locator('#picture').boundingBox()) ?? {};
      await page.mouse.move(x + followed.x, y + followed.y);
      await reads('.tip', 'Click to drop this message');
      await page.mouse.click(x + followed.x, y + followed.y);
      await reads('.notice', /^Started branch 1: /);
      await button('Back to the run without your change').click();
      await reads('.notice', 'Now on the trunk');
    });

    it('zooms by buttons and keys', async () => {
      // Beside the finger tables, the buttons appear only in a zoomed picture.
      await page.keyboard.press('+');
      await button('Zoom in').click();
      await page.locator('#picture.closer').waitFor();
      await page.keyboard.press('-');
      await page.keyboard.press('-');
      await page.locator('#picture:not(.closer)').waitFor();
    });

    it('selects a request when its result is clicked, and steps through the messages of that request', async () => {
      await show(JOINING, '0:10.0');
      await page.locator('.answers li > button').last().click();
      await reads('.held p', /^(\d) of \1: /);
      const answered = await eventOf(page);
      await button('Previous step').click();
      await page.keyboard.press('(');
      await reads('.held p', /^2 of /);
      await button('Next step').click();
      await page.keyboard.press(')');
      await soon(async () => expect(await eventOf(page)).toBe(answered));
      await button('Deselect').click();
      await page.locator('.held').waitFor({ state: 'detached' });
      await page.locator('.answers li > button').last().click();
      await page.locator('.held').waitFor();
      await page.keyboard.press('Escape');
      await page.locator('.held').waitFor({ state: 'detached' });
    });

    it('explains, and tries a cause', async () => {
      await show('supernode-lost-query');
      await page.locator('.answers .wrong').getByText('Why?').click();
      await page.locator('.causes[aria-busy=false]').waitFor({ state: 'attached' });
      await button('Replay without this').first().click();
      await reads('.notice', /^Started branch 1: /);
      expect(await page.locator('.why').count()).toBe(0);
      await page.getByRole('tab', { name: 'Branches' }).click();
      await reads('.branch.current', 'branch 1');
      await button('Compare').last().click();
      await reads('dialog', 'trunk and branch 1');
      await page.locator('dialog').getByText('Close').click();
      await page.locator('dialog').waitFor({ state: 'detached' });
    });

    it('goes to a mark, a place on the track, and a step of it', async () => {
      await show(JOINING);
      await page.locator('.mark.bad').waitFor();
      await page.locator('.marks .mark').first().click();
      await reads('.now strong', '0:30.0');
      await page.locator('.mark.bad').click();
      await reads('.sentence', 'wrong');
      const { width = 0 } = (await page.locator('.bar').boundingBox()) ?? {};
      await page.locator('.bar').click({ position: { x: width / 2, y: 4 } });
      await reads('.now strong', /^0:(49|50)/);
      await page.keyboard.press('PageUp');
      await reads('.now strong', /^0:5[45]/);
      await page.keyboard.press('PageDown');
      await reads('.now strong', /^0:(49|50)/);
    });

    it('plays to the end, where nothing is left to play', async () => {
      await page.getByLabel('Speed').selectOption('full speed');
      await page.locator('.sentence').click();
      await page.keyboard.press(' ');
      await reads('.now strong', '1:40.0');
      await page.locator('.controls .main:disabled').waitFor();
    });

    it('changes its ground, copies its moment, and fills the screen', async () => {
      const ground = () => page.locator('html').getAttribute('data-ground');
      for (const next of ['dark', 'light']) {
        await button('Dark or light').click();
        expect(await ground()).toBe(next);
      }
      await button('Copy link').click();
      await button('Copy anyway').click();
      await reads('dialog', 'Copied');
      expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(/\.html#1:40\.000000$/);
      await page.keyboard.press('Escape');
      for (const isFull of [true, false]) {
        await button('Full screen').click();
        await soon(async () => expect(await page.evaluate('document.fullscreenElement !== null')).toBe(isFull));
      }
      expect(tab.problems).toEqual([]);
    });
  });

  // The one frame of each shipped system.
  it.each(Object.entries(SHOWCASES))('draws %s', async (system, text) => {
    await show(text, '0:05.0');
    await expectPinned(page, '.sentence, #picture', system);
  });

  it('begins with what the scenario is about, and with empty panels that say so', async () => {
    await show(`# Shows: a ring.\n${SHOWCASES.chord}`);
    await reads('.about[open]', 'a ring.');
    await reads('.answers', 'No responses yet.');
    await page.getByRole('tab', { name: 'Branches' }).click();
    await reads('.branches .hint', 'starts a branch');
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Filter').fill('no-such-word');
    await reads('.side', 'No event matches the filter.');
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await reads('.side', 'No event matches the filter.');
    await page.getByLabel('Filter').fill('kind:odd');
    await reads('.filter .bad', 'there is no kind "odd"');
  });

  it('has a log, a diagram and metrics', async () => {
    await show('supernode-lost-query');
    await peer('supernode-1').click({ force: true });
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Kind of event').selectOption('messages');
    await page.getByLabel('only supernode-1').check();
    await soon(async () => {
      const rows = await page.locator('.log li').allTextContents();
      expect(rows.length).toBeGreaterThan(0);
      expect(rows.filter((row) => !row.includes('supernode-1'))).toEqual([]);
    });
    await page.getByLabel('only supernode-1').uncheck();
    await page.getByLabel('Kind of event').selectOption('all events');
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await reads('#diagram .name', 'supernode-1');
    await page.locator('.event .row').last().hover({ force: true });
    await reads('.space-time .hint', /^\d:\d\d\.\d{3} /);
    await page.getByRole('tab', { name: 'Metrics' }).click();
    await page.locator('.figures svg').first().hover();
    await reads('.figures > :first-child', /at 1:(29|30)/);
  });

  it('starts an operation at the selected process', async () => {
    await show('originals/news', '0:09.0');
    await peer('ana').click({ force: true });
    await page.getByLabel('Operation', { exact: true }).selectOption('read');
    await page.getByPlaceholder('area').fill('sport');
    await page.getByPlaceholder('unread').fill('true');
    await button('Send').click();
    await reads('.sentence', /^ana: read the unread news of sport → "The race starts again"/);
    await page.locator('.selected').getByLabel('Close').click();
    await page.locator('.selected').waitFor({ state: 'detached' });
  });

  it('paints a loss, and moves messages while it plays', async () => {
    const text =
      'title: Slow\nsystem: chord\nnodes: 4\nduration: 10m\nconfig: { stabilize: 300ms }\nnetwork: { latency: 80ms }\nfaults: [ { at: 1s, isolate: n1 }, { at: 2s, pause: n2 } ]\n';
    await show(text, '0:03.0');
    await reads('.legend', 'paused');
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Kind of event').selectOption('lost messages');
    await soon(async () =>
      expect(await page.locator('.log li').first().textContent()).toMatch(/dropped by a partition|no connection/),
    );
    await page.locator('.log button').first().click();
    await soon(async () => expect((await painted())[2].count).toBeGreaterThan(0));
    await button('Play').click();
    const places = new Set<number>();
    await soon(async () => expect(places.add((await painted())[1].x).size).toBeGreaterThan(3));
    await reads('.now span', 'playing');
  });

  it('draws a thousand peers as a crowd, and labels only a few', async () => {
    await show(
      'system: chord\nnodes: 1000\nduration: 3s\nscript: [ { at: 1s, lookup: { node: n1, key: 7 } } ]\n',
      '0:02.0',
    );
    await page.locator('.crowd').first().waitFor({ state: 'attached' });
    await reads('#picture .label', /^n1$/);
    expect(await page.locator('#picture .label').count()).toBeLessThan(20);
  });

  it('asks in a lesson with letters on the peers', async () => {
    await show('scenarios/lessons/01-a-key-finds-its-peer.recording');
    await button('Step 3').click();
    await page.locator('.chosen').waitFor();
    await page.locator('.letter').first().click();
    await page.locator('.feedback[data-kind=again]').waitFor();
    await page.locator('.letter.wrong').waitFor();
    await button('Back').click();
    await reads('.steps', '2 of');
  });

  it('labels the processes of an explanation on a phone, inside the picture', async () => {
    const phone = await newTab(browser, { viewport: { width: 390, height: 844 }, hasTouch: true });
    await show('supernode-crossed-answers', '', phone);
    await phone.page.locator('.answers .wrong').getByText('Why?').tap();
    await phone.page.locator('.causes[aria-busy=false]').waitFor({ state: 'attached' });
    for (const name of ['supernode-3', 'node-3', 'node-4']) {
      const box = await phone.page.locator('#picture .label').getByText(name, { exact: true }).boundingBox();
      expect(box !== null && box.x >= 0 && box.x + box.width <= 390, name).toBe(true);
    }
    expect(phone.problems).toEqual([]);
  });
});

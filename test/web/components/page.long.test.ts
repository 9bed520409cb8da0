/** What the page shows, in a real browser: each picture, each panel, and what clicks and keys do to them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { executablePath, launch } from '../../../scripts/browser.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { eventOf, newTab, open, soon, type Tab, written } from '../../support/ui/browser.ts';
import { expectPinned } from '../pinned.ts';

const folder = temporaryFolder();
let browser: Browser;
let tab: Tab;
let page: Page;

async function show(scenario: string, time = '', on = tab): Promise<void> {
  await open(on, await written(scenario.includes('.') ? scenario : `scenarios/${scenario}.yaml`, folder));
  if (time === '') return;
  await on.page.evaluate(`location.hash = '${time}'`);
  await on.page.locator('[aria-busy=false] .now strong', { hasText: time.slice(0, 6) }).waitFor();
}

const pin = (selector: string, name: string) => expectPinned(page, selector, name);
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const peer = (name: string) => page.locator(`.peer[aria-label^="${name},"] .hit`);
const reads = (selector: string, text: string | RegExp) => page.locator(selector, { hasText: text }).first().waitFor();
const PICTURE = '.left, .stage, .legend';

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
    browser = await launch();
    tab = await newTab(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
    page = tab.page;
  });
  afterAll(() => browser?.close());

  describe('of a ring', () => {
    it('has the lookup, the selected peer with its fingers, the answers and the timeline', async () => {
      await show('chord-come-and-go', '1:43.645');
      await peer('178').click({ force: true });
      await pin('.page', 'chord');
    });

    it('paints messages, tells what one says, and loses it on a click', async () => {
      const [followed, other, lost] = await painted();
      expect([followed.count > 100, other.count > 10, lost.count]).toEqual([true, true, 0]);
      const { x = 0, y = 0 } = (await page.locator('#picture').boundingBox()) ?? {};
      await page.mouse.move(x + followed.x, y + followed.y);
      await pin('.tip', 'tip');
      await page.mouse.click(x + followed.x, y + followed.y);
      await reads('.notice', /^Started branch 1: /);
      await button('Back to the run without your change').click();
      await reads('.notice', 'Now on the trunk');
    });

    it('zooms by buttons and keys', async () => {
      await button('Zoom in').click();
      await page.keyboard.press('+');
      await pin('#picture, .zoom', 'zoomed');
      await page.keyboard.press('-');
      await page.keyboard.press('-');
      await page.locator('#picture:not(.closer)').waitFor();
    });

    it('holds an answer by a click, and goes through its messages', async () => {
      await show('chord-come-and-go', '0:40.0');
      await page.locator('.answers li > button').nth(3).click();
      await reads('.held p', /^(\d) of \1: /);
      const answered = await eventOf(page);
      await button('Previous message').click();
      await page.keyboard.press('(');
      await pin('.left, #picture, .answers', 'held');
      await button('Next message').click();
      await page.keyboard.press(')');
      await soon(async () => expect(await eventOf(page)).toBe(answered));
      await button('Let go').click();
      await page.locator('.held').waitFor({ state: 'detached' });
      await page.keyboard.press(')');
      await page.locator('.held').waitFor();
      await page.keyboard.press('Escape');
      await page.locator('.held').waitFor({ state: 'detached' });
    });

    it('explains, and tries a cause', async () => {
      await page.keyboard.press('!');
      await page.locator('.answers .wrong').getByText('Why?').click();
      await page.locator('.causes[aria-busy=false]').waitFor();
      await pin('.why, #picture', 'why');
      await button('See it without this').first().click();
      await reads('.notice', /^Started branch 1: without /);
      await page.keyboard.press('Escape');
      await page.getByRole('tab', { name: 'Branches' }).click();
      await pin('.side', 'branches');
      await button('Compare').last().click();
      await pin('dialog', 'comparison');
      await page.locator('dialog').getByText('Close').click();
      await page.locator('dialog').waitFor({ state: 'detached' });
    });

    it('goes to a mark, a place on the track, and a step of it', async () => {
      await show('chord-come-and-go');
      await page.locator('.mark.bad').waitFor();
      await page.locator('.marks .mark').first().click();
      await reads('.now strong', '0:30.0');
      await page.locator('.mark.bad').click();
      await reads('.sentence', 'wrong');
      const { width = 0 } = (await page.locator('.bar').boundingBox()) ?? {};
      await page.locator('.bar').click({ position: { x: width / 2, y: 4 } });
      await reads('.now strong', /^2:(29|30)/);
      await page.keyboard.press('PageUp');
      await reads('.now strong', /^2:4[45]/);
      await page.keyboard.press('PageDown');
      await reads('.now strong', /^2:(29|30)/);
    });

    it('plays to the end, where nothing is left to play', async () => {
      await page.getByLabel('Speed').selectOption('full speed');
      await page.locator('.sentence').click();
      await page.keyboard.press(' ');
      await reads('.now strong', '5:00.0');
      await pin('.controls, .expected, .legend', 'end');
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
      expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(/\.html#5:00\.000000$/);
      await page.keyboard.press('Escape');
      for (const isFull of [true, false]) {
        await button('Full screen').click();
        await soon(async () => expect(await page.evaluate('document.fullscreenElement !== null')).toBe(isFull));
      }
      expect(tab.problems).toEqual([]);
    });
  });

  it.each([
    ['supernode-crossed-answers', ''],
    ['superpeer-crash', ''],
    ['news-double-publish', ''],
    ['gossip-zombie', '7:30.0'],
    ['gossip-push-sum', '0:03.0'],
    ['superpeer-large', '0:20.0'],
  ])('draws %s', async (name, time) => {
    await show(name, time);
    await pin(name === 'superpeer-large' ? '.words, .crowd' : `${PICTURE}, .answers, .expected`, name);
  });

  it('begins with what the scenario is about, and with empty panels that say so', async () => {
    await show('originals/news');
    await pin('.left, .right, .timeline', 'start');
    await page.getByRole('tab', { name: 'Branches' }).click();
    await pin('.branches', 'no-branches');
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Filter').fill('no-such-word');
    await reads('.side', 'No event passes the filter.');
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await reads('.side', 'No event passes the filter.');
    await page.getByLabel('Filter').fill('kind:odd');
    await pin('.filter', 'wrong-filter');
  });

  it('has a log, a diagram and figures', async () => {
    await show('supernode-lost-query');
    await peer('supernode-1').click({ force: true });
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Kind of event').selectOption('messages');
    await page.getByLabel('only supernode-1').check();
    await pin('.side', 'log');
    await page.getByLabel('only supernode-1').uncheck();
    await page.getByLabel('Kind of event').selectOption('all events');
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await pin('.side, .selected', 'diagram');
    await page.locator('.event .row').last().hover({ force: true });
    await pin('.space-time .hint', 'diagram-pointed');
    await page.getByRole('tab', { name: 'Figures' }).click();
    await pin('.figures, .track', 'figures');
    await page.locator('.figures svg').first().hover();
    await pin('.figures > :first-child', 'figures-pointed');
  });

  it('asks the selected process, and shows the state of one without a card', async () => {
    await show('originals/news', '0:09.0');
    await peer('ana').click({ force: true });
    await page.getByLabel('What to ask').selectOption('read');
    await page.getByPlaceholder('area').fill('sport');
    await page.getByPlaceholder('unread').fill('true');
    await button('Ask').click();
    await pin('.left, .notice', 'asked');
    await page.locator('.selected').getByLabel('Close').click();
    await page.locator('.selected').waitFor({ state: 'detached' });
  });

  it('paints a loss, and moves messages while it plays', async () => {
    const file = join(folder, 'slow.yaml');
    writeFileSync(
      file,
      'title: Slow\nsystem: chord\nnodes: 4\nduration: 10m\nconfig: { stabilize: 300ms }\nnetwork: { latency: 80ms }\nfaults: [ { at: 1s, isolate: n1 }, { at: 2s, pause: n2 } ]\n',
    );
    await show(file, '0:03.0');
    await pin('#picture, .legend', 'paused');
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Kind of event').selectOption('losses');
    await soon(async () => expect(await page.locator('.log li').first().textContent()).toMatch(/cut off|never sent/));
    await page.locator('.log button').first().click();
    await soon(async () => expect((await painted())[2].count).toBeGreaterThan(0));
    await button('Play').click();
    const places = new Set<number>();
    await soon(async () => expect(places.add((await painted())[1].x).size).toBeGreaterThan(3));
    await reads('.now span', 'playing');
  });

  it('draws a thousand peers as a crowd', async () => {
    const file = join(folder, 'crowd.yaml');
    writeFileSync(
      file,
      'system: chord\nnodes: 1000\nduration: 3s\nscript: [ { at: 1s, lookup: { node: n1, key: 7 } } ]\n',
    );
    await show(file, '0:02.0');
    await pin('.words, .crowd, .stroke', 'crowd');
  });

  it('asks in a lesson with letters on the peers', async () => {
    await show('scenarios/lessons/a-key-finds-its-peer.recording');
    await pin('.lesson, .steps', 'lesson-start');
    await button('Stop 3').click();
    await page.locator('.chosen').waitFor();
    await pin('.lesson, .steps, #picture', 'lesson-asks');
    await page.locator('.letter').first().click();
    await pin('.lesson, .letter', 'lesson-answered');
    await button('Back').click();
    await pin('.steps', 'lesson-back');
  });

  it('has the reasons of a lesson, and its exercise with tries, hint and solution', async () => {
    await show('scenarios/lessons/03-two-neighbours-crash.recording');
    await button('Guess first').waitFor();
    await pin('.lesson, .steps, .caption', 'course-asks');
    await page.keyboard.press('a');
    await pin('.lesson, .steps', 'course-first-try');
    await page.keyboard.press('b');
    await pin('.lesson, .steps', 'course-second-try');
    await page.locator('.dots').getByRole('button', { name: 'Exercise' }).click();
    await button('Run it').waitFor();
    await pin('.page > :not(header, .stage)', 'exercise');
    for (const tries of [1, 2, 3]) {
      await button('Run it').click();
      await soon(async () => expect(await page.locator('.page tbody tr').count()).toBe(tries));
    }
    await pin('.page > :not(header, .stage)', 'exercise-hint');
    const three = page.locator('[data-key="config.replicas"] input').last();
    await three.click({ force: true });
    await three.and(page.locator(':checked')).waitFor();
    await button('Run it').click();
    await page.getByText('Solved.').waitFor();
    await pin('.page > :not(header, .stage)', 'exercise-solved');
  });

  it('labels the people of an explanation on a phone, inside the picture', async () => {
    const phone = await newTab(browser, { viewport: { width: 390, height: 844 }, hasTouch: true });
    await show('supernode-crossed-answers', '', phone);
    await expectPinned(phone.page, '.right', 'phone');
    await phone.page.locator('.answers .wrong').getByText('Why?').tap();
    await phone.page.locator('.causes[aria-busy=false]').waitFor();
    for (const name of ['supernode-3', 'node-3', 'node-4']) {
      const box = await phone.page.locator('#picture .label').getByText(name, { exact: true }).boundingBox();
      expect(box !== null && box.x >= 0 && box.x + box.width <= 390, name).toBe(true);
    }
    expect(phone.problems).toEqual([]);
  });
});

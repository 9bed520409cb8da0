/** A teacher makes a lesson in the browser, and a student opens it in another one. */
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Shell } from '../../../../../../cli/shell/shell.ts';
import { ownSite } from '../../../../../../extensions/web/cli/own-site.ts';
import { serve } from '../../../../../../extensions/web/cli/serve.ts';
import { systems } from '../../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../../scripts/browser.ts';
import { readRecording } from '../../../../../../sim/recording/read.ts';
import { bookmarksOf } from '../../../../../../sim/recording/recording.ts';
import { temporaryFolder } from '../../../../../support/cli/fake-shell.ts';
import { isFull } from '../../../../../support/long.ts';
import {
  closeTabs,
  fingerprintOf,
  LOCAL,
  newTab,
  open,
  sharedBrowser,
  soon,
  written,
} from '../../../../support/browser.ts';
import { sim } from '../../../../support/shell.ts';

const folder = temporaryFolder();
const COURSE = 'docs/examples/course';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const panel = (page: Page) => page.locator('.author[aria-busy=false]');
const form = (page: Page) => panel(page).locator('form').waitFor();
const list = (page: Page) => panel(page).locator('.stops').waitFor({ state: 'attached' });

/** Types into one field after the other. A number is as many presses of Tab. */
async function type({ keyboard }: Page, ...keys: readonly (string | number)[]): Promise<void> {
  for (const key of keys) {
    if (typeof key === 'number') for (let n = 0; n < key; n++) await keyboard.press('Tab');
    else if (key === '\n') await keyboard.press('Enter');
    else await keyboard.insertText(key);
  }
}

async function saved(page: Page, click: () => Promise<unknown>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), click()]);
  const file = join(folder, download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

async function goTo(page: Page, time: string): Promise<void> {
  await page.evaluate(`location.hash = '${time}'`);
  await page.locator('[aria-busy=false] .now strong', { hasText: time }).waitFor();
}

describe.skipIf(executablePath === undefined)('an author', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await sharedBrowser();
  });
  afterAll(closeTabs);

  it('makes a lesson with two stops in 11 clicks, and its one file opens in another profile', async () => {
    const tab = await newTab(browser);
    const { page } = tab;
    await open(tab, await written(`${COURSE}/lookup.yaml`, folder));
    let clicks = 0;
    const click = async (target: Locator, options = {}) => {
      clicks++;
      await target.click(options);
    };
    const clickTimeline = async (share: number) => {
      const before = await fingerprintOf(page);
      const bar = page.locator('.bar');
      await click(bar, { position: { x: share * ((await bar.boundingBox())?.width ?? 0), y: 2 } });
      await soon(async () => expect(await fingerprintOf(page)).not.toBe(before));
      await page.locator('.page[aria-busy=false]').waitFor();
    };
    await clickTimeline(0.12);
    await click(page.locator('#picture .peer').first());
    await page.locator('#picture .peer.chosen').waitFor();
    await click(page.getByText('File', { exact: true }));
    await click(button(page, 'Add a step here'));
    await form(page);
    const first = await fingerprintOf(page);
    await type(page, 'Before the crash', 1, '52 will crash soon.', 1, 'Who keeps key 51 then?');
    await click(button(page, 'Add choices'));
    await type(page, 'The next peer', 4, 'No peer', 1, 'Each key has a successor.');
    await click(button(page, 'Done'));
    await list(page);
    await clickTimeline(0.9);
    await click(button(page, 'Add a step here'));
    await form(page);
    await type(page, 'The ring has healed', 1, 'Now 60 keeps it.');
    await click(button(page, 'Done'));
    await list(page);
    await click(button(page, 'Save …'));
    const file = await saved(page, () => click(button(page, 'Save as an HTML file')));
    expect(clicks).toBe(11);
    expect(tab.problems).toEqual([]);

    const student = await newTab(browser);
    await open(student, file);
    await student.page.getByRole('heading', { name: 'Before the crash' }).waitFor();
    await soon(async () => expect(await fingerprintOf(student.page)).toBe(first));
    await student.page.locator('#picture .peer.chosen').waitFor();
    await student.page.getByRole('button', { name: /No peer/ }).click();
    await student.page.getByText('Each key has a successor.').first().waitFor();
    expect(student.problems).toEqual([]);
    const { code, out } = await sim(['replay', '--lesson', file], { systems });
    expect(code).toBe(0);
    expect(out).toMatch(/Before the crash.*The ring has healed/s);
  });

  it('is warned while a typed question shows none of its drawn numbers', async () => {
    const tab = await newTab(browser);
    const { page } = tab;
    await open(tab, await written(`${COURSE}/lookup.yaml`, folder));
    await page.locator('button', { hasText: 'Add a step here' }).first().dispatchEvent('click');
    const question = page.getByLabel('Question', { exact: true });
    await question.fill('Which node owns key 50?');
    await page.getByLabel('Students type the answer').dispatchEvent('click');
    const warning = page.getByRole('alert').filter({ hasText: 'in braces' });
    await warning.waitFor();
    await question.fill('Which node owns key {key}?');
    await warning.waitFor({ state: 'detached' });
  });

  it("has most of a projector's height for the form, and no button covers the field with the focus", async () => {
    const tab = await newTab(browser, { viewport: { width: 1280, height: 720 } });
    const { page } = tab;
    await open(tab, await written('scenarios/demo/chord.yaml', folder));
    await page.getByText('File', { exact: true }).click();
    await button(page, 'Add a step here').click();
    await form(page);
    expect((await page.locator('.right').boundingBox()).height).toBeGreaterThan(480);
    await button(page, 'Add choices').click();
    await page.getByLabel('Title').focus();
    const focused = page.locator('.author form :focus:not(.buttons *)');
    while ((await focused.count()) > 0) {
      const [field, buttons] = [await focused.boundingBox(), await page.locator('form > .buttons').boundingBox()];
      expect(field.y + field.height).toBeLessThanOrEqual(buttons.y);
      await page.keyboard.press('Tab');
    }
    expect(await page.locator('.right').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  });

  it.runIf(isFull)(
    'on a phone sees mistakes at their fields, keeps a change over a reload, and tries the lesson',
    async () => {
      const tab = await newTab(browser, { viewport: { width: 390, height: 844 }, hasTouch: true });
      const { page } = tab;
      await open(tab, await written(`${COURSE}/lookup.yaml`, folder));
      await goTo(page, '0:20.0');
      await page.locator('#picture .peer').first().click();
      await page
        .getByRole('button', { name: /^Crash/i })
        .first()
        .click();
      await button(page, 'Back to the run without your change').waitFor();
      await goTo(page, '0:30.0');
      const changed = await fingerprintOf(page);
      await page.getByText('File', { exact: true }).click();
      await button(page, 'Add a step here').click();
      await form(page);
      await type(page, 3, '\n', 'Yes', 4, 'No', '\n');
      await page.getByText('Give the step a title.').waitFor();
      expect(await page.locator('.field:has([aria-invalid=true])').allInnerTexts()).toEqual([
        expect.stringMatching(/^Title\s+Give the step a title/),
        expect.stringMatching(/^Question\s+Choices need a question/),
        expect.stringMatching(/^Why it is wrong\s+Say why/),
      ]);
      await form(page);
      await type(page, 'Two are gone', 2, 'Does the ring heal?');
      await page.getByLabel('Why it is wrong').fill('Each peer knows three successors.');

      await page.reload();
      await form(page);
      await soon(async () => expect(await fingerprintOf(page)).toBe(changed));
      expect(await page.getByLabel('Question').inputValue()).toBe('Does the ring heal?');
      await type(page, '\n');
      await button(page, 'Try the lesson').click();
      await page.getByRole('heading', { name: 'Two are gone' }).waitFor();
      await soon(async () => expect(await fingerprintOf(page)).toBe(changed));
      await button(page, 'Back to the steps').click();
      await list(page);

      await button(page, 'Save …').click();
      await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).click();
      await button(page, 'Copy anyway').click();
      const student = await newTab(browser);
      await student.page.goto(await page.getByLabel('The link').inputValue());
      await student.page.getByRole('heading', { name: 'Two are gone' }).waitFor();
      expect([...tab.problems, ...student.problems]).toEqual([]);
    },
  );

  it.runIf(isFull)("changes a lesson on a folder's site: moves a stop, deletes one, and saves a file", async () => {
    const shell = { env: {} } as Shell;
    const server = await serve((await ownSite(COURSE, shell)).files, 0);
    try {
      const { page, problems } = await newTab(browser, {}, LOCAL);
      await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/`);
      await page.getByRole('link', { name: 'the lesson' }).click();
      await page.getByText('File', { exact: true }).click();
      await button(page, 'Change this lesson').click();
      await button(page, /52 crashes/)
        .and(page.locator('.stops button'))
        .click();
      await form(page);
      await button(page, 'Delete').click();
      await button(page, /A key on a ring/)
        .and(page.locator('.stops button'))
        .click();
      await form(page);
      await goTo(page, '0:55.0');
      await button(page, /^Move to/).click();
      await page.getByRole('heading', { name: 'Step 2 at 0:55.0' }).waitFor();
      await form(page);
      await button(page, 'Done').click();
      await page.getByLabel('Title of the lesson').fill('Week 3');
      await button(page, 'Save …').click();
      const file = await saved(page, () => button(page, 'Save as a file').click());
      expect(file).toMatch(/week-3\.recording$/);
      expect(bookmarksOf(readRecording(readFileSync(file), file)).map(({ title, us }) => [title, us])).toEqual([
        ['The ring has healed', 52_000_000],
        ['A key on a ring', 55_000_000],
      ]);
      expect((await sim(['replay', file], { systems })).code).toBe(0);
      expect(problems).toEqual([]);
    } finally {
      server.close();
    }
  });
});

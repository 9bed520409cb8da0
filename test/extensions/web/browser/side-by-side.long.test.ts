import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { formatLatency, formatMessages } from '../../../../player/side-by-side/format.ts';
import { FILES } from '../../../player/side-by-side/experiments.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, sharedBrowser, soon } from '../../support/browser.ts';
import { command } from '../../support/shell.ts';

const folder = temporaryFolder();
const file = join(folder, 'five.html');
afterAll(closeTabs);

test('an HTML file shows the rows of the table, opens a run, and injects a fault into all', async () => {
  const vary = ['--vary', 'system=gossip,news', '--vary', 'fault=partition', '--until', '80s'];
  const { runs } = JSON.parse((await command(['demo/five', ...vary, '--json', '--page', file])).out);
  const { page, problems } = await newTab(await sharedBrowser());
  await page.goto(`${pathToFileURL(file).href}#1:20`);
  const board = page.locator('.side-by-side[aria-busy=false][data-time="80000000"]');
  await board.waitFor();
  const totals = runs.flatMap(({ sides }) => sides.map(({ requests }) => String(requests.total)));
  expect(await board.locator('article .shares > span').allTextContents()).toEqual(totals);
  const prices = runs.flatMap((run) => [
    formatLatency(run.meanLatencyUs),
    formatMessages(run.messagesPerPeerPerSecond),
    '',
    '',
  ]);
  expect(await board.locator('article .shares > small').allTextContents()).toEqual(prices);
  expect(await board.locator('article').first().locator('i.wrong').count()).toBeGreaterThan(0);
  expect(await board.locator('article').last().locator('i.wrong').count()).toBe(0);

  await page.getByRole('button', { name: 'news' }).click();
  const news = page.locator(`[data-fingerprint="${runs[1].report.run.fingerprint}"][aria-busy=false]`);
  await news.waitFor();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /anyway/ })
    .click();
  const link = await page.getByLabel('The link').inputValue();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.keyboard.press('Escape');
  await board.waitFor();

  await page.keyboard.press('x');
  await page.getByLabel('west-2').check();
  await page.getByRole('button', { name: 'Crash' }).click();
  await soon(async () =>
    expect(await page.locator('.board').textContent()).toContain(
      'Without west-2, it lacked its only database and its only agent.',
    ),
  );

  // The rows keep that fault, so the way back asks only for what was done in the opened run.
  const openNews = async () => {
    await page.getByRole('button', { name: 'news' }).click();
    await page.locator('[data-fingerprint][aria-busy=false]').waitFor();
  };
  await openNews();
  await page.keyboard.press('Escape');
  await openNews();
  await page.keyboard.press('b');
  await page.getByRole('dialog').getByRole('textbox').first().fill('look');
  await page.getByRole('dialog').locator('button.main').click();
  await page.keyboard.press('Escape');
  const question = page.getByRole('dialog', { name: 'Leave this run?' });
  await question.getByRole('button', { name: 'Stay here' }).click();
  await page.getByRole('button', { name: 'All runs' }).click();
  await question.getByRole('button', { name: 'All runs' }).click();
  await page.locator('.board').waitFor();

  // The link of an opened run leads to that run, also in the same tab.
  await page.evaluate(`location.href = ${JSON.stringify(link)}`);
  await news.waitFor();
  expect(problems).toEqual([]);
}, 240_000);

describe('two small runs', () => {
  const small = join(folder, 'small.html');
  beforeAll(async () => {
    writeFileSync(join(folder, 'small.yaml'), FILES);
    await command([join(folder, 'small.yaml'), '--vary', 'system=chord,gossip', '--json', '--page', small]);
    // As on the site, the page offers a choice of experiments.
    const twice = (_: string, start: string, json: string) => {
      const run = JSON.parse(json);
      return (
        start + JSON.stringify({ ...run, experiments: ['a', 'b'].map((label) => ({ ...run.experiments[0], label })) })
      );
    };
    writeFileSync(small, readFileSync(small, 'utf8').replace(/(<script[^>]* id="run"[^>]*>)([^<]*)/, twice));
  }, 120_000);

  const waitForTime = (page: Page, seconds: number) =>
    page.locator(`.side-by-side[aria-busy=false][data-time="${seconds * 1e6}"]`).waitFor();

  async function openRows(width = 1280) {
    const { page } = await newTab(await sharedBrowser(), { viewport: { width, height: 720 } });
    await page.goto(`${pathToFileURL(small).href}#0:20`);
    await waitForTime(page, 20);
    return page;
  }

  async function openRun(page: Page) {
    await page.getByRole('button', { name: 'gossip' }).click();
    await page.locator('[data-fingerprint][aria-busy=false]').waitFor();
  }

  async function crash(page: Page, host: string) {
    await page.getByRole('button', { name: 'What if' }).click();
    await page.getByLabel(host).check();
    await page.getByRole('button', { name: 'Crash' }).click();
  }

  test('a fault stays after an earlier one, and after one at the end', async () => {
    const page = await openRows();
    await crash(page, 'east-1');
    await page.keyboard.press('Home');
    await waitForTime(page, 0);
    await crash(page, 'west-2');
    await page.keyboard.press('End');
    await waitForTime(page, 33);
    await crash(page, 'west-1');
    await soon(async () => expect(await page.getByRole('status').textContent()).toContain('The runs are over'));
    expect(await page.locator('h1').textContent()).toMatch(/At 0:00, .*west-2.*At 0:20, .*east-1/);
  });

  test('the Back of the browser leads from an opened run to all runs, and asks before it drops a bookmark', async () => {
    const page = await openRows();
    await openRun(page);
    await page.evaluate('history.back()');
    await waitForTime(page, 20);
    await openRun(page);
    await page.keyboard.press('b');
    await page.getByRole('dialog').getByRole('textbox').first().fill('look');
    await page.getByRole('dialog').locator('button.main').click();
    await page.evaluate('history.back()');
    await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save a recording first' }).click(),
    ]);
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'All runs' }).click();
    await waitForTime(page, 20);
    expect(await page.evaluate('navigation.currentEntry.index')).toBe(0);
  });

  test('the old rows give way while another experiment loads', async () => {
    const page = await openRows();
    await page.evaluate('Worker.prototype.postMessage = () => {}');
    await page.getByLabel('Experiment').selectOption('b');
    await page.getByText('Running …').waitFor();
    expect(await page.locator('.board, footer:not([inert])').count()).toBe(0);
  });

  test('the space bar plays after a click on the slider', async () => {
    const page = await openRows();
    await page.getByLabel('Time').click();
    await page.keyboard.press(' ');
    await page.getByRole('button', { name: 'Pause' }).waitFor();
  });

  test('on a phone, the buttons for the speed share a line, and an opened run names its system', async () => {
    const page = await openRows(390);
    const [slower, faster] = await Promise.all(['Slower', 'Faster'].map((name) => page.getByLabel(name).boundingBox()));
    expect(slower?.y).toBe(faster?.y);
    await openRun(page);
    expect(await page.locator('header').first().innerText()).toMatch(/gossip/i);
  });
});

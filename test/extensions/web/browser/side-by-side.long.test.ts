import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, sharedBrowser, soon } from '../../support/browser.ts';
import { command } from '../../support/shell.ts';

const file = join(temporaryFolder(), 'five.html');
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
    expect(await page.locator('.board').textContent()).toContain('west-2 ran its only database and its only agent.'),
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

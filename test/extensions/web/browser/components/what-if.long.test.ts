/** A class asks "what if?" in an HTML file. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, writtenFromText } from '../../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).last().click();

/** Without a value, it takes the first that the dialog offers. */
async function ask(page: Page, question: string, value?: string): Promise<void> {
  await page.keyboard.press('x');
  const form = page.getByRole('form', { name: question });
  if (value !== undefined) await form.locator('input').fill(value);
  await form.getByRole('button').click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function download(page: Page, entry: string, name: string): Promise<string> {
  await page.getByRole('banner').getByText('File', { exact: true }).click();
  const [started] = await Promise.all([page.waitForEvent('download'), click(page, entry)]);
  await started.saveAs(join(folder, name));
  return join(folder, name);
}

test.skipIf(executablePath === undefined)('a branch saves as the edited file, and an HTML file keeps it', async () => {
  const tab = await newTab(await sharedBrowser());
  const { page } = tab;
  const text = 'system: supernode\nduration: 20s\nnodes: 4\nfaults: { at: 5s, crash: node-1 }\n';
  await open(tab, await writtenFromText(text, folder), '#0:10.0');
  await ask(page, 'without a fault');
  await ask(page, 'with another setting', 'strikes=1');
  const saved = readFileSync(await download(page, 'This branch, as a scenario', 'branch.yaml'), 'utf8');
  expect(saved).toMatch(/strikes: 1/);
  expect(saved).not.toMatch(/crash: node-1|skip/);
  await open(tab, await download(page, 'Save as an HTML file', 'saved.html'));
  await page.getByRole('tab', { name: 'Branches' }).click();
  await page.locator('.branch', { hasText: /without crash node-1.*config.strikes=1/ }).waitFor();
  expect(tab.problems).toEqual([]);
});

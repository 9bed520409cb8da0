/** The submissions and the saved progress of version 0.4.0, on today's site in a real browser. */
import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../extensions/web/cli/serve.ts';
import { executablePath } from '../../scripts/browser.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site } from '../extensions/support/browser.ts';
import { parseCsv, RELEASES } from './support.ts';

const at = (file: string) => join(RELEASES, '0.4.0', file);

describe.skipIf(executablePath === undefined)("students' work of 0.4.0", () => {
  let browser: Browser;
  let server: Server;
  let page: Page;
  const open = (path: string) => page.goto(`http://localhost:${(server.address() as AddressInfo).port}/${path}`);

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page } = await newTab(browser, {}, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  test('gets the same grades', async () => {
    // Cleo's challenge is not a shipped one.
    const expected = parseCsv(readFileSync(at('outputs/marks.csv'), 'utf8')).filter((row) => row.student !== 'Cleo');
    await open('grade.html');
    await page.locator('#files').setInputFiles(expected.map(({ file }) => at(`sheets/${file}`)));
    await page.getByRole('heading', { name: 'A peer joins (as in version 0.4.0)' }).waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save the grades as CSV' }).click();
    expect(parseCsv(readFileSync(await (await download).path(), 'utf8'))).toMatchObject(expected);
  });

  test('continues in the reworded lesson, at its second question and with its two attempts', async () => {
    const saved = readFileSync(at('lesson/progress-lessons.json'), 'utf8');
    await open('index.html');
    await page.evaluate(`localStorage.setItem('peerscope.lessons', ${JSON.stringify(saved)})`);
    await page.reload();
    await page.locator('.card[data-progress=begun]', { hasText: 'A peer joins' }).click();
    await page.locator('[aria-busy=false] .steps small', { hasText: /^2 of/ }).waitFor();
    await page.locator('.dots button').last().click();
    await page.getByText('Solved.', { exact: true }).waitFor();
    expect(await page.locator('.tries tbody tr').count()).toBe(2);
  });
});

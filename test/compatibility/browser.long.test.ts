/** The stored files that only a browser opens, on today's site in a real browser. */
import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../extensions/web/cli/serve.ts';
import { executablePath } from '../../scripts/browser.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site } from '../extensions/support/browser.ts';
import { parseCsv, RELEASES } from './release.ts';

const at = (file: string) => join(RELEASES, '0.4.0', file);
const readLink = (path: string) => readFileSync(join(RELEASES, path), 'utf8').trim().split('#')[1];

describe.skipIf(executablePath === undefined)('in a browser', () => {
  let browser: Browser;
  let server: Server;
  let page: Page;
  let problems: readonly string[];
  const open = (path: string) => page.goto(`http://localhost:${(server.address() as AddressInfo).port}/${path}`);

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page, problems } = await newTab(browser, {}, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  test.each([
    ['to a run of 0.2.0, in a frame', `run.html?embed#${readLink('0.2.0/link/small.txt')}`, '#picture'],
    ['to a lecture of 0.11.0', `run.html#${readLink('0.11.0/lectures/ring.link')}`, '#picture'],
    ['to a bookmark of 0.15.0', `run.html#${readLink('0.15.0/links/crash.link')}`, 'text=After the crash'],
    ['to the editor of 0.6.0', `edit.html#${readLink('0.6.0/links/editor.txt')}`, 'text=nodes: 7'],
    ['to a run that differs', `run.html#${readLink('0.20.0/links/pinned.link')}`, 'text=release 0.20.0'],
  ])('a link %s opens', async (_, address, shown) => {
    await page.goto('about:blank');
    await open(address);
    await page.locator(shown).first().waitFor();
    expect(problems).toEqual([]);
  });

  test('submissions of 0.4.0 get the same grades', async () => {
    // Cleo's challenge is not a shipped one.
    const expected = parseCsv(readFileSync(at('outputs/marks.csv'), 'utf8')).filter((row) => row.student !== 'Cleo');
    await open('grade.html');
    await page.locator('#files').setInputFiles(expected.map(({ file }) => at(`sheets/${file}`)));
    await page.getByRole('heading', { name: 'A peer joins (as in version 0.4.0)' }).waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save the grades as CSV' }).click();
    expect(parseCsv(readFileSync(await (await download).path(), 'utf8'))).toMatchObject(
      // José has submitted a file and a link, and today each names the other.
      expected.map((row) =>
        row.file.startsWith('jose') ? { ...row, remarks: expect.stringMatching(/also on jose/) } : row,
      ),
    );
  });

  test('progress of 0.4.0 continues in the reworded lesson, at its second question and with its two attempts', async () => {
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

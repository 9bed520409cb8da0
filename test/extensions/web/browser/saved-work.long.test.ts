/** What the user has made is saved whole, and is never dropped unasked. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, LOCAL, newTab, open, sharedBrowser, site, soon, type Tab } from '../../support/browser.ts';
import { RUN } from './states.ts';

const folder = temporaryFolder();
const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();

describe.skipIf(executablePath === undefined)("the user's work", () => {
  let server: Server;
  beforeAll(async () => {
    server = await serve(await site(), 0);
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  async function visit(path: string): Promise<Tab> {
    const tab = await newTab(await sharedBrowser(), {}, new RegExp(`${LOCAL.source}|^file:`));
    await tab.page.goto(
      `http://localhost:${(server.address() as AddressInfo).port}/${path}#${await encodeRun({ ...RUN, event: 1 })}`,
    );
    return tab;
  }

  it('a saved HTML file has both branches', async () => {
    const tab = await visit('run.html');
    const { page } = tab;
    const crash = async (index: number) => {
      await page.locator('[aria-busy=false] .peer:has(.dot.up) .hit').nth(index).click({ force: true });
      await page
        .locator('section.selected')
        .getByRole('button', { name: /^crash / })
        .click();
      await page.getByText('Back to the run without your change').waitFor();
      await click(page, 'Close');
    };
    const listBranches = async () => {
      await page.getByRole('tab', { name: 'Branches' }).click();
      return (await page.locator('.branch').allTextContents()).flatMap((text) => text.match(/crash n?\d/) ?? []);
    };
    await crash(0);
    await page.getByText('Back to the run without your change').click();
    await soon(async () => expect(await page.locator('.peer:has(.dot.up)').count()).toBe(4));
    await crash(1);
    const branches = await listBranches();
    expect(branches).toHaveLength(2);
    await page.getByText('File', { exact: true }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as an HTML file')]);
    await download.saveAs(join(folder, 'both.html'));
    await open(tab, join(folder, 'both.html'));
    expect(await listBranches()).toEqual(branches);
  }, 120_000);

  it("Escape asks before it drops a bookmark's note", async () => {
    const { page } = await visit('run.html');
    await page.locator('[aria-busy=false] #picture').waitFor();
    await page.keyboard.press('b');
    await page.getByLabel('Note', { exact: true }).fill('Mind the gap.');
    const question = page.getByRole('dialog', { name: 'Discard your notes?' });
    await page.keyboard.press('Escape');
    await question.getByRole('button', { name: 'Cancel' }).click();
    await page.getByLabel('Note', { exact: true }).press('Escape');
    await question.getByRole('button', { name: 'Discard' }).click();
    await soon(async () => expect(await page.getByRole('dialog').count()).toBe(0));
  }, 120_000);

  it('the editor lets the text replace a switch, and has the last words after a reload', async () => {
    const { page } = await visit('edit.html');
    const append = async (text: string) => {
      await page.locator('.cm-content').press('Control+End');
      await page.keyboard.insertText(text);
    };
    await page.getByText('Traits of the protocol').click();
    const trait = page.getByLabel('rejoinsWhenIsolated');
    await trait.uncheck();
    await append('traits: { rejoinsWhenIsolated: true }\n');
    await soon(async () => expect(await trait.isChecked()).toBe(true));
    // The URL gets no time to catch up.
    await page.evaluate('window.setTimeout = () => 0');
    await append('# Last words');
    await page.reload();
    await page.locator('.cm-line', { hasText: '# Last words' }).waitFor();
  }, 120_000);
});

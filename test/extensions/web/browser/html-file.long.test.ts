/** "Save as an HTML file" on the site. */
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { encodeRun } from '../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, LOCAL, newTab, open, sharedBrowser, site, soon } from '../../support/browser.ts';
import { RUN } from './states.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

it.skipIf(executablePath === undefined)(
  'a saved HTML file has both branches',
  async () => {
    const server = await serve(await site(), 0);
    onTestFinished(() => void server.close());
    const tab = await newTab(await sharedBrowser(), {}, new RegExp(`${LOCAL.source}|^file:`));
    const { page } = tab;
    const { port } = server.address() as AddressInfo;
    await page.goto(`http://localhost:${port}/run.html#${await encodeRun({ ...RUN, event: 1 })}`);
    const click = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
    const crash = async (index: number) => {
      await page.locator('[aria-busy=false] .peer:has(.dot.up) .hit').nth(index).click({ force: true });
      await page
        .locator('section.selected')
        .getByRole('button', { name: /^crash / })
        .click();
      await page.getByText('Back to the run without your change').waitFor();
      await click('Close');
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
    const [download] = await Promise.all([page.waitForEvent('download'), click('Save as an HTML file')]);
    await download.saveAs(join(folder, 'both.html'));
    await open(tab, join(folder, 'both.html'));
    expect(await listBranches()).toEqual(branches);
  },
  120_000,
);

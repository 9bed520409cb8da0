/** "Copy link" says if others cannot open the address, and offers a file that they can open. */
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { respond } from '../../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import {
  closeTabs,
  eventOf,
  fingerprintOf,
  newTab,
  open,
  sharedBrowser,
  site,
  written,
} from '../../../support/browser.ts';
import { Harness } from '../harness.ts';
import { RUN } from '../states.ts';

const folder = temporaryFolder();
const PERMISSIONS = ['clipboard-read', 'clipboard-write'];

describe.skipIf(executablePath === undefined)('a link', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await sharedBrowser();
  });
  afterAll(closeTabs);

  /** The test itself answers every request with the site's files, so the host is only a name. */
  async function siteAt(address: string): Promise<Page> {
    const files = await site();
    const { page } = await newTab(browser, { permissions: PERMISSIONS });
    await page.context().route(/^https?:/, (route) => {
      const { status, type, content } = respond(route.request().url(), files);
      return route.fulfill({ status, contentType: type, body: Buffer.from(content) });
    });
    await page.goto(address);
    return page;
  }

  const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
  const clipboard = (page: Page) => page.evaluate('navigator.clipboard.readText()');
  const momentOf = async (page: Page) => [await eventOf(page), await fingerprintOf(page)];

  async function crashOne(page: Page): Promise<void> {
    await page.locator('[aria-busy=false] .peer:has(.dot.up) .hit').first().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    await page.getByText('Back to the run without your change').waitFor();
  }

  /** Saves the page, and opens it in another profile. */
  async function handedOn(page: Page): Promise<Page> {
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as an HTML file')]);
    const file = join(folder, download.suggestedFilename());
    await download.saveAs(file);
    const other = await newTab(browser);
    await open(other, file);
    expect(other.problems).toEqual([]);
    return other.page;
  }

  it('to a file is not copied unasked, and the saved page has the moment with its change', async () => {
    const tab = await newTab(browser, { permissions: PERMISSIONS });
    const { page } = tab;
    await open(tab, await written('scenarios/chord-come-and-go.yaml', folder));
    await page.evaluate(`navigator.clipboard.writeText('before')`);
    await crashOne(page);
    await click(page, 'Copy link');
    await page.getByRole('heading', { name: 'This link works only on this computer' }).waitFor();
    expect(await clipboard(page)).toBe('before');
    expect(await momentOf(await handedOn(page))).toEqual(await momentOf(page));
    expect(tab.problems).toEqual([]);
  });

  it('to localhost is not copied unasked, for a course page and from the editor', async () => {
    const page = await siteAt('http://localhost/scenarios/chord-ring.html#0:20.0');
    await page.locator('.now strong', { hasText: '0:20.0' }).waitFor();
    await crashOne(page);
    await page.getByText('Share', { exact: true }).click();
    await click(page, 'Copy embed code');
    expect(await page.locator('dialog').textContent()).toMatch(
      /this computer.*<iframe src="chord-ring-\d+\.html\?embed"/,
    );
    expect(await momentOf(await handedOn(page))).toEqual(await momentOf(page));

    await page.goto('http://localhost/edit.html');
    await click(page, 'Copy link');
    await page.getByRole('heading', { name: 'This link works only on this computer' }).waitFor();
    expect(await (await handedOn(page)).title()).toContain('ring of eight peers');
  });

  it('is shown and selected on a site without HTTPS, which has no clipboard', async () => {
    const page = await siteAt('http://course.example/scenarios/chord-ring.html');
    await page.getByText('Share', { exact: true }).click();
    await click(page, 'Copy link to this moment');
    const link = await page.getByLabel('The link').inputValue();
    expect(link).toContain('http://course.example/run.html#');
    expect(await page.evaluate('String(getSelection())')).toBe(link);
  });

  it('to a web host is copied at once, and names the language', async () => {
    const page = await siteAt('https://course.example/scenarios/chord-ring.html?lang=es');
    await page.getByText('Compartir', { exact: true }).click();
    await click(page, 'Copiar el enlace a este momento');
    await page.getByRole('button', { name: 'Copiado' }).waitFor();
    expect(await clipboard(page)).toMatch(/^https:\/\/course\.example\/run\.html\?lang=es#[\w-]+$/);
    expect(await page.locator('dialog').count()).toBe(0);
  });
});

describe.skipIf(executablePath === undefined)('a part of the page', () => {
  const harness = new Harness('https://course.example/lessons/one.html?lang=en');

  it('a copied link says so for a moment, and one in a local network warns first', async () => {
    const copy = (address: string, isFrame: boolean) => ({
      shared: `=async () => (${JSON.stringify({ url: address, run: RUN, name: 'a b' })})`,
      isFrame,
      children: 'Copy',
    });
    await harness.show('components/copy-link CopyLinkButton', copy('https://course.example/run.html?embed#x', true));
    await harness.page.getByText('Copy').click();
    await harness.page.getByText('Copied').waitFor();
    harness.note('a frame', await harness.run('navigator.clipboard.readText()'));
    await harness.page.getByText('Copy', { exact: true }).waitFor();
    for (const isFrame of [true, false]) {
      await harness.show('components/copy-link CopyLinkButton', copy('http://192.168.0.2/run.html?embed#x', isFrame));
      await harness.page.getByText('Copy', { exact: true }).click();
      await harness.page.locator('dialog').waitFor();
      harness.note(`a warning, frame ${isFrame}`, await harness.outline('dialog'));
      await harness.page.getByText('Copy anyway').click();
      await harness.page.getByText('Copied').waitFor();
      await harness.page.getByLabel('The link').focus();
      harness.note('selected', await harness.run('getSelection().toString()'));
      await harness.page.getByText('Close').click();
      await harness.page.locator('dialog').waitFor({ state: 'detached' });
    }
    await harness.pin('copy');
  });
});

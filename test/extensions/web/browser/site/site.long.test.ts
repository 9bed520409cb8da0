/** The site as it is served: no link leads nowhere, and an address opens the moment that was copied. */

import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { posix } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { decodeRun, encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import type { Files } from '../../../../../extensions/web/cli/site.ts';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { COURSE } from '../../../../support/sim/course.ts';
import { closeTabs, eventOf, fingerprintOf, LOCAL, newTab, sharedBrowser, site } from '../../../support/browser.ts';
import { expectPinned } from '../pinned.ts';

let files: Files;

beforeAll(async () => {
  files = await site();
});

it('has no link that leads nowhere', () => {
  const missing = [...files].flatMap(([path, content]) =>
    path.endsWith('.html')
      ? [...String(content).matchAll(/ (?:href|src)="([^"]+)"/g)]
          .map(([, address]) => address)
          .filter((address) => !/^(\w+:|#)/.test(address))
          .map((address) => posix.join(posix.dirname(path), address.replace(/#.*/, '')))
          .filter((target) => !files.has(target))
          .map((target) => `${path}: ${target}`)
      : [],
  );
  expect(missing).toEqual([]);
});

describe.skipIf(executablePath === undefined)('in a browser', () => {
  let browser: Browser;
  let server: Server;
  let page: Page;
  let address: string;
  let problems: readonly string[];

  beforeAll(async () => {
    server = await serve(files, 0);
    address = `http://localhost:${(server.address() as AddressInfo).port}`;
    browser = await sharedBrowser();
    const permissions = ['clipboard-read', 'clipboard-write'];
    ({ page, problems } = await newTab(browser, { permissions, reducedMotion: 'reduce' }, LOCAL));
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  const arrived = () => page.locator('[data-fingerprint][aria-busy=false] #picture').waitFor();
  const copied = async (button: string): Promise<string> => {
    await page.getByText('Share', { exact: true }).click();
    await page.getByRole('button', { name: button }).click();
    await page.getByRole('button', { name: 'Copy anyway' }).click();
    await page.getByText('Copied', { exact: true }).waitFor();
    return page.evaluate('navigator.clipboard.readText()');
  };

  it('leads from the first page to a run, and copies the moment with what the reader changed', async () => {
    await page.goto(address);
    for (const name of COURSE.slice(0, 2)) await page.locator(`a[href$="lessons/${name}.html"]`).first().waitFor();
    expect(await page.locator('.cards.systems > li').count()).toBeGreaterThanOrEqual(systems.size);
    await page.locator('.systems summary').first().click();
    await page.getByRole('link', { name: 'Peers come and go' }).click();
    await arrived();
    await page.locator('.peer .hit').first().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    for (let times = 0; times < 3; times++) await page.getByRole('button', { name: 'One event forward' }).click();
    await page.getByText('Back to the run without your change').waitFor();
    const link = await copied('Copy link to this moment');
    const [event, fingerprint] = [await eventOf(page), await fingerprintOf(page)];
    await page.goto('about:blank');
    await page.goto(link);
    await arrived();
    expect(await eventOf(page)).toEqual(event);
    expect(await fingerprintOf(page)).toEqual(fingerprint);
    expect(await page.locator('.notice.warn').count()).toBe(0);
  });

  it('says that a URL of another version gives another run', async () => {
    const [place, run] = page.url().split('#');
    const other = { ...(await decodeRun(run)), engine: '0.0.1', fingerprint: '0123456789abcdef' };
    await page.goto('about:blank');
    await page.goto(`${place}#${await encodeRun(other)}`);
    await page.getByText('version 0.0.1 made the URL').waitFor();
  });

  it('opens a file without an address, and says that an address is cut', async () => {
    await page.goto(`${address}/run.html#cut`);
    await page.getByText('This URL is incomplete. Copy all of it again.').waitFor();
    await page.goto('about:blank');
    await page.goto(`${address}/run.html`);
    await page.getByLabel('Open a run').setInputFiles('README.md');
    await expectPinned(page, '.first-file > :not(.menu)', 'first-file');
    await page.getByLabel('Open a run').setInputFiles('scenarios/chord-ring.yaml');
    await arrived();
    expect(await page.locator('header .system').textContent()).toBe('Chord');
    expect(await page.locator('header .home').getAttribute('href')).toBe('./index.html');
    await page.getByRole('button', { name: 'Edit' }).click();
    await page.locator('.editor .title', { hasText: 'chord-ring.yaml' }).waitFor();
  });

  it('shows a run in a frame of another page', async () => {
    await page.goto(`${address}/scenarios/chord-ring.html`);
    await arrived();
    const frame = await copied('Copy embed code');
    await page.goto(`${address}/docs/reference/web-ui.html`);
    await page.evaluate(`document.body.innerHTML = ${JSON.stringify(frame)}`);
    const inside = page.frameLocator('iframe');
    await inside.locator('#picture').waitFor();
    await inside.locator('.page.embedded .sentence').waitFor();
    expect(await inside.locator('.right, .selected, .about[open]').count()).toBe(0);
    expect(frame).toMatch(/ width="800" height="560" title="A run in Peerscope"/);
    expect(await inside.getByRole('link', { name: 'Open in Peerscope' }).getAttribute('href')).not.toContain('embed');
    expect(problems).toEqual([]);
  });
});

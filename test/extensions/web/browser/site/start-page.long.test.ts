/** The start page in a browser: its run, the pictures of its cards, and the way into the manual. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { drop, soon } from '../../../support/browser.ts';
import { PICTURE, serveSite } from './served.ts';

const folder = temporaryFolder();
const clockOf = (page: Page) => page.locator('.showcase time').textContent();
const isPlaying = (page: Page, value: boolean) =>
  page.locator(`.showcase[data-playing=${value}] .peer`).first().waitFor();

describe.skipIf(executablePath === undefined)('the start page', () => {
  const open = serveSite();

  it('plays a run while it is in view, until the user pauses it, and opens it at that time', async () => {
    const page = await open('index.html');
    await isPlaying(page, true);
    const first = await clockOf(page);
    await soon(async () => expect(await clockOf(page)).not.toBe(first));
    await page.getByRole('link', { name: /^Your own code/ }).click();
    await isPlaying(page, false);
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await isPlaying(page, false);
    const paused = await clockOf(page);
    await page.getByRole('link', { name: 'Open this run' }).click();
    await page.locator(PICTURE).waitFor();
    await soon(async () => expect(await page.locator('.now strong').textContent()).toBe(paused));
  });

  it('shows a still picture to a user who wants no motion, until they press Play', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce' });
    await isPlaying(page, false);
    expect(await page.locator('.showcase figcaption').textContent()).toContain('1:43.6178 looks up key 142');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await isPlaying(page, true);
  });

  it('lists the demonstrations first; at 1280 × 720, a search shows its index entry in a wide picture', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });
    await page.locator('.card').first().waitFor();
    const links = await page.locator('main a').evaluateAll((all) => all.slice(0, 5).map(({ href }) => href));
    expect(links.map((link) => /demo\/(\w+)/.exec(link)?.[1]).join()).toBe('chord,supernode,superpeer,news,gossip');
    await page.goto(`${links[2]}#0:09.5`);
    for (const layout of ['.page', '.page.large']) {
      await page.locator(`${layout} #picture .used`, { hasText: /map\.png.*zoe/ }).waitFor();
      expect((await page.locator('.stage').boundingBox()).width).toBeGreaterThanOrEqual(640);
      await page.getByRole('button', { name: 'Full screen' }).click();
    }
  });

  it('offers the lectures of each system on its first screen', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });
    const lectures = page.getByRole('navigation', { name: 'Lectures' });
    const { y, height } = await lectures.boundingBox();
    expect(y + height).toBeLessThanOrEqual(720);
    const links = await lectures.getByRole('link').evaluateAll((all) => all.map(({ href }) => href));
    expect(links.map((link) => /lectures\/([a-z]+)/.exec(link)?.[1]).join()).toBe(
      'chord,chord,chord,supernode,superpeer,news,gossip',
    );
  });

  it('has all its links before the simulator has arrived', async () => {
    const page = await open('index.html', {}, 'window.Worker = class { postMessage() {} }');
    await page.getByRole('link', { name: 'Begin the course' }).waitFor();
    expect(await page.locator('.paths b').allTextContents()).toEqual([
      'The course',
      'Textbook exercises',
      'Famous bugs',
      'Your own code',
    ]);
    expect(await page.locator('.showcase .peer, .thumbnail svg').count()).toBe(0);
    expect(await page.locator('.systems li li:visible').count()).toBe(20);
    const links = await page.locator('a[href]').evaluateAll((all) => all.map(({ href }) => href));
    const statuses = await Promise.all(links.map(async (link) => (await fetch(link)).status));
    expect(links.filter((_, index) => statuses[index] !== 200)).toEqual([]);
  });

  it.each(['index.html', 'famous/index.html'])('each card of %s has a picture of its own', async (path) => {
    const page = await open(path, { reducedMotion: 'reduce', viewport: { width: 1280, height: 5000 } });
    await page.locator('.card').first().waitFor();
    await soon(async () => expect(await page.locator('.thumbnail[aria-busy=true]').count()).toBe(0));
    const pictures = await page.locator('.thumbnail > *').evaluateAll((all) => all.map(({ innerHTML }) => innerHTML));
    expect(new Set(pictures).size).toBe(await page.locator('.card').count());
  });

  it('opens a dropped recording, and leaves nothing of it in the URL or the storage', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce' });
    await page.getByRole('contentinfo').waitFor();
    await drop(page, 'scenarios/lessons/02-a-peer-joins.recording');
    await page.locator('.steps small', { hasText: '1 of' }).waitFor();
    expect(page.url()).toMatch(/\/run\.html$/);
    expect(await page.evaluate('Object.values(sessionStorage).join()')).not.toContain('recording');
  });

  it('says what to do with a dropped draft, and takes another file', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce' });
    const draft = join(folder, 'mine.recording');
    writeFileSync(draft, '# My lecture\npeerscope-recording: 1\nlecture: {}\nmoments: []\n');
    await page.getByRole('contentinfo').waitFor();
    await drop(page, draft);
    await page.getByText(/mine\.recording is a draft.*peerscope page mine\.recording/s).waitFor();
    await page.getByLabel('Open a run').setInputFiles('scenarios/chord-ring.yaml');
    await page.locator(PICTURE).waitFor();
  });

  it('an old URL of the manual leads to the new page, with its fragment', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce' });
    const home = page.url();
    await page.goto(new URL('docs/scenario-format.html#faults', home).href, { waitUntil: 'commit' });
    await page.waitForURL(/docs\/reference\/scenario\.html#faults$/);
    // This section is on another page now.
    await page.goto(new URL('docs/hunting.html#what-may-vary', home).href, { waitUntil: 'commit' });
    await page.waitForURL(/docs\/how-to\/find-bugs\.html#the-key-hunt$/);
    // This section has left a page that still exists.
    await page.goto(new URL('docs/reference/scenario.html#progress', home).href, { waitUntil: 'commit' });
    await page.waitForURL(/docs\/reference\/expectations\.html#progress$/);
    // This page has become a section, so its new URL has a fragment of its own.
    await page.goto(new URL('docs/reference/sockets.html#tcp', home).href, { waitUntil: 'commit' });
    await page.waitForURL(/docs\/reference\/hosted-code\.html#tcp$/);
  });
});

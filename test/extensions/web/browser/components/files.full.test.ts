/** What stands beside the picture, what one takes away, and what one opens in a page, in a real browser. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import {
  closeTabs,
  drop,
  eventOf,
  fingerprintOf,
  newTab,
  open,
  sharedBrowser,
  soon,
  type Tab,
  written,
} from '../../../support/browser.ts';
import { sim } from '../../../support/shell.ts';
import { expectPinned } from '../pinned.ts';

const folder = temporaryFolder();
let browser: Browser;
let opened: Tab;

describe.skipIf(executablePath === undefined)('a page', () => {
  beforeAll(async () => {
    browser = await sharedBrowser();
    opened = await newTab(browser, { permissions: ['clipboard-read', 'clipboard-write'] });
    await open(opened, await written('scenarios/news-unread-twice.yaml', folder));
  });
  afterAll(closeTabs);

  it('saves the picture as SVG, which has its colours and its size on its own', async () => {
    const file = await saved(opened.page, 'Picture, as SVG');
    const alone = await opened.page.context().newPage();
    await alone.goto(pathToFileURL(file).href);
    expect(await looksOf(alone)).toEqual(await looksOf(opened.page));
    await alone.close();
  });

  it('saves the picture as PNG, twice as large', async () => {
    const bytes = readFileSync(await saved(opened.page, 'Picture, as PNG'));
    const [width, height] = [bytes.readUInt32BE(16), bytes.readUInt32BE(20)];
    const size = await opened.page.locator('#picture').boundingBox();
    expect({ width, height }).toEqual({ width: Math.floor(2 * (size?.width ?? 0)), height: 2 * (size?.height ?? 0) });
  });

  it('saves the answers as a table, with quotes where a spreadsheet needs them', async () => {
    const lines = readFileSync(await saved(opened.page, 'Requests, as'), 'utf8').split('\r\n');
    expect(lines[0]).toBe('id,operation,node,start_us,end_us,latency_us,verdict,right,question,answer,why');
    expect(lines.at(-2)).toContain(
      ',read,ana,10000000,11005000,1005000,duplicate,false,' +
        'read the unread news of sport,commission2: 1 item,' +
        '"delivers ""Rain stops the race"" as unread, but ana has received it before"',
    );
  });

  it('filters the events of the log and of the diagram; a click on one goes there', async () => {
    const { page } = opened;
    const last = await eventOf(page);
    await page.getByRole('tab', { name: 'Log' }).click();
    await page.getByLabel('Filter').fill('node:ana kind:request');
    await soon(async () => {
      const rows = await page.locator('.log li').allTextContents();
      expect(rows.length).toBeGreaterThan(1);
      expect(rows.filter((row) => !row.includes('ana'))).toEqual([]);
    });
    await page.getByRole('tab', { name: 'Diagram' }).click();
    expect(await page.locator('#diagram .name').allTextContents()).toContain('ana');
    await page.locator('.event .moment').last().click({ force: true });
    await soon(async () => expect(await eventOf(page)).toBeLessThan(last));
  });

  it('shows each figure over time; a click goes to that time', async () => {
    const { page } = opened;
    await page.getByRole('tab', { name: 'Metrics' }).click();
    const plot = page.getByLabel('database queue over time');
    const { width = 0 } = (await plot.boundingBox()) ?? {};
    await plot.click({ position: { x: width / 4, y: 9 } });
    await page.locator('.now strong', { hasText: /^0:0[45]/ }).waitFor();
  });

  it('shows branches as a tree, and says what differs', async () => {
    const { page } = opened;
    await page.locator('.peer:has(.dot.up) .hit').first().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    await page.getByRole('tab', { name: 'Branches' }).click();
    await page.locator('.branch.current', { hasText: /crash \w+/ }).waitFor();
    await page.getByRole('button', { name: 'Compare' }).last().click();
    const found = page.getByRole('dialog', { name: 'trunk and branch 1' });
    await found.locator('details').waitFor();
    expect(await found.textContent()).toMatch(/Compared from the start.*The first event that differs:/);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^trunk/ }).click();
    await page.locator('.branch.current', { hasText: 'trunk' }).waitFor();
  });

  it('saves a recording with the changes, which "replay" accepts and a page opens', async () => {
    const { page, problems } = opened;
    await page.locator('.peer:has(.dot.up) .hit').last().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    await page.getByRole('button', { name: 'Back to the run' }).waitFor();
    const fingerprint = await fingerprintOf(page);
    const download = await saved(page, 'Recording');
    expect(basename(download)).toBe(`news-unread-twice-${await eventOf(page)}.recording`);
    // The current event depends on the width of a plot, so the pinned dialog must not name it.
    const file = join(folder, 'changed.recording');
    renameSync(download, file);
    expect(await sim(['replay', file, '--no-tui'], { systems })).toMatchObject({ code: 0 });

    // A later change would be lost, so the page asks first.
    await page.locator('.peer:has(.dot.up) .hit').last().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    await soon(async () => expect(await fingerprintOf(page)).not.toBe(fingerprint));
    const later = await fingerprintOf(page);
    await drop(page, file);
    await expectPinned(page, 'dialog', 'open-changed');
    await page.getByRole('button', { name: 'Stay here' }).click();
    expect(await fingerprintOf(page)).toBe(later);
    await drop(page, file);
    await page.getByRole('button', { name: 'Open it' }).click();
    await soon(async () => expect(await fingerprintOf(page)).not.toBe(later));
    await page.getByLabel('Speed').selectOption('full speed');
    // The recording also has the branch of the test before, and pauses after that part.
    const play = page.getByRole('button', { name: 'Play', exact: true });
    for (const pause of [/End of part 1/, /branches off here/, /End of the lecture/]) {
      await play.click();
      await page.getByText(pause).first().waitFor();
    }
    await soon(async () => expect(await fingerprintOf(page)).toBe(fingerprint));
    expect(problems).toEqual([]);
  });

  it('opens a scenario of another system, and says what is wrong with a file', async () => {
    const { page, problems } = opened;
    await page.reload();
    await drop(page, 'scenarios/originals/superpeer.yaml');
    await page.locator('header .system', { hasText: 'superpeer' }).waitFor();
    const wrong = join(folder, 'wrong.yaml');
    writeFileSync(wrong, 'system: chord\nnodes: many\nduration: 5s\n');
    await drop(page, wrong);
    expect(await page.getByRole('dialog').textContent()).toContain('wrong.yaml:2:8');
    await page.keyboard.press('Escape');
    await drop(page, 'docs/pictures/why.png');
    expect(await page.getByRole('dialog').textContent()).toContain('why.png has no run in it');
    await page.keyboard.press('Escape');
    await drop(page, 'test/sim/files/testdata/windows-1252.yaml');
    expect(await page.getByRole('dialog', { name: 'This file cannot be opened' }).textContent()).toContain(
      'it is not UTF-8',
    );
    await page.keyboard.press('Escape');
    expect(await page.locator('header').textContent()).toContain('Superpeer');
    expect(problems).toEqual([]);
  });

  it('invites a file that is dragged over it, and opens another page from the menu', async () => {
    const { page } = opened;
    await drop(page, 'README.md', 'dragover');
    await page.getByText('Drop a scenario, a recording or an HTML file here to open it.').waitFor();
    await drop(page, 'README.md', 'dragleave');
    await page.locator('.drop').waitFor({ state: 'detached' });
    await page.getByText('File', { exact: true }).click();
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByText('Open …').click()]);
    await chooser.setFiles(await written('scenarios/supernode-lost-query.yaml', folder));
    await page.locator('[aria-busy=false] header .system', { hasText: 'supernode' }).waitFor();
    expect(await page.locator('.menu[open]').count()).toBe(0);
    expect(await page.title()).toBe(`${await page.locator('header .title').textContent()} · Peerscope`);
  });

  it('names its files, saves the diagram, and copies the picture', async () => {
    const { page } = opened;
    const name = `supernode-lost-query-${await eventOf(page)}`;
    const picture = await saved(page, 'Picture, as SVG');
    expect(basename(picture)).toBe(`${name}.svg`);
    expect(readFileSync(picture, 'utf8').includes('href="data:image/png')).toBe(true);
    for (const [entry, ending] of [
      ['Picture, as PNG', 'png'],
      ['Requests, as', 'csv'],
      ['Recording', 'recording'],
    ])
      expect(basename(await saved(page, entry))).toBe(`${name}.${ending}`);
    await page.getByRole('tab', { name: 'Diagram' }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Save as SVG').click()]);
    expect(download.suggestedFilename()).toBe(`${name}-space-time.svg`);
    await page.getByText('File', { exact: true }).click();
    await page.getByText('Picture, copied').click();
    const types = 'navigator.clipboard.read().then(([item]) => item?.types)';
    await soon(async () => expect(await page.evaluate(types)).toEqual(['image/png']));
  });
});

/** Saves by the menu. @returns the file. */
async function saved(page: Page, entry: string): Promise<string> {
  await page.getByText('File', { exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: entry }).click(),
  ]);
  const file = join(folder, basename(download.suggestedFilename()));
  await download.saveAs(file);
  return file;
}

/** The size of the picture, and the colours and letters of all that is in it. */
function looksOf(page: Page): Promise<unknown> {
  return page.evaluate(`(() => {
    const picture = document.querySelector('#picture');
    const { width, height } = picture.getBoundingClientRect();
    const looks = [...picture.querySelectorAll('circle, rect, path, text')].map((part) => {
      const { fill, stroke, strokeWidth, fontFamily, fontSize } = getComputedStyle(part);
      return [part.tagName, fill, stroke, strokeWidth, fontFamily, fontSize].join(' ');
    });
    return { width, height, looks };
  })()`);
}

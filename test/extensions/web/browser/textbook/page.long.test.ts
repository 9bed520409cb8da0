/** The page of the textbook exercises in a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { sim } from '../../../support/shell.ts';
import { serveSite } from '../site/served.ts';

const answer = (page: Page, text: string) => page.getByRole('heading', { name: text, exact: true }).waitFor();

async function save(page: Page, button: string, file: string): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).click();
  await (await download).saveAs(file);
  return readFileSync(file, 'utf8');
}

describe.skipIf(executablePath === undefined)('a textbook exercise', () => {
  const open = serveSite();
  const folder = temporaryFolder();

  it('is reached from the start page, follows its fields, and keeps them in its URL', async () => {
    const page = await open('index.html', { reducedMotion: 'reduce' });
    await page.getByRole('link', { name: /A lookup in Chord/ }).click();
    await answer(page, '1 → 18 → 20 → 21 → 28');
    await page.getByLabel('Start node').fill('2');
    expect(await page.getByRole('alert').textContent()).toMatch(/^Start node: 2 is not/);
    expect(await page.getByRole('button', { name: 'Save as SVG' }).isDisabled()).toBe(true);
    await page.keyboard.type('8');
    await page.getByLabel('Key', { exact: true }).fill('12');
    await page.reload();
    await answer(page, '28 → 4 → 9 → 11 → 14');
    await page.getByRole('button', { name: 'Step by step' }).press('Enter');
    await page.keyboard.press('ArrowRight');
    await page.getByRole('heading', { name: /^Node 28 .* finger 4, node 4/ }).waitFor();
  });

  it('has all finger tables on a phone and on a small laptop', async () => {
    const page = await open('textbook.html', { viewport: { width: 390, height: 844 } });
    await page.locator('.node-table').nth(8).waitFor();
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.locator('#picture:not([width="390"]) .node-table').nth(8).waitFor();
  });

  it('gives a scenario that the command runs, and an SVG with its styles and legend, also on a phone', async () => {
    const page = await open('textbook.html?exercise=tree', { viewport: { width: 390, height: 844 } });
    await answer(page, 'The query reaches 12 nodes.');
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    expect(await save(page, 'Save as SVG', join(folder, 'a.svg'))).toMatch(
      /^<svg.*--accent:.*<text[^>]*>reached \(TTL left\)</s,
    );
    await save(page, 'Save the scenario', join(folder, 'a.yaml'));
    const { code, out } = await sim(['a.yaml'], { systems, env: { INIT_CWD: folder } });
    expect([code, out]).toEqual([0, expect.stringMatching(/superpeers reached: 12\b/)]);
  });
});

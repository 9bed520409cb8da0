/** The table of files in a browser. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, written } from '../../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

test.skipIf(executablePath === undefined)(
  'the table says who holds which version, covers no peer, and is saved with the picture',
  async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await open(tab, await written('chord-stale-replica', folder), '#0:14.4');
    const table = page.getByRole('region', { name: 'Files' });
    for (const viewport of [
      { width: 390, height: 844 },
      { width: 1366, height: 768 },
    ]) {
      await page.setViewportSize(viewport);
      await page.locator(viewport.width < 800 ? '.file-table.below' : '.file-table.beside').waitFor();
      const rows = await table.getByRole('row').allInnerTexts();
      expect(rows.map((row) => row.replace(/\s+/g, ' '))).toEqual([
        '32 owner ■v1 stale',
        '38 replica ■v2',
        '42 replica ■v2',
        '51 extra ■v2',
      ]);
      const [ring, box] = [await page.locator('#picture').boundingBox(), await table.boundingBox()];
      expect(box.x >= ring.x + ring.width - 1 || box.y >= ring.y + ring.height - 1).toBe(true);
      await page.getByText('File', { exact: true }).click();
      const save = page.getByRole('button', { name: 'Picture, as SVG' });
      const [file] = await Promise.all([page.waitForEvent('download'), save.click()]);
      const shapes = readFileSync(await file.path(), 'utf8').split('</style>')[1];
      expect(shapes.replace(/(<[^>]*>)+/g, ' ')).toContain('32 owner ■v1 stale 38 replica ■v2');
    }
    await page.locator('#picture').getByText('■v1').waitFor();
    await page.getByRole('button', { name: 'Finger tables' }).click();
    await page.locator('.node-table').first().waitFor();
    expect(await table.count()).toBe(0);
    await page.keyboard.press('F');
    await table.waitFor();
  },
);

test.skipIf(executablePath === undefined)('the table lists or counts each of 100 files', async () => {
  const tab = await newTab(await sharedBrowser());
  await open(tab, await written('scenarios/start/chord.yaml', folder), '#0:10');
  await tab.page.keyboard.press('F');
  const table = tab.page.getByRole('region', { name: 'Files' });
  const more = await table.getByText(/^\d+ more not shown$/).innerText();
  expect((await table.locator('.in-full, .in-brief tbody tr').count()) + Number.parseInt(more, 10)).toBe(100);
});

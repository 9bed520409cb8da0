import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { LARGE_RING } from '../../../../support/ui/large-ring.ts';
import { closeTabs, newTab, open, sharedBrowser, soon, writtenFromText } from '../../../support/browser.ts';

const folder = temporaryFolder();

describe.skipIf(executablePath === undefined)('the close-up in the browser', () => {
  afterAll(closeTabs);

  it('has wrong arrows that end at a crashed peer, is saved with the picture, selects a peer, and leaves a phone to the ring', async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await open(tab, await writtenFromText(`${LARGE_RING}\nfaults: [{ at: 5s, crash: n7 }]`, folder), '#0:05.0');
    await page.locator('.close-up h2', { hasText: 'n7 crashed just now' }).waitFor();
    const box = page.locator('.neighbour', { hasText: 'crashed' });
    const { x, width } = await box.boundingBox();
    const heads = await page.locator('.pointer.is-wrong .arrowhead').all();
    const [left, right] = await Promise.all(heads.map((head) => head.boundingBox()));
    expect(Math.abs(left.x + left.width - x)).toBeLessThan(3);
    expect(Math.abs(right.x - x - width)).toBeLessThan(3);
    const save = async (name: string) => {
      await page.getByText('File', { exact: true }).click();
      const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
      return readFileSync(await file.path());
    };
    const shapes = String(await save('Picture, as SVG')).split('</style>')[1];
    expect(shapes).toMatch(/class="pointer is-wrong".*>Close-up<.*>crashed<.*>just</s);
    const stage = await page.locator('.stage').boundingBox();
    expect((await save('Picture, as PNG')).readUInt32BE(20)).toBe(2 * stage.height);
    await box.click();
    await page.locator('#picture .chosen[aria-label^="n7,"]').waitFor();
    await page.setViewportSize({ width: 390, height: 800 });
    await soon(async () => expect(await page.locator('.close-up').count()).toBe(0));
    expect(tab.problems).toEqual([]);
  });
});

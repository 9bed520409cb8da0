import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { soon } from '../../support/ui/browser.ts';
import { servedPage } from './served-page.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('enlarges the answers in full screen', async () => {
    const page = await served.show(1920, 1080);
    const size = async () =>
      Number(await page.evaluate(`parseFloat(getComputedStyle(document.querySelector('.answers .cell')).fontSize)`));
    const usual = await size();
    await served.button('Full screen').click();
    await page.waitForSelector('html:fullscreen');
    // A thirtieth of the screen's height, as the text of a lesson.
    await expect.poll(size, { timeout: 20_000 }).toBeGreaterThanOrEqual(36);
    await served.button('Full screen').click();
    await soon(async () => expect(await size()).toBe(usual));
  });
});

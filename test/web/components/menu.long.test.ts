import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { servedPage } from './served-page.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('closes a menu by Escape, which then does nothing else, and by a click beside it', async () => {
    const page = await served.show();
    await served.holdFirstAnswer();
    const open = page.locator('.menu[open]');
    for (const name of ['File', 'Share']) {
      await page.getByText(name, { exact: true }).click();
      expect(await open.count()).toBe(1);
      await page.keyboard.press('Escape');
      expect(await open.count()).toBe(0);
      expect(await page.locator(':focus').textContent()).toBe(name);
      await page.getByText(name, { exact: true }).click();
      await page.locator('.sentence').click();
      expect(await open.count()).toBe(0);
    }
    await served.moveBy('(');
    expect(await page.locator('.held').count()).toBe(1);
  });
});

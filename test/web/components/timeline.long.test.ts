import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { servedPage } from './served-page.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('steps by one event after a click on the timeline', async () => {
    const page = await served.show();
    await page.locator('.bar').click();
    await page.locator('[aria-busy=false] .now strong', { hasText: /^2:(29|30)/ }).waitFor();
    expect([await served.moveBy('ArrowLeft'), await served.moveBy('ArrowRight')]).toEqual([-1, 1]);
    expect(await served.moveBy('PageUp')).toBeGreaterThan(1);
  });
});

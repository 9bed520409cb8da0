import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { servedPage } from './served-page.ts';

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('stays dark on all pages of the site', async () => {
    const page = await served.show();
    await served.button('Dark or light').click();
    for (const path of ['index.html', 'edit.html', 'run.html', 'docs/browser.html', 'scenarios/chord-ring.html']) {
      await page.goto(served.urlOf(path));
      expect(await page.evaluate('getComputedStyle(document.body).backgroundColor'), path).toBe('rgb(15, 26, 35)');
    }
  });
});

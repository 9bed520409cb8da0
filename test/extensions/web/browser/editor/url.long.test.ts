import { describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { serveSite } from '../site/served.ts';
import { RUN } from '../states.ts';

describe.skipIf(executablePath === undefined)("the editor's URL", () => {
  const visit = serveSite();

  it('has the last words after a reload right after a key', async () => {
    const page = await visit(`edit.html#${await encodeRun(RUN)}`);
    const text = page.locator('.cm-content', { hasText: 'A small ring' });
    await text.press('Control+End');
    // The URL gets no time to catch up.
    await page.evaluate('window.setTimeout = () => 0');
    await page.keyboard.insertText('# Last words');
    await page.reload();
    expect(await text.textContent()).toContain('# Last words');
  }, 120_000);
});

import { describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { soon } from '../../../support/browser.ts';
import { serveSite } from '../site/served.ts';
import { RUN } from '../states.ts';

describe.skipIf(executablePath === undefined)("the editor's switch of a trait", () => {
  const visit = serveSite();

  it('follows the text, if the user then writes that trait', async () => {
    const page = await visit(`edit.html#${await encodeRun(RUN)}`);
    await page.getByText('Traits of the protocol').click();
    const trait = page.getByLabel('rejoinsWhenIsolated');
    await trait.uncheck();
    await page.locator('.cm-content').press('Control+End');
    await page.keyboard.insertText('traits: { rejoinsWhenIsolated: true }\n');
    await soon(async () => expect(await trait.isChecked()).toBe(true));
  }, 120_000);
});

import { describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { soon } from '../../../support/browser.ts';
import { PICTURE, serveSite } from '../site/served.ts';
import { RUN } from '../states.ts';

describe.skipIf(executablePath === undefined)("a bookmark's dialog", () => {
  const visit = serveSite();

  it('asks before Escape drops a note', async () => {
    const page = await visit(`run.html#${await encodeRun({ ...RUN, event: 1 })}`);
    await page.locator(PICTURE).waitFor();
    await page.keyboard.press('b');
    const note = page.getByLabel('Note', { exact: true });
    await note.fill('Mind the gap.');
    const question = page.getByRole('dialog', { name: 'Discard your notes?' });
    await page.keyboard.press('Escape');
    await question.getByRole('button', { name: 'Cancel' }).click();
    expect(await note.inputValue()).toBe('Mind the gap.');
    await note.press('Escape');
    await question.getByRole('button', { name: 'Discard' }).click();
    await soon(async () => expect(await page.getByRole('dialog').count()).toBe(0));
  }, 120_000);
});

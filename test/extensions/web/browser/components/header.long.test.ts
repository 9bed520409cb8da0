/** The header offers the buttons of a class only where they apply. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { PICTURE, serveSite } from '../site/served.ts';

const buttonsOf = (page: Page) => page.locator('header > button:not(.square):visible').allTextContents();

describe.skipIf(executablePath === undefined)('the header', () => {
  const open = serveSite();

  it('has "Submit" at the end of a lesson, and not above its steps', async () => {
    const page = await open('lessons/02-a-peer-joins.html', { reducedMotion: 'reduce' });
    await page.locator(PICTURE).waitFor();
    expect(await buttonsOf(page)).toEqual(['Edit']);
    await page.locator('.dots button').last().click();
    await page.getByRole('button', { name: 'Submit' }).waitFor();
  });

  it('has no button for a class above a run, and "Submit" in a challenge', async () => {
    const page = await open('scenarios/play/supernode.html', { reducedMotion: 'reduce' });
    await page.locator(PICTURE).waitFor();
    expect(await buttonsOf(page)).toEqual(['What if …', 'Edit']);
    await page.getByLabel('Challenge').selectOption({ index: 1 });
    await page.getByRole('button', { name: 'Submit' }).waitFor();
  });
});

/** "Why?" of a failure without an event, in a real browser. */
import { expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, writtenFromText } from '../../../support/browser.ts';

const CRASH = `system: superpeer
nodes: 8
duration: 1m
config: { superpeers: 2 }
faults: { at: 21s, crash: superpeer-1 }
workload: { search: { rate: 2/s, from: 5s } }
expect: [ searches correct: { at least: 95% } ]
`;

test.skipIf(executablePath === undefined)(
  'a missed bound and the unserved requests each have a button that leads to their cause',
  async () => {
    const tab = await newTab(await sharedBrowser());
    const { page, problems } = tab;
    await open(tab, await writtenFromText(CRASH, temporaryFolder()));
    await page.getByRole('slider').first().press('End');
    for (const [row, question] of [
      ['.expected .wrong', 'Why did "searches correct: at least 95%" fail?'],
      ['.answers .wrong:has-text("unserved")', 'Why were searches unserved?'],
    ]) {
      await page.locator(row).first().getByText('Why?').click();
      await page.locator('.causes[aria-busy=false]').waitFor({ state: 'attached' });
      expect(await page.locator('.why h1').textContent()).toBe(question);
      expect(await page.locator('.reason').textContent()).toContain('Cause: crash superpeer-1 (at 21s)');
      await page.keyboard.press('Escape');
    }
    expect(problems).toEqual([]);
    await closeTabs();
  },
);

/** The web UI in a window of 1280 x 720. */
import { afterAll, describe, expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { isFull } from '../../../../support/long.ts';
import { closeTabs, newTab, open, pinned, sharedBrowser, written } from '../../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

async function project(scenario: string, time: string) {
  const tab = await newTab(await sharedBrowser());
  await tab.page.setViewportSize({ width: 1280, height: 720 });
  await open(tab, await written(scenario, folder), `#${time}`);
  return tab.page;
}

describe.skipIf(executablePath === undefined)('on a projector', () => {
  const others = ['chord-churn', 'supernode-hardened', 'news-day', 'gossip-spread'];

  test.each(['superpeer-search', ...(isFull ? others : [])])(
    'nothing of the left column of %s is cut off',
    async (name) => {
      const page = await project(name, '0:15.2');
      await page.keyboard.press(')');
      await page.locator('.left .step-list li').first().waitFor();
      const overflow =
        "[...document.querySelectorAll('.left, .left > section')].map((each) => each.scrollHeight - each.clientHeight)";
      expect(await page.evaluate(overflow)).toEqual([0, 0]);
      await page.close();
    },
  );

  test('a long headline above the note of a lecture is whole, and large enough to read', async () => {
    const page = await project('lectures/chord-partition', '0:53');
    await page.locator('.lecture-note', { hasText: 'The last writer wins' }).waitFor();
    const { hidden, size } = await page.locator('.sentence').evaluate((box) => ({
      hidden: box.scrollHeight - box.clientHeight,
      size: Number.parseFloat(getComputedStyle(box).fontSize),
    }));
    expect(hidden).toBeLessThanOrEqual(1);
    expect(size).toBeGreaterThanOrEqual(16);
    await page.close();
  });

  test('a finished run shows its fingerprint', async () => {
    const page = await project('demo/chord', '0:01');
    expect(await page.getByText('Fingerprint').count()).toBe(0);
    await page.locator('.bar[data-complete=true]').press('End');
    await page.getByText(`Fingerprint: ${pinned['scenarios/demo/chord.yaml'].fingerprint}`).waitFor();
    await page.close();
  });

  test('the repair is in sight without a click, and takes no room from the steps or the distances', async () => {
    // The story is over, so a lookup is drawn again.
    const page = await project('start/chord', '0:40');
    const repair = await page.locator('.highlights').getByText('repaired +').boundingBox();
    const events = await page.locator('.highlights[open]').boundingBox();
    expect(repair.y + repair.height).toBeLessThanOrEqual(Math.min(720, events.y + events.height));
    expect((await page.locator('.step-list').boundingBox()).height).toBeGreaterThanOrEqual(250);
    expect((await page.locator('.answers ol').boundingBox()).height).toBeGreaterThanOrEqual(140);
    expect(await page.locator('.hops').isVisible()).toBe(true);
    await page.close();
  });

  test.runIf(isFull)('the requests of chord-churn have room for a wrong result with its reason', async () => {
    const page = await project('chord-churn', '0:00');
    await page.keyboard.press('!');
    const wrong = page.locator('[aria-busy=false] .answers .wrong').first();
    await wrong.locator('em').waitFor();
    const parts = [
      wrong,
      ...['.answers ol', '.highlights li', '.expected li'].map((each) => page.locator(each).first()),
    ];
    const [row, list, ...others] = await Promise.all(parts.map((each) => each.boundingBox()));
    expect(list.height).toBeGreaterThan(row.height + 40);
    for (const { y, height } of [list, ...others]) expect(y + height).toBeLessThan(720 - 96);
    await page.close();
  });

  test('the space bar presses the tab that the keyboard has reached, and plays after a click', async () => {
    const page = await project('start/chord', '0:01');
    await page.getByRole('tab', { name: 'Requests' }).click();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await page.getByRole('tab', { name: 'Log', selected: true }).waitFor();
    expect(await page.getByRole('button', { name: 'Pause' }).count()).toBe(0);
    await page.getByRole('tab', { name: 'Requests' }).click();
    await page.keyboard.press('Space');
    await page.getByRole('button', { name: 'Pause' }).waitFor();
    await page.close();
  });

  test('a peer that has left the picture can be selected and restarted', async () => {
    const page = await project('chord-ring', '2:59.0');
    await page.getByLabel('Stopped processes').selectOption({ index: 1 });
    await page.getByRole('button', { name: /^restart n\d/ }).click();
    await page.getByText('peer, up').waitFor();
    expect(await page.getByLabel('Stopped processes').count()).toBe(0);
  });

  test('a crashed peer can be restarted without a selection', async () => {
    const page = await project('start/chord', '0:40');
    await page.getByRole('button', { name: /^restart / }).click();
    await page.getByRole('button', { name: 'Compare with the original run' }).waitFor();
    expect(await page.getByRole('button', { name: /^restart / }).count()).toBe(0);
    expect(await page.getByLabel('Stopped processes').count()).toBe(0);
  });
});

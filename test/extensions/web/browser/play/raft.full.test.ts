/** Raft is played in a real browser, with a mouse and by touch. */
import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { eventOf, soon } from '../../../support/browser.ts';
import { serveSite } from '../site/served.ts';

/** The middle of a message on the canvas: the first square that is filled with one dark colour. */
const FIND_MESSAGE = `{
  const canvas = document.querySelector('.stage canvas');
  const { width, height } = canvas;
  const pixels = new Uint32Array(canvas.getContext('2d').getImageData(0, 0, width, height).data.buffer);
  const around = [-2, -1, 0, 1, 2].flatMap((y) => [-2, -1, 0, 1, 2].map((x) => y * width + x));
  const at = pixels.findIndex((colour, i) => colour >>> 24 === 255 && (colour & 255) < 200 && around.every((d) => pixels[i + d] === colour));
  const { left, top } = canvas.getBoundingClientRect();
  at >= 0 && ({ x: left + (at % width), y: top + at / width });
}`;

/** What a user does and sees. The run is paused, so the speed of the machine does not matter. */
function player(page: Page, hasTouch: boolean) {
  const press = (target: Locator) => (hasTouch ? target.tap() : target.click());
  const notice = (text: string) => page.locator('.notice', { hasText: text }).waitFor();
  return {
    press: (name: string) => press(page.getByRole('button', { name, exact: true })),
    notice,
    async choose(server: string, item: string) {
      await press(page.locator(`.peer[aria-label^="${server},"]`));
      await press(page.locator('.offer').getByRole('button', { name: item, exact: true }));
    },
    async goTo(time: string) {
      await page.evaluate(`location.hash = '${time}'`);
      await page.locator('.page[aria-busy=false] .now', { hasText: time }).waitFor();
    },
    sentence: () => page.locator('.sentence').textContent(),
    /** The terms in each log, from the table for screen readers; `?` marks an uncommitted entry. */
    async logs() {
      const rows = await page.locator('table.unseen tbody tr').allTextContents();
      const entries = rows.map((row) => [...row.matchAll(/x=\d+ term (\d+)( committed)?/g)]);
      return entries.map((log) => log.map(([, term, committed]) => (committed ? term : `${term}?`)).join(' '));
    },
  };
}

describe.skipIf(executablePath === undefined)('Raft to play with', () => {
  const open = serveSite();

  const screens = [
    [1280, 800, false],
    [390, 844, true],
    [844, 390, true],
  ] as const;

  it.each(screens)('at %i×%i', async (width, height, hasTouch) => {
    const page = await open('famous/raft.html', { viewport: { width, height }, hasTouch, isMobile: hasTouch });
    const { press, notice, choose, goTo, sentence, logs } = player(page, hasTouch);

    // It runs by itself, and the picture and all buttons are on the first screen.
    await press('Pause');
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await goTo('0:08.0');
    expect(await sentence()).toBe('S1 leads term 1.');
    const hidden =
      await page.evaluate(`[...document.querySelectorAll('#picture, .play-buttons button')].filter((part) => {
      const { right, bottom } = part.getBoundingClientRect();
      const timeline = document.querySelector('.timeline').getBoundingClientRect();
      const isCovered = right > timeline.left + 1 && bottom > timeline.top + 1;
      return right > innerWidth || bottom > innerHeight + 1 || isCovered;
    }).map((part) => part.id || part.textContent)`);
    expect(hidden).toEqual([]);

    await press('Write');
    await notice('write at leader');
    await goTo('0:12.0');
    expect(await logs()).toEqual(['1', '1', '1', '1', '1']);

    // The minority cannot commit, and loses its entry when the partition heals.
    await press('Partition');
    await choose('S1', 'Write');
    await choose('S4', 'Time out');
    await notice('stand at S4');
    await goTo('0:14.5');
    expect(await sentence()).toBe('S4 leads term 2. S1 still acts as leader of term 1.');
    await choose('S4', 'Write');
    await notice('write at S4');
    await goTo('0:18.0');
    expect(await logs()).toEqual(['1 1?', '1 1?', '1 2', '1 2', '1 2']);

    // A control repeats all this in its run, and the notice leaves the logs visible.
    await page.getByLabel('Bug').fill('1');
    await notice('repeated with the new settings: 5 of 5');
    await page.locator('.page[aria-busy=false] .now', { hasText: '0:18.0' }).waitFor();
    expect(await logs()).toEqual(['1 1?', '1 1?', '1 2', '1 2', '1 2']);
    const [toast, stage] = [await page.locator('.notice').boundingBox(), await page.locator('#picture').boundingBox()];
    if (!hasTouch) expect(toast.y).toBeGreaterThanOrEqual(stage.y + stage.height);
    await press('Heal');
    await choose('S3', 'Crash S3');
    await choose('S3', 'Restart S3');
    await notice('restart S3');
    await goTo('0:22.9');
    expect(await logs()).toEqual(['1 2', '1 2', '1 2', '1 2', '1 2']);

    const { x, y } = await (await page.waitForFunction(FIND_MESSAGE)).jsonValue();
    await (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
    await notice('lose message');

    await press('Crash the leader');
    await notice('crash leader');
    expect(await sentence()).toBe(
      'The network lost a message, and S4 crashed just now. Not repaired: there is no leader.',
    );
    const event = await eventOf(page);
    await press('One event back');
    await soon(async () => expect(await eventOf(page)).toBe(event - 1));
    expect(await sentence()).toMatch(/S3 restarted\. Repaired after [\d.]+s: S4 leads term 2\.$/);
    await page.locator('.peer[data-address="2"]').click();
    const [menu, picture] = [await page.locator('.offer').boundingBox(), await page.locator('#picture').boundingBox()];
    expect(menu.y + menu.height).toBeLessThanOrEqual(picture.y + picture.height);
  });
});

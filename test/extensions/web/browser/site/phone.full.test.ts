/** The first screen of a phone, upright and sideways. Like an iPhone, it has no full-screen API. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { PICTURE, serveSite } from './served.ts';

const WITHOUT_FULL_SCREEN = `delete Document.prototype.fullscreenElement;
  delete Document.prototype.fullscreenEnabled;
  delete Element.prototype.requestFullscreen;`;

/** Whether a finger can reach the element without scrolling: nothing lies over its middle. */
const isReachable = (page: Page, selector: string) =>
  page
    .locator(selector)
    .first()
    .evaluate((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });

describe.skipIf(executablePath === undefined)('a phone', () => {
  const open = serveSite();

  it.each([
    ['lessons/02-a-peer-joins.html', '.guesses button'],
    ['scenarios/chord-come-and-go.html', '.controls .main'],
    ['scenarios/play/chord.html', '.slider input'],
    ['famous/raft.html', '.play-buttons button'],
  ])('has the picture of %s, and a control, on its first screen', async (path, control) => {
    const page = await open(path, { hasTouch: true, reducedMotion: 'reduce' }, WITHOUT_FULL_SCREEN);
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [667, 375],
    ]) {
      await page.setViewportSize({ width, height });
      await page.locator(PICTURE).waitFor();
      const stage = (await page.locator('.stage').boundingBox()) ?? expect.unreachable();
      expect(Math.min(stage.width, stage.height), `${width}×${height}`).toBeGreaterThan(250);
      expect(stage.y + stage.height).toBeLessThanOrEqual(height);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
      expect(await isReachable(page, control), `${width}×${height}`).toBe(true);
    }
    expect(await page.locator('.page.large, [aria-label="Full screen"]').count()).toBe(0);
  });
});

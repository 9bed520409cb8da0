import { describe, expect, it } from 'vitest';
import { runData } from '../../../cli/page/html.ts';
import { executablePath } from '../../../scripts/browser.ts';
import { encodeRun } from '../../../web/link.ts';
import { servedPage } from './served-page.ts';

/** One lookup of several hops. */
const FAR = `system: chord
nodes: 64
duration: 10s
config: { idBits: 10, routing: iterative, successors: 1, maintenance: off }
script: [ { at: 1s, lookup: { node: n1, key: 7 } } ]
`;

describe.skipIf(executablePath === undefined)('the page', () => {
  const served = servedPage();

  it('has a picture whose name stays, whatever happens in it', async () => {
    const page = await served.show();
    expect(await page.locator('#picture').getAttribute('aria-label')).toBe('Picture of the run: Peers come and go');
  });

  it.each([
    [1280, 800],
    [1024, 768],
    [390, 844],
  ])('keeps its texts in their places from hop to hop, at %i by %i', async (width, height) => {
    const run = await encodeRun(runData({ file: 'far.yaml', text: FAR }, { event: 1000 }));
    const page = await served.visit(`run.html#${run}`, width, height);
    await served.holdFirstAnswer();
    const places = new Set<unknown>();
    const [sentences, hops] = [new Set<unknown>(), new Set<number>()];
    for (let hop = 0; hop < 10; hop++) {
      await served.moveBy(')');
      sentences.add(await page.locator('.sentence').textContent());
      hops.add(await page.locator('.right .distances tr, .left .distances tr').count());
      places.add(
        await page.evaluate(`[...document.querySelectorAll('.stage, .held, .hint, .expected, .legend')]
          .map((part) => part.className + ' ' + Math.round(part.getBoundingClientRect().top + (part.offsetParent ? scrollY : 0)))
          .join()`),
      );
    }
    expect(sentences.size).toBeGreaterThan(1);
    expect(hops.size).toBeGreaterThan(2);
    expect([...places]).toHaveLength(1);
  });
});

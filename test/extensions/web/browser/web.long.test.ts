/** The page of a run, in a real browser: what a student does with it, and that it is the same run as in the terminal. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { scenariosFor } from '../../../support/shipped.ts';
import { JOINING } from '../../../support/ui/scenarios.ts';
import {
  closeTabs,
  eventOf,
  fingerprintOf,
  newTab,
  open,
  pinned,
  sharedBrowser,
  soon,
  type Tab,
  written,
  writtenFromText,
} from '../../support/browser.ts';

/** Runs in the page: two workers take the scenarios in turn. */
const endsInBrowser = `async (runs) => {
  const code = document.getElementById('engine').textContent;
  const engine = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
  const found = {};
  const work = async () => {
    for (let scenario = runs.pop(); scenario !== undefined; scenario = runs.pop()) {
      const worker = new Worker(engine);
      const run = { engine: '', scenario, seed: null, overrides: [], recording: null, event: null, fingerprint: null };
      found[scenario.file] = await new Promise((resolve) => {
        worker.onmessage = ({ data }) => resolve(data.result?.fingerprint ?? data.error);
        worker.postMessage({ id: 0, request: { kind: 'outline', run } });
      });
      worker.terminate();
    }
  };
  await Promise.all([work(), work()]);
  return found;
}`;

const folder = temporaryFolder();
let browser: Browser;
let desktop: Tab;

describe.skipIf(executablePath === undefined)('a run in the browser', () => {
  beforeAll(async () => {
    browser = await sharedBrowser();
    desktop = await newTab(browser);
  });
  afterAll(closeTabs);

  it('on a projector, has a filled-in form in sight after a click, and then the steps', async () => {
    const tab = await newTab(browser);
    const { page } = tab;
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(tab, await written('superpeer', folder), '#0:08.0');
    const isInSight = (selector: string) =>
      page.locator(selector).evaluate((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      });
    await page.locator('#picture [aria-label^=bob]').click({ force: true });
    expect(await isInSight('.ask button')).toBe(true);
    expect(await page.locator('.ask input').first().inputValue()).toBe('foto.jpg');
    await page.locator('.ask button').click();
    await page.locator('.step-list li.arrived', { hasText: 'superpeer-1 → bob: found at ana' }).waitFor();
    expect(await page.locator('.step-list b').allTextContents()).toEqual([
      'bob → superpeer-1:',
      'superpeer-1 → superpeer-2:',
      'superpeer-2 → superpeer-1:',
      'superpeer-1 → bob:',
    ]);
    expect(await isInSight('.step-list li:last-child')).toBe(true);
    await page.close();
  });

  it("in a demonstration, a presenter's remote plays the steps of a partition, and a button heals it", async () => {
    const tab = await newTab(browser);
    const { page } = tab;
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(tab, await written('demo/superpeer', folder), '#0:11.0');
    const button = (name: RegExp) => page.getByRole('button', { name });
    const pressFor = async (key: string, rows: number) => {
      await page.keyboard.press(key);
      await soon(async () => expect(await page.locator('.step-list li').count()).toBe(rows));
      await button(/^Play$/).waitFor();
    };
    const [stage, steps] = await Promise.all(['.stage', '.step-list'].map((each) => page.locator(each).boundingBox()));
    expect([stage.x, steps.x > stage.width]).toEqual([0, true]);
    expect([await button(/Next step|event forward/).count(), await page.locator('.detail').count()]).toEqual([1, 0]);

    await page.locator('#picture [aria-label^=north]').click({ force: true });
    await button(/let north leave/).waitFor();
    expect(await button(/heal/).count()).toBe(0);
    await button(/partition north/).click();
    await button(/heal/).waitFor();
    for (const [index, key] of ['PageDown', 'ArrowRight', 'PageDown'].entries()) await pressFor(key, index + 1);
    await pressFor('PageUp', 2);
    await pressFor('ArrowLeft', 1);

    const event = await eventOf(page);
    await page.keyboard.press('.');
    await soon(async () => expect(await eventOf(page)).toBe(event + 1));
    await page.getByRole('slider').press('ArrowLeft');
    await soon(async () => expect(await eventOf(page)).toBe(event));
    await button(/heal/).click();
    await page.locator('.step-list h2', { hasText: 'after the network healed' }).waitFor();
    await page.close();
  });

  it('explains, steps back and on, plays, crashes a process, and returns', async () => {
    const { page, problems } = desktop;
    await open(desktop, await writtenFromText(JOINING, folder));

    // It opens at the first thing that went wrong, and explains it.
    expect(await eventOf(page)).toBeGreaterThan(0);
    await page.keyboard.press('y');
    await page.locator('.why .reason').waitFor();
    expect(await page.locator('.why .reason strong').textContent()).toMatch(/^\S.* .*\.$/);
    await page.getByRole('button', { name: 'Close' }).click();

    const [event, fingerprint] = [await eventOf(page), await fingerprintOf(page)];
    for (let back = 0; back < 10; back++) await page.keyboard.press('ArrowLeft');
    await soon(async () => expect(await eventOf(page)).toBe(event - 10));
    expect(await fingerprintOf(page)).not.toBe(fingerprint);
    for (let on = 0; on < 9; on++) await page.keyboard.press('ArrowRight');
    await page.getByRole('button', { name: 'One event forward' }).click();
    await soon(async () => expect(await eventOf(page)).toBe(event));
    expect(await fingerprintOf(page)).toBe(fingerprint);

    await page.getByRole('button', { name: 'Play' }).click();
    await soon(async () => expect(await eventOf(page)).toBeGreaterThan(event));
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByRole('button', { name: 'Play' }).waitFor();

    // The wheel brings closer what is under the pointer, and a click still meets it.
    const peer = page.locator('.peer:has(.dot.up)').first();
    const { x, y, width, height } = (await peer.locator('.hit').boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.wheel(0, -300);
    await page.locator('#picture.closer').waitFor();
    await page.mouse.click(x + width / 2, y + height / 2);
    await page.locator('.selected').waitFor();
    expect(await page.locator('.chosen, .now-followed').count()).toBeGreaterThan(0);
    await page.keyboard.press('0');
    await page.locator('#picture:not(.closer)').waitFor();
    await page.getByRole('button', { name: /^crash / }).click();
    await page.getByRole('button', { name: 'Back to the run without your change' }).click();
    await soon(async () => expect(await page.locator('header').textContent()).not.toContain('Back to the run'));
    expect(problems).toEqual([]);
  });

  it('has a lesson with its exercise in one file', async () => {
    const { page, problems } = desktop;
    await open(desktop, await written('scenarios/lessons/01-a-key-finds-its-peer.recording', folder));
    await page.getByRole('button', { name: 'Exercise' }).click();
    await page.getByRole('radio', { name: '45' }).click();
    await page.getByRole('button', { name: 'Run it' }).click();
    await page.getByText('Solved.').waitFor();
    expect(await page.locator('.onward').textContent()).toBe('Next: A peer joins');
    expect(await page.locator('.onward a').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  it('goes from peer to peer by keys, and tells a screen reader what it shows', async () => {
    const { page } = desktop;
    await open(desktop, await writtenFromText(JOINING, folder));
    const focused = page.locator(':focus');
    for (let tabs = 0; tabs < 30 && (await page.locator('#picture:focus').count()) === 0; tabs++)
      await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowRight');
    const first = await focused.getAttribute('aria-label');
    await page.keyboard.press('ArrowRight');
    expect(await focused.getAttribute('aria-label')).not.toBe(first);
    const address = await focused.getAttribute('data-address');
    await page.keyboard.press('Enter');
    await page.locator(`.chosen[data-address="${address}"]`).waitFor();
    await page.keyboard.press('Escape');
    expect(await page.locator('#picture:focus').count()).toBe(1);
    expect(await page.locator('.stage table tbody tr').count()).toBe(await page.locator('.peer').count());
  });

  it('ends shipped scenarios with the fingerprints that they have in Node', async () => {
    const { page } = desktop;
    await open(desktop, await written('scenarios/chord-ring.yaml', folder));
    const files = scenariosFor('browser');
    const runs = files.map((file) => ({ file, text: readFileSync(file, 'utf8') }));
    const found = await page.evaluate(`(${endsInBrowser})(${JSON.stringify(runs)})`);
    expect(found).toEqual(Object.fromEntries(files.map((file) => [file, pinned[file].fingerprint])));
  });

  it('shows a title as text, never as markup', async () => {
    const title = '<img src=x onerror=alert(1)></script><script>alert(2)</script>';
    const scenario = join(folder, 'markup.yaml');
    writeFileSync(scenario, `# Shows: ${title}\nsystem: chord\nnodes: 4\nduration: 5s\n`);
    const { page, problems } = desktop;
    await open(desktop, await written(scenario, folder));
    expect(await page.locator('header .title').textContent()).toBe(title);
    expect(await page.title()).toContain(title);
    expect(problems).toEqual([]);
  });
});

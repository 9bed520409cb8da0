/** The figures of a lesson, and the verdict of the editor, in a real browser. */
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { recordingText } from '../../../../../sim/recording/write.ts';
import { recordingNamed } from '../../../../support/sim/course.ts';
import { soon } from '../../../support/browser.ts';
import { serveSite } from '../site/served.ts';

const NAME = '07-no-answer-is-not-a-no';
const LESSON = `lessons/${NAME}.html`;

const goTo = (page: Page, step: string) => page.getByRole('button', { name: step, exact: true }).click();
const copiesIn = (page: Page, side: number) => page.locator('.figure svg').nth(side).getByText('stop press').count();

/** The pairs of texts in one column whose middles are closer than the size of their fonts. */
function listOverlaps(picture: Element): readonly string[] {
  const texts = [...picture.querySelectorAll('text')].map((text) => {
    const { left, right, y, height } = text.getBoundingClientRect();
    const size = Number.parseFloat(getComputedStyle(text).fontSize);
    return { words: text.textContent, left, right, middle: y + height / 2, size };
  });
  return texts.flatMap((a, index) =>
    texts
      .slice(index + 1)
      .filter((b) => a.left < b.right && b.left < a.right && Math.abs(a.middle - b.middle) < (a.size + b.size) / 2)
      .map((b) => `${a.words} / ${b.words}`),
  );
}

describe.skipIf(executablePath === undefined)('the figures of a lesson', () => {
  const visit = serveSite();

  it('show the bug and the fix side by side, a sequence diagram, and the run of the exercise', async () => {
    const page = await visit(LESSON);
    await goTo(page, 'Step 5');
    await page.locator('.figure svg').nth(1).waitFor();
    expect(await page.locator('.pane-verdict').allInnerTexts()).toEqual([
      '✕ Violated: "no publish appears twice"',
      '✓ Holds so far: "no publish appears twice"',
    ]);
    expect([await copiesIn(page, 0), await copiesIn(page, 1)]).toEqual([3, 1]);
    await goTo(page, 'Step 2');
    await page.getByRole('region', { name: 'Sequence diagram' }).getByText('user1 → commission1').first().waitFor();
    await page.getByRole('region', { name: 'Sequence diagram' }).getByText('in flight').waitFor();
    await goTo(page, 'Exercise');
    await page.locator('.attempt svg').getByText('database').first().waitFor();
  });

  it('show one of two runs on a phone, first the fixed one', async () => {
    const page = await visit(LESSON);
    await goTo(page, 'Step 5');
    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator('.figure[data-narrow=true] svg').waitFor();
    expect(await copiesIn(page, 0)).toBe(1);
    await page.getByRole('button', { name: /^Without idempotency keys/ }).click();
    await soon(async () => expect(await copiesIn(page, 0)).toBe(3));
  });

  it('keep their nodes on a short phone, beside a long text', async () => {
    const page = await visit('lessons/06-not-noticed-yet.html', { locale: 'pt-BR' });
    await goTo(page, 'Passo 6');
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator('.figure[data-narrow=true] svg').getByText('The final is on Monday').waitFor();
    await soon(async () => expect(await page.locator('.figure .peer').count()).toBeGreaterThan(0));
    const { y, height } = await page.locator('.steps').boundingBox();
    expect(y + height).toBe(664);
  });

  it.each(['09-dead-or-only-silent', '03-two-neighbours-crash'])(
    'are wholly in view on a phone, in %s',
    async (name) => {
      const page = await visit(`lessons/${name}.html`);
      await goTo(page, 'Step 3');
      await page.setViewportSize({ width: 390, height: 720 });
      await soon(async () => {
        const [stage, steps, choices] = await Promise.all(
          ['.stage', '.steps', '.guesses'].map((css) => page.locator(css).boundingBox()),
        );
        expect(stage.height).toBeGreaterThan(250);
        expect(stage.y + stage.height).toBeLessThanOrEqual(steps.y);
        expect(choices.y + choices.height).toBeLessThan(stage.y);
      });
    },
  );

  it.each(['10-which-one-2-news', '10-which-one-5-supernodes'])(
    'have no two texts on each other, in %s',
    async (name) => {
      const page = await visit(`lessons/${name}.html`);
      const picture = page.locator('[aria-busy=false] #picture');
      for (const [width, height] of [
        [1024, 768],
        [1440, 900],
        [1920, 1080],
      ]) {
        await page.setViewportSize({ width, height });
        await soon(async () => expect(await picture.boundingBox()).toEqual(await page.locator('.stage').boundingBox()));
        expect(await picture.evaluate(listOverlaps)).toEqual([]);
      }
    },
  );

  it("make no element and no script of a stranger's texts", async () => {
    const lesson = recordingNamed(NAME);
    const note = '**a** <img src=x> [b](javascript:alert(1)) [c](https://example.org/)';
    const code = { file: '<b>', diff: '+ <img src=x>' };
    const recording = recordingText({ ...lesson, moments: lesson.moments.map((step) => ({ ...step, note, code })) });
    const { engine, scenario } = lesson;
    const run = { engine, scenario, recording, seed: null, overrides: [], event: null, fingerprint: null };
    const page = await visit(`run.html#${await encodeRun(run)}`);
    expect(await page.locator('.diff ins code').innerText()).toBe('<img src=x>');
    expect(await page.locator('.lesson strong').innerText()).toBe('a');
    expect(await page.locator('.lesson a').getAttribute('href')).toBe('https://example.org/');
    expect(await page.locator('.lesson img').count()).toBe(0);
  });

  it('can be changed by an author, who gets an error at its field', async () => {
    const page = await visit(LESSON);
    await page.getByText('File', { exact: true }).click();
    await page.getByRole('button', { name: 'Change this lesson' }).click();
    await page.locator('.author[aria-busy=false] .stops').getByText('A slow network').click();
    await page.getByLabel('Show a second run beside this one').check();
    await page.getByLabel('Its settings, one on each line').fill('hardened');
    await page.locator('.author[aria-busy=false]').getByRole('button', { name: 'Done' }).click();
    await page.getByRole('alert').getByText('expected key=value').waitFor();
    await page.getByLabel('Its settings, one on each line').fill('variant=hardened');
    await page.locator('.author[aria-busy=false]').getByRole('button', { name: 'Done' }).click();
    await page.locator('.author[aria-busy=false]').getByRole('button', { name: 'Try the lesson' }).click();
    await page.locator('.pane-label', { hasText: 'With the fix' }).waitFor();
  });

  it('end with a link to the next famous bug', async () => {
    const page = await visit('famous/paid-twice.html');
    await goTo(page, 'Exercise');
    await page.getByRole('link', { name: /^Next: / }).click();
    await page.waitForURL(/famous\/two-holders\.html/);
  });

  it('lead to the editor, where the right trait ends with "violated before, holds now"', async () => {
    const page = await visit('famous/raft-figure-8.html');
    await page.getByRole('button', { name: 'Edit' }).click();
    const verdict = page.locator('.run-verdict');
    await verdict.getByText('✕ Violated:').first().waitFor();
    await page.getByText('Traits of the protocol').click();
    await page.getByLabel('savesVote').uncheck();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await verdict.getByText('Still violated:').first().waitFor();
    await page.getByLabel('commitsOwnTerm').check();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await verdict.getByText('Violated before, holds now:').first().waitFor();
  });
});

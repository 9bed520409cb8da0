/** A reader takes the course on the site: by keyboard alone, and by touch on a phone. */
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { initialValues } from '../../../../../player/lesson/exercise.ts';
import type { Lesson } from '../../../../../player/lesson/lesson.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import type { Exercise, SettingValue } from '../../../../../sim/recording/lesson/course.ts';
import {
  type ChoiceView,
  choiceText,
  listChoices,
  presentQuestion,
} from '../../../../../sim/recording/lesson/question.ts';
import { LETTERS } from '../../../../../sim/recording/recording.ts';
import { COURSE, lessonNamed, REPAIRS } from '../../../../support/sim/course.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site } from '../../../support/browser.ts';

interface Reader {
  begin(): Promise<void>;
  choose(choice: ChoiceView): Promise<void>;
  set(exercise: Exercise, key: string, value: SettingValue): Promise<void>;
  /** The large button. */
  goOn(): Promise<void>;
}

const radio = (page: Page, key: string, index: number) => page.locator(`[data-key="${key}"] input`).nth(index);
const checked = (page: Page, key: string, index: number) =>
  radio(page, key, index).and(page.locator(':checked')).waitFor();

const byKeys = (page: Page): Reader => ({
  async begin() {
    while ((await page.locator('a:focus', { hasText: 'Begin the course' }).count()) === 0)
      await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
  },
  choose: ({ letter }) => page.keyboard.press(letter.toLowerCase()),
  async set(exercise, key, value) {
    const row = exercise.change.findIndex((setting) => setting.key === key);
    const { values } = exercise.change[row];
    for (let index = values.indexOf(initialValues(exercise)[key]); values[index] !== value;) {
      index = (index + 1) % values.length;
      await page.keyboard.press(LETTERS[row].toLowerCase());
      await checked(page, key, index);
    }
  },
  async goOn() {
    await page.locator('.steps .main:focus').waitFor();
    await page.keyboard.press('Enter');
  },
});

const byTouch = (page: Page): Reader => ({
  begin: () => page.getByText('Begin the course').tap(),
  choose: ({ letter, peer }) =>
    (peer === null
      ? page.locator('.guesses button').nth(LETTERS.indexOf(letter))
      : page.locator('.letter', { hasText: letter })
    ).tap(),
  async set({ change }, key, value) {
    const index = change.find((setting) => setting.key === key)?.values.indexOf(value) ?? -1;
    await radio(page, key, index).tap();
    await checked(page, key, index);
  },
  // The run may reach its stop meanwhile, and the button then waits for a guess.
  goOn: () => page.locator('.steps .main').tap({ force: true }),
});

/** The first stop gets a wrong choice and a second try. */
async function answer({ stops }: Lesson, page: Page, reader: Reader): Promise<void> {
  for (const [index, stop] of stops.entries()) {
    const heading = page.getByRole('heading', { name: stop.title, exact: true });
    if (stop.ask === null) {
      // The summary is at the same moment as the step before it, so there is nothing to skip.
      await heading.waitFor();
      await reader.goOn();
      continue;
    }
    if (index > 0) {
      await heading.or(page.getByRole('button', { name: 'Skip' })).waitFor();
      await reader.goOn();
    }
    await heading.waitFor();
    await page.getByRole('button', { name: 'Guess first', disabled: true }).waitFor();
    const [right, wrong] = listChoices(stop.choices);
    for (const choice of index === 0 ? [wrong, right] : [right]) {
      const [shown] = presentQuestion(stop, [])?.choices.filter(({ text }) => text === choiceText(choice)) ?? [];
      await reader.choose(shown);
      await page
        .getByText(choice === right ? 'Right.' : `No. ${wrong.because} Try again.`)
        .first()
        .waitFor();
    }
    await page.locator('.steps .main[aria-disabled=false]').waitFor();
    await reader.goOn();
  }
}

async function solve({ exercise, details }: Lesson, page: Page, reader: Reader): Promise<void> {
  if (exercise === null) return;
  await page.getByRole('button', { name: 'Run it' }).waitFor();
  await reader.goOn();
  await page.getByText('Not yet.').waitFor();
  for (const [key, value] of Object.entries(REPAIRS[details.number ?? 0].right[0]))
    await reader.set(exercise, key, value);
  await reader.goOn();
  await page.getByText(`Solved. ${exercise.solved}`).waitFor();
  if (details.next !== undefined) await reader.goOn();
}

/** The sum of the page's layout shifts so far. */
const SHIFT = `(() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
})()`;

describe.skipIf(executablePath === undefined)('the course in a browser', () => {
  let browser: Browser;
  let server: Server;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  it.each([
    ['by keyboard alone', byKeys, {}, COURSE],
    ['by touch', byTouch, { viewport: { width: 390, height: 844 }, hasTouch: true }, COURSE.slice(0, 2)],
  ])(
    'leads from the first page through the lessons, %s',
    async (_, readerOf, options, names) => {
      const { page, problems } = await newTab(browser, options, LOCAL);
      const home = `http://localhost:${(server.address() as AddressInfo).port}/index.html`;
      const reader = readerOf(page);
      await page.goto(home);
      await reader.begin();
      // The first lesson plays up to its stop by itself, and its text stays in place.
      await page.locator('.caption time', { hasText: '0:04.5' }).waitFor();
      expect(await page.evaluate(SHIFT)).toBeLessThan(0.01);
      for (const name of names) {
        await page.waitForURL(`**/lessons/${name}.html`);
        await answer(lessonNamed(name), page, reader);
        await solve(lessonNamed(name), page, reader);
      }
      // The last key may still open the next lesson.
      if (names.length < COURSE.length) await page.waitForURL(`**/lessons/${COURSE[names.length]}.html`);
      await page.goto(home);
      // The last lesson has several parts.
      const done = new Set(names.map((name) => name.slice(0, 2))).size;
      await page.getByText(`${done} of 10 lessons done`).waitFor();
      expect(await page.locator('[data-progress=done]').count()).toBe(done);
      expect(problems).toEqual([]);
      await page.context().close();
    },
    900_000,
  );
});

/** The languages in a real browser: which one a page has, and that the first lesson shows no English. */

import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { readTranslationFiles } from '../../../../../extensions/web/page/languages.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { shippedRuns } from '../../../../../scripts/languages/texts.ts';
import type { Choice } from '../../../../../sim/recording/recording.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { JOINING } from '../../../../support/ui/scenarios.ts';
import {
  closeTabs,
  fingerprintOf,
  LOCAL,
  newTab,
  open,
  sharedBrowser,
  site,
  soon,
  written,
  writtenFromText,
} from '../../../support/browser.ts';
import { FIRST_LESSON } from './first-lesson.ts';

/** Runs in the page: all that a reader sees or hears, outside some parts. */
const TEXTS = `(left) => [...document.querySelectorAll('#root *')]
  .filter((node) => !node.closest(left))
  .flatMap((node) => [node.ariaLabel, node.title, ...[...node.childNodes].map((child) => child.nodeType === 3 && child.data)])
  .filter(Boolean)`;

const folder = temporaryFolder();
const languageOf = (page: Page) => page.locator('html').getAttribute('lang');

async function choose(page: Page, name: string): Promise<void> {
  await page.locator('.languages summary').click();
  await page.getByRole('button', { name }).click();
  await page.locator('.languages:not([open])').waitFor();
}

async function goTo(page: Page, stop: number): Promise<void> {
  const dot = page.locator('.dots button').nth(stop);
  await dot.click();
  await soon(async () => expect(await dot.getAttribute('aria-current')).toBe('true'));
}

describe.skipIf(executablePath === undefined)('the language', () => {
  let browser: Browser;
  let server: Server;
  let address: string;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    address = `http://localhost:${(server.address() as AddressInfo).port}`;
    browser = await sharedBrowser();
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  it('comes from the address, else from the last choice, else from the browser', async () => {
    const { page, problems } = await newTab(browser, { locale: 'pt-BR' }, LOCAL);
    const at = async (path: string) => {
      await page.goto(`${address}/${path}`);
      await page.locator('.languages').first().waitFor();
      return languageOf(page);
    };
    expect(await at('index.html')).toBe('pt');
    expect(await page.locator('h1').textContent()).toMatch(/^Veja como os sistemas/);
    expect(await page.locator('.site-footer > .translation').textContent()).toMatch(/modelo de IA.*pt\.json/);
    // A link's language holds for the next page too.
    expect([await at('index.html?lang=es'), await at('run.html')]).toEqual(['es', 'es']);
    await choose(page, 'English');
    expect([await at('edit.html'), await at('index.html?lang=xx'), await at('edit.html?lang=pt')]).toEqual([
      'en',
      'en',
      'pt',
    ]);
    await choose(page, 'Español');
    expect(page.url()).toContain('edit.html?lang=es');
    await page.frameLocator('iframe').getByText('Abrir en Peerscope').waitFor();
    expect(await at('docs/how-to/change-peerscope.html')).toBe('en');
    await page.getByText('El manual está en inglés.').waitFor();
    expect(problems).toEqual([]);
  });

  it('is read only if it is not English, and the page says if that fails', async () => {
    const { page } = await newTab(browser, {}, LOCAL);
    let asked = 0;
    await page.route('**/languages/*', (route) => {
      asked++;
      return route.fulfill({ status: 404, body: 'Not here' });
    });
    await page.goto(`${address}/scenarios/chord-ring.html`);
    await page.locator('.languages summary').click();
    expect(asked).toBe(0);
    await page.getByRole('button', { name: 'Español' }).click();
    await page.getByText('This language could not be loaded.').waitFor();
    expect(asked).toBe(1);
    expect(await languageOf(page)).toBe('en');
  });

  it('changes in a page that stands alone, with the run and its verdicts as they are', async () => {
    const tab = await newTab(browser);
    const { page, problems } = tab;
    await open(tab, await writtenFromText(JOINING, folder));
    await page.locator('.peer:has(.dot.up) .hit').first().click({ force: true });
    await page.getByRole('button', { name: /^crash / }).click();
    await page.getByText('Back to the run without your change').waitFor();
    // Beside finger tables, the selected peer takes the place of the requests.
    await page.locator('.selected .close').click();
    await page.getByRole('tab', { name: 'Requests' }).waitFor();
    const fingerprint = await fingerprintOf(page);
    await choose(page, 'Português');
    await page.getByText('Voltar à execução sem a sua alteração').waitFor();
    expect(await languageOf(page)).toBe('pt');
    expect(await fingerprintOf(page)).toEqual(fingerprint);
    expect(await page.locator('.answers .wrong em').first().textContent()).toMatch(/^O par retornado/);
    await page.reload();
    await page.getByRole('tab', { name: 'Requisições' }).waitFor();
    expect(problems).toEqual([]);
  });

  it('keeps the answers of a reader, and the letter of each choice', async () => {
    const tab = await newTab(browser, { reducedMotion: 'reduce' });
    const { page, problems } = tab;
    await open(tab, await written(`scenarios/lessons/${FIRST_LESSON}.recording`, folder));
    const choices = page.locator('.guesses button');
    await choices.getByText('Peer 3').click();
    await page.getByText('If one peer had the only list').waitFor();
    const english = await choices.locator('span').allTextContents();
    const question = await page.locator('#question').textContent();
    const letters = await choices.locator('kbd').allTextContents();
    await choose(page, 'Español');
    await page.getByText('Si un par tuviera la única lista').waitFor();
    const spanish = english.map((text) => readTranslationFiles().get('es')?.lessons[`${question} → ${text}`]);
    expect(await choices.locator('span').allTextContents()).toEqual(spanish);
    expect(await choices.locator('kbd').allTextContents()).toEqual(letters);
    await page.keyboard.press(letters[english.indexOf('None of them')].toLowerCase());
    await page.getByText('Cada par solo conoce a unos pocos.').waitFor();
    expect(problems).toEqual([]);
  });

  it.each([...readTranslationFiles()])('%s leaves no English in the first lesson', async (code, catalogue) => {
    const { page, problems } = await newTab(browser, { reducedMotion: 'reduce' }, LOCAL);
    const wordsIn = (text: string) => text.toLowerCase().match(/[\p{L}.]*\p{L}{2}/gu) ?? [];
    // English is a word that no translation has, and that is no name.
    const translations = Object.values(catalogue).flatMap(Object.values);
    const forms = translations.flatMap((entry) => (typeof entry === 'string' ? entry : Object.values(entry)));
    const known = new Set(wordsIn(`${forms.join(' ').replace(/\{\w+\}/g, '')} Peerscope chord ${code}`));
    await page.goto(`${address}/lessons/${FIRST_LESSON}.html?lang=${code}`);
    const seen = new Set<string>();
    // The text of the scenario stays English.
    const look = async () => {
      for (const text of (await page.evaluate(`(${TEXTS})('.languages > div, pre')`)) as string[]) seen.add(text);
    };
    const { stops, exercise } = shippedRuns().find(({ name }) => name.endsWith(FIRST_LESSON))?.lesson ?? {};
    const inLanguage = (text = '') => String(catalogue.lessons[text] ?? text);
    // The lesson gives the answer after two wrong choices. So the third choice needs a second round.
    for (const isRight of [false, true]) {
      for (const [index, { ask, choices }] of (stops ?? []).entries()) {
        await goTo(page, index);
        // The table for screen readers is there when the run stands still.
        await page.locator('[aria-busy=false] .stage table').waitFor({ state: 'attached' });
        await look();
        for (const choice of (choices ?? []) as readonly Choice[]) {
          if ((choice.right === true) !== isRight) continue;
          await page
            .locator('.guesses')
            .getByText(String(catalogue.lessons[`${ask} → ${choice.text}`] ?? choice.text ?? choice.peer), {
              exact: true,
            })
            .click();
          await page.locator('.lesson .feedback', { hasText: inLanguage(choice.because) }).waitFor();
          await look();
        }
      }
      await goTo(page, stops?.length ?? 0);
      if (isRight) break;
      await page.locator('.steps .link').click();
      await look();
      await page.locator('dialog .choices .main').click();
    }
    for (const [index, peer] of ['3', '11', '20', '45'].entries()) {
      await page.locator('.values').getByText(peer, { exact: true }).click();
      await look();
      await page.locator('.steps .main').click();
      await page.locator('.tries tbody tr').nth(index).waitFor();
      await look();
    }
    for (const text of [exercise?.hint, exercise?.solved]) expect([...seen]).toContain(inLanguage(text));
    expect([...seen].filter((text) => /51/.test(text)).length).toBeGreaterThan(1);
    const isEnglish = (word: string) => !known.has(word) && !word.includes('.');
    expect([...seen].filter((text) => wordsIn(text).some(isEnglish))).toEqual([]);
    expect(problems).toEqual([]);
  });
});

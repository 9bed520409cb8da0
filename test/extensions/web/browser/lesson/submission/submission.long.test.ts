/** Students hand in from a real browser, and the command marks what they made. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { serve } from '../../../../../../extensions/web/cli/serve.ts';
import { systems } from '../../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../../support/cli/fake-shell.ts';
import { isFull } from '../../../../../support/long.ts';
import {
  asksToStay,
  closeTabs,
  LOCAL,
  newTab,
  open,
  sharedBrowser,
  site,
  soon,
  type Tab,
} from '../../../../support/browser.ts';
import { sim } from '../../../../support/shell.ts';

const folder = temporaryFolder();
const LESSON = 'lessons/02-a-peer-joins.html';
const RIGHT = ['bird.jpg', '50', 'It asks 50 periodically', '40 stays in the ring', 'More frequent stabilization'];

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const kept = (page: Page) => page.evaluate(`localStorage.getItem('peerscope.lessons')`);
const marks = (name: string) => sim(['replay', name], { systems, env: { INIT_CWD: folder } });

/** @param answers the choices at each stop. @param values those of the tries at the exercise. */
async function takeLesson(page: Page, answers: readonly (readonly string[])[], values: readonly string[]) {
  for (const [stop, choices] of answers.entries()) {
    await click(page, `Step ${stop + 1}`);
    await page.locator('[aria-busy=false] .steps small', { hasText: `${stop + 1} of 6` }).waitFor();
    for (const text of choices) await page.locator('.guesses button', { hasText: text }).click();
  }
  await page.locator('.dots button').last().click();
  for (const [index, value] of values.entries()) {
    const radio = page.getByRole('radio', { name: value, exact: true });
    await radio.click();
    await radio.and(page.locator(':checked')).waitFor();
    await click(page, 'Run it');
    await soon(async () => expect(String(await kept(page)).match(/"runs"/g)).toHaveLength(index + 1));
  }
}

async function fillIn(page: Page, name: string, notes = ''): Promise<void> {
  if (!(await page.locator('#hand-in').isVisible())) await page.getByText('File', { exact: true }).click();
  await click(page, 'Submit');
  expect(await page.getByRole('button', { name: 'Save as an HTML file' }).isDisabled()).toBe(true);
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Notes for your teacher').fill(notes);
}

async function save(page: Page, button: string, into: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, button)]);
  const file = join(folder, into, download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

describe.skipIf(executablePath === undefined)('handing in', () => {
  let browser: Browser;
  let server: Server;
  let address: string;
  const tabs: Tab[] = [];
  beforeAll(async () => {
    server = await serve(await site(), 0);
    address = `http://localhost:${(server.address() as AddressInfo).port}`;
    browser = await sharedBrowser();
  });
  afterEach(async () => {
    const used = tabs.splice(0);
    for (const { page } of used) await page.context().close();
    expect(used.flatMap(({ problems }) => problems)).toEqual([]);
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  /** A person with a browser profile of their own. */
  async function reader(path: string): Promise<Tab> {
    const tab = await newTab(browser, {}, new RegExp(`${LOCAL.source}|^file:`));
    tabs.push(tab);
    await tab.page.goto(`${address}/${path}`);
    await tab.page.locator('[data-fingerprint] #picture').waitFor();
    return tab;
  }

  it('three students: right as a page, wrong as a link, and edited by hand', async () => {
    const { page: ana } = await reader(LESSON);
    await takeLesson(
      ana,
      RIGHT.map((text) => [text]),
      ['2s', '1s'],
    );
    await fillIn(ana, 'Ana', 'A check each second is enough, but it costs more messages.');
    const ofAna = await save(ana, 'Save as an HTML file', 'homework');

    const { page: ben } = await reader(LESSON);
    await takeLesson(ben, [['Both', 'bird.jpg'], ['40', 'Nothing'], ['10 tells it']], ['10s']);
    await ben.setViewportSize({ width: 390, height: 844 });
    await fillIn(ben, 'Ben');
    await click(ben, 'Copy link');
    await click(ben, 'Copy anyway');
    const link = await ben.getByLabel('The link').inputValue();
    writeFileSync(join(folder, 'homework/ben.txt'), `Here is my homework:\n${link}\nBen\n`);
    await ben.keyboard.press('Escape');

    // A third student takes Ben's file, and makes it look better.
    await ben.getByLabel('Your name').fill('Cleo');
    const ofCleo = await save(ben, 'Save as a recording', 'homework');
    const text = readFileSync(ofCleo, 'utf8');
    writeFileSync(ofCleo, text.replace('        - Both\n', '').replaceAll('passed: false', 'passed: true'));

    const { code, out } = await marks('homework');
    await expect(out).toMatchFileSnapshot('testdata/homework.txt');
    expect(code).toBe(2);

    // Ana looks at Ben's sheet, and answers a question in it.
    const before = await kept(ana);
    await ana.goto(link);
    await ana.getByRole('heading', { name: 'Submission of Ben' }).waitFor();
    const shown = await ana.locator('dialog [data-mark]').allTextContents();
    expect(shown).toEqual(['second try', 'wrong answer', 'wrong answer', 'not answered', 'not answered']);
    await click(ana, 'View the submission');
    await ana.locator('[aria-busy=false] .guesses button', { hasText: RIGHT[2] }).click();
    await ana.locator('.feedback[data-kind=right]').waitFor();
    expect(await asksToStay(ana)).toBe(true);
    expect(await kept(ana)).toBe(before);

    // Ben opens Ana's page in his own lesson, and then by itself.
    const ofBen = await kept(ben);
    await ben.locator('#open').setInputFiles(ofAna);
    await ben.getByRole('heading', { name: 'Submission of Ana' }).waitFor();
    await click(ben, 'View the submission');
    expect(await kept(ben)).toBe(ofBen);
    await open(tabs[1], ofAna);
    await ben.getByText('A check each second is enough').waitFor();
  }, 300_000);

  it('the next student at the same browser gets neither the name nor the notes', async () => {
    const { page } = await reader(LESSON);
    const fields = () =>
      page.locator('.sheet :is(input, textarea)').evaluateAll((all) => all.map(({ value }) => value));
    const answer = async () => {
      await page.locator('[aria-busy=false] .guesses button', { hasText: RIGHT[0] }).click();
      await soon(async () => expect(await kept(page)).toContain(RIGHT[0]));
    };
    await answer();
    expect(await asksToStay(page)).toBe(false);
    await fillIn(page, 'Ana', 'I was ill.');
    expect(await asksToStay(page)).toBe(true);
    await page.keyboard.press('Escape');
    await click(page, 'Cancel');
    expect(await fields()).toEqual(['Ana', 'I was ill.']);
    await save(page, 'Save as a recording', 'shared');
    await click(page, 'Close');
    expect(await page.evaluate('JSON.stringify([localStorage, sessionStorage])')).not.toMatch(/Ana|ill\./);

    await click(page, 'Start again');
    await click(page, 'Cancel');
    await page.reload();
    expect(await kept(page)).toContain(RIGHT[0]);
    await click(page, 'Step 1');
    await click(page, 'Start again');
    await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
    await soon(async () => expect(await kept(page)).not.toContain(RIGHT[0]));
    await answer();
    await page.getByText('File', { exact: true }).click();
    await click(page, 'Submit');
    expect(await fields()).toEqual(['', '']);
    await page.getByLabel('Your name').fill('Ben');
    expect(readFileSync(await save(page, 'Save as a recording', 'shared'), 'utf8')).not.toContain('I was ill');
  });

  it.runIf(isFull)(
    'a challenge of play, with the values of its controls',
    async () => {
      const { page } = await reader('scenarios/play/chord.html');
      await page.getByLabel('Challenge').selectOption('Survive churn');
      await page.getByText('Not solved yet.').waitFor();
      await page.getByRole('slider', { name: 'Replication factor' }).fill('2');
      await page.getByText('Solved.', { exact: true }).waitFor();
      await page.reload();
      await page.getByText('Solved.', { exact: true }).waitFor();
      await fillIn(page, 'Dan');
      const file = await save(page, 'Save as an HTML file', 'play');
      expect((await marks('play')).out).toMatch(/Survive churn\n.*\n {2}Dan +reached +changed +ok\n/);
      await open(tabs[0], file);
      await click(page, 'View the submission');
      await page.getByText('Solved.', { exact: true }).waitFor();
    },
    300_000,
  );

  it.runIf(isFull)(
    'a "what if" in any run',
    async () => {
      const { page } = await reader('scenarios/chord-ring.html#0:20.0');
      await page.locator('.now strong', { hasText: '0:20.0' }).waitFor();
      await page.locator('[aria-busy=false] .peer:has(.dot.up) .hit').first().click({ force: true });
      await page.getByRole('button', { name: /^crash / }).click();
      await page.getByText('Back to the run without your change').waitFor();
      await fillIn(page, 'Eva');
      await save(page, 'Save as a recording', 'changes');
      const { code, out } = await marks('changes');
      expect(out).toMatch(/Eva +changed +ok\n.*changed: crash \S+ at 20s/s);
      expect(code).toBe(0);
    },
    300_000,
  );
});

/** Two students share a browser, and take a lesson that has two parts. */
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../../support/cli/outside.ts';
import { asksToStay, closeTabs, LOCAL, newTab, open, sharedBrowser, site, written } from '../../../support/browser.ts';
import { sim } from '../../../support/shell.ts';

const folder = temporaryFolder();
const part = (number: number, next = '') => `peerscope-recording: 1
lesson: { title: Two rings, number: 1, part: ${number}${next} }
moments:
  - { bookmark: Ring ${number}, at: 1s, ask: Is it ring ${number}?, choices: [{ text: Sure, right: true }, { text: Hardly, because: It is. }] }
scenario: "{ system: chord, nodes: ${number + 2}, duration: 2s }"
`;
writeFiles(folder, {
  'course/one.recording': part(1, ', next: { name: two, title: The second ring }'),
  'course/two.recording': part(2),
});

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();

async function answer(page: Page, heading: string, choice: string): Promise<void> {
  await page.getByRole('heading', { name: heading, exact: true }).waitFor();
  await page.locator('[aria-busy=false] .guesses button', { hasText: choice }).click();
  await page.locator('.steps .main[aria-disabled=false]').waitFor();
}

/** @returns what the form says about the submission. */
async function submit(page: Page, name: string): Promise<string | null> {
  await page.getByText('File', { exact: true }).click();
  await click(page, 'Submit');
  await page.getByLabel('Your name').fill(name);
  const contents = await page.locator('.sheet ul').textContent();
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save as a recording')]);
  await download.saveAs(join(folder, 'homework', `${name}.recording`));
  await click(page, 'Close');
  return contents;
}

async function startAgain(page: Page): Promise<void> {
  await click(page, 'Start again');
  await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
}

describe.skipIf(executablePath === undefined)('a lesson of several parts', () => {
  afterAll(closeTabs);

  it('is taken, submitted, started again and graded as one', async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await open(tab, await written(join(folder, 'course/one.recording'), folder));
    await answer(page, 'Ring 1', 'Sure');
    await click(page, 'Next part');
    await answer(page, 'Ring 2', 'Hardly');
    expect(await submit(page, 'Ana')).toMatch(/^Questions answered: 2.*1 of 2/);

    await startAgain(page);
    await answer(page, 'Ring 1', 'Hardly');
    expect(await submit(page, 'Ben')).toMatch(/^Questions answered: 1.*0 of 2/);

    // Without the teacher's files, each part is graded by its own copy.
    const { out } = await sim(['replay', 'homework'], { systems, env: { INIT_CWD: folder } });
    expect(out).toMatch(/^Two rings\n.*\n +Ana +1 x +1\/2 .*\n +Ben +x - +0\/2 /);

    await page.locator('#open').setInputFiles(join(folder, 'homework/Ana.recording'));
    await page.getByRole('heading', { name: 'Submission of Ana' }).waitFor();
    expect(await page.locator('dialog [data-mark]').allTextContents()).toEqual(['first try', 'wrong answer']);
    expect(tab.problems).toEqual([]);
  }, 120_000);

  it('is walked both ways, and opens where the student was', async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    const file = await written(join(folder, 'course/one.recording'), folder);
    const waitForPart = (n: number) =>
      page.locator('[aria-busy=false] .steps', { hasText: `Part ${n} of 2` }).waitFor();
    await open(tab, file);
    await answer(page, 'Ring 1', 'Sure');
    await click(page, 'Next part');
    await waitForPart(2);
    await page.reload();
    await waitForPart(2);
    await click(page, 'Back');
    await waitForPart(1);
    await page.reload();
    await click(page, 'Next part');
    await answer(page, 'Ring 2', 'Sure');
    await click(page, 'Next');
    await page.getByRole('heading', { name: /^The end/ }).waitFor();

    await page.goto('about:blank');
    await open(tab, file);
    await page.getByRole('heading', { name: /^The end/ }).waitFor();
    await page.locator('#hand-in:visible').waitFor();
    expect(tab.problems).toEqual([]);
  }, 120_000);

  it('is walked both ways in a submission, with its answers', async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await open(tab, await written(join(folder, 'course/one.recording'), folder));
    await answer(page, 'Ring 1', 'Sure');
    await submit(page, 'Eva');
    await page.locator('#open').setInputFiles(join(folder, 'homework/Eva.recording'));
    await click(page, 'View the submission');
    await click(page, 'Next part');
    await answer(page, 'Ring 2', 'Hardly');
    // That answer is in no file.
    await click(page, 'Back');
    await click(page, 'Open it');
    await page.getByRole('heading', { name: 'Ring 1', exact: true }).waitFor();
    await click(page, 'Submission of Eva');
    expect(await page.locator('dialog [data-mark]').allTextContents()).toEqual(['first try', 'not answered']);
    expect(tab.problems).toEqual([]);
  }, 120_000);

  it('keeps the answers of an earlier part in a browser that stores nothing', async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await page.addInitScript('Storage.prototype.setItem = () => { throw new Error("forbidden"); }');
    await open(tab, await written(join(folder, 'course/one.recording'), folder));
    await answer(page, 'Ring 1', 'Sure');
    await click(page, 'Next part');
    await page.getByRole('heading', { name: 'Ring 2', exact: true }).waitFor();
    expect(await submit(page, 'Dora')).toMatch(/^Questions answered: 1.*1 of 2/);
    expect(await asksToStay(page)).toBe(true);
  }, 120_000);

  it('on the site, counts all parts, and starts again at the first', async () => {
    const server = await serve(await site(), 0);
    onTestFinished(() => void server.close());
    const lessons = `http://localhost:${(server.address() as AddressInfo).port}/lessons`;
    const { page, problems } = await newTab(await sharedBrowser(), {}, LOCAL);
    await page.goto(`${lessons}/10-which-one-3-chord.html`);
    await page.locator('.guesses button').first().click();
    await page.locator('.feedback[data-kind]').waitFor();
    await page.goto(`${lessons}/10-which-one-2-news.html`);
    expect(await submit(page, 'Cleo')).toMatch(/^Questions answered: 1.* of 5/);
    await startAgain(page);
    await page.waitForURL(`${lessons}/10-which-one-1-gossip.html`);
    expect(await page.evaluate(`localStorage.getItem('peerscope.lessons')`)).not.toMatch(/"answers":\{"/);
    expect(problems).toEqual([]);
  }, 120_000);
});

/** Homework with typed answers: solved in a browser, and graded there and by the command. */
import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { systems } from '../../../../../protocols/registry.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../../support/cli/outside.ts';
import { HOMEWORK, homework, solveByHand } from '../../../../support/sim/chord-homework.ts';
import { closeTabs, LOCAL, newTab, sharedBrowser, site, soon } from '../../../support/browser.ts';
import { workText } from '../../../support/homework.ts';
import { sim } from '../../../support/shell.ts';

const submit = (name: string, seed: string, answers: Record<string, string[]>) =>
  [`${name}.recording`, workText(HOMEWORK, name, { seed, answers })] as const;

/** Every third student needs a second attempt for the first question. */
const honest = Array.from({ length: 30 }, (_, index) => {
  const answers = solveByHand(`s${index}`);
  return submit(`Student${10 + index}`, `s${index}`, { ...answers, 0: index % 3 ? answers[0] : ['99', ...answers[0]] });
});
const files = Object.fromEntries([
  submit('Copier', 'own', solveByHand('s1')),
  ...honest,
  submit('Twin', 's2', solveByHand('s2')),
]);

describe.skipIf(executablePath === undefined)('typed answers', () => {
  let browser: Browser;
  let server: Server;
  const url = (path: string) => `http://localhost:${(server.address() as AddressInfo).port}/${path}`;

  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  test('of thirty seeds are graded alike by the command and the browser, and copied ones are wrong', async () => {
    const root = temporaryFolder();
    writeFiles(join(root, 'class'), files);
    const { out } = await sim(['replay', 'class', '--grades', 'grades.csv'], { systems, env: { INIT_CWD: root } });
    expect(out.match(/Student\d+ +1 1 1 +3\/3 +3\/3 +unchanged +ok/g)).toHaveLength(20);
    expect(out.match(/Student\d+ +2 1 1 +2\/3 +3\/3 +unchanged +ok/g)).toHaveLength(10);
    expect(out).toMatch(/Copier +x x x +0\/3 +0\/3/);
    expect(out.match(/same seed as that of \w+/g)).toEqual(
      ['Twin', 'Student12'].map((name) => `same seed as that of ${name}`),
    );

    const { page, problems } = await newTab(browser, {}, LOCAL);
    await page.goto(url('grade.html'));
    await page.setInputFiles(
      '#files',
      Object.keys(files).map((name) => join(root, 'class', name)),
    );
    const download = page.waitForEvent('download', { timeout: 0 });
    await page.getByRole('button', { name: 'Save the grades as CSV' }).click({ timeout: 0 });
    expect(readFileSync(await (await download).path(), 'utf8')).toBe(readFileSync(join(root, 'grades.csv'), 'utf8'));
    expect(problems).toEqual([]);
  });

  test('are typed in the browser, for a seed that stays after a reload', async () => {
    const { page, problems } = await newTab(browser, {}, LOCAL);
    await page.goto(url('lessons/chord-homework.html'));
    const storedSeed = () =>
      page.evaluate((id) => JSON.parse(localStorage.getItem('peerscope.lessons') ?? '{}')[id]?.seed, homework.id);
    await soon(async () => expect(await storedSeed()).toMatch(/^\w{10}$/));
    const answers = solveByHand(await storedSeed());
    await page.reload();
    for (const step of [0, 1, 2]) {
      await page.getByRole('heading', { name: homework.stops[step].title }).waitFor();
      await page.getByRole('textbox').fill(answers[step][0]);
      await page.keyboard.press('Enter');
      await page.getByText('Right.').waitFor();
      await page.locator('.steps .main').click();
    }
    await page.getByRole('heading', { name: 'Summary' }).waitFor();
    await page.locator('.steps .main').click();
    await page.getByText('Right at the first try: 3 of 3.').waitFor();
    expect(problems).toEqual([]);
  });
});

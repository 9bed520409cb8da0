/** A teacher records a lecture in the browser, with mistakes, and replays it in both UIs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import {
  asksToStay,
  closeTabs,
  newTab,
  open,
  refuseToLeave,
  sharedBrowser,
  soon,
  written,
} from '../../support/browser.ts';
import { sim } from '../../support/shell.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

test.skipIf(executablePath === undefined)(
  'a lecture from the browser has its questions, without the mistakes',
  async () => {
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    const click = (name: RegExp) => page.getByRole('button', { name }).last().click();
    const crash = async (name: string) => {
      await page.locator(`#picture [aria-label^=${name}] .hit`).click({ force: true });
      await click(new RegExp(`^crash ${name}`, 'i'));
      await page.getByText(`Fault: ${name} crashed`).first().waitFor();
    };
    const predict = async (note: string, question: string) => {
      await page.keyboard.press('b');
      await page.getByLabel('Title').fill('Predict');
      await page.getByLabel('Note').fill(note);
      await page.getByLabel('Question').fill(question);
      await page.keyboard.press('Enter');
    };
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(tab, await written('demo/superpeer', folder), '#0:11.0');

    await crash('ida');
    await refuseToLeave(page, 'location.reload()');
    await click(/^Back to the run/);
    await crash('south');
    await predict('South is down.', 'Who notices first?');
    await click(/^Back to the run/);
    await crash('north');
    await predict('Nort is down.', 'Where does ida go?');
    await predict('North is down.', 'Where does ida go?');
    await page.getByText('Replaced the bookmark').waitFor();
    await click(/^Close/);
    await page.getByRole('tab', { name: 'Branches' }).click();
    await page.locator('.branch', { hasText: 'crash ida' }).getByText('Delete').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('banner').getByText('File', { exact: true }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), click(/^Recording/)]);
    const file = join(folder, 'a.recording');
    await download.saveAs(file);

    const { out, code } = await sim(['replay', file, '--lesson'], { systems });
    expect([code, ...out.match(/part \d|\w+ is down\.|Wh.*\?/g)]).toEqual([
      ...[0, 'part 1', 'South is down.', 'Who notices first?'],
      ...['part 2', 'North is down.', 'Where does ida go?'],
    ]);

    await page.locator('#open').setInputFiles(file);
    await page.getByText('A recorded lecture').waitFor();
    await page.getByTitle(/Predict/).click();
    for (const focused of [page.getByRole('slider'), page.getByLabel('Speed')]) {
      await page.getByText('Who notices first?').waitFor();
      await focused.press('PageDown');
      await page.getByText('Part 2 of 2 branches off here.').waitFor();
      await focused.press('PageUp');
    }
    await page.getByText('Who notices first?').waitFor();
    expect(tab.problems).toEqual([]);
  },
);

test.skipIf(executablePath === undefined)('a moved control offers to save the bookmarks of the old run', async () => {
  const tab = await newTab(await sharedBrowser());
  const { page } = tab;
  await open(tab, await written('play/chord', folder), '#0:02.0');
  await page.keyboard.press('b');
  await page.getByLabel('Note').fill('Count the peers.');
  await page.getByLabel('Title').press('Enter');
  await page.getByRole('slider', { name: 'Peers', exact: true }).press('Home');
  const save = page.getByRole('dialog').getByRole('button', { name: /^Save/ });
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  expect(readFileSync(await download.path(), 'utf8')).toContain('Count the peers.');
  await save.waitFor({ state: 'detached' });
  expect(tab.problems).toEqual([]);
});

test.skipIf(executablePath === undefined)('no note is lost unseen, by a reload or a deletion', async () => {
  const tab = await newTab(await sharedBrowser());
  const { page } = tab;
  const write = async (question: string, isSecond = false) => {
    await page.keyboard.press('b');
    if (isSecond) await page.getByRole('button', { name: 'Add another bookmark' }).click();
    await page.getByLabel('Title').fill('Predict');
    await page.getByLabel('Question').fill(question);
  };
  await open(tab, await written('demo/superpeer', folder), '#0:11.0');
  expect(await asksToStay(page)).toBe(false);
  await write('Who notices?');
  expect(await asksToStay(page)).toBe(true);
  await page.keyboard.press('Enter');
  await page.getByTitle('Predict').waitFor();
  expect(await asksToStay(page)).toBe(true);
  await write('Where does ida go?', true);
  await page.keyboard.press('Enter');

  await page.getByRole('banner').getByText('File', { exact: true }).click();
  await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: /^Recording/ }).click()]);
  await soon(async () => expect(await asksToStay(page)).toBe(false));

  const button = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });
  const listed = page.getByRole('dialog').locator('p', { hasText: /^(Already here|You are editing)/ });
  const remove = () => listed.filter({ hasText: 'Who notices?' }).getByRole('button', { name: 'Delete' }).click();
  await page.keyboard.press('b');
  await page.getByLabel('Title').waitFor();
  const edited = await page.getByLabel('Question').inputValue();
  expect(await page.getByText(/^You are editing/).allTextContents()).toEqual([expect.stringContaining(edited)]);
  for (const key of ['Tab', 'Tab', 'Tab']) await page.keyboard.press(key);
  expect(await page.locator(':focus').textContent()).toBe('Done');
  await remove();
  await button('Cancel').click();
  expect(await asksToStay(page)).toBe(false);

  await page.keyboard.press('b');
  await remove();
  expect(await page.getByLabel('Question').inputValue()).toBe('Where does ida go?');
  await page.getByLabel('Title').fill('Vote');
  await page.keyboard.press('Enter');
  await page.getByTitle('Vote').waitFor();
  await soon(async () => expect(await page.getByTitle('Predict').count()).toBe(0));
  expect(await asksToStay(page)).toBe(true);
});

test.skipIf(executablePath === undefined)(
  'a corrected lecture is saved as an HTML file, which opens at its start',
  async () => {
    const moments = [{ bookmark: 'Look', at: '0.5s', note: 'A tpyo.' }];
    const draft = join(folder, 'ring.recording');
    const scenario = JSON.stringify('system: chord\nnodes: 3\nduration: 1s');
    writeFileSync(
      draft,
      `peerscope-recording: 1\nlecture: {}\nmoments: ${JSON.stringify(moments)}\nscenario: ${scenario}\n`,
    );
    const tab = await newTab(await sharedBrowser());
    const { page } = tab;
    await open(tab, await written(draft, folder));
    await page.getByTitle(/Look/).click();
    await page.locator('.lecture-note', { hasText: 'A tpyo.' }).waitFor();
    await page.keyboard.press('b');
    await page.getByLabel('Note').fill('No typo.');
    await page.getByLabel('Title').press('Enter');
    await page.locator('.lecture-note', { hasText: 'No typo.' }).waitFor();
    expect(await asksToStay(page)).toBe(true);

    await page.getByRole('banner').getByText('File', { exact: true }).click();
    const save = page.getByRole('button', { name: 'Save as an HTML file' });
    const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
    await page.getByText('Saved as ring.html.').waitFor();
    await soon(async () => expect(await asksToStay(page)).toBe(false));

    await download.saveAs(join(folder, 'corrected.html'));
    await open(tab, join(folder, 'corrected.html'));
    await page.getByText('A recorded lecture').waitFor();
    await page.keyboard.press('Space');
    await page.locator('.lecture-note', { hasText: 'No typo.' }).waitFor();
    await page.keyboard.press('Home');
    await page.getByText('A recorded lecture').waitFor();
    expect(tab.problems).toEqual([]);
  },
);

test.skipIf(executablePath === undefined)(
  'a note keeps its columns and indentation, and the headline is whole',
  async () => {
    const tab = await newTab(await sharedBrowser(), { viewport: { width: 1366, height: 768 } });
    const { page } = tab;
    const file = join(folder, 'table.recording');
    const note = ['i   start', '10  WWWW', '', 'find:', '    return x'];
    const title =
      'A title that is far too long for the three lines which the column has for it, unless its font becomes smaller';
    const scenario = `{ title: "${title}", system: chord, nodes: 3, duration: 3s, pace: demonstration }`;
    const moments = [{ bookmark: 'Fingers', at: '0.5s', note: note.join('\n') }];
    writeFileSync(
      file,
      `peerscope-recording: 1\nlecture: {}\nmoments: ${JSON.stringify(moments)}\nscenario: |\n  ${scenario}\n`,
    );
    await open(tab, await written(file, folder));
    await soon(async () => {
      const cut = await page.locator('.sentence').evaluate((each) => each.scrollHeight - each.clientHeight);
      expect(cut).toBeLessThanOrEqual(1);
    });
    await page.getByTitle(/Fingers/).click();
    await page.getByText('return x').waitFor();
    const lines = page.locator('.note-aligned > span');
    expect(await lines.allInnerTexts()).toEqual(note.filter(Boolean));
    const findFifthColumn = (all: Element[]) =>
      all.map(({ firstChild }) => {
        const range = document.createRange();
        range.setStart(firstChild, 4);
        return Math.round(range.getBoundingClientRect().left);
      });
    expect(new Set(await lines.evaluateAll(findFifthColumn)).size).toBe(1);
    expect(tab.problems).toEqual([]);
  },
);

test.skipIf(executablePath === undefined)(
  'a demonstration invites a click, and a crash is red and offers the comparison',
  async () => {
    const tab = await newTab(await sharedBrowser(), { viewport: { width: 1366, height: 768 } });
    const { page } = tab;
    await open(tab, await written('demo/superpeer', folder), '#0:11.0');
    await page.getByText('Click a process').waitFor();
    await page.locator('#picture [aria-label^=south] .hit').click({ force: true });
    await page.getByRole('button', { name: /^crash south/i }).click();
    await page.locator('#picture .chosen.is-wrong').waitFor();
    await page.getByRole('button', { name: 'Compare with the original run' }).click();
    await page.getByRole('dialog').getByText('crash south').first().waitFor();
    expect(tab.problems).toEqual([]);
  },
);

test.skipIf(executablePath === undefined)('a question keeps its lines, as a note does', async () => {
  const lines = ['Who owns key 15?', 'a) peer 14', 'b) peer 21'];
  const moments = [{ bookmark: 'Vote', at: '0.5s', ask: lines.join('\n') }];
  const [draft, html] = ['vote.recording', 'vote.html'].map((name) => join(folder, name));
  const scenario = JSON.stringify('system: chord\nnodes: 3\nduration: 1s');
  writeFileSync(
    draft,
    `peerscope-recording: 1\nlecture: {}\nmoments: ${JSON.stringify(moments)}\nscenario: ${scenario}\n`,
  );
  expect(await sim(['page', draft, '--out', html], { systems })).toMatchObject({ code: 0 });
  const tab = await newTab(await sharedBrowser());
  await open(tab, html);
  await tab.page.getByText('A recorded lecture').waitFor();
  await tab.page.keyboard.press('Space');
  expect((await tab.page.locator('.lecture-question').innerText()).trim().split('\n')).toEqual(lines);
});

test.skipIf(executablePath === undefined)('a lecture opens without the answers to its questions', async () => {
  const tab = await newTab(await sharedBrowser());
  await open(tab, await written('lectures/chord-replicas', folder));
  await tab.page.getByText('A recorded lecture').first().waitFor();
  expect(await tab.page.locator('body').innerText()).not.toMatch(/old version|goes to 38|stale/);
});

test.skipIf(executablePath === undefined)('after a choice in a menu by keyboard, the space bar plays', async () => {
  const tab = await newTab(await sharedBrowser());
  const { page } = tab;
  await open(tab, await written('lectures/chord-crash', folder));
  const menu = page.getByRole('banner').getByText('File', { exact: true });
  const save = page.getByRole('button', { name: 'Save as an HTML file' });
  await menu.press('Space');
  await Promise.all([page.waitForEvent('download'), save.press('Enter')]);
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('Space');
  await page.getByText('A recorded lecture').waitFor({ state: 'detached' });
  expect(await save.isVisible()).toBe(false);
  for (const key of ['Shift+Tab', 'Tab', 'Space']) await page.keyboard.press(key);
  await save.waitFor();
});

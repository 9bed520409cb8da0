/** A run leaves one tab and opens in another, and no tab loses the work of a user. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { encodeRun } from '../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { runData } from '../../../../extensions/web/page/html.ts';
import { systems } from '../../../../protocols/registry.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { closeTabs, fingerprintOf, LOCAL, newTab, sharedBrowser, site, soon } from '../../support/browser.ts';
import { sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const RING = `{ system: chord, duration: 30s, config: { idBits: 6, ids: [2, 16, 30, 45, 57] },
  script: { at: 10ms, lookup: { node: 16, key: 25 } } }`;
const press = (page, name) => page.locator('button', { hasText: name }).first().dispatchEvent('click');

describe.skipIf(executablePath === undefined)('two tabs', () => {
  let server = null;
  let context = null;
  beforeAll(async () => {
    server = await serve(await site(), 0);
    context = (await newTab(await sharedBrowser(), { reducedMotion: 'reduce' }, LOCAL)).page.context();
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  const linkTo = async (more, text = RING) =>
    `http://localhost:${server.address().port}/run.html#${await encodeRun(runData({ file: 'ring.yaml', text }, more))}`;
  async function visit(url) {
    const page = await context.newPage();
    await page.goto(url);
    await page.locator('[data-fingerprint][aria-busy=false] #picture').waitFor();
    return page;
  }

  test('a link has the crash of its moment, marks its wrong result, and "Edit" asks before it drops it', async () => {
    const teacher = await visit(await linkTo({}));
    const peer = (page) => page.locator('#picture [aria-label^="30,"]');
    await peer(teacher).dispatchEvent('click');
    await press(teacher.locator('section.selected'), 'crash 30');
    await soon(async () => expect(await peer(teacher).getAttribute('aria-label')).toContain('crashed'));
    await press(teacher, 'Copy link to this moment');
    // A link to localhost is shown with a warning, and not copied at once.
    await press(teacher, 'Copy anyway');
    const link = await teacher.getByRole('dialog').getByRole('textbox').inputValue();
    await teacher.keyboard.press('Escape');

    const student = await visit(link);
    expect(await peer(student).getAttribute('aria-label')).toContain('crashed');
    expect(await fingerprintOf(student)).toBe(await fingerprintOf(teacher));
    expect(await student.getByText('This run differs').count()).toBe(0);

    await teacher.getByRole('slider').press('End');
    await teacher.locator('.timeline .mark.bad').first().waitFor();
    const question = teacher.waitForEvent('dialog').then((dialog) => dialog.dismiss());
    await Promise.all([question, teacher.getByRole('button', { name: 'Edit' }).click({ noWaitAfter: true })]);
  });

  test('the link of an HTML file leads between two events of one instant', async () => {
    const [scenario, file] = ['burst.yaml', 'burst.html'].map((name) => join(folder, name));
    writeFileSync(scenario, RING.replace(/script: (.*) }$/s, 'script: [$1, $1] }'));
    expect(await sim(['page', scenario, '--out', file], { systems })).toMatchObject({ code: 0 });
    const teacher = await visit(`${pathToFileURL(file)}#0:00.009`);
    await teacher.locator('.now strong', { hasText: '0:00' }).waitFor();
    const before = await fingerprintOf(teacher);
    await teacher.keyboard.press('ArrowRight');
    await soon(async () => expect(await fingerprintOf(teacher)).not.toBe(before));
    await press(teacher, 'Copy link');
    await press(teacher, 'Copy anyway');
    const student = await visit(await teacher.getByRole('dialog').getByRole('textbox').inputValue());
    await soon(async () => expect(await fingerprintOf(student)).toBe(await fingerprintOf(teacher)));
  });

  test('the submission of an older tab has the answers of a newer one', async () => {
    const file = join(folder, 'quiz.recording');
    const moments = ['one', 'two', 'three'].map((name) => ({
      ...{ bookmark: name, at: '1s', ask: `Is this step ${name}?` },
      choices: [
        { text: `Surely ${name}`, right: true },
        { text: 'Hardly', because: 'It is.' },
      ],
    }));
    writeFileSync(
      file,
      `peerscope-recording: 1\nfile: ring.yaml\nmoments: ${JSON.stringify(moments)}\nscenario: ${JSON.stringify(RING)}\n`,
    );
    expect(await sim(['replay', '--rewrite', file], { systems })).toMatchObject({ code: 0 });
    const link = await linkTo({ recording: readFileSync(file, 'utf8') });
    const [older, newer] = [await visit(link), await visit(link)];
    await newer.getByLabel('Step 2', { exact: true }).click();
    for (const [page, name] of [
      [newer, 'two'],
      [older, 'one'],
    ]) {
      await press(page, `Surely ${name}`);
      await page.locator('.feedback[data-kind=right]').waitFor();
    }
    await older.getByRole('banner').getByText('File', { exact: true }).click();
    await press(older, 'Submit');
    await older.getByLabel('Your name').fill('Ana');
    const [download] = await Promise.all([older.waitForEvent('download'), press(older, 'Save as a recording')]);
    expect(readFileSync(await download.path(), 'utf8')).toMatch(/answers\b.*Surely one.*Surely two.*tries/s);
  });

  test('an older tab continues the draft of a newer one', async () => {
    const link = await linkTo({ event: 1 });
    const [older, newer] = [await visit(link), await visit(link)];
    await press(newer, 'Add a step here');
    await newer.getByLabel('Title').first().fill('Much work');
    const readDraft = () => older.evaluate('Object.values(localStorage).join()');
    await soon(async () => expect(await readDraft()).toContain('Much work'));
    await press(older, 'Continue my lesson');
    await older.getByText('Much work').first().waitFor();
  });

  test('Escape does not answer "Keep your bookmarks?"', async () => {
    const play = '{ play: { controls: { Period: { set: config.stabilize, values: [1s, 2s, 5s, 10s, 20s, 60s] } } },';
    const page = await visit(await linkTo({ event: 1 }, RING.replace('{', play)));
    await press(page, 'Add a bookmark');
    await page.getByLabel('Title').fill('My finding');
    await page.keyboard.press('Enter');
    await page.locator('.mark[title*="My finding"]').waitFor();
    await page.getByLabel('Period').first().press('End');
    await page.getByRole('dialog').press('Escape');
    await page.getByRole('button', { name: 'Discard' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });
});

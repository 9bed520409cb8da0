/** One journey in each browser engine besides Chromium's: a tour, a link to it, its HTML file, and a lesson. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { serve } from '../../../../extensions/web/cli/serve.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { pinned, site } from '../../support/browser.ts';
import { command } from '../../support/shell.ts';
import { startFirefox, startWebKit } from './webdriver.ts';

const folder = temporaryFolder();
const END_KEY = '\uE010';

/** For each label that has plain text and then a span: how far they are apart vertically, in pixels. */
const BASELINE_SHIFTS = `$$('text.words')
  .filter(({ firstChild, lastChild }) => firstChild?.nodeName === '#text' && lastChild.nodeName === 'tspan')
  .map((text) => Math.abs(text.getExtentOfChar(0).y - text.getExtentOfChar(text.getNumberOfChars() - 1).y))`;

/** A clipped element is hit at no point. */
const SHOWS_CAPTION = `$$('.unseen caption').map((caption) => {
  const { x, y, height } = caption.getBoundingClientRect();
  return document.elementsFromPoint(x + 20, y + height / 2).includes(caption);
})`;

test.for([
  { name: 'Firefox', start: startFirefox },
  { name: 'WebKitGTK', start: startWebKit },
])('a student uses the site in $name', async ({ name, start }, { skip }) => {
  const browser = (await start(mkdtempSync(join(folder, 'home-')))) ?? skip(`for lack of ${name}`);
  const server = await serve(await site(), 0);
  onTestFinished(() => void server.close());
  const open = (path: string) => browser.send('Navigate', { url: `http://127.0.0.1:${server.address().port}/${path}` });
  await browser.send('SetWindowRect', { width: 1366, height: 850 });

  await open('scenarios/originals/chord.html');
  await browser.click('.bar[data-complete=true]');
  await browser.press(END_KEY);
  await browser.waitFor(`$('.page').dataset.fingerprint === '${pinned['scenarios/originals/chord.yaml'].fingerprint}'`);
  const shifts = await browser.evaluate(BASELINE_SHIFTS);
  expect(shifts).not.toEqual([]);
  expect.soft(Math.max(...shifts)).toBeLessThanOrEqual(3);
  expect.soft(await browser.evaluate(SHOWS_CAPTION)).toEqual([false]);

  // The page takes its host for a public one. Nothing is fetched from there.
  await browser.evaluate(`void Object.defineProperty(URL.prototype, 'hostname', { get: () => 'course.example' })`);
  // The result is shown only for a moment.
  await browser.evaluate(`new MutationObserver(() => {
    document.body.dataset.result ||= /Copied|Not copied/.exec($('#root').textContent) ?? '';
  }).observe($('#root'), { subtree: true, childList: true, characterData: true })`);
  await browser.click('summary', 'Share');
  await browser.click('button', 'Copy link');
  expect(await browser.waitFor('document.body.dataset.result')).toBe('Copied');

  // WebDriver has no access to downloads, so the test takes the bytes that the page gives the browser.
  await browser.evaluate(`void (URL.createObjectURL = ((create) => (file) => {
    file.text().then((text) => document.body.append(Object.assign(document.createElement('template'), { id: 'saved', textContent: text })));
    return create(file);
  })(URL.createObjectURL))`);
  await browser.click('summary', 'File');
  await browser.click('button', 'Save as an HTML file');
  const file = join(folder, `${name}.html`);
  writeFileSync(file, await browser.waitFor(`$('#saved')?.textContent`));
  await browser.send('Navigate', { url: pathToFileURL(file).href });
  await browser.waitFor(
    `$('.page')?.dataset.fingerprint === '${pinned['scenarios/originals/chord.yaml'].fingerprint}'`,
  );

  await open('lessons/01-a-key-finds-its-peer.html');
  await browser.waitFor(`!!$('#picture')`);
  await browser.evaluate(`void ($$('.guesses button')[1].id = 'right-answer')`);
  await browser.click('#right-answer');
  await browser.waitFor(`!!$('.feedback[data-kind=right]')`);
  await browser.click('.steps .main');
  await browser.waitFor(`$('.steps').textContent.includes('2 of')`);
});

test('an HTML file with runs side by side has the same results in Firefox, and opens one of them', async ({ skip }) => {
  const browser = (await startFirefox(mkdtempSync(join(folder, 'home-')))) ?? skip('for lack of Firefox');
  const file = join(folder, 'five.html');
  const vary = ['--vary', 'system=gossip,news', '--vary', 'fault=partition', '--until', '80s'];
  const { runs } = JSON.parse((await command(['demo/five', ...vary, '--json', '--page', file])).out);
  await browser.send('SetWindowRect', { width: 1366, height: 850 });
  await browser.send('Navigate', { url: `${pathToFileURL(file).href}#1:20` });
  const hasRows = `!!$('.side-by-side[aria-busy=false][data-time="80000000"]')`;
  await browser.waitFor(hasRows);
  const totals = runs.flatMap(({ sides }) => sides.map(({ requests }) => String(requests.total)));
  expect(await browser.evaluate(`$$('article .shares > span').map((each) => each.textContent)`)).toEqual(totals);

  await browser.click('article button', 'news');
  await browser.waitFor(`$('.page[aria-busy=false]')?.dataset.fingerprint === '${runs[1].report.run.fingerprint}'`);
  await browser.evaluate('history.back()');
  await browser.waitFor(hasRows);
});

/** The editor in a real browser: it completes keys and values, and shows a mistake until it is corrected. */
import { readdirSync, readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { starterRun } from '../../../../../extensions/web/browser/editor/starter.ts';
import { decodeRun, encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { serve } from '../../../../../extensions/web/cli/serve.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { loadText, runText } from '../../../../support/load-text.ts';
import { eachNth, isFull } from '../../../../support/long.ts';
import {
  asksToStay,
  closeTabs,
  drop,
  LOCAL,
  newTab,
  refuseToLeave,
  sharedBrowser,
  site,
  soon,
} from '../../../support/browser.ts';
import { expectPinned } from '../pinned.ts';

let browser: Browser;
let server: Server;
let page: Page;
let problems: readonly string[];

/** Takes one of the completions that are offered. */
const choose = (name: string) => page.getByRole('option', { name: new RegExp(`^${name}`) }).click();
const textOfLine = (line: number) =>
  page
    .locator('.cm-line')
    .nth(line - 1)
    .textContent();
const looksOf = (selector: string, ...names: string[]) =>
  page
    .locator(selector)
    .first()
    .evaluate(
      new Function('part', 'names', 'return names.map((name) => getComputedStyle(part)[name])') as never,
      names,
    );
async function goToEndOfLine(line: number): Promise<void> {
  await page
    .locator('.cm-line')
    .nth(line - 1)
    .click();
  await page.keyboard.press('End');
}
async function replaceText(text: string): Promise<void> {
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Delete');
  await page.keyboard.insertText(text);
}
/** Pauses before Enter, as a person does: the editor ignores Enter for a list that has only just opened. */
async function endLine(): Promise<void> {
  await page.waitForTimeout(200);
  await page.keyboard.press('Enter');
}
async function save(): Promise<string> {
  const saving = page.getByRole('button', { name: 'Save', exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), saving]);
  return readFileSync(await download.path(), 'utf8');
}
const fingerprintOf = (text: string) => runText(text).fingerprint;

describe.skipIf(executablePath === undefined)('the editor', () => {
  beforeAll(async () => {
    server = await serve(await site(), 0);
    browser = await sharedBrowser();
    ({ page, problems } = await newTab(browser, {}, LOCAL));
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/edit.html`);
  });
  afterAll(async () => {
    await closeTabs();
    server?.close();
  });

  it('begins with a small scenario and its run', async () => {
    await page.frameLocator('iframe').locator('#picture').waitFor();
    await expectPinned(page, '.editor .result, .editor .tabs', 'editor');
    expect(await asksToStay(page)).toBe(false);
  });

  it('has keys in the accent colour, comments in grey, and letters of one width', async () => {
    const looks = `[...document.querySelector('.source .text').shadowRoot.querySelectorAll('.cm-line > span')]
      .slice(0, 2).map((part) => getComputedStyle(part)).map(({ color, fontFamily }) => color + fontFamily.split(',')[0])`;
    expect(await page.evaluate(looks)).toEqual(['rgb(95, 112, 124)"IBM Plex Mono"', 'rgb(11, 92, 213)"IBM Plex Mono"']);
  });

  it('has room around its lines', async () => {
    expect(await looksOf('.cm-content', 'padding')).toEqual(['12px 0px']);
    expect(await looksOf('.cm-line', 'padding', 'lineHeight')).toEqual(['0px 16px 0px 8px', '23.2px']);
    expect(await looksOf('.cm-gutters', 'paddingLeft')).toEqual(['12px']);
  });

  it('explains a key under the pointer', async () => {
    await page.locator('.cm-line span', { hasText: 'idBits' }).hover();
    expect(await page.locator('.meaning').textContent()).toMatch(/bits/i);
    expect(await looksOf('.cm-tooltip', 'borderTopWidth', 'boxShadow')).toEqual([
      '1px',
      'rgba(0, 0, 0, 0.18) 0px 6px 24px 0px',
    ]);
    expect(await looksOf('.meaning', 'padding', 'fontSize', 'fontFamily')).toEqual([
      '8px 12px',
      '15px',
      '"IBM Plex Sans Variable", system-ui, sans-serif',
    ]);
  });

  it('completes a key, and then its value', async () => {
    await goToEndOfLine(7);
    await page.keyboard.press('Enter');
    await page.keyboard.type('stabi');
    expect(await looksOf('[role=option]', 'padding')).toEqual(['4px 12px']);
    expect(await looksOf('.cm-completionInfo', 'margin', 'borderTopWidth')).toEqual(['0px 4px', '1px']);
    expect(await looksOf('.cm-cursor', 'borderLeftWidth')).toEqual(['2px']);
    await choose('stabilize');
    expect(await textOfLine(8)).toBe('  stabilize: ');
    await choose('5s');
    expect(await textOfLine(8)).toBe('  stabilize: 5s');
  });

  it('completes a value between brackets', async () => {
    await goToEndOfLine(11);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.type(', keys: un');
    await choose('uniform');
    expect(await textOfLine(11)).toBe('  - lookup: { rate: 1/s, keys: uniform }');
  });

  it('shows a mistake at its place until it is corrected', async () => {
    const mistakes = page.getByRole('list', { name: 'Errors' });
    await goToEndOfLine(3);
    await page.keyboard.type('x');
    await soon(async () => expect(await mistakes.textContent()).toMatch(/^3:8nodes: found "8x", expected a number/));
    expect(await page.locator('.cm-lintRange-error').textContent()).toBe('8x');
    expect(await looksOf('.cm-lintRange-error', 'textDecorationStyle')).toEqual(['wavy']);
    expect(await page.getByRole('button', { name: '1 error to fix' }).isDisabled()).toBe(true);
    await expectPinned(page, '.editor .mistakes, .editor .result, .editor .tabs', 'editor-mistake');
    await goToEndOfLine(5);
    await mistakes.getByRole('button').click();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Delete');
    await soon(async () => expect(await mistakes.textContent()).toBe(''));
  });

  it('knows the processes of the run, as the command does', async () => {
    const mistakes = page.getByRole('list', { name: 'Errors' });
    const crash = page.locator('.cm-line', { hasText: 'crash: n3' });
    await crash.click();
    await page.keyboard.press('End');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.type('9');
    const expected =
      /script\.0\.crash: found "n39", expected the name of a process.*did you mean "n7"\?\s*the processes are n0 to n7/;
    await soon(async () => expect(await mistakes.textContent()).toMatch(expected));
    expect(await page.locator('.cm-lintRange-error').textContent()).toBe('n39');
    await page.keyboard.press('Backspace');
    await soon(async () => expect(await mistakes.textContent()).toBe(''));
  });

  it('runs what was changed', async () => {
    const peers = page.frameLocator('iframe').locator('#picture .peer');
    await soon(async () => expect(await peers.count()).toBe(8));
    await goToEndOfLine(3);
    await page.keyboard.press('Backspace');
    await page.keyboard.type('5');
    await page.keyboard.press('Control+Enter');
    await soon(async () => expect(await peers.count()).toBe(5));
  });

  it('asks before a reload or Back drops the text, also right after a key', async () => {
    await goToEndOfLine(1);
    await page.keyboard.type(' More.');
    for (const how of ['location.reload()', 'history.back()'] as const) await refuseToLeave(page, how);
    expect(await textOfLine(1)).toContain(' More.');
  });

  it('keeps text and seed in its address', async () => {
    await page.getByLabel('Seed').fill('7');
    await soon(async () => expect((await decodeRun(page.url().split('#')[1])).seed).toBe('7'));
    await page.reload();
    expect(await textOfLine(3)).toBe('nodes: 5');
    expect(await page.getByLabel('Seed').inputValue()).toBe('7');
  });

  it('knows after the reload that the text is not saved', async () => {
    await page.getByText('New', { exact: true }).click();
    await page.getByRole('button', { name: 'gossip.yaml' }).click();
    await page.getByRole('dialog', { name: 'Replace your text with gossip.yaml?' }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await textOfLine(3)).toBe('nodes: 5');
    expect(await asksToStay(page)).toBe(true);
  });

  it('saves the text, and opens a file', async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Save').click()]);
    expect(download.suggestedFilename()).toBe('my-scenario.yaml');
    expect(readFileSync(await download.path(), 'utf8')).toContain('nodes: 5\n');
    await soon(async () => expect(await asksToStay(page)).toBe(false));
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByText('Open', { exact: true }).click(),
    ]);
    await chooser.setFiles('scenarios/chord-ring.yaml');
    await page.locator('header .title', { hasText: 'chord-ring.yaml' }).waitFor();
    expect(await textOfLine(1)).toEqual(readFileSync('scenarios/chord-ring.yaml', 'utf8').split('\n')[0]);
    expect(await page.getByLabel('Seed').inputValue()).toBe('');
  });

  it.each([
    ['x', 'x: 1s'],
    ['"', '"system: chord'],
  ])('types %s over a selection of several lines', async (key, line) => {
    await replaceText('system: chord\nnodes: 3\nduration: 1s');
    for (const press of ['Control+Home', 'Shift+ArrowDown', 'Shift+ArrowDown', 'Control+Shift+ArrowRight'])
      await page.keyboard.press(press);
    await page.keyboard.type(key);
    expect(await textOfLine(1)).toBe(line);
    expect(problems).toEqual([]);
  });

  it.each([
    ['rpcTimeout: 5s', 'rpcTimeout: 5s'],
    ['routing: recursive', 'routing: recursive'],
    ['routing: recur', 'routing: recursive'],
    ['stabi', 'stabilize: '],
  ])('makes "%s" into "%s" at Enter', async (typed, line) => {
    await replaceText('system: chord\nconfig:\n  ');
    await page.keyboard.type(typed);
    if (!/\d/.test(typed))
      await page
        .getByRole('option', { name: /^(recursive|stabilize)/ })
        .first()
        .waitFor();
    await endLine();
    expect(await textOfLine(3)).toBe(`  ${line}`);
    expect(await page.locator('.cm-line').count()).toBe(typed === line ? 4 : 3);
  });

  it('completes a word that was typed while a slow worker still had an earlier request', async () => {
    await replaceText('system: chord\nconfig:\n  routing:');
    await page.evaluate(`{
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (...args) { setTimeout(() => post.apply(this, args), 900) };
      globalThis.hurry = () => void (Worker.prototype.postMessage = post);
    }`);
    try {
      await page.keyboard.type(' ');
      await page.waitForTimeout(300);
      await page.keyboard.type('recur');
      await page.getByRole('option', { name: /^recursive/ }).waitFor();
    } finally {
      await page.evaluate('hurry()');
    }
  });

  it.each(eachNth(5, readdirSync('scenarios/start')))(
    'saves the run of %s, if that is typed key by key',
    async (name) => {
      const starter = readFileSync(`scenarios/start/${name}`, 'utf8');
      await replaceText('');
      for (const line of starter.trimEnd().split('\n')) {
        // The line replaces the indentation that the editor has proposed.
        await page.keyboard.press('Shift+Home');
        await page.keyboard.type(isFull ? line : line.replace(/ *#.*/, ''));
        await endLine();
      }
      expect(fingerprintOf(await save())).toBe(fingerprintOf(starter));
    },
    900_000,
  );

  it('saves the seed and the traits that were switched', async () => {
    const text = 'system: supernode\nvariant: described\nduration: 20s\nworkload: { find: { rate: 2/s } }\n';
    await replaceText(text);
    await page.getByText('Traits of the protocol').click();
    await page.getByLabel('answersEchoId').check();
    await page.getByLabel('Seed').fill('7');
    expect(loadText(await save()).plan).toMatchObject({ seed: '7', rawScenario: { traits: { answersEchoId: true } } });
  });

  it.runIf(isFull)('shows text or run on a phone, and what changed the scenario from outside', async () => {
    const run = { ...starterRun, overrides: ['nodes=4', 'duration=90s'] };
    await page.setViewportSize({ width: 390, height: 844 });
    await page.evaluate(`location.hash = '${await encodeRun(run)}'`);
    await page.getByText('Changed: nodes=4, duration=90s').waitFor();
    await page.locator('iframe').waitFor({ state: 'attached' });
    await page.getByRole('tab', { name: 'Run' }).click();
    const peers = page.frameLocator('iframe').locator('#picture .peer');
    await soon(async () => expect(await peers.count()).toBe(4));
    await page.getByRole('tab', { name: 'Text' }).click();
    await page.getByRole('button', { name: 'Undo' }).click();
    await soon(async () => expect((await decodeRun(page.url().split('#')[1])).overrides).toEqual([]));
    await page.getByRole('tab', { name: 'Run' }).click();
    await page.locator('.editor.shows-run').waitFor();
    await soon(async () => expect(await peers.count()).toBe(8));
  });

  it.runIf(isFull)('opens a URL that is entered right after an edit', async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    const fragment = await encodeRun({ ...starterRun, overrides: ['nodes=5'] });
    await replaceText('system: chord\nnodes: several\n');
    // As on a busy machine, the edit is validated between the change of the URL and its event.
    await page.evaluate(`history.replaceState(null, '', '#${fragment}')`);
    await page
      .getByText(/several/)
      .nth(1)
      .waitFor();
    await page.evaluate("dispatchEvent(new HashChangeEvent('hashchange'))");
    await page.getByText('Changed: nodes=5').waitFor();
  });

  it('says that an address is cut', async () => {
    await page.evaluate("location.hash = 'cut'");
    await page.getByText(/^This URL is incomplete, so its scenario cannot be read/).waitFor();
  });

  it('keeps to the policy of the site', () => expect(problems).toEqual([]));

  it('opens a starter file from the menu "New", also on a phone', async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/edit.html`);
    await page.locator('.run-verdict', { hasText: 'lookups correct' }).waitFor({ state: 'attached' });
    await page.getByText('New', { exact: true }).click();
    await page.getByRole('button', { name: 'gossip.yaml' }).click();
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.locator('.title', { hasText: 'gossip.yaml' }).waitFor();
    expect(await save()).toBe(readFileSync('scenarios/start/gossip.yaml', 'utf8'));
  });

  it('shows the verdict of the new file with its measured value, and dims it after an edit', async () => {
    await page.locator('.run-verdict p', { hasText: /queries good: at least 60% [\d.]+%/ }).waitFor();
    expect(await page.locator('.run-verdict').textContent()).not.toContain('lookups');
    expect(await looksOf('.run-verdict', 'opacity')).toEqual(['1']);
    await replaceText('system: gossip\nnodes: 3\nduration: 5s\n');
    await soon(async () => expect(await looksOf('.run-verdict', 'opacity')).not.toEqual(['1']));
  });

  it('asks before a dropped scenario replaces the text, and plays a dropped recording', async () => {
    await drop(page, 'scenarios/chord-ring.yaml');
    await page.getByRole('button', { name: 'Replace', exact: true }).click();
    await page.locator('.title', { hasText: 'chord-ring.yaml' }).waitFor();
    await drop(page, 'scenarios/lessons/02-a-peer-joins.recording');
    await page.locator('.steps small', { hasText: '1 of' }).waitFor();
  });

  it('runs the last letter too, if Ctrl+Enter follows it at once', async () => {
    const { page } = await newTab(browser, {}, LOCAL);
    const text = 'system: chord\nnodes: 3\nduration: 2s\nseed: 1';
    await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/edit.html`);
    await page.frameLocator('iframe').locator('#picture').waitFor();
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText(text);
    // On a slow device, both keys are waiting when the page gets to them.
    await page.evaluate(`(async () => {
      document.execCommand('insertText', false, '2');
      await null;
      const keys = { key: 'Enter', ctrlKey: true, bubbles: true };
      document.querySelector('.source').dispatchEvent(new KeyboardEvent('keydown', keys));
    })()`);
    const shown = async () => {
      const [, fragment] = (await page.locator('iframe').getAttribute('src')).split('#');
      return (await decodeRun(fragment)).scenario.text;
    };
    await soon(async () => expect(await shown()).toContain('nodes: 3'));
    expect(await shown()).toBe(`${text}2`);
  });
});

/** What a part of the page holds, as text that people read, beside what it held when it was pinned. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Runs in the page: a line for each element, with its attributes. Numbers in drawings are rounded. */
export const OUTLINE = `(selector, decimals = 0) => {
  const rounded = (text) => text.replace(/-?\\d+\\.\\d+(e-\\d+)?/g, (number) => String(Math.round(Number(number) * 10 ** decimals) / 10 ** decimals + 0));
  const cut = (text) => (text.length > 200 ? text.slice(0, 200) + '… ' + text.length : text);
  const lines = [];
  const visit = (node, depth) => {
    const own = [...node.attributes].filter(({ name }) => !/^(type|src|href)$/.test(name) || node.tagName === 'A');
    const attributes = own.map(({ name, value }) => ' ' + name + '=' + cut(/^(aria-|title)/.test(name) ? value : rounded(value)));
    const text = [...node.childNodes].map((child) => (child.nodeType === 3 ? child.data : '·')).join('');
    const value = 'value' in node && /INPUT|SELECT/.test(node.tagName) ? ' is ' + (node.checked || node.value) : '';
    lines.push(' '.repeat(depth) + node.localName + attributes.join('') + value + (/[^·]/.test(text) ? ' | ' + text : ''));
    const children = [...node.children];
    const most = node.matches('ol, tbody') ? 12 : Infinity;
    for (const child of children.slice(0, most)) visit(child, depth + 1);
    if (children.length > most) lines.push(' '.repeat(depth + 1) + children.length + ' in all');
  };
  for (const node of document.querySelectorAll(selector)) visit(node, 0);
  return lines.join('\\n') + '\\n';
}`;

/** In `testdata/` beside the running test, in a folder with the name of its file. */
export function snapshotFile(name: string): string {
  const { testPath = '' } = expect.getState();
  return join(dirname(testPath), 'testdata', basename(testPath).split('.')[0], `${name}.txt`);
}

const POLL_MS = 40;

/**
 * The page gets there in its own time. So this waits until it is as pinned, or has not changed for long.
 * `npm run generate test/extensions/web/browser` writes the files; read the difference.
 */
export async function expectPinned(page: Page, selector: string, name: string): Promise<void> {
  const file = snapshotFile(name);
  const pinned = existsSync(file) ? readFileSync(file, 'utf8') : null;
  const isUpdate =
    (expect.getState().snapshotState as unknown as { _updateSnapshot: string })._updateSnapshot === 'all';
  const patience = (isUpdate ? 1200 : 15_000) / POLL_MS;
  let seen = '';
  for (let same = 0, looks = 0; seen !== pinned && same < patience && looks < 8 * patience; looks++) {
    if (looks > 0) await sleep(POLL_MS);
    const outline = String(await page.evaluate(`(${OUTLINE})(${JSON.stringify(selector)})`));
    const now = outline.replace(/(?<=Fingerprint: )\w+/, '…');
    same = now === seen && now.trim() !== '' ? same + 1 : 0;
    seen = now;
  }
  expect(seen.trim()).not.toBe('');
  await expect(seen).toMatchFileSnapshot(file);
}

/** The editor saves what the user sees. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { encodeRun } from '../../../../../extensions/web/browser/link.ts';
import { executablePath } from '../../../../../scripts/browser.ts';
import { runText } from '../../../../support/load-text.ts';
import { soon } from '../../../support/browser.ts';
import { serveSite } from '../site/served.ts';
import { RING, RUN } from '../states.ts';

/** The editor's timers run a hundred times as fast, until the test calls `slowDown`. */
const FAST_TIMERS = `{
  const set = setTimeout;
  window.setTimeout = (call, ms) => set(call, ms / 100);
  window.slowDown = () => void (window.setTimeout = set);
}`;

async function save(page: Page, meanwhile = async () => {}): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await meanwhile();
  return readFileSync(await (await download).path(), 'utf8');
}

async function typeAtEnd(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.insertText(text);
}

describe.skipIf(executablePath === undefined)('the editor', () => {
  const visit = serveSite();
  const openRing = async () => visit(`edit.html#${await encodeRun(RUN)}`);

  it('saves the seed that was edited last, in its field or in the text', async () => {
    const page = await openRing();
    await page.getByLabel('Seed').fill('7');
    expect(await save(page)).toBe(`${RING}seed: 7\n`);
    await typeAtEnd(page, 'seed: 42\n');
    expect(await save(page)).toBe(`${RING}seed: 42\n`);
    await page.getByLabel('Seed').fill('8');
    expect(await save(page)).toBe(`${RING}seed: 8\n`);
  }, 120_000);

  it('keeps the line ends and the byte order mark of a file, and shows the fingerprint of its run', async () => {
    const page = await openRing();
    const written = `\ufeff${RING.replaceAll('\n', '\r\n')}`;
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByText('Open', { exact: true }).click(),
    ]);
    await chooser.setFiles({ name: 'windows.yaml', mimeType: 'application/yaml', buffer: Buffer.from(written) });
    await page.locator('header .title', { hasText: 'windows.yaml' }).waitFor();
    await page.getByText(`Fingerprint: ${runText(RING).fingerprint}`).waitFor();
    await typeAtEnd(page, '# A comment\n');
    expect(await save(page)).toBe(`${written}# A comment\r\n`);
    await page.reload();
    await page.getByLabel('Seed').fill('7');
    expect(await save(page)).toBe(`${written}seed: 7\r\n# A comment\r\n`);
  }, 120_000);

  it('waits for a simulator that arrives slowly', async () => {
    const page = await visit('edit.html', {}, FAST_TIMERS);
    const arrival = Promise.withResolvers<void>();
    await page.context().route('**/engine.js', (route) => arrival.promise.then(() => route.continue()));
    await page.reload();
    await page.getByLabel('Seed').fill('7');
    const saved = await save(page, async () => {
      await page.evaluate('new Promise((done) => setTimeout(done, 30_000)).then(slowDown)');
      arrival.resolve();
    });
    expect(saved).toContain('seed: 7\n');
    await page.locator('.run-verdict', { hasText: 'Fingerprint' }).waitFor();
    expect(await page.getByRole('list', { name: 'Errors' }).textContent()).toBe('');
  }, 120_000);

  it('saves the seed also behind a check that takes too long', async () => {
    const dropsChecks = `{
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (message) {
        if (message.request.kind === 'diagnose' && !window.isStuck) window.isStuck = this.isStuck = true;
        if (!this.isStuck) post.call(this, message);
      };
    }`;
    const page = await visit('edit.html', {}, dropsChecks);
    await soon(async () => expect(await page.evaluate('window.isStuck')).toBe(true));
    await page.getByLabel('Seed').fill('7');
    expect(await save(page)).toContain('seed: 7\n');
  }, 120_000);
});

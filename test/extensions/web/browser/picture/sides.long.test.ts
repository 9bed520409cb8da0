/** A split ring in a browser. */
import { afterAll, expect, test } from 'vitest';
import { executablePath } from '../../../../../scripts/browser.ts';
import { temporaryFolder } from '../../../../support/cli/fake-shell.ts';
import { closeTabs, newTab, open, sharedBrowser, writtenFromText } from '../../../support/browser.ts';

const folder = temporaryFolder();
afterAll(closeTabs);

/** The key of the file is 32, so side A stores it at 45, and side B at 36. */
const TWO_VERSIONS = `
system: chord
duration: 2m
config: { idBits: 6, ids: [2, 9, 16, 23, 30, 36, 45, 52], replicas: 1 }
script:
  - { at: 50s, upload: { node: '2', file: notes.txt } }
  - { at: 55s, upload: { node: '9', file: notes.txt } }
faults: { at: 1s, partition: [['2', '16', '30', '45'], rest] }
`;

test.skipIf(executablePath === undefined)('each ring can be clicked, and its texts are translated', async () => {
  const tab = await newTab(await sharedBrowser());
  const { page } = tab;
  const file = await writtenFromText(TWO_VERSIONS, folder);
  const readRows = async (name: string) => {
    const rows = await page.getByRole('region', { name }).getByRole('row').allInnerTexts();
    return rows.map((row) => row.replace(/\s+/g, ' '));
  };
  await open(tab, file, '#0:56');
  await page.locator('.words.title').first().waitFor();
  expect(await readRows('Files')).toEqual(['45 side A ■v1 stale', '36 side B ■v2']);
  const rings = await page.locator('circle.band').all();
  expect(rings).toHaveLength(2);
  for (const ring of rings) {
    const [x, y, radius] = await Promise.all(
      ['cx', 'cy', 'r'].map(async (name) => Number(await ring.getAttribute(name))),
    );
    const angle = (2 * Math.PI * 58) / 64;
    await page
      .locator('#picture')
      .click({ position: { x: x + radius * Math.sin(angle), y: y - radius * Math.cos(angle) } });
    expect(await page.locator('.offer').innerText()).toContain('58');
    await page.keyboard.press('Escape');
  }

  await open(tab, file, '?lang=es#0:56');
  await page.getByText('Lado B').first().waitFor();
  const titles = (await page.locator('.words.title').allTextContents()).join(' ');
  expect(titles).toMatch(/^Lado A .*1 incorrecta Lado B .*1 correcta$/);
  expect(await readRows('Archivos')).toEqual(['45 lado A ■v1 obsoleta', '36 lado B ■v2']);

  await open(tab, file, '?lang=pt#0:45');
  await page.getByText('Lado B').first().waitFor();
  expect(await page.locator('#picture').getByText('(responsável)').count()).toBe(2);
  expect(tab.problems).toEqual([]);
});

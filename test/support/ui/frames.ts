/** Frames as text that people read, in `testdata/` beside the test, with or without their styles. */
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import type { Controls } from '../../../tui/controls.ts';
import { renderFrame } from '../../../tui/frame.tsx';
import { arrangePanels } from '../../../tui/layout/layout.ts';
import { type Style, TONES, type Tone } from '../../../tui/screen/style.ts';
import type { Surface } from '../../../tui/screen/surface.ts';
import { getTheme } from '../../../tui/screen/theme.ts';

/** The screen without colours and without spaces at the ends of its rows. */
export function screenText(dashboard: Controls): string {
  return plainRows(dashboard).join('\n');
}

export function plainRows(dashboard: Controls): readonly string[] {
  return renderFrame(dashboard).map((row) => stripVTControlCharacters(row).trimEnd());
}

/** Fingerprints and event numbers are not what a frame is about. Their masks are as wide as they are. */
const mask = (text: string) => text.replace(/\b[0-9a-f]{16}\b|#[\d,]+/g, (found) => '#'.repeat(found.length));

/** The frame must be what its file says. `npm run generate test/tui` writes the file; read the difference. */
export async function expectFrame(shown: Controls | Surface, name: string): Promise<void> {
  const text = 'plain' in shown ? shown.plain() : screenText(shown);
  await expect(`${mask(text)}\n`).toMatchFileSnapshot(`./testdata/${name}.txt`);
}

/** The same without the first rows and the keys in the last row, which have their own tests. */
export async function expectFrameBody(dashboard: Controls, name: string): Promise<void> {
  const { ui } = dashboard;
  const { headerRows } = arrangePanels(ui.size, ui, dashboard.session.getSnapshot().view);
  // The last row of the header is a sentence about the run.
  const rows = plainRows(dashboard).slice(headerRows - 1, -1);
  await expect(`${mask(rows.join('\n'))}\n`).toMatchFileSnapshot(`./testdata/${name}.txt`);
}

/** The whole frame with styles: `⟨bad bold⟩✕⟨⟩`. The dashboard must have the dark colours. */
export async function expectStyledFrame(shown: Controls | Surface, name: string): Promise<void> {
  const rows = 'styledRows' in shown ? shown.styledRows(getTheme('dark')) : renderFrame(shown);
  const text = rows.map(withWords).join('\n');
  await expect(`${mask(text)}\n`).toMatchFileSnapshot(`./testdata/${name}.styled.txt`);
}

const colourOf = (tone: Tone) =>
  getTheme('dark')
    .change(null, { tone, bold: false, inverse: false } satisfies Style)
    .slice(2, -1);
const NAMES = new Map(TONES.toReversed().map((tone) => [colourOf(tone), tone]));
const EXTRAS: Readonly<Record<string, string>> = { '1': 'bold', '7': 'inverse' };
const ENDS: Readonly<Record<string, string>> = { '22': 'bold', '27': 'inverse' };

/** Writes the style before each text that has another one than the text before. */
export function withWords(row: string): string {
  let [result, written, colour] = ['', '', ''];
  const extras = new Set<string>();
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
  for (const [, codes, text = ''] of row.matchAll(/\u001b\[([\d;]*)m|([^\u001b]+)/g)) {
    if (codes !== undefined) {
      const [first] = codes.split(';');
      if (codes === '0' || codes === '') [colour] = ['', extras.clear()];
      else if (first === '38') colour = NAMES.get(codes) ?? codes;
      else if (first === '39') colour = '';
      else if (EXTRAS[codes] !== undefined) extras.add(EXTRAS[codes]);
      else extras.delete(ENDS[codes]);
      continue;
    }
    const style = [colour, ...[...extras].sort()].filter((word) => word !== '').join(' ');
    // The colour of a space cannot be seen.
    const isSeen = text.trim() !== '' || extras.has('inverse');
    if (style !== written && isSeen) {
      result += `⟨${style}⟩`;
      written = style;
    }
    result += text;
  }
  return result.trimEnd();
}

/**
 * Each form with few and many marks, in rooms from tiny to large. A digest stands for the places in
 * all rooms; `layout-of-forms.txt` shows one room in full.
 */
import { expect, test } from 'vitest';
import { arrangeScene } from '../../../session/picture/arrange.ts';
import { plainText } from '../../../session/picture/legend.ts';
import type { SceneLayout } from '../../../session/picture/scene-layout.ts';
import { sha256Hex } from '../../../sim/base/hash.ts';
import { SCENES, sheetLines } from './scenes.ts';

/** Forms change at 28 and 44 rows, and labels at 50 columns. */
const ROOMS = [
  [6, 6],
  [24, 12],
  [48, 27],
  [50, 28],
  [51, 43],
  [64, 20],
  [72, 44],
  [30, 70],
  [160, 90],
];
const COUNTS = [2, 3, 4, 6, 7, 8, 9, 12, 13, 24, 25, 60];

/** Places that are no numbers, and letters of a terminal that are written twice. */
function flawsOf({ nodes: spots, texts, cells, viewport }: SceneLayout): readonly string[] {
  const flaws: string[] = [...spots, ...texts, ...cells].flatMap(({ x, y }) =>
    Number.isFinite(x + y) ? [] : 'no number',
  );
  const used = new Set<string>();
  for (const { words, x, y, align } of viewport.isGrid ? texts : []) {
    const text = plainText(words);
    for (let letter = 0; letter < text.length; letter++) {
      const cell = `${Math.round(x - align * text.length) + letter} ${y}`;
      if (used.has(cell)) flaws.push(`"${text}" covers another text`);
      used.add(cell);
    }
  }
  return flaws;
}

test('no text covers another one, and all places stay as they are', async () => {
  const lines: string[] = [];
  for (const [name, sceneOf] of Object.entries(SCENES)) {
    for (const count of COUNTS) {
      const digests = [true, false].map((isGrid) => {
        const rooms = ROOMS.map(([width, height]) => ({
          width,
          height,
          isGrid,
          widthOf: (text: string) => text.length,
        }));
        const sheets = rooms.map((room) => arrangeScene(sceneOf(count), room));
        expect(sheets.flatMap(flawsOf), `${name} of ${count}`).toEqual([]);
        const texts = sheets.map(({ texts }) => texts.length).join(' ');
        return `${texts} texts, ${sha256Hex(sheets.flatMap(sheetLines).join('\n')).slice(0, 8)}`;
      });
      lines.push(`${name} of ${count}: terminal ${digests[0]}; page ${digests[1]}`);
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('layout-sizes.txt');
});

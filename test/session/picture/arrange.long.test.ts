/** Scenes whose marks are drawn by lot, in rooms of any size: marks collide, and labels must look for other places. */
import { expect, test } from 'vitest';
import { arrangeScene } from '../../../session/picture/arrange.ts';
import { CELLS, plainText } from '../../../session/picture/legend.ts';
import type { ShownNode, ShownScene } from '../../../session/picture/scene.ts';
import { sha256Hex } from '../../../sim/base/hash.ts';
import type { SceneCell } from '../../../sim/index.ts';
import { type Draws, drawsOf } from '../draws.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';
import { sheetLines } from './scenes.ts';

const FORMS = ['circle', 'ring', 'columns', 'lanes', 'matrix', 'plot'] as const;
const KINDS = Object.keys(CELLS) as SceneCell['kind'][];

function sceneOf(form: ShownScene['form'], { below, oneOf }: Draws): ShownScene {
  const count = oneOf([1, 2, 3, 4, 5, 6, 7, 9, 14, 30]);
  const groups = 1 + below(Math.min(count, 10));
  const folders = oneOf([0, 1, 2, 5, 20]);
  const [hasOut, hasLines, longest] = [below(2) === 0, below(2) === 0, oneOf([2, 4, 6, 16])];
  const text = (most: number) => 'abcdefghijklmnopqrstuvwxyz'.slice(0, below(most + 1));
  const placeOf = (index: number): Partial<ShownNode> => {
    if (form === 'lanes') return index < groups ? { at: index, shape: 'square' } : { at: below(groups), shape: 'dot' };
    if (form === 'columns') return { at: below(Math.min(groups, 4)) };
    if (form === 'matrix') return { cells: times(folders, () => ({ kind: oneOf(KINDS), text: text(4) })) };
    return { at: below(48) / 48, ...(hasOut && { out: oneOf([0, 0.3, 0.6, 0.7, 1, 1]) }) };
  };
  const marks = times(count, (process) =>
    markWith({
      ...((process < groups || below(8) > 0) && { process }),
      label: text(longest),
      shape: oneOf(['dot', 'dot', 'dot', 'square', 'hub', 'diamond']),
      weight: below(4),
      tone: oneOf(['plain', 'plain', 'faded']),
      ...(below(2) === 0 && { note: text(8), queue: below(5) }),
      ...(hasLines && { lines: times(below(5), () => [text(20)]) }),
      ...placeOf(process),
    }),
  );
  const ends = () => [below(count), below(count)];
  const pairs = (most: number) => times(below(most), ends).filter(([from, to]) => from !== to);
  return sceneWith({
    form,
    marks,
    axis: times(form === 'matrix' ? folders : below(4), (at) => ({
      label: text(20),
      at: form === 'plot' ? at / 2 : at,
      ...(below(4) === 0 && { isFollowed: true }),
    })),
    links: pairs(4).map(([from, to]) => ({ from, to, kind: oneOf(['normal', 'known', 'wrong']) })),
    arrows: pairs(12).map(([from, to]) =>
      arrowWith(from, to, {
        step: 1 + below(6),
        fate: oneOf(['arrived', 'lost', 'sent']),
        isWrong: below(6) === 0,
        words: [text(20), text(6)],
      }),
    ),
    facts: times(below(3), () => (below(4) === 0 ? [] : [text(12)])),
    stepsBack: below(3) === 0,
  });
}

test('each mark gets a place, texts stay on the sheet, and all places stay as they are', async () => {
  const lines = FORMS.flatMap((form, index) =>
    [true, false].map((isGrid) => {
      const draws = drawsOf(2 * index + Number(isGrid));
      const digests = times(8, () => {
        const sheets = times(15, () => {
          const scene = sceneOf(form, draws);
          const [width, height] = [4 + draws.below(draws.oneOf([30, 120])), 4 + draws.below(draws.oneOf([24, 70]))];
          const layout = arrangeScene(
            scene,
            { width, height, isGrid, widthOf: (text) => text.length },
            draws.oneOf([1, 1, 1, 2]),
          );
          const { nodes: spots, texts, viewport } = layout;
          expect(spots.filter(({ x, y }) => Number.isFinite(x + y))).toHaveLength(scene.marks.length);
          expect(
            texts.filter(({ y }) => !(y >= 1 && y < viewport.height)).map(({ words }) => plainText(words)),
          ).toEqual([]);
          return sheetLines(layout).join('\n');
        });
        return sha256Hex(sheets.join('\n')).slice(0, 6);
      });
      return `${form} ${isGrid ? 'in a terminal' : 'on the page'}: ${digests.join(' ')}`;
    }),
  );
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('irregular-scenes.txt');
});

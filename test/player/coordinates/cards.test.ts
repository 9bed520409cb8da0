import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';
import { times } from '../fixtures.ts';

const WORDS = { title: String, more: (count) => `${count} more`, translate: String };
const PROJECTOR = { width: 72, height: 42, isTerminal: false, widthOf: ({ length }: string) => length };

/** Zoe has told ida of song.mp3, and max has not heard of it yet. */
function showDelivery() {
  const run = openScenario('demo/gossip');
  run.press(...at('19s'));
  return run.view().scene;
}

function readCards({ cards, texts }: ReturnType<typeof arrangeScene>): string[] {
  return cards.map(({ x, y, width, height }) =>
    texts
      .filter((text) => Math.abs(text.x - x) < width / 2 && Math.abs(text.y - y) < height / 2)
      .map(({ words }) => plainText(words))
      .join(''),
  );
}

it.each([1, 2])('at zoom %i, each peer has a card with its lists, and the delivery is a labelled arrow', (zoom) => {
  const layout = arrangeScene(showDelivery(), PROJECTOR, zoom, WORDS);
  expect(readCards(layout).map((text) => text.match(/(lacks )?song\.mp3/)?.[0])).toEqual([
    'song.mp3',
    'lacks song.mp3',
    'song.mp3',
  ]);
  expect(layout.strokes.filter(({ kind }) => kind === 'arrived').map(({ ends }) => ends)).toEqual([[2, 0]]);
  const above = layout.texts.filter(({ y }) => y < layout.nodes[0].y);
  expect(above.map(({ words }) => plainText(words))).toEqual([expect.stringContaining('+song.mp3')]);
});

it('a full card keeps its marked row, and counts the others', () => {
  const rows = times(30, (i) => ({ words: [`row ${i};`], isMarked: i === 25 }));
  const layout = arrangeScene({ ...showDelivery(), boxes: [{ process: 0, rows }] }, PROJECTOR, 1, WORDS);
  expect(readCards(layout)[0]).toContain('row 25;29 more');
});

it('a picture that is too narrow for cards has the matrix', () => {
  const { cards, cells } = arrangeScene(showDelivery(), { ...PROJECTOR, width: 30 }, 1, WORDS);
  expect([cards.length, cells.length]).toEqual([0, 9]);
});

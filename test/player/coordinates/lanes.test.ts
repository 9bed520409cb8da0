import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { INVOLVED } from '../../../player/scene/weight.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { markWith, sceneWith, times } from '../fixtures.ts';

it.each([2, 4, 6])('each of %i lanes in the web UI has the whole names of a file and its holders', (count) => {
  const lines = [['file-60.txt', ' node-14', ' node-23']];
  const marks = times(count, (at) => [
    markWith({ process: at, at, shape: 'square', lines }),
    markWith({ process: count + at, at }),
  ]).flat();
  const viewport = { width: 80, height: 64, isTerminal: false, widthOf: ({ length }) => length };
  const { texts } = arrangeScene(sceneWith({ form: 'lanes', marks }), viewport);
  const written = texts.filter(({ isLabel }) => !isLabel).map(({ words }) => plainText(words));
  expect(written.join('')).toBe('file-60.txt node-14 node-23'.repeat(count));
});

it.each([1, 2, 3, 4])('%i lanes on a projector name all of 30 members', (count) => {
  const marks = times(count + 30, (process) =>
    markWith({ process, at: process % count, label: `node-${process}`, shape: process < count ? 'square' : 'dot' }),
  );
  const viewport = { width: 68, height: 54, isTerminal: false, widthOf: ({ length }) => length };
  const { texts } = arrangeScene(sceneWith({ form: 'lanes', marks }), viewport);
  expect(texts.filter(({ of }) => of?.node.shape === 'dot')).toHaveLength(30);
});

it('8 lanes with 200 members show numbers and counts, and name only the members of the request', () => {
  const lines = [[['25 nodes', 'quiet']], ['file-60.txt', ' node-14']];
  const involved = [20, 21, 29];
  const marks = times(208, (process) =>
    process < 8
      ? markWith({ process, at: process, label: `supernode-${process + 1}`, shape: 'square', weight: INVOLVED, lines })
      : markWith({ process, at: process % 8, label: `n${process}`, weight: involved.includes(process) ? INVOLVED : 0 }),
  );
  const viewport = { width: 68, height: 60, isTerminal: false, widthOf: ({ length }) => length };
  const { texts, nodes } = arrangeScene(sceneWith({ form: 'lanes', marks }), viewport);
  expect(texts.map(({ words }) => plainText(words)).sort()).toEqual([
    ...times(8, () => '25 nodes'),
    'n20',
    'n21',
    'n29',
  ]);
  expect(nodes.flatMap(({ node }) => node.symbol ?? []).join('')).toBe('12345678');
  expect(nodes).toHaveLength(208);
});

it.each([40, 52, 64])('a lane of height %i in the web UI counts the files of its index that have no room', (height) => {
  const lines = times(30, (file) => [`file-${file}`, ' node-14', ' node-23']);
  const marks = times(5, (at) => markWith({ process: at, at, shape: 'square', lines: at === 0 ? lines : [] }));
  const viewport = { width: 80, height, isTerminal: false, widthOf: ({ length }) => length };
  const text = arrangeScene(sceneWith({ form: 'lanes', marks }), viewport)
    .texts.map(({ words }) => plainText(words))
    .join();
  expect((text.match(/file-/g)?.length ?? 0) + Number(/(\d+) more/.exec(text)?.[1])).toBe(30);
});

/** Labels of nodes that crowd. `random-layouts.long.test.ts` has what holds for all labels. */
import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { crossesLine } from '../../../player/coordinates/collisions.ts';
import { distance } from '../../../player/coordinates/geometry.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import { arrowWith, markWith, sceneWith } from '../fixtures.ts';

/** The ring of an explanation: three members and a key within three percent of a turn. */
const marks = [
  ...[47006, 21927, 22532, 23697].map((id, process) =>
    markWith({ process, at: id / 65_536, weight: 3, note: `${id}` }),
  ),
  markWith({ at: 22272 / 65_536, shape: 'diamond', label: 'key 22272', weight: 2 }),
];
const scene = sceneWith({ form: 'ring', marks, arrows: [arrowWith(0, 1), arrowWith(0, 3, { step: 2 })] });

it.each([
  [57, 56, false],
  [47, 49, false],
  [76, 49, false],
  [49, 32, true],
  [39, 32, true],
])(
  'neighbours on a ring of %i × %i (terminal: %s) have leader lines that do not cross',
  (width, height, isTerminal) => {
    const { texts, strokes, ring, nodes } = arrangeScene(scene, {
      width,
      height,
      isTerminal,
      widthOf: ({ length }) => length,
    });
    const leaders = strokes.filter(({ kind }) => kind === 'leader').map(({ curve }) => curve);
    const labelOf = (index: number) => texts.find(({ of }) => of === nodes[index]) ?? expect.unreachable();
    for (const node of nodes.slice(1, 3))
      expect(leaders.some(([from]) => distance(from, node) <= node.size + 0.01)).toBe(true);
    expect(leaders.filter((a) => leaders.some((b) => crossesLine(a, b)))).toEqual([]);
    // They are on the right half, where the ring runs downwards.
    expect(labelOf(1).y).toBeLessThan(labelOf(2).y);
    expect(distance(labelOf(4), ring ?? expect.unreachable())).toBeLessThan(ring?.radius ?? 0);
  },
);

it.each([
  ['primary', 2],
  ['standby', 1],
])('the node "standby" with the note "%s" has %i texts in the web UI', (note, count) => {
  const one = sceneWith({ marks: [markWith({ process: 0, label: 'standby', note })] });
  const { texts } = arrangeScene(one, { width: 60, height: 50, isTerminal: false, widthOf: ({ length }) => length });
  expect(texts).toHaveLength(count);
});

it.each([16, 22, 28, 34, 46, 60])(
  'in the web UI, a picture of height %i names or counts each file of a peer',
  (height) => {
    const files = ['a.txt', 'b.txt', 'c.txt', 'd.txt', 'e.txt'];
    const peer = markWith({ process: 0, at: 0, weight: 3, note: 'orphan', lines: files.map((file) => [file]) });
    const others = [1, 2, 3].map((process) => markWith({ process, at: process / 4 }));
    const { texts } = arrangeScene(sceneWith({ form: 'circle', marks: [peer, ...others] }), {
      width: 70,
      height,
      isTerminal: false,
      widthOf: ({ length }) => length,
    });
    const text = texts.map(({ words }) => plainText(words)).join(' ');
    expect(files.filter((file) => text.includes(file)).length + Number(/\+(\d)/.exec(text)?.[1] ?? 0)).toBe(5);
  },
);

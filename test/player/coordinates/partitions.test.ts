/** How partitions are drawn: as walls, as blocked links or as fences. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { crossesLine } from '../../../player/coordinates/collisions.ts';
import { distance, straight } from '../../../player/coordinates/geometry.ts';
import type { ShownCut } from '../../../player/scene/scene-parts.ts';
import type { ShownScene } from '../../../player/scene/shown-scene.ts';
import { runs } from '../../support/long.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';
import { anyCut, anyScene } from './random-scenes.ts';

const room = (isTerminal = false) => ({ width: 70, height: 50, isTerminal, widthOf: ({ length }: string) => length });

function arrange(count: number, sides: ShownCut['sides'], oneWay = false, parts: Partial<ShownScene> = {}) {
  const marks = times(count, (process) => markWith({ process, at: process / count }));
  return arrangeScene(
    sceneWith({ marks, cuts: [{ sides, oneWay, word: 'partition', texts: [''] }], ...parts }),
    room(),
  );
}

const parse = (text: string) => text.split('|').map((side) => [...side].map(Number));

it.each(['01|234', '0|1234', '0|1|234', '12|340'])(
  'a wall stands between any two nodes on different sides of %s',
  (text) => {
    const sides = parse(text);
    const { nodes, strokes } = arrange(5, sides);
    expect(new Set(strokes.map(({ kind }) => kind))).toEqual(new Set(['wall']));
    const pairs = sides.flatMap((side, index) =>
      side.flatMap((a) => sides.slice(index + 1).flatMap((other) => other.map((b) => [a, b]))),
    );
    // The offset keeps a line from passing exactly through a corner of the wall.
    const isOpen = ([a, b]: number[]) =>
      !strokes.some(({ curve }) =>
        crossesLine(curve, straight({ x: nodes[a].x + 0.01, y: nodes[a].y + 0.02 }, nodes[b])),
      );
    expect(pairs.filter(isOpen)).toEqual([]);
  },
);

it.each([
  ['a single link', '0|2', false, { blocked: 2, wall: 1 }],
  ['sides that are not neighbours', '02|134', false, { blocked: 12, wall: 6 }],
  ['a partition with a node that reaches both sides', '01|34', false, { blocked: 8, wall: 4 }],
  ['a one-way partition', '0|1234', true, { 'one-way': 4, wall: 4 }],
])('%s has a bar on each blocked link', (_, sides, oneWay, expected) => {
  const counts: Record<string, number> = {};
  for (const { kind } of arrange(5, parse(sides), oneWay).strokes) counts[kind] = (counts[kind] ?? 0) + 1;
  expect(counts).toEqual(expected);
});

it('a one-way link starts at the sender whose messages are blocked', () => {
  const { nodes, strokes } = arrange(5, [[3], [0]], true);
  expect(distance(strokes[0].curve[0], nodes[3])).toBeLessThan(2);
});

it('among many nodes, the smaller side is fenced', () => {
  const smaller = [3, 17, 40];
  const { fenced, strokes } = arrange(60, [
    times(60, (process) => process).filter((each) => !smaller.includes(each)),
    smaller,
  ]);
  expect([...fenced].map(({ node }) => node.process)).toEqual(smaller);
  expect(strokes).toEqual([]);
});

it.each(['circle', 'lanes'] as const)('in the form %s, a blocked message ends before the wall', (form) => {
  const marks = times(3, (process) =>
    markWith({ process, shape: 'square', at: form === 'lanes' ? process : process / 3 }),
  );
  const { strokes } = arrange(3, [[0], [1, 2]], false, { form, marks, arrows: [arrowWith(0, 2, { fate: 'lost' })] });
  const lost = strokes.filter(({ kind }) => kind === 'lost');
  expect(lost).toHaveLength(1);
  expect(strokes.filter(({ kind, curve }) => kind === 'wall' && crossesLine(curve, lost[0].curve))).toEqual([]);
});

it('every partition between nodes of any scene is drawn', async () => {
  const anyCase = anyScene.chain((scene) => fc.tuple(fc.constant(scene), anyCut(scene.marks.length), fc.boolean()));
  const property = fc.property(anyCase, ([scene, cut, isTerminal]) => {
    const drawn = new Set(scene.marks.map(({ process }) => process));
    const sides = cut.sides.map((side) => side.filter((process) => drawn.has(process)));
    fc.pre(sides[0].length > 0 && sides[1].length > 0);
    const { strokes, fenced } = arrangeScene({ ...scene, cuts: [{ ...cut, sides }] }, room(isTerminal));
    expect(fenced.size + strokes.filter(({ kind }) => kind === 'wall').length).toBeGreaterThan(0);
  });
  await fc.assert(property, { numRuns: runs(40) });
});

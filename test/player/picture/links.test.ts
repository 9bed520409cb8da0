import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeScene } from '../../../player/picture/arrange.ts';
import { along, distance } from '../../../player/picture/scene-layout.ts';
import type { SceneLink } from '../../../sim/index.ts';
import { markWith, sceneWith } from '../fixtures.ts';

function ringWithLoop(at: number, kind: SceneLink['kind'], isTerminal = false) {
  const marks = [markWith({ process: 0, at })];
  const scene = sceneWith({ form: 'ring', marks, links: [{ from: 0, to: 0, kind }] });
  return arrangeScene(scene, { width: 60, height: 40, isTerminal, widthOf: (text) => text.length });
}

test('a link from a node to itself is one unbroken loop inside the ring, with one arrowhead', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 0, max: 1, noNaN: true }), fc.boolean(), (at, isTerminal) => {
      const { lines, nodes, ring } = ringWithLoop(at, 'wrong', isTerminal);
      const curves = lines.map(({ curve }) => curve);
      const last = curves.length - 1;
      expect(lines.map(({ isEnd }) => isEnd)).toEqual(curves.map((_, index) => index === last));
      for (const end of [curves[0][0], curves[last][2]])
        expect(distance(end, nodes[0])).toBeLessThan(nodes[0].size + 1);
      for (const [index, [start]] of curves.slice(1).entries())
        expect(distance(start, curves[index][2])).toBeCloseTo(0);
      for (const curve of curves) expect(distance(along(curve, 0.5), ring)).toBeLessThan(ring.radius);
    }),
  );
});

test('a node that knows itself gets no loop', () => {
  expect(ringWithLoop(0.3, 'known').strokes).toEqual([]);
});

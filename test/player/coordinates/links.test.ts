import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import { along, distance } from '../../../player/coordinates/geometry.ts';
import type { SceneLink } from '../../../sim/index.ts';
import { arrangePicture } from '../../../tui/picture/picture.ts';
import { loadText, SYSTEMS } from '../../support/load-text.ts';
import { openScenario } from '../../support/ui/open-scenario.ts';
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

function openLinks(form: string, links: readonly Partial<SceneLink>[]) {
  const marks = [0, 1, 2, 3].map((process) => ({ process, at: process / 4 }));
  const scene = () => ({ form, marks, links: links.map((link, from) => ({ from, to: from + 1, ...link })) });
  const systems = new Map([['greeters', { ...SYSTEMS.get('greeters'), scene }]]);
  const { view, dashboard, picture } = openScenario(
    loadText('{ system: greeters, nodes: 4, duration: 1s }', { systems }),
  );
  const { strokes } = arrangePicture(view(), dashboard.getSnapshot().ui, { columns: 80, rows: 24 });
  return { tones: strokes.filter(({ ends }) => ends).map(({ tone }) => tone), text: picture().plain() };
}

test.each(['graph', 'circle'])(
  'in a %s, a normal link is strong, a known one faint, and the legend tells them apart',
  (form) => {
    const { tones, text } = openLinks(form, [
      { kind: 'normal', word: 'eager' },
      { kind: 'known', word: 'lazy' },
      { kind: 'normal', tone: 'right' },
    ]);
    expect(tones).toEqual(['plain', 'faded', 'right']);
    expect(text).toContain('━ eager  ┈ lazy');
  },
);

test('a known link is not faint if no strong one is there', () => {
  expect(openLinks('graph', [{ kind: 'normal', tone: 'faded' }, { kind: 'known' }]).tones).toEqual([
    'faded',
    undefined,
  ]);
});

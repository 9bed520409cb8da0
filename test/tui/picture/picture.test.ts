/** Pictures in a terminal, of fixed scenes and of toy systems. */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { register } from '../../../docs/examples/register.ts';
import { listDefaultBoxes } from '../../../player/scene/scene-parts.ts';
import type { ShownScene } from '../../../player/scene/shown-scene.ts';
import { completeSteps } from '../../../player/scene/steps.ts';
import type { System } from '../../../sim/index.ts';
import { CELL_GLYPHS, nodeGlyph } from '../../../tui/picture/glyphs.ts';
import { drawPicture } from '../../../tui/picture/picture.ts';
import type { Size } from '../../../tui/screen/surface.ts';
import { widthOf } from '../../../tui/screen/width.ts';
import { anyScene } from '../../player/coordinates/random-scenes.ts';
import { markWith, sceneWith, times } from '../../player/fixtures.ts';
import { SCENES } from '../../player/scene/scenes.ts';
import { loadText } from '../../support/load-text.ts';
import { runs } from '../../support/long.ts';
import { expectFrame, expectStyledFrame } from '../../support/ui/frames.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';
import { uiOf } from '../../support/ui/panel-props.ts';
import { openBusyToy, openToy, TOY } from '../../support/ui/toy.ts';

const toy = openToy();
const draw = (scene: ShownScene, size: Size, selected: number | null = null) =>
  drawPicture(
    {
      ...toy.view(),
      scene: { ...scene, boxes: listDefaultBoxes(scene), steps: completeSteps(scene, [], scene.arrows) },
    },
    uiOf(size, { selected }),
    size,
  );

it.each(Object.keys(SCENES))('draws a %s', async (name) => {
  const picture = draw(SCENES[name](name === 'matrix' ? 4 : 6), { columns: 76, rows: 22 });
  await (['ring', 'matrix'].includes(name) ? expectStyledFrame : expectFrame)(picture, name.replaceAll(' ', '-'));
});

it('draws a crowd with dots, and names only the selected process', async () => {
  const marks = times(300, (process) => markWith({ process, at: process / 300 }));
  await expectFrame(draw(sceneWith({ form: 'ring', marks }), { columns: 60, rows: 16 }, 40), 'crowd');
});

it('names each row of a matrix whose cells stand for several', () => {
  const matrix = SCENES.matrix(24);
  const marks = matrix.marks.map((node) => markWith({ process: node.process, cells: node.cells }));
  const rows = draw({ ...matrix, marks, arrows: [] }, { columns: 76, rows: 16 })
    .plain()
    .split('\n');
  const withNode = rows.filter((row) => row.includes('●'));
  expect(withNode.length).toBeGreaterThan(8);
  expect(withNode.filter((row) => !/n\d+ ●/.test(row))).toEqual([]);
});

it('draws five servers with their logs at 80 × 24', async () => {
  const marks = times(5, (process) =>
    markWith({ process, at: process / 5, group: 2, timer: { word: 'timer', kind: 'election' }, timeLeft: process / 4 }),
  );
  const cells = [
    { text: 'x=1', group: 1 },
    { text: 'x=2', group: 2, state: 'wrong' },
    { text: 'x=3', group: 2 },
  ] as const;
  const rows = marks.map((node, index) => ({ ...node, note: [], cells: cells.slice(0, index), committed: index >> 1 }));
  const cuts = [
    {
      sides: [
        [0, 1],
        [2, 3, 4],
      ],
      oneWay: false,
      word: 'partition',
      texts: ['n0, n1 | n2, n3, n4'],
    },
  ];
  const scene = sceneWith({ marks, cuts, grid: { title: 'Logs', groupWord: 'term', rows } });
  await expectFrame(draw(scene, { columns: 49, rows: 19 }), 'logs');
});

it('fills any size with any scene', async () => {
  const anySize = fc.record({ columns: fc.integer({ min: 1, max: 200 }), rows: fc.integer({ min: 1, max: 60 }) });
  await fc.assert(
    fc.property(anyScene, anySize, (scene, size) => {
      const picture = draw(scene, size);
      expect(picture).toMatchObject(size);
      for (let y = 0; y < size.rows; y++) expect(widthOf(picture.plainRow(y))).toBe(size.columns);
    }),
    { numRuns: runs(90) },
  );
});

it('has glyphs of one column, all different where they mean different things', () => {
  const states = (['up', 'new', 'apart', 'leaving', 'paused', 'stopped', 'gone', 'stale'] as const).map((state) =>
    nodeGlyph({ at: 0, state }),
  );
  const shapes = (['hub', 'square', 'diamond'] as const).map((shape) => nodeGlyph({ at: 0, shape }));
  for (const glyphs of [[...states, ...shapes], Object.values(CELL_GLYPHS)]) {
    expect(new Set(glyphs.map(widthOf))).toEqual(new Set([1]));
    expect(new Set(glyphs).size).toBe(glyphs.length);
  }
});

describe('signs', () => {
  it('mark a lost message, but not with a cross like a crash', () => {
    const run = openScenario(TOY.replace('20ms', '20ms, loss: 100%'));
    expect(run.picture().plain()).not.toContain('↯');
    run.press(...at('4s'));
    expect(run.picture().plain()).toMatch(/↯.*↯ lost message/s);
    expect(run.picture().plain()).not.toContain('×');
  });

  it('show the selected message, the selected process and a marked one', () => {
    const run = openBusyToy();
    run.press('v', 'N', 'm');
    for (const sign of ['◆greeter-1', '▸greeter-0', '◈']) expect(run.picture().plain()).toContain(sign);
  });
});

describe('a system of your own', () => {
  const text = 'system: register\nnodes: 4\nduration: 5s\nscript: [ { at: 1s, write: { node: replica-1, value: 7 } } ]';
  const drawnWith = (changes: object) => {
    const run = openScenario(
      loadText(text, { systems: new Map([['register', { ...register, ...changes } as unknown as System]]) }),
    );
    run.press(...at('2s'));
    return run;
  };

  it('shows the requests without any code', async () => {
    await expectFrame(drawnWith({ scene: undefined }).picture({ columns: 76, rows: 24 }), 'own-plain');
  });

  it('shows the values with one line', () => {
    expect(
      drawnWith({})
        .view()
        .scene.marks.map(({ note }) => note),
    ).toEqual(Array(4).fill('holds 7'));
  });
});

it('names the crashed node in a row of a matrix that stands for several', () => {
  const matrix = SCENES.matrix(24);
  const marks = matrix.marks.map(({ process, cells }) =>
    markWith({ process, cells, ...(process === 1 && { state: 'stopped', weight: 1 }) }),
  );
  expect(draw({ ...matrix, marks, arrows: [] }, { columns: 76, rows: 12 }).plain()).toContain('n1 ✕');
});

it('a low agent keeps the route of the request, and the list of steps counts the rows that it leaves out', () => {
  const { press, screen, view } = openScenario(
    'system: news\nduration: 5s\nnodes: 2\nconfig: { areas: [a, b, c, d, e] }\nscript: { at: 3s, read: { node: user1, area: a } }',
    { size: { columns: 80, rows: 24 } },
  );
  press('end');
  const count = (pattern: RegExp) => screen().match(pattern).length;
  const read = (pattern: RegExp) => Number(screen().match(pattern)[1]);
  expect(screen().match(/│.[a-e] +→commission\d/g)).toEqual([expect.stringContaining('▸a')]);
  expect(count(/^ +\d+\. \S+ +→/gm) + read(/┄ (\d+) more/)).toBe(view().scene.steps.length);
});

it('writes the TTL of a small flood after the label of each superpeer that it has reached', () => {
  const { press, picture } = openScenario(`system: superpeer
duration: 9s
config: { superpeers: 8, topology: ring, ttl: 2 }
participants: { ana: { via: superpeer-4 } }
script: { at: 5s, search: { node: ana, resource: nothing } }`);
  press(']', ']');
  const labels = [
    ...picture()
      .plain()
      .matchAll(/(\d) TTL (\d)/g),
  ].map(([, name, ttl]) => `${name}:${ttl}`);
  expect(labels.sort()).toEqual(['2:0', '3:1', '4:2', '5:1', '6:0']);
});

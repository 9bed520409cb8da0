/** Which lines and words a layout has. `test/tui/picture/` has a picture of each form. */
import { describe, expect, it, test } from 'vitest';
import { arrangeScene } from '../../../player/coordinates/arrange.ts';
import type { SceneLayout, Viewport } from '../../../player/coordinates/scene-layout.ts';
import type { ShownNode, ShownScene } from '../../../player/scene/shown-scene.ts';
import { plainText } from '../../../player/wording/rich-text.ts';
import type { SceneCell } from '../../../sim/index.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';

const room = (width: number, height: number, isTerminal = true): Viewport => ({
  width,
  height,
  isTerminal,
  widthOf: (text) => text.length,
});
const written = ({ texts }: SceneLayout) => texts.map(({ words }) => plainText(words));
const around = (count: number, parts: Partial<ShownNode> = {}) =>
  times(count, (process) => markWith({ process, at: process / count, ...parts }));

describe('arrows', () => {
  const lines = (scene: Partial<ShownScene>) => arrangeScene(sceneWith(scene), room(200, 160, false));

  it('are at most the last 40', () => {
    const arrows = times(41, (index) => arrowWith(0, index + 1));
    expect(lines({ marks: around(42), arrows }).strokes.map(({ ends }) => ends?.[1])).toEqual(times(40, (i) => i + 2));
  });

  it('between the same two share a line, which counts their steps', () => {
    const arrows = [1, 2, 3, 3, 4].map((step) => arrowWith(0, 1, { step, isWrong: step === 1 }));
    const layout = lines({ marks: around(2, { label: '' }), arrows });
    expect(layout.strokes.map(({ kind }) => kind)).toEqual(['misleading']);
    expect(layout.texts.map(({ words }) => words)).toEqual([[['ask for a file ×4', 'wrong']]]);
  });

  it.each([
    [12, '1 ask for a file'],
    [13, '1'],
  ])('have words only if they are few: %i say "%s"', (count, text) => {
    const others = times(count - 1, (index) => arrowWith(0, index + 2));
    const arrows = [arrowWith(0, 1), ...others];
    expect(written(lines({ marks: around(2, { label: '' }), arrows }))).toEqual([text]);
  });

  it('to a process that is not drawn are left out, and so are links', () => {
    const links = (['normal', 'known'] as const).map((kind) => ({ from: 0, to: 9, kind }));
    expect(lines({ marks: around(2), arrows: [arrowWith(0, 9)], links }).strokes).toEqual([]);
  });
});

test.each([
  [32, true, ['normal', 'wrong']],
  [33, true, ['wrong']],
  [33, false, ['normal', 'wrong']],
])('%i marks (terminal: %s) leave room for the links %j', (count, isTerminal, kinds) => {
  const links = (['normal', 'wrong'] as const).map((kind) => ({ from: 0, to: 5, kind }));
  const { strokes } = arrangeScene(sceneWith({ marks: around(count), links }), room(80, 40, isTerminal));
  expect(strokes.map(({ kind }) => kind)).toEqual(kinds);
});

describe('labels and notes', () => {
  const first = (parts: Partial<ShownNode>, count: number, width = 200) => {
    const marks = around(count).with(0, markWith({ process: 0, note: 'note', ...parts }));
    return written(arrangeScene(sceneWith({ marks }), room(width, 160))).filter((text) =>
      ['n0', 'note'].includes(text),
    );
  };

  it('of a faded mark need a wide screen and few marks', () => {
    const faded = { tone: 'faded' } as const;
    expect([first(faded, 24), first(faded, 25), first(faded, 4, 51), first(faded, 4, 50)]).toEqual([
      ['n0', 'note'],
      [],
      ['n0', 'note'],
      [],
    ]);
  });

  it('among many marks, only an unusual one has its note', () => {
    expect([first({}, 25), first({ weight: 1 }, 25), first({ shape: 'hub' }, 25)]).toEqual([
      ['n0'],
      ['n0', 'note'],
      ['n0', 'note'],
    ]);
  });

  it('need a mark with a radius of 0.4', () => {
    const labels = (least: number) => {
      const marks = times(90, (process) => markWith({ process, at: process / 90, out: process === 45 ? 1 : 0, least }));
      return arrangeScene(sceneWith({ form: 'plot', marks }), room(40, 20, false)).texts.length > 0;
    };
    expect([0.39, 0.4].map(labels)).toEqual([false, true]);
  });

  it('that must be there move away from a crowd, and get a line', () => {
    const marks = times(12, (process) => markWith({ process, at: 0.5, out: 0.5, weight: 2, label: `peer ${process}` }));
    const layout = arrangeScene(sceneWith({ form: 'plot', marks }), room(30, 140));
    expect(written(layout).toSorted()).toEqual(marks.map(({ label }) => label).toSorted());
    expect(layout.strokes).not.toEqual([]);
  });

  it.each([
    [0, []],
    [1, ['▮']],
    [3, ['▮▮▮']],
    [4, ['4▮']],
  ])('a queue of %i is %j', (queue, texts) => {
    const marks = [markWith({ process: 0, queue })];
    expect(written(arrangeScene(sceneWith({ marks }), room(80, 40)))).toEqual(['n0', ...texts]);
  });
});

describe('a cell of a matrix that stands for several', () => {
  /** The room has one row, and one column. */
  function cellOf(...kinds: readonly SceneCell['kind'][]) {
    const marks = kinds.map((kind, process) => markWith({ process, cells: [{ kind }] }));
    const layout = arrangeScene(sceneWith({ form: 'matrix', marks, axis: [{ label: 'f', at: 0 }] }), room(60, 8));
    return [...layout.cells.map(({ kind }) => kind), ...written(layout).filter((text) => text.startsWith('a cell'))];
  }

  it.each<[SceneCell['kind'][], string]>([
    [['newest', 'older'], 'behind'],
    [['newest', 'unknown', 'unknown'], 'older'],
    [['coming', 'behind'], 'older'],
    [['coming', 'coming'], 'unknown'],
    [['newest', 'overdue'], 'overdue'],
    [['newest', 'suspected'], 'suspected'],
  ])('of %j is %s', (kinds, kind) => {
    expect(cellOf(...kinds)).toEqual([kind, `a cell is the mean of up to ${kinds.length} × 1`]);
  });

  it('is no mean if it stands for one', () => {
    expect(cellOf('coming')).toEqual(['coming']);
  });
});

test('a zoom moves the marks apart before the labels are written', () => {
  const scene = sceneWith({ marks: around(4) });
  const [near, far] = [1, 3].map((zoom) => arrangeScene(scene, room(80, 40, false), zoom));
  expect(far.nodes.map(({ x, y }) => [x, y])).toEqual(near.nodes.map(({ x, y }) => [3 * x, 3 * y]));
  expect(far.texts[1].x - far.nodes[1].x).toBeCloseTo(near.texts[1].x - near.nodes[1].x);
});

/** Generators of scenes: each form, with regular nodes or with nodes that collide. */
import * as fc from 'fast-check';
import { CELLS } from '../../../player/scene/legend.ts';
import type { ShownCut, ShownGrid } from '../../../player/scene/scene-parts.ts';
import type { ShownNode, ShownScene } from '../../../player/scene/shown-scene.ts';
import type { SceneCell } from '../../../sim/index.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';
import { SCENES } from '../scene/scenes.ts';

const KINDS = Object.keys(CELLS) as SceneCell['kind'][];

const anyText = (longest: number) => fc.nat(longest).map((length) => 'abcdefghijklmnopqrstuvwxyz'.slice(0, length));
const rarely = fc.nat(5).map((draw) => draw === 5);
const exactly = <T>(length: number, item: fc.Arbitrary<T>) => fc.array(item, { minLength: length, maxLength: length });

/** What all nodes of one scene have in common. `groups` are lanes or columns. */
const anyOutline = fc
  .record({
    form: fc.constantFrom('circle', 'ring', 'columns', 'lanes', 'matrix', 'plot'),
    count: fc.constantFrom(1, 2, 3, 4, 5, 6, 7, 9, 14, 30),
    groups: fc.integer({ min: 1, max: 10 }),
    cells: fc.constantFrom(0, 1, 2, 5, 20),
    longestLabel: fc.constantFrom(2, 4, 6, 16),
    hasOut: fc.boolean(),
    hasLines: fc.boolean(),
  })
  .map((outline) => ({ ...outline, groups: Math.min(outline.groups, outline.count) }));

type Outline = typeof anyOutline extends fc.Arbitrary<infer T> ? T : never;

function anyPlace({ form, groups, cells, hasOut }: Outline, index: number): fc.Arbitrary<Partial<ShownNode>> {
  switch (form) {
    case 'lanes':
      if (index < groups) return fc.constant({ at: index, shape: 'square' });
      return fc.record({ at: fc.nat(groups - 1), shape: fc.constant('dot') });
    case 'columns':
      return fc.record({ at: fc.nat(Math.min(groups, 4) - 1) });
    case 'matrix':
      return fc.record({ cells: exactly(cells, fc.record({ kind: fc.constantFrom(...KINDS), text: anyText(4) })) });
    default:
      return fc.record({
        at: fc.nat(47).map((step) => step / 48),
        ...(hasOut && { out: fc.constantFrom(0, 0.3, 0.6, 0.7, 1, 1) }),
      });
  }
}

function anyNode(outline: Outline, process: number): fc.Arbitrary<ShownNode> {
  const line = anyText(20).map((text) => [text]);
  const looks = fc.record({
    label: anyText(outline.longestLabel),
    shape: fc.constantFrom('dot', 'dot', 'dot', 'square', 'hub', 'diamond'),
    weight: fc.nat(3),
    tone: fc.constantFrom('plain', 'plain', 'faded'),
    note: fc.oneof(fc.constant(''), anyText(8)),
    group: outline.hasLines ? fc.constant(undefined) : fc.constantFrom(undefined, undefined, 3),
    queue: fc.oneof(fc.constant(0), fc.nat(4)),
    lines: fc.array(line, { maxLength: outline.hasLines ? 4 : 0 }),
  });
  return fc
    .tuple(looks, anyPlace(outline, process), rarely)
    .map(([parts, place, isKey]) =>
      markWith({ ...((process < outline.groups || !isKey) && { process }), ...parts, ...place }),
    );
}

export const anyGrid: fc.Arbitrary<ShownGrid> = fc
  .record({ rows: fc.integer({ min: 1, max: 7 }), length: fc.constantFrom(0, 1, 3, 8, 40), isLog: fc.boolean() })
  .chain(({ rows, length, isLog }) => {
    const group = isLog ? fc.integer({ min: 1, max: 12 }) : fc.constant(undefined);
    const cell = fc.record({ text: anyText(10), group, state: fc.constantFrom(undefined, undefined, 'wrong') });
    const row = fc.record({
      label: anyText(9),
      state: fc.constantFrom('up', 'stopped'),
      tone: fc.constant('plain'),
      cells: fc.array(cell, { maxLength: length, size: 'max' }),
      committed: isLog ? fc.nat(length) : fc.constant(undefined),
      note: anyText(12).map((text) => [text]),
    });
    const columns = isLog
      ? fc.constant(undefined)
      : exactly(
          length,
          anyText(9).map((text) => `${text}x`),
        );
    return fc.record({ title: anyText(12), columns, rows: exactly(rows, row) });
  });

/** Each process is on one of up to three sides, or on none. */
export const anyCut = (count: number): fc.Arbitrary<ShownCut> =>
  fc.tuple(exactly(count, fc.constantFrom(0, 0, 0, 1, 1, 1, 2, -1)), rarely).map(([sideOf, oneWay]) => ({
    sides: [0, 1, 2].map((side) => sideOf.flatMap((each, process) => (each === side ? process : []))),
    oneWay,
    word: 'partition',
    texts: ['n0 | n1'],
  }));

const anyIrregularScene = anyOutline.chain((outline) => {
  const { form, count, cells } = outline;
  const ends = { from: fc.nat(count - 1), to: fc.nat(count - 1) };
  const link = fc.record({ ...ends, kind: fc.constantFrom('normal', 'known', 'wrong') });
  const arrow = fc.record({
    ...ends,
    step: fc.integer({ min: 1, max: 6 }),
    fate: fc.constantFrom('arrived', 'lost', 'sent'),
    isWrong: rarely,
    words: fc.tuple(anyText(20), anyText(6)),
  });
  const tick = fc.record({ label: anyText(20), isFollowed: rarely });
  const isBetweenTwo = ({ from, to }: { from: number; to: number }) => from !== to;
  return fc
    .record({
      marks: fc.tuple(...times(count, (process) => anyNode(outline, process))),
      axis: form === 'matrix' ? exactly(cells, tick) : fc.array(tick, { maxLength: 3 }),
      links: fc.array(link, { maxLength: 3 }),
      arrows: fc.array(arrow, { maxLength: 11 }),
      facts: fc.array(fc.array(anyText(12), { maxLength: 1 }), { maxLength: 2 }),
      stepsBack: fc.boolean(),
      cuts: fc.array(anyCut(count), { maxLength: 1 }),
      grid: rarely.chain((hasGrid) => (hasGrid && form === 'circle' ? anyGrid : fc.constant(undefined))),
    })
    .map(({ axis, links, arrows, ...parts }) =>
      sceneWith({
        form,
        ...parts,
        axis: axis.map((each, at) => ({ ...each, at: form === 'plot' ? at / 2 : at })),
        links: links.filter(isBetweenTwo),
        arrows: arrows.filter(isBetweenTwo).map((each) => arrowWith(each.from, each.to, each)),
      }),
    );
});

const anyRegularScene = fc
  .tuple(fc.constantFrom(...Object.values(SCENES)), fc.constantFrom(2, 3, 4, 6, 7, 8, 9, 12, 13, 24, 25, 60))
  .map(([createScene, count]) => createScene(count));

export const anyScene: fc.Arbitrary<ShownScene> = fc.oneof(
  { arbitrary: anyRegularScene, weight: 1 },
  { arbitrary: anyIrregularScene, weight: 2 },
);

/** Scenes of each form, with any number of marks. */

import { CELLS } from '../../../player/scene/legend.ts';
import type { ShownNode, ShownScene } from '../../../player/scene/shown-scene.ts';
import type { Arrow, RichText, SceneCell, SceneLink } from '../../../sim/index.ts';
import { arrowWith, markWith, sceneWith, times } from '../fixtures.ts';

const KINDS = Object.keys(CELLS) as SceneCell['kind'][];
const pick = <T>(list: readonly T[], index: number): T => list[index % list.length];
const held = (count: number): RichText[] => times(count, (row) => [`file-${row} of this peer`]);

/** Marks of all weights. Some have a note or a queue, and some are faded. */
function peer(process: number, parts: Partial<ShownNode>): ShownNode {
  return markWith({
    process,
    weight: pick([3, 0, 2, 1, 0, 0, 0], process),
    tone: process % 5 === 4 ? 'faded' : 'plain',
    ...(process % 3 !== 2 && { note: `has ${process}` }),
    ...(process % 2 === 1 && { queue: pick([1, 3, 4], process >> 1) }),
    ...parts,
  });
}

function arrows(count: number, ends: number): Arrow[] {
  return times(count, (index) =>
    arrowWith((index >> 1) % ends, (2 * index + 1) % ends, {
      step: 1 + (index >> 1),
      fate: pick(['arrived', 'lost', 'sent'], index),
      isWrong: index === 4,
    }),
  );
}

const links = (count: number): SceneLink[] =>
  times(Math.min(count, 3), (from) => ({ from, to: 2 * from + 1, kind: pick(['normal', 'known', 'wrong'], from) }));

const FACTS: RichText[] = [['8 peers'], [], [['all is well', 'right']]];

export const SCENES: Readonly<Record<string, (count: number) => ShownScene>> = {
  ring: (count) =>
    sceneWith({
      form: 'ring',
      marks: [
        ...times(count, (i) => peer(i, { at: i / count, ...(i === 1 && { label: 'a long name' }) })),
        markWith({ at: 0.3, shape: 'diamond', label: 'key', weight: 2 }),
        markWith({ at: 0.6, shape: 'diamond' }),
      ],
      links: links(count),
      arrows: arrows(Math.min(count, 4), count),
      facts: FACTS,
      stepsBack: count % 2 === 1,
    }),
  'circle of peers that hold files': (count) =>
    sceneWith({
      marks: times(count, (i) => peer(i, { at: i / count, lines: held(i % 3) })),
      arrows: arrows(count, count),
      facts: FACTS,
    }),
  'circle with hubs': (count) =>
    sceneWith({
      marks: times(count, (i) => {
        const out = pick([1, 0.6, 0.7, 0, 1, 0.3], i);
        return peer(i, { at: i / count, out, ...(out <= 0.6 && { shape: 'hub', label: `the hub ${i}` }) });
      }),
      links: links(count),
      arrows: [...arrows(3, count), arrowWith(0, count >> 1)],
    }),
  columns: (count) =>
    sceneWith({
      form: 'columns',
      axis: ['clients of the service', 'servers', 'disks'].map((label, at) => ({ label, at })),
      marks: [
        ...times(count, (i) => peer(i, { at: 0 })),
        ...times(count >> 1, (i) => peer(count + i, { at: 1, shape: 'square' })),
        peer(2 * count, { at: 2 + (count % 2), shape: 'hub', lines: held(2) }),
      ],
      arrows: [arrowWith(0, count), arrowWith(0, 2 * count, { step: 2 })],
    }),
  'lanes with members': (count) =>
    sceneWith({
      form: 'lanes',
      marks: times(count + 2, (i) =>
        i < 3 ? peer(i, { at: i, shape: 'square', lines: held(3) }) : peer(i, { at: i % 2 }),
      ),
      arrows: [arrowWith(3, 1), arrowWith(3, 4), ...arrows(count, 3).filter(({ from, to }) => from !== to)],
    }),
  'lanes without members': (count) =>
    sceneWith({
      form: 'lanes',
      marks: times(count, (i) => peer(i, { at: i, shape: 'square', lines: held(2) })),
      arrows: arrows(2 * count, count).filter(({ from, to }) => from !== to),
    }),
  matrix: (count) =>
    sceneWith({
      form: 'matrix',
      axis: times(count, (at) => ({ label: `f${at}`, at, ...(at % 9 === 1 && { isFollowed: true }) })),
      marks: times(count, (row) => {
        const kindAt = (at: number) => ((row + at) % 5 === 0 ? pick(KINDS, row + 2 * at) : pick(KINDS.slice(2), row));
        const cells = times(count, (at) => ({ kind: kindAt(at), ...(at < 2 && { text: pick(['v12', 'v123'], at) }) }));
        return peer(row, { cells, ...(count === 7 && { label: `a peer with a very long name ${row}` }) });
      }),
      arrows: arrows(1, count),
    }),
  plot: (count) =>
    sceneWith({
      form: 'plot',
      axis: [
        { label: '0', at: 0 },
        { label: 'mean', at: 0.5, isFollowed: true },
      ].slice(0, count - 1),
      marks: times(count, (i) => peer(i, { at: i / count, ...(i > 0 && { out: (i % 4) / 4 }) })),
      arrows: arrows(2, count),
    }),
};

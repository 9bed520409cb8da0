import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { findSide } from '../../../../sim/observers/recovery/splits.ts';
import { loadText } from '../../../support/load-text.ts';

const start = (faults: string, more = 'nodes: 4') =>
  new Simulation(
    loadText(`{ system: chord, duration: 9s, workload: { lookup: 4/s }, ${more}, faults: ${faults} }`).plan,
  );

/** `1-3 ABB-`: from 1 s to 3 s, with the side of each process. */
function listSplits(run: Simulation): string[] {
  run.run();
  return run.observers.splits.list.map((split) => {
    const sides = Array.from({ length: run.world.size }, (_, address) => 'ABCD'[findSide(split, address)] ?? '-');
    return `${split.sinceUs / 1e6}-${split.untilUs === null ? '' : split.untilUs / 1e6} ${sides.join('')}`;
  });
}

const cut = (at: number, between: string, more = '') => `{ at: ${at}s, partition: { between: ${between}, ${more} } }`;

test.each([
  ['a partition, in the order of its sides', `[${cut(1, '[[n2], rest]', 'for: 2s')}]`, ['1-3 BBAB']],
  ['a heal', `[${cut(1, '[[n0], rest]')}, { at: 4s, heal: all }]`, ['1-4 ABBB']],
  ['isolated nodes', '[{ at: 1s, isolate: [n1, n3] }]', ['1- CACB']],
  ['the receivers of a one-way cut', `[${cut(1, '[[n0], [n1], rest]', 'one-way: true')}]`, ['1- ABBB']],
  ['a cut that leaves a bridge', `[${cut(1, '[[n0], [n1]]')}]`, []],
  ['such a cut during a split', `[${cut(1, '[[n0], rest]')}, ${cut(2, '[[n1], [n2]]', 'for: 1s')}]`, ['1- ABBB']],
  [
    'overlapping partitions',
    `[${cut(1, '[[n0, n1], rest]', 'for: 3s')}, ${cut(2, '[[n0], rest]', 'for: 3s')}]`,
    ['1-2 AABB', '2-4 ABCC', '4-5 ABBB'],
  ],
  ['a newcomer among the rest', `[${cut(1, '[[n0], rest]', 'for: 3s')}, { at: 2s, join: 1 }]`, ['1-4 ABBBB']],
  ['a newcomer on no side', `[${cut(1, '[[n0], [n1, n2, n3]]')}, { at: 2s, join: 1 }]`, ['1-2 ABBB-']],
  ['a newcomer after the heal', `[${cut(1, '[[n0], rest]', 'for: 1s')}, { at: 3s, join: 1 }]`, ['1-2 ABBB-']],
])('the sides of %s', (_, faults, expected) => {
  expect(listSplits(start(faults))).toEqual(expected);
});

test('processes that share a host are on one side', () => {
  const participants = 'participants: { a: { host: x }, b: { host: x }, c: {}, d: {} }';
  expect(listSplits(start('[{ at: 1s, isolate: [a, b] }]', participants))).toEqual(['1- AABB']);
  expect(listSplits(start(`[${cut(1, '[[a, c], rest]')}]`, participants))).toEqual([]);
});

test('a run that goes back into a split counts each request once', () => {
  const [straight, rewound] = [0, 1].map(() => start(`[${cut(1, '[[n0, n1], rest]', 'for: 5s')}]`));
  rewound.runUntil(3e6);
  const saved = rewound.snapshot();
  rewound.run();
  rewound.restore(saved);
  for (const run of [straight, rewound]) run.run();
  expect(straight.observers.splits.list[0].sides[0].tallies).not.toEqual([]);
  expect(rewound.observers.splits.list).toEqual(straight.observers.splits.list);
});

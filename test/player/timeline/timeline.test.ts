import { expect, test } from 'vitest';
import { earlier, type Injection, lastCommonPosition, TRUNK, timelineText } from '../../../player/timeline/timeline.ts';
import { crashAfter } from '../open.ts';

test('timelines share their positions up to the first change that differs', () => {
  const [a, b, c] = [crashAfter(5, 'a'), crashAfter(9, 'b'), crashAfter(7, 'c')];
  const line = (...injections: Injection[]) => ({ ...TRUNK, injections });
  expect([
    lastCommonPosition(line(a, b), line(a, c)),
    lastCommonPosition(TRUNK, line(a)),
    lastCommonPosition(line(a), line(a)),
  ]).toEqual([
    { event: 7, injections: 1 },
    { event: 5, injections: 0 },
    { event: Infinity, injections: 1 },
  ]);
  expect(earlier({ event: 5, injections: 1 }, { event: 5, injections: 0 })).toEqual({ event: 5, injections: 0 });
  expect(['branch 12', 'recording'].map((name) => timelineText({ ...TRUNK, name }))).toEqual([
    'branch 12',
    'the recording',
  ]);
});

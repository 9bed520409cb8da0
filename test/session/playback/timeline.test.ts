import { expect, test } from 'vitest';
import {
  earlier,
  type Injection,
  lastCommonPosition,
  TRUNK,
  timelineText,
} from '../../../session/playback/timeline.ts';
import { crashOf } from '../open.ts';

const crash = (afterEvent: number, name: string, atUs?: number): Injection => ({
  afterEvent,
  action: crashOf(name),
  label: `crash ${name}`,
  entry: {},
  ...(atUs !== undefined && { atUs }),
});

test('lines share their moments up to the first change that differs', () => {
  const [a, b, c] = [crash(5, 'a'), crash(9, 'b'), crash(7, 'c')];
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

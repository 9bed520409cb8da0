import { expect, test } from 'vitest';
import { findFigureErrors, toDraftFigures, toStepFigures } from '../../../../extensions/web/authoring/draft-figures.ts';
import type { StepFigures } from '../../../../sim/recording/lesson/figures.ts';

test.each<StepFigures>([
  {},
  { sequence: {} },
  { sequence: { from: 0, messages: [] } },
  { sequence: { from: '1m30s', processes: ['a', 'b'], messages: ['ping'] }, compare: { set: ['variant=fixed'] } },
  { compare: { set: ['config.ids=[1, 2]', 'seed=2'], at: '2s', labels: ['One, two', 'Three'] } },
  { code: { file: 'a.ts', diff: '  a\n- b\n' } },
])('the form gives back %j', (figures) => {
  expect(toStepFigures(toDraftFigures(figures))).toEqual(figures);
  expect(findFigureErrors(toDraftFigures(figures))).toEqual([]);
});

test('an error names its field, and only a figure that is switched on has one', () => {
  const fields = { from: 'soon', set: 'fixed', diff: 'a' };
  expect(findFigureErrors({ kinds: ['compare', 'code'], fields }).map(({ field }) => field)).toEqual([
    'set',
    'file',
    'diff',
  ]);
});

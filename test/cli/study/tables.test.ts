import { expect, test } from 'vitest';
import { runColumns } from '../../../cli/study/tables.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

test('a run has its value in its column, or infinity if it did not end, or none', () => {
  const results = resultsOf('repeat: 3\nmeasure: convergence time', (_, seed) =>
    seed === 1
      ? { values: { 'convergence time': 0 } }
      : { values: {}, unended: seed === 2 ? ['convergence time'] : [] },
  );
  expect(runColumns(results).at(-1)?.data).toEqual([0, Infinity, null]);
});

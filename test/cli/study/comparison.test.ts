import { expect, test } from 'vitest';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { comparisonLines } from '../../../cli/study/comparison.ts';
import { estimateRows } from '../../../cli/study/tables.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});

test('a published value without a band is shown, but not judged', () => {
  const results = resultsOf('repeat: 1\npublished: [[time-outs], [7]]', () => ({ values: { 'time-outs': 1 } }));
  expect(estimateRows(results)[1].slice(-4)).toEqual([7, null, null, null]);
  expect(comparisonLines(results, palette, 80)).toEqual([
    '',
    '  ○ published',
    '  The study does not say which figures count as the same.',
  ]);
});

import { expect, test } from 'vitest';
import { plotFile } from '../../../../extensions/study/cli/plot-file.ts';
import { estimateRows, runColumns, runsParquet } from '../../../../extensions/study/cli/tables.ts';
import { buildPanels } from '../../../../extensions/study/panels.ts';
import { type Numbers, resultsOf } from '../study-results.ts';

test('a run has its value in its column, or infinity if it did not end, or none', () => {
  const results = resultsOf('repeat: 3\nmeasure: convergence time', (_, seed) =>
    seed === 1
      ? { values: { 'convergence time': 0 } }
      : { values: {}, unended: seed === 2 ? ['convergence time'] : [] },
  );
  expect(runColumns(results).at(-1)?.data).toEqual([0, Infinity, null]);
});

const shares = (set: string): Numbers => ({
  values: { 'lookups wrong': set.includes('nodes=8') ? 0 : 0.02, 'lookups judged': 1_000 },
});

test('a study without factors has one cell, and one row for each measure', () => {
  const results = resultsOf('repeat: 4\nmeasure: [lookups wrong, time-outs]', shares);
  expect(results.cells().map(({ cell, runs }) => [cell.name, runs.length])).toEqual([['all runs', 4]]);
  const [head, ...rows] = estimateRows(results);
  expect(head.slice(0, 4)).toEqual(['measure', 'unit', 'runs', 'mean']);
  expect(rows.map((row) => row.slice(0, 4))).toEqual([
    ['lookups wrong', 'ratio', 4, 0.02],
    ['time-outs', 'contacts', 0, null],
  ]);
  expect(plotFile(buildPanels(results)[0])).toContain('>lookups wrong (%)</text>');
});

test('a factor may have the name of a measure', () => {
  const results = resultsOf('vary: { time-outs: { network.loss: [0, 0.1] } }\nrepeat: 2\nmeasure: time-outs', () => ({
    values: { 'time-outs': 3 },
  }));
  const names = runColumns(results).map(({ name }) => name);
  expect(names).toEqual(['time-outs (varied)', 'seed', 'fingerprint', 'events', 'time-outs']);
  expect(runsParquet(results).length).toBeGreaterThan(100);
});

test.each([
  ['{ "1.1": { nodes: 4 }, "1.10": { nodes: 5 } }', ['1.1', '1.10']],
  ['{ "007": { nodes: 4 }, "1e3": { nodes: 5 } }', ['007', '1e3']],
  ['{ network.loss: [0.0, 0.10] }', [0, 0.1]],
])('the levels %s are numbers in Parquet only if no label changes by that', (levels, column) => {
  const results = resultsOf(`vary: { release: ${levels} }\nrepeat: 1\nmeasure: time-outs`, () => ({ values: {} }));
  expect(runColumns(results)[0].data).toEqual(column);
});

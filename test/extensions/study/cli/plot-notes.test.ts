import { expect, test } from 'vitest';
import { plotFile } from '../../../../extensions/study/cli/plot-file.ts';
import { curveRows } from '../../../../extensions/study/cli/tables.ts';
import { buildCurves } from '../../../../extensions/study/curves.ts';
import { countFrequencies } from '../../../../extensions/study/frequencies.ts';
import { buildPanels } from '../../../../extensions/study/panels.ts';
import { resultsOf } from '../study-results.ts';

const TWO_CELLS = 'vary: { nodes: [8, 9] }\nrepeat: 2\n';

test('a logarithmic histogram has a row for each cell, and its bars and its note cover all values', () => {
  const distributions = { 'lookups latency': countFrequencies(Float64Array.of(0, 2e3, 3e3, 9e6)) };
  const study = `${TWO_CELLS}measure: lookups latency histogram\nplot: { scale: { x: log } }`;
  const svg = plotFile(buildCurves(resultsOf(study, () => ({ values: {}, distributions })))[0]);
  const shares = [...svg.matchAll(/<title>nodes 8[^<]*: ([\d.]+)/g)].map(([, share]) => Number(share));
  expect(shares.filter(Boolean)).toEqual([25, 25, 25]);
  expect(svg.match(/25% of the values/g)).toHaveLength(1);
  expect(svg).toContain('fy-axis');
});

test.each([
  [{ 'lookups wrong': 0 }, 'logarithmic axis: 1 of 2 points'],
  [{}, 'At 1 of 2 points, 100% of the runs have no value'],
])('a cell with %j has a note', (values, note) => {
  const results = resultsOf(`${TWO_CELLS}measure: lookups wrong\nplot: { scale: log }`, (set) => ({
    values: set.includes('nodes=8') ? values : { 'lookups wrong': 0.1 },
  }));
  expect(plotFile(buildPanels(results)[0])).toContain(note);
});

test('a plot of a time series calls a point provisional if a run has unfinished operations in that period', () => {
  const results = resultsOf('repeat: 2\nmeasure: { metrics: lookups wrong, every: 5m }', (_, seed) => ({
    values: {},
    series: { 'lookups wrong': [null, 0.1, 0.2] },
    ...(seed === 2 && { pendingPoints: { 'lookups wrong': [2] } }),
  }));
  const curves = buildCurves(results);
  expect(curveRows(curves).map((row) => row.at(-2))).toEqual(['pending', 'no', 'no', 'yes']);
  expect(plotFile(curves[0])).toMatch(/at 10m[^<]*provisional.*cool-down/);
  expect(plotFile(curves[0])).not.toContain('no value');
});

test("a study's plot marks only the point whose runs have a warning, and names the kind of warning", () => {
  const warnings = [{ kind: 'pending', subject: 'lookups', evidence: '' }];
  const results = resultsOf(`${TWO_CELLS}measure: lookups wrong`, (set) => ({
    values: { 'lookups wrong': 0.1 },
    ...(set.includes('nodes=8') && { warnings }),
  }));
  const svg = plotFile(buildPanels(results)[0]);
  expect(svg.match(/>!</g)).toHaveLength(1);
  expect(svg).toMatch(/nodes 8[^<]*warning: pending.*with warnings: pending/);
});

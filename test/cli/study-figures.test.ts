/** Figures of a study that lack something: a band, a value, or room on the axis. */
import { describe, expect, test } from 'vitest';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { comparisonLines } from '../../cli/study/comparison.ts';
import { renderFigure, type Series } from '../../cli/study/figure.ts';
import { panelLines, runsText } from '../../cli/study/panel.ts';
import { estimateRows, runColumns } from '../../cli/study/tables.ts';
import { buildPanels, type Panel } from '../../sim/study/panels.ts';
import type { Estimate } from '../../sim/study/statistics.ts';
import { resultsOf } from '../support/sim/study-results.ts';

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
const [USUAL] = buildPanels(
  resultsOf('vary: { nodes: [8] }\nrepeat: 1\nmeasure: time-outs', () => ({ values: { 'time-outs': 1 } })),
);

type Figure = readonly [low: number, mean: number, high: number] | null;

function panelOf(figures: readonly Figure[], parts: Partial<Panel> = {}): Panel {
  const [row] = USUAL.rows;
  const rows = figures.map((figure, cell) => ({
    ...row,
    cell,
    levels: [{ label: `${cell}`, number: cell, edits: [] }],
    estimate:
      figure &&
      ({
        ...row.estimate,
        low: figure[0],
        mean: figure[1],
        high: figure[2],
        p50: figure[1],
        p50Interval: [figure[0], figure[2]],
      } as Estimate),
  }));
  return { ...USUAL, rows, ...parts };
}

describe('the points of a plot', () => {
  function pointsOf(panel: Panel) {
    const found: number[][] = [];
    const legend = (series: readonly Series[]) => {
      found.push(...series.flatMap(({ points }) => points.map(({ low, value, high }) => [low, value, high])));
      return [];
    };
    renderFigure(panel, { attributes: {}, options: {}, x: {}, y: {}, colours: ['red'], symbols: ['circle'], legend });
    return found;
  }

  test('are in the unit of their scale, and a cell without a value has none', () => {
    const scale = { unit: '%', factor: 100, isMedian: false };
    expect(pointsOf(panelOf([[0.25, 0.5, 1], null], { scale }))).toEqual([[25, 50, 100]]);
  });

  test('end at the axis: at half of the least value above 0, or at the greatest finite one', () => {
    const figures: readonly Figure[] = [
      [-1, 0, 0.5],
      [2, 4, Infinity],
      [Infinity, Infinity, Infinity],
    ];
    expect(pointsOf(panelOf(figures, { isLogarithmic: true }))).toEqual([
      [0.25, Number.NaN, 0.5],
      [2, 4, 4],
      [4, Number.NaN, 4],
    ]);
    expect(
      pointsOf(
        panelOf([
          [Infinity, Infinity, Infinity],
          [-Infinity, -Infinity, Infinity],
        ]),
      ),
    ).toEqual([
      [1, Number.NaN, 1],
      [0, Number.NaN, 1],
    ]);
  });
});

test('a table draws each interval on the axis of all, and what has no end beyond it', () => {
  const panel = panelOf([[10, 14, 18], [16, 19, Infinity], null], { scale: { ...USUAL.scale, isMedian: true } });
  expect(panelLines(panel, palette, 55).join('\n')).toMatchInlineSnapshot(`
    "time-outs (contacts), median
      nodes  runs
      0         1   14.0 [10.0, 18.0]  ├───────●────────┤
      1         1  19.0 [16.0, never]               ├─────●
      2         0                   –"
  `);
});

test('runs are counted without those that did not end', () => {
  const estimates = [null, { all: 5, unended: 0 }, { all: 5, unended: 1 }] as (Estimate | null)[];
  expect(estimates.map(runsText)).toEqual(['0', '5', '4 of 5']);
});

test('a published value without a band is shown, but not judged', () => {
  const results = resultsOf('repeat: 1\npublished: [[time-outs], [7]]', () => ({ values: { 'time-outs': 1 } }));
  expect(estimateRows(results)[1].slice(-4)).toEqual([7, null, null, null]);
  expect(comparisonLines(results, palette, 80)).toEqual([
    '',
    '  ○ published',
    '  The study does not say which figures count as the same.',
  ]);
});

test('a run has its value in its column, or infinity if it did not end, or none', () => {
  const results = resultsOf('repeat: 3\nmeasure: convergence time', (_, seed) =>
    seed === 1
      ? { values: { 'convergence time': 0 } }
      : { values: {}, unended: seed === 2 ? ['convergence time'] : [] },
  );
  expect(runColumns(results).at(-1)?.data).toEqual([0, Infinity, null]);
});

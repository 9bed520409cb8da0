import { describe, expect, test } from 'vitest';
import { renderFigure, type Series } from '../../../cli/study/figure.ts';
import { buildPanels, type Panel } from '../../../sim/study/panels.ts';
import type { Estimate } from '../../../sim/study/statistics.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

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

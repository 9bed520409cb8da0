/** Tables, plots and pages of studies with unusual figures. */
import { describe, expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { comparisonLines, verdictText } from '../../../../extensions/study/cli/comparison.ts';
import { type PlotStyle, renderFigure, type Series, seriesName } from '../../../../extensions/study/cli/figure.ts';
import { panelLines } from '../../../../extensions/study/cli/panel.ts';
import { plotFile } from '../../../../extensions/study/cli/plot-file.ts';
import { estimateRows, runColumns } from '../../../../extensions/study/cli/tables.ts';
import { methodText, resultLines } from '../../../../extensions/study/cli/text.ts';
import type { Comparison } from '../../../../extensions/study/comparison.ts';
import { buildPanels, type Panel } from '../../../../extensions/study/panels.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { computeEstimate } from '../../../../extensions/study/statistics.ts';
import { indices } from '../../../../sim/base/collections.ts';
import type { Level } from '../../../../sim/scenario/vary/factors.ts';
import { withColourNames } from '../../../support/cli/colours.ts';
import { ofValues } from '../observations.ts';
import { studyWith } from '../studies.ts';
import { resultsOf } from '../study-results.ts';

const terminal = { write: () => {}, isTerminal: true, columns: 80 };
const [coloured, plain] = [true, false].map((color) => paletteFor(terminal, color, {}));
const withValue = (value: number) => () => ({ values: { 'time-outs': value } });

const [USUAL] = buildPanels(resultsOf('vary: { nodes: [8] }\nrepeat: 1\nmeasure: time-outs', withValue(1)));
const levelOf = (x: number | string): Level => ({
  label: `at ${x}`,
  number: typeof x === 'number' ? x : null,
  edits: [],
});

/** A panel with one run for each value. */
function panelOf(values: readonly number[], xs: readonly (number | string)[] = indices(values.length)): Panel {
  const rows = values.map((value, cell) => ({
    ...USUAL.rows[0],
    cell,
    levels: [levelOf(xs[cell])],
    estimate: computeEstimate(ofValues([value])),
  }));
  return { ...USUAL, rows };
}

const LOOK: PlotStyle = {
  attributes: {},
  options: { width: 400 },
  x: {},
  y: {},
  colours: ['red', 'blue'],
  symbols: ['circle', 'square', 'star'],
  legend: () => [],
};

/** The labels of an axis, each with its place in pixels. */
function ticksOf(panel: Panel, axis: 'x' | 'y'): readonly (readonly [string, number])[] {
  const [, group = ''] =
    new RegExp(`aria-label="${axis}-axis tick label"(.*?)</g>`, 's').exec(renderFigure(panel, LOOK)) ?? [];
  const texts = group.matchAll(/<text[^>]*translate\(([\d.]+),([\d.]+)\)[^>]*>([^<]*)/g);
  return [...texts].map(([, x, y, label]) => [label, Math.round(Number(axis === 'x' ? x : y))]);
}

const labelsOf = (panel: Panel, axis: 'x' | 'y') =>
  ticksOf(panel, axis)
    .map(([label]) => label || '·')
    .join(' ');

describe('the vertical axis', () => {
  test.each([
    [[1, 5], '1 2 5'],
    [[1, 1_999], '1 2 5 10 20 50 100 200 500 1,000'],
    [[1, 2_000], '1 10 100 1,000'],
    [[0, 2, 10], '1 2 5 10'],
    [[0.2, 0.5], '0.2 0.5'],
    [[1e14, 1e15], '100,000,000,000,000 200,000,000,000,000 500,000,000,000,000 1e+15'],
    [[1e-24, 1e-20], '1e-24 1e-23 1e-22 1e-21 1e-20'],
  ])('from %j, if it is logarithmic, has %s', (values, labels) => {
    expect(labelsOf({ ...panelOf(values), isLogarithmic: true }, 'y')).toBe(labels);
  });

  test('is linear if no value is above 0', () => {
    const panel = panelOf([-10, 0]);
    expect(renderFigure({ ...panel, isLogarithmic: true }, LOOK)).toBe(renderFigure(panel, LOOK));
  });

  test.each([
    [[49, 100], '0'],
    [[99, 100], '0'],
    [[-10, 100], '−20'],
  ])('from %j begins at %s', (values, first) => {
    expect(ticksOf(panelOf(values), 'y')[0][0]).toBe(first);
  });
});

describe('the horizontal axis', () => {
  /** Where the second of three marks is, from 0 to 1. */
  const middleOf = (xs: readonly (number | string)[], isXLogarithmic: boolean) => {
    const [first, second, third] = ticksOf({ ...panelOf([1, 2, 3], xs), isXLogarithmic }, 'x').map(
      ([, place]) => place,
    );
    return Number(((second - first) / (third - first)).toFixed(1));
  };

  test.each([
    [[1, 4, 20], false, 0.2],
    [[1, 4, 20], true, 0.5],
    [[0.5, 2, 10], true, 0.5],
    [[0, 4, 20], true, 0.2],
    [[1, 'off', 19], true, 0.5],
  ])('for %j, logarithmic: %s, has its second level at %d', (xs, isLogarithmic, place) => {
    expect(middleOf(xs, isLogarithmic)).toBe(place);
  });

  test('labels each level if it is logarithmic, unless two labels would overlap', () => {
    const panel = { ...panelOf([1, 2, 3, 4, 5], [8, 64, 65, 512, 2048]), isXLogarithmic: true };
    expect(labelsOf(panel, 'x')).toBe('at 8 at 64 at 512 at 2048');
  });

  test('names its levels, however many there are', () => {
    expect([12, 13].map((count) => ticksOf(panelOf(indices(count)), 'x')[0][0])).toEqual(['at 0', 'at 0']);
  });

  test('has a dot for each level, also if only some are numbers', () => {
    expect(renderFigure(panelOf([1, 2, 3], [1, 'off', 19]), LOOK).match(/<title>/g)).toHaveLength(3);
  });
});

describe('lines', () => {
  function seriesFor(count: number): readonly Series[] {
    const panel = panelOf(indices(count));
    const rows = panel.rows.map((row) => ({ ...row, levels: [levelOf(1), ...row.levels] }));
    let found: readonly Series[] = [];
    const legend = (series: readonly Series[]) => {
      found = series;
      return [];
    };
    renderFigure({ ...panel, rows, factors: [...panel.factors, ...panel.factors], lines: 1 }, { ...LOOK, legend });
    return found;
  }

  test.each([3, 12, 13])('stand side by side, and stay near their level, if there are %i', (count) => {
    const offsets = seriesFor(count).map(({ dx }) => dx);
    expect(new Set(offsets).size).toBe(count);
    expect(Math.max(...offsets.map(Math.abs))).toBeLessThan(15);
  });

  test('are named by their own factor first', () => {
    const text = 'vary: { nodes: [8], config.idBits: [9], config.successors: [2] }\nplot: { lines: config.successors }';
    const [panel] = buildPanels(resultsOf(`${text}\nrepeat: 1`, withValue(1)));
    expect(seriesName(panel.rows[0], panel)).toBe('config.successors 2, 9');
  });

  test('for a paper have six colours', () => {
    const text = 'vary: { nodes: [8], config.idBits: [4, 5, 6, 7, 8, 9] }\nrepeat: 1\nmeasure: time-outs';
    const colours = new Set(plotFile(buildPanels(resultsOf(text, withValue(1)))[0]).match(/#\w{6}/g));
    expect(colours.size).toBe(1 + 6);
  });
});

test.each([
  [[null], 'The study gives no tolerance bands for the published values.'],
  [['within', null], 'The result is within its tolerance band.'],
  [['outside'], 'The result is outside its tolerance band:'],
  [['within', 'within', null], 'All 2 results are within their tolerance bands.'],
  [['within', 'outside', 'outside'], '1 of 3 results are within their tolerance bands. Outside:'],
])('the verdict on %j', (all, text) => {
  expect(verdictText(all.map((agreement) => ({ agreement }) as Comparison))).toBe(text);
});

describe('a published figure', () => {
  const PUBLISHED = 'repeat: 1\npublished: [[time-outs, within], [0, 1]]';

  test('without a source, within its band, is good', () => {
    const lines = comparisonLines(resultsOf(PUBLISHED, withValue(1)), coloured, 80);
    expect(lines).toEqual([coloured.dim('  ○ published'), coloured.good('  The result is within its tolerance band.')]);
  });

  test('counts as outside its tolerance band if no run of the study measured a value', () => {
    const results = resultsOf(PUBLISHED, () => ({ values: {} }));
    expect(estimateRows(results)[1].slice(-5)).toEqual([0, -1, 1, 'no', '']);
    expect(withColourNames(panelLines(buildPanels(results)[0], plain, 40).join('\n'))).toMatch(/\n +1 +– +✗ 0 +○$/);
  });
});

test.each([
  [1, '  1 run violated the contract and does not count:', '    all runs, seed 1: no way'],
  [5, '  5 runs violated the contract and do not count:', '    all runs, seed 5: no way'],
  [6, '  6 runs violated the contract and do not count:', '    and 1 more run'],
])('of %i runs that broke, up to five are named', (runs, head, last) => {
  const lines = resultLines(
    resultsOf(`repeat: ${runs}`, () => ({ values: {}, broke: 'no way' })),
    plain,
    80,
  );
  expect(lines[lines.indexOf(head) + runs]).toBe(last);
});

test('the method says how many runs are missing', () => {
  expect([1, 2].map((runs) => methodText(new Results(studyWith(`repeat: ${runs}`))))).toEqual([
    '1 run. The study is incomplete: 1 is missing.',
    '2 runs. Means over the runs, with 95 % confidence intervals. The study is incomplete: 2 are missing.',
  ]);
});

test('a column of levels has numbers only if all of them are', () => {
  const [column] = runColumns(resultsOf("vary: { title: ['1', one] }\nrepeat: 1", withValue(1)));
  expect(column).toEqual({ name: 'title', data: ['1', 'one'], type: 'STRING' });
});

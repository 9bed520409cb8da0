/** Plots as files for a paper: they stand alone, and leave nothing out that a reader needs. */
import { describe, expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { verticalAxis } from '../../../../extensions/study/cli/axes.ts';
import { renderFigure, type Series } from '../../../../extensions/study/cli/figure.ts';
import { panelLines } from '../../../../extensions/study/cli/panel.ts';
import { listPlots, plotFile, plotName } from '../../../../extensions/study/cli/plot-file.ts';
import { buildCurves } from '../../../../extensions/study/curves.ts';
import { buildPanels, type Panel } from '../../../../extensions/study/panels.ts';
import type { Estimate } from '../../../../extensions/study/statistics.ts';
import { type Numbers, resultsOf } from '../study-results.ts';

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

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
test('a table draws each interval on the axis of all, and what has no end beyond it', () => {
  const panel = panelOf([[10, 14, 18], [16, 19, Infinity], null], { scale: { ...USUAL.scale, isMedian: true } });
  expect(panelLines(panel, palette, 55).join('\n')).toMatchInlineSnapshot(`
    "time-outs (contacts), median
      nodes                      0                       19
      ─────────────────────────────────────────────────────
      0      14.0 [10.0, 18.0]                ├────●─────┤
      1      19.0 [16.0, never]                       ├───●
      2       –"
  `);
});

const VARY = 'vary: { nodes: [8, 16], loss: { network.loss: [0%, 5%] } }\nrepeat: 8\n';
const shares = (set: string): Numbers => ({
  values: { 'lookups wrong': set.includes('nodes=8') ? 0 : 0.02, 'lookups judged': 1_000 },
});

describe('a plot as a file', () => {
  const svgOf = (text: string, numbersOf: (set: string, seed: number) => Numbers) => {
    const [panel] = buildPanels(resultsOf(text, numbersOf));
    expect(plotName(panel)).toMatch(/^plot-[a-z-]+\.svg$/);
    return plotFile(panel);
  };

  test('has a legend, titles with units, and needs nothing from elsewhere', () => {
    const svg = svgOf(`${VARY}measure: lookups wrong`, shares);
    for (const text of [
      'lookups wrong (%)',
      'nodes',
      'loss 0%',
      'loss 5%',
      'Means of 8 runs, with 95 % confidence intervals.',
    ])
      expect(svg).toContain(`>${text}</text>`);
    expect(svg).toMatch(/^<svg [^>]*xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
    expect(svg).toMatch(/^<svg [^>]*viewBox=[^>]*><title>lookups wrong</);
    expect(svg).not.toMatch(/var\(|currentColor|<style|href=|NaN/);
  });

  test('may have a logarithmic axis, on which 0 has an interval but no dot', () => {
    const dots = (svg: string) => /aria-label="dot"[^>]*>(.*?)<\/g>/s.exec(svg)?.[1].match(/<path|<circle/g)?.length;
    const linear = svgOf(`${VARY}measure: lookups wrong`, shares);
    const log = svgOf(`${VARY}measure: lookups wrong\nplot: { scale: log }`, shares);
    expect([linear, log].map((svg) => svg.includes('does not begin at 0'))).toEqual([false, true]);
    expect([dots(linear), dots(log)]).toEqual([2, 1]);
    expect(log.match(/aria-label="rule"/g)).toHaveLength(2);
    expect(log).toMatch(/>0\.2<\/text>.*>0\.5<\/text>.*>1<\/text>.*>2<\/text>/s);
  });

  test('shows medians if a time did not end', () => {
    const svg = svgOf(`${VARY}measure: convergence time`, (set, seed) =>
      set.includes('nodes=8') || seed === 1
        ? { values: {}, unended: ['convergence time'] }
        : { values: { 'convergence time': 1e6 * seed } },
    );
    expect(svg).toContain('>convergence time (s), median</text>');
    expect(svg.match(/<title>nodes 8[^<]*: never/g)).toHaveLength(2);
    expect(svg).toMatch(/>never<.*12\.5% to 100% of the runs ended before the event/);
  });
});

test('a measure without any value has no plot', () => {
  const results = resultsOf(`${VARY}measure: [time-outs, lookups wrong, lookups latency cdf]`, shares);
  expect(listPlots(results).map(({ name }) => name)).toEqual(['lookups wrong']);
});

test('a plot shows control characters as text, because XML cannot have them', () => {
  expect(plotFile(panelOf([[1, 2, 3]], { name: 'a\u001bb' }))).toContain('a\\u001bb');
});

test.each([
  ['', 1 / 11],
  ['plot: { scale: log }', 1 / 11],
  ['plot: { scale: { x: log } }', 1 / 2],
])('with "%s", 20 is at %d of the way from 2 to 200', (plot, share) => {
  const study = `vary: { nodes: [2, 20, 200] }\nrepeat: 1\nmeasure: members\n${plot}`;
  const svg = plotFile(buildPanels(resultsOf(study, () => ({ values: { members: 1 } })))[0]);
  const [first, second, third] = Array.from(svg.matchAll(/ cx="([\d.]+)"/g), ([, x]) => Number(x));
  expect((second - first) / (third - first)).toBeCloseTo(share);
});

test.each([
  ['log', [1, 10, 100], true],
  ['log', [99, 100, 101], false],
  ['linear', [1, 10, 100], false],
])('on a %s axis, the band of %j is their range: %s', (scale, values, isRange) => {
  const study = `repeat: 3\nmeasure: { metrics: members, every: 10m }\nplot: { scale: ${scale} }`;
  const [curve] = buildCurves(
    resultsOf(study, (_, seed) => ({ values: {}, series: { members: [1, values[seed - 1]] } })),
  );
  const legend = ([{ points }]: readonly Series[]) => {
    expect(points[1].low === values[0] && points[1].high === values[2]).toBe(isRange);
    return [];
  };
  renderFigure(curve, { attributes: {}, options: {}, x: {}, y: {}, colours: ['red'], symbols: ['circle'], legend });
  expect(plotFile(curve).includes('confidence intervals')).toBe(!isRange);
});

test('a table has a logarithmic axis if its plot has one', () => {
  const panel = panelOf(
    [
      [0, 1, 2],
      [5, 10, 20],
      [50, 100, 200],
    ],
    { isLogarithmic: true },
  );
  const [first, second, third] = panelLines(panel, palette, 80)
    .slice(3)
    .map((line) => line.indexOf('●'));
  expect((second - first) / (third - first)).toBeCloseTo(0.5, 1);
});

describe('a plot with many levels', () => {
  const plotOf = (vary: string) =>
    plotFile(
      buildPanels(
        resultsOf(`vary: { ${vary} }\nrepeat: 1\nmeasure: time-outs`, () => ({ values: { 'time-outs': 1 } })),
      )[0],
    );

  test.each([12, 13, 40])('has the unit at the ticks of %i levels', (count) => {
    const svg = plotOf(`network.latency: { from: 1ms, to: ${count}ms, step: 1ms }`);
    expect(/aria-label="x-axis tick label".*?<\/g>/.exec(svg)[0]).toMatch(/>\d+ms</);
  });

  test('draws a line from left to right, in whatever order its levels are written', () => {
    const [, path] = /aria-label="line"[^>]*><path[^>]* d="([^"]*)"/.exec(plotOf('nodes: [4, 32, 8, 16]'));
    const xs = path.match(/(?<=[ML])[\d.]+/g).map(Number);
    expect(xs).toEqual(xs.toSorted((a, b) => a - b));
  });

  test.each([7, 36])('gives each of %i lines its own look, and room in the legend', (count) => {
    const svg = plotOf(`nodes: [4, 6], network.latency: { from: 1ms, to: ${count}ms, step: 1ms }`);
    const keys = [...svg.matchAll(/translate\(24[^,]*,([\d.]+)\)"[^>]*fill="([^"]*)"[^>]*><(circle|path[^>]*)/g)];
    expect(new Set(keys.map(([, , colour, symbol]) => colour + symbol)).size).toBe(count);
    expect(Number(keys.at(-1)[1]) + 50).toBeLessThan(Number(/ height="(\d+)"/.exec(svg)[1]));
  });
});

test.each([
  [8, false],
  [8, true],
  [0, false],
  [-3, false],
])('the axis of the constant %d has a length, so that its error bars have none (logarithmic: %s)', (value, isLog) => {
  const [from, to] = verticalAxis([{ value, low: value, high: value, published: Number.NaN }], isLog, false).domain;
  expect(from).toBeLessThan(to);
  expect(Math.min(Math.max(value, from), to)).toBe(value);
});

test.each([
  ['a list of levels', 'vary: { config.routing: [iterative, recursive], network.latency: [5ms, 100ms] }', true],
  [
    'a sampled range',
    'design: { latin hypercube: 8 }\nvary: { config.routing: [iterative, recursive], network.latency: { from: 5ms, to: 100ms } }',
    false,
  ],
])('lines join cells only if no factor is sampled: %s', (_, design, hasLines) => {
  const results = resultsOf(`${design}\nrepeat: 1\nmeasure: time-outs`, () => ({ values: { 'time-outs': 1 } }));
  expect(/aria-label="line"/.test(plotFile(buildPanels(results)[0]))).toBe(hasLines);
});

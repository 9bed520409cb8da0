/** Two measures against each other. The tests read the SVG as a reader does: by its ticks. */
import { parseHTML } from 'linkedom';
import { describe, expect, test } from 'vitest';
import { listPlots, plotFile, plotName } from '../../../../extensions/study/cli/plot-file.ts';
import { valueRange } from '../../../../extensions/study/cli/range.ts';
import { reportHtml } from '../../../../extensions/study/cli/report.ts';
import { isTradeOff } from '../../../../extensions/study/trade-offs.ts';
import { type NumbersOf, resultsOf } from '../study-results.ts';

const nodesIn = (set: string) => Number(/nodes=(\d+)/.exec(set)?.[1] ?? 8);

/** Over the seeds 1 to 3, the means are 10 × nodes and 100 − nodes, with deviations of 2 and 1. */
const numbers: NumbersOf = (set, seed) => ({
  values: {
    'time-outs': 10 * nodesIn(set) + 2 * (seed - 2),
    'path length': 100 - nodesIn(set) + (seed - 2),
    members: nodesIn(set),
    'maintenance rate': 1,
  },
});
/** Student's t for two degrees of freedom, over √3. */
const HALF_WIDTH = 4.303 / Math.sqrt(3);
const SWEEP = 'vary: { nodes: [8, 16, 32] }\nrepeat: 3';
const TWO = `${SWEEP}\nmeasure: [time-outs, path length]`;

const tradeOffsOf = (text: string, numbersOf = numbers) => listPlots(resultsOf(text, numbersOf)).filter(isTradeOff);

function read(text: string, numbersOf = numbers) {
  const { document } = parseHTML(plotFile(tradeOffsOf(text, numbersOf)[0]));
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const pixelOf = (mark: Element) => (mark.getAttribute('transform')?.match(/-?[\d.]+/g) ?? []).map(Number);
  const [x, y] = ['x', 'y'].map((axis, index) => {
    const [a, b] = all(`[aria-label="${axis}-axis tick label"] text`).map((tick) => [
      pixelOf(tick)[index],
      Number(tick.textContent),
    ]);
    return (pixel) => a[1] + ((Number(pixel) - a[0]) * (b[1] - a[1])) / (b[0] - a[0]);
  });
  const ends = (line: Element) =>
    ['x1', 'x2', 'y1', 'y2'].map((end) => (end[0] === 'x' ? x : y)(line.getAttribute(end)));
  const texts = all('[aria-label="text"] text');
  const dots = all('[aria-label="dot"] title').map(({ parentElement: dot }) =>
    dot.hasAttribute('cx') ? ['cx', 'cy'].map((name) => Number(dot.getAttribute(name))) : pixelOf(dot),
  );
  return {
    points: dots.map(([across, up]) => [x(across), y(up)]),
    intervals: all('[aria-label="rule"] line').map(ends),
    text: texts.map(({ textContent }) => textContent).join(' '),
    /** The index of the point that is nearest to a label. */
    pointAt(label: string) {
      const [across, up] = pixelOf(texts.find(({ textContent }) => textContent === label));
      const distances = dots.map((dot) => Math.hypot(dot[0] - across, dot[1] - up));
      return distances.indexOf(Math.min(...distances));
    },
    lastTick: Number(all('[aria-label="x-axis tick label"] text').at(-1).textContent),
    hasLine: all('[aria-label="line"]').length > 0,
  };
}

const near = (rows: readonly (readonly number[])[]) => rows.map((row) => row.map((value) => expect.closeTo(value, 1)));

test('each cell is a point at its two means, with an interval in each direction', () => {
  const { points, intervals } = read(TWO);
  const means = [8, 16, 32].map((nodes) => [100 - nodes, 10 * nodes]);
  expect(points).toEqual(near(means));
  expect(intervals).toEqual(
    near([
      ...means.map(([x, y]) => [x, x, y - 2 * HALF_WIDTH, y + 2 * HALF_WIDTH]),
      ...means.map(([x, y]) => [x - HALF_WIDTH, x + HALF_WIDTH, y, y]),
    ]),
  );
});

test('each point has the label of its own level', () => {
  const { pointAt, text } = read(TWO);
  expect(['8', '16', '32'].map(pointAt)).toEqual([0, 1, 2]);
  expect(text).toContain('"nodes"');
});

test.each([
  ['one cell', 'repeat: 3\nmeasure: [time-outs, path length]', []],
  ['one measure', `${SWEEP}\nmeasure: time-outs`, []],
  ['a measure without a value', `${SWEEP}\nmeasure: [time-outs, convergence time]`, []],
  ['a distribution', `${SWEEP}\nmeasure: [time-outs, path length = 1, path length = 2]`, []],
  ['two measures', TWO, ['time-outs-against-path-length']],
  ['`plot.y`', `${TWO}\nplot: { y: path length }`, ['path-length-against-time-outs']],
  [
    'four measures',
    `${SWEEP}\nmeasure: [time-outs, path length, members, maintenance rate]`,
    ['time-outs-against-path-length', 'time-outs-against-members', 'path-length-against-members'],
  ],
])('the plots of a study with %s', (_, text, names) => {
  expect(tradeOffsOf(text).map(plotName)).toEqual(names.map((name) => `plot-${name}.svg`));
});

test.each([
  ['vary: { nodes: [8, 16] }', true],
  ['vary: { size: { small: { nodes: 8 }, large: { nodes: 16 } } }', false],
  ['design: { random: 4 }\nvary: { nodes: { from: 8, to: 64 } }', false],
])('a line joins only numeric levels of a grid: %s', (vary, hasLine) => {
  expect(read(`${vary}\nrepeat: 3\nmeasure: [time-outs, path length]`).hasLine).toBe(hasLine);
});

describe('nothing is left out silently:', () => {
  test('a cell without one of the values is named', () => {
    const { points, text } = read(TWO, (set, seed) =>
      nodesIn(set) === 16 ? { values: { 'time-outs': 1 } } : numbers(set, seed),
    );
    expect(points).toHaveLength(2);
    expect(text).toContain('Not shown, because a value is missing: nodes 16.');
  });

  test('a time that never ended lies beyond the last tick', () => {
    const { points, text, lastTick } = read(`${SWEEP}\nmeasure: [time-outs, convergence time]`, (set, seed) =>
      nodesIn(set) === 32
        ? { ...numbers(set, seed), unended: ['convergence time'] }
        : { values: { ...numbers(set, seed).values, 'convergence time': 1e6 * nodesIn(set) } },
    );
    expect(points.slice(0, 2).map(([x]) => Math.round(x))).toEqual([8, 16]);
    expect(points[2][0]).toBeGreaterThan(lastTick);
    expect(text).toMatch(/never.*convergence time: At 1 of 3 points/);
  });

  test('many cells all have a point, and the labels without room are counted', () => {
    const { points, text } = read(
      'vary: { nodes: { from: 2, to: 91, step: 1 } }\nrepeat: 3\nmeasure: [time-outs, path length]',
    );
    const labels = text.split(' Each point')[0].split(' ');
    expect(points).toHaveLength(90);
    expect(labels).toEqual(expect.arrayContaining(['2', '91']));
    expect(text).toContain(`no room for ${90 - labels.length} labels`);
  });
});

test('the page pairs only measures that differ between the cells', () => {
  const results = resultsOf(`${SWEEP}\nmeasure: [time-outs, path length, maintenance rate]`, numbers);
  const html = reportHtml({ results, links: ['a', 'b', 'c'], code: '', style: '' });
  expect(html.match(/plot-[\w-]+-against-[\w-]+/g)).toEqual(['plot-time-outs-against-path-length']);
});

test.each([
  ['0 on a logarithmic axis', 0],
  ['no value', null],
])('a plot is left out if each cell has %s for one of its measures', (_, missing) => {
  const apart: NumbersOf = (set) => ({
    values: { 'time-outs': nodesIn(set) === 8 ? 5 : missing, 'path length': nodesIn(set) === 8 ? missing : 5 },
  });
  const text = `${TWO}\nplot: { scale: { x: log, y: log } }`;
  expect(listPlots(resultsOf(text, apart)).map(({ name }) => name)).toEqual(['time-outs', 'path length']);
});

test('a logarithmic axis becomes linear if only intervals lie above 0, so that the points are drawn', () => {
  const zero = { value: 0, low: 0, high: 4.7, published: Number.NaN };
  expect(valueRange([zero, zero], true, true)).toEqual({ type: 'linear', domain: [0, 4.7] });
});

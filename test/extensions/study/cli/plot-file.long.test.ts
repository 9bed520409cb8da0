/** A browser measures the texts of plots, whose sizes the layout can only estimate. */
import { afterAll, expect, test } from 'vitest';
import { listPlots, plotFile } from '../../../../extensions/study/cli/plot-file.ts';
import { countFrequencies } from '../../../../extensions/study/frequencies.ts';
import { executablePath } from '../../../../scripts/browser.ts';
import { closeTabs, sharedBrowser } from '../../support/browser.ts';
import { resultsOf } from '../study-results.ts';

afterAll(closeTabs);

const LABELS =
  '{ Chord with MANY copies of each file: { config.replicas: 3 }, Chord with one: { config.replicas: 1 } }';
const SWEEP = 'vary: { nodes: [8, 9, 10, 1000, 1001] }\nmeasure: time-outs';

const STUDIES: readonly (readonly [text: string, size: number])[] = [
  ...[3e-8, 0.0012, 9_000, 4e9, -5e4].map((size) => [SWEEP, size] as const),
  [`${SWEEP}\nplot: { scale: { x: log, y: log } }`, 0.0012],
  [`vary: { copies: ${LABELS} }\nmeasure: maintenance rate`, 1],
  [`vary: { nodes: [8, 9], copies: ${LABELS} }\nmeasure: [convergence time, lookups correct]`, 1],
  [`vary: { copies: ${LABELS} }\nmeasure: [time-outs histogram, time-outs cdf]`, 1e6],
  [`vary: { nodes: [8, 9, 10], copies: ${LABELS} }\nmeasure: [maintenance rate, time-outs, convergence time]`, 4e9],
  ['vary: { nodes: [8, 9] }\nmeasure: [lookups correct, time-outs]', 3e-8],
  ['measure: time-outs cdf\nplot: { scale: { x: log } }', 1e3],
  ['design: { random: 9 }\nvary: { nodes: { from: 10000, to: 20000 } }\nmeasure: time-outs', 1],
];

test.skipIf(executablePath === undefined)('no text of a plot touches another, or leaves the picture', async () => {
  const plots = STUDIES.flatMap(([text, size]) =>
    listPlots(
      resultsOf(`${text}\nrepeat: 3`, (_, seed) => ({
        values: { 'time-outs': size * (1 + seed / 50), 'maintenance rate': 1, 'lookups correct': 1 - seed / 1e6 },
        distributions: { 'time-outs': countFrequencies(Float64Array.of(size / 10, size * seed, size * 90)) },
        unended: ['convergence time'],
      })),
    ),
  );
  expect(plots.length).toBeGreaterThan(STUDIES.length);
  const page = await (await sharedBrowser()).newPage();
  await page.setContent(plots.map(plotFile).join(''));
  const faults = await page.evaluate(() =>
    [...document.querySelectorAll('svg')].flatMap((svg, plot) => {
      const frame = svg.getBoundingClientRect();
      const texts = [...svg.querySelectorAll('text')].map((text) => [text.textContent, text.getBoundingClientRect()]);
      const touch = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      const isOut = (a) => a.left < frame.left || a.right > frame.right || a.top < frame.top || a.bottom > frame.bottom;
      return texts.flatMap(([text, box], index) => [
        ...(text !== '' && isOut(box) ? [`plot ${plot}: "${text}" is cut off`] : []),
        ...texts
          .slice(0, index)
          .flatMap(([other, own]) => (touch(box, own) ? `plot ${plot}: "${text}" on "${other}"` : [])),
      ]);
    }),
  );
  expect(faults).toEqual([]);
});

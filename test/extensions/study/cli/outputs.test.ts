/**
 * What a study shows of its results: as text, tables, plots and a page. The files in `testdata/outputs/` are for readers too.
 * `npm run generate test/extensions/study/cli/outputs.test.ts` writes them again; look at the difference.
 */

import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import { expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { exitCodeFor } from '../../../../extensions/study/cli/finish.ts';
import { listPlots, plotFile, plotName } from '../../../../extensions/study/cli/plot-file.ts';
import { reportHtml } from '../../../../extensions/study/cli/report.ts';
import { differenceRows, estimateRows, runColumns } from '../../../../extensions/study/cli/tables.ts';
import { resultLines } from '../../../../extensions/study/cli/text.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { chord } from '../../../../protocols/chord/index.ts';
import { csvText } from '../../../../sim/report/csv.ts';
import { withColourNames } from '../../../support/cli/colours.ts';
import { toScenario } from '../../../support/sim/tools.ts';
import { runStudy } from '../../support/study.ts';
import { type NumbersOf, resultsOf } from '../study-results.ts';

const OUTPUTS = join(import.meta.dirname, 'testdata/outputs');
const terminal = { write: () => {}, isTerminal: true, columns: 80 };
const coloured = paletteFor(terminal, true, {});
const plain = paletteFor(terminal, false, {});

/** The number in an edit such as `nodes=16`. */
const numberIn = (set: string, path: string): number => Number.parseFloat(set.split(`${path}=`)[1] ?? '0');

const latency: NumbersOf = (set, seed) => ({
  values: {
    'lookups latency mean': 1000 * (numberIn(set, 'nodes') + 10 * numberIn(set, 'network.loss') + seed),
    'lookups wrong': numberIn(set, 'network.loss') / 100,
    'lookups judged': 1000,
  },
});

const endless: NumbersOf = (set, seed) =>
  seed <= (set.includes('nodes=8') ? 1 : 5)
    ? { values: {}, unended: ['convergence time'] }
    : { values: { 'convergence time': 1e6 * seed } };

const CASES: Readonly<Record<string, readonly [text: string, numbersOf: NumbersOf]>> = {
  'two-factors': [
    'vary: { nodes: [8, 16, 160], loss: { network.loss: [0%, 5%] } }\nrepeat: 3\nwarm-up: 1m\nmeasure: [lookups latency mean, lookups wrong]',
    latency,
  ],
  'named-levels': [
    `vary: { churn: { low: { churn.joins: 1/m }, high: { churn.joins: 1/s } }, nodes: [8, 9] }
repeat: { until: 5%, at least: 2, at most: 3 }
measure: time-outs`,
    (set, seed) => ({ values: { 'time-outs': set.includes('1/s') ? 40 + seed : 12 } }),
  ],
  published: [
    `source: A paper, table 2
vary: { nodes: [8, 16, 32] }
repeat: 2
published:
  - [nodes, path length, within, time-outs]
  - [8, 2, 0.5, 0]
  - [16, 3, [2.9, 4], 1]
  - [32, 9, 10%, ~]`,
    (set, seed) => ({
      values: { 'path length': Math.log2(numberIn(set, 'nodes')) - 1 + seed / 10, 'time-outs': seed },
    }),
  ],
  'did-not-end': ['vary: { nodes: [8, 16] }\nrepeat: 8\nmeasure: convergence time', endless],
  'one-cell': ['repeat: 1\nmeasure: [lookups wrong, time-outs]', latency],
  drawn: [
    'design: { latin hypercube: 5 }\nvary: { network.loss: { from: 0%, to: 90% }, config.stabilize: { from: 1s, to: 9s } }\nrepeat: 2\nmeasure: time-outs',
    (set, seed) => ({ values: { 'time-outs': Math.round(numberIn(set, 'network.loss')) + seed } }),
  ],
  shares: [
    'vary: { nodes: [8, 16] }\nrepeat: 2\nmeasure: [path length = 0, path length = 1, path length = 2]',
    (_, seed) => ({ values: { 'path length = 1': 0.5, 'path length = 2': 0.3 + seed / 10, 'path length count': 100 } }),
  ],
  logarithmic: [
    'vary: { nodes: [8, 16, 32] }\nrepeat: 3\nplot: { scale: log }\nmeasure: [time-outs, path length]',
    (set, seed) => ({
      values: { 'time-outs': (numberIn(set, 'nodes') - 8) ** 3 * seed, 'path length': numberIn(set, 'nodes') * seed },
    }),
  ],
  broken: [
    'vary: { nodes: [8, 16] }\nrepeat: 4\nmeasure: time-outs',
    (set, seed) => (seed > 1 ? { values: {}, broke: `rule ${seed} of ${set.at(-1)}` } : { values: { 'time-outs': 3 } }),
  ],
};

test.each(Object.entries(CASES))('%s', async (name, [text, numbersOf]) => {
  const results = resultsOf(text, numbersOf);
  const columns = runColumns(results).map(({ name, type, data }) => `${name} (${type}): ${[...data].join(', ')}`);
  const parts = [
    withColourNames(resultLines(results, coloured, 80).join('\n')),
    csvText(estimateRows(results)),
    csvText(differenceRows(results)),
    `${columns.join('\n')}\n`,
    ...listPlots(results).map((panel) => `${plotName(panel)}\n${outlinePlot(plotFile(panel))}\n`),
    `The exit code is ${exitCodeFor(results)}.\n`,
  ];
  await expect(short(parts.join('\n'))).toMatchFileSnapshot(join(OUTPUTS, `${name}.txt`));
});

test.each(['two-factors', 'published', 'did-not-end', 'drawn'])('%s as a page', async (name) => {
  const results = resultsOf(...CASES[name]);
  const links = results.cells().map((_, cell) => `run.html#${cell}`);
  const html = reportHtml({ results, links, code: 'c0de', style: '' }).replaceAll(packageJson.version, 'VERSION');
  await expect(outlinePage(html)).toMatchFileSnapshot(join(OUTPUTS, `${name}.page.txt`));
});

test('few cells with many measures have a row for each measure', async () => {
  const names = ['mean', 'min', 'p50', 'p90', 'p95', 'p99', 'max'].map((each) => `lookups latency ${each}`);
  const studies = ['nodes: [8, 16]', 'nodes: [8, 9, 16]', 'nodes: [8, 16], network.loss: [0%, 5%]'].map((vary) =>
    resultsOf(`vary: { ${vary} }\nrepeat: 3\nmeasure: [${names}]`, (set, seed) => ({
      values: Object.fromEntries(names.map((name, rank) => [name, 1e5 + 500 * numberIn(set, 'nodes') * (seed + rank)])),
    })),
  );
  const page = outlinePage(reportHtml({ results: studies[1], links: [], code: '', style: '' })).split('h2:')[0];
  const texts = studies.map((results) => resultLines(results, plain, 80).join('\n'));
  await expect([...texts, page].join('\n\n')).toMatchFileSnapshot(join(OUTPUTS, 'transposed.txt'));
});

test.each([60, 80, 120])('each table fits into %i columns', (width) => {
  const lines = Object.values(CASES).flatMap((each) => resultLines(resultsOf(...each), plain, width));
  expect(lines.filter((line) => line.length > width)).toEqual([]);
});

/** A line for each group of labels or marks, with the marks' positions in whole pixels. */
function outlinePlot(svg: string): string {
  const groups = [...parseHTML(svg).document.querySelectorAll('g[aria-label]:not([aria-hidden])')];
  const position = (mark: Element) =>
    ['transform', 'd', 'cx', 'cy', 'x1', 'y1', 'y2']
      .flatMap((name) =>
        name === 'd' && mark.hasAttribute('transform') ? [] : (mark.getAttribute(name)?.match(/[\d.]+/g) ?? []),
      )
      .map((number) => Math.round(Number(number)))
      .join(',');
  return groups
    .map((group) => {
      const marks = [...group.children].map((mark) =>
        mark.tagName.toLowerCase() === 'text' ? mark.textContent : position(mark),
      );
      return `  ${group.getAttribute('aria-label')}: ${marks.join(' | ')}`;
    })
    .join('\n');
}

/** A line for each block of text, row of a table and tooltip of a plot, with its links and classes. */
function outlinePage(html: string): string {
  const { body } = parseHTML(html).document;
  for (const link of body.querySelectorAll('td a')) link.append(` (${link.getAttribute('href')})`);
  for (const span of body.querySelectorAll('td [class], td[class]')) span.append(` <${span.className}>`);
  const textOf = (element: Element) => {
    if (element.matches('tr')) return [...element.children].map((cell) => cell.textContent).join(' | ');
    const link = element.closest('a')?.getAttribute('href');
    return link ? `${element.textContent} (${link})` : element.textContent;
  };
  const blocks = [...body.querySelectorAll('h1, h2, p, li, pre, figcaption, tr, svg title')];
  return blocks.map((element) => `${element.tagName.toLowerCase()}: ${textOf(element)}\n`).join('');
}

/** Six digits are more than one can see. Only files of tables have carriage returns. */
function short(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(/\d+\.\d{4,}(e-\d+)?/g, (number) => String(Number(Number(number).toPrecision(6))));
}

test('the page names each setting of `set`', () => {
  const set = { 'network.latency': '7ms', 'config.successors': 3 };
  const results = runStudy(chord, toScenario(chord, 'nodes: 4, duration: 2s'), { set, measure: 'messages sent' });
  const html = reportHtml({ results, links: [''], code: '', style: '' });
  expect(html).toContain('network.latency=7ms; config.successors=3');
});

test('the page does not name a setting of `set` that the study varies', () => {
  const settings = { set: { nodes: 9 }, vary: { nodes: [2, 3] }, measure: 'messages sent' };
  const results = runStudy(chord, toScenario(chord, 'nodes: 4, duration: 2s'), settings);
  expect(reportHtml({ results, links: ['', ''], code: '', style: '' })).not.toContain('Set for this study');
});

import { expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { comparisonLines } from '../../../../extensions/study/cli/comparison.ts';
import { exitCodeFor } from '../../../../extensions/study/cli/finish.ts';
import { reportHtml } from '../../../../extensions/study/cli/report.ts';
import { estimateRows } from '../../../../extensions/study/cli/tables.ts';
import { resultLines } from '../../../../extensions/study/cli/text.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../../extensions/study/run.ts';
import { systems } from '../../../../protocols/registry.ts';
import { inShell } from '../../support/shell.ts';
import { SCENARIO, studyWith } from '../studies.ts';
import { resultsOf } from '../study-results.ts';

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});

test('a study shows a published value that has no tolerance band, but gives no verdict on it', () => {
  const results = resultsOf('repeat: 1\npublished: [[time-outs], [7]]', () => ({ values: { 'time-outs': 1 } }));
  expect(estimateRows(results)[1].slice(-5, -1)).toEqual([7, null, null, null]);
  expect(comparisonLines(results, palette, 80)).toEqual([
    '  ○ published',
    '  The study gives no tolerance bands for the published values.',
  ]);
});

/** On a full ring of eight peers, lookups need one and a half forwardings in the mean. */
function resultsWith(published: string): Results {
  const ring = 'set: { config.idBits: 3, config.maintenance: off, config.successors: 1 }\nvary: { nodes: [8] }\n';
  const results = new Results(studyWith(`${ring}repeat: 2\nsource: A paper\npublished: ${published}`));
  const plans = new PlanCache(SCENARIO, systems);
  for (const task of results.missing()) results.add(executeTask(task, plans));
  return results;
}

test('a result outside its published tolerance band is marked in each output, and fails the study', async () => {
  const table = '[[nodes, path length, within, path length = 3, within], [8, 1.5, 0.2, 50%, 10%]]';
  const results = resultsWith(table);
  await inShell(async (shell) => {
    const text = resultLines(results, paletteFor(shell.out, false, {}), 80).join('\n');
    expect(text).toMatch(/8 +1\.\d+ ± [\d.]+ +1\.5 /);
    expect(text).toMatch(/✗ 50 /);
    expect(text).toMatch(
      /1 of 2 results are within their tolerance bands\. Outside:\n +- path length = 3, nodes 8: 1\d/,
    );
    return 0;
  });
  expect(estimateRows(results).map((row) => row.slice(-5, -1))).toEqual([
    ['published', 'band from', 'band to', 'within the band'],
    [1.5, 1.3, 1.7, 'yes'],
    [0.5, 0.45, 0.55, 'no'],
  ]);
  const html = reportHtml({ results, links: ['run.html#'], code: '', style: '' });
  expect(html).toContain('Compared with: A paper');
  expect(html).toMatch(/◇ published/);
  expect(exitCodeFor(results)).toBe(1);
  expect(exitCodeFor(resultsWith('[[nodes, path length, within], [8, 1.5, 0.2]]'))).toBe(0);
});

// The values 1, 2 and 3 have the interval 2 ± 4.303 / √3, from -0.48 to 4.48.
test.each([
  ['[1, 2]', 'yes', 0],
  ['[4.4, 9]', 'inconclusive', 0],
  ['[-9, -0.4]', 'inconclusive', 0],
  ['[4.5, 9]', 'no', 1],
  ['[-9, -0.5]', 'no', 1],
])('for a result of 2 ± 2.48, the verdict on being within the tolerance band %s is "%s"', (band, verdict, code) => {
  let value = 0;
  const study = `repeat: 3\npublished: [[time-outs, within], [0, ${band}]]`;
  const results = resultsOf(study, () => ({ values: { 'time-outs': ++value } }));
  expect([estimateRows(results)[1].at(-2), exitCodeFor(results)]).toEqual([verdict, code]);
  const text = comparisonLines(results, palette, 200).join(' ');
  expect(/0 within, 1 inconclusive, 0 outside.*\(inconclusive\)/.test(text)).toBe(verdict === 'inconclusive');
});

/** A small study from its file to its figures. */
import { expect, test } from 'vitest';
import { compareWithPublished } from '../../../extensions/study/comparison.ts';
import {
  bandText,
  chooseScales,
  displayEstimate,
  heading,
  intervalText,
  numberText,
} from '../../../extensions/study/format.ts';
import { buildPanels } from '../../../extensions/study/panels.ts';
import { Results } from '../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../extensions/study/run.ts';
import type { Estimate } from '../../../extensions/study/statistics.ts';
import { systems } from '../../../protocols/registry.ts';
import { inLine } from '../../support/lines-of.ts';
import { SCENARIO, studyWith } from './studies.ts';

const STUDY = `\
set: { duration: 25s, config.idBits: 8, config.rpcTimeout: 500ms }
vary: { nodes: [4, 6], loss: { network.loss: [0%, 20%] } }
repeat: 2
warm-up: 5s
measure:
  - lookups latency mean
  - lookups correct
  - path length
  - path length = 0
  - path length = 1
  - convergence time
  - expectations met
published:
  - [nodes, loss, path length, within, lookups correct]
  - [4, 0%, 0.7, [0.1, 0.9], 99%]
  - [6, 0%, 1.2, 0.01, ~]
`;

function played(text: string): Results {
  const results = new Results(studyWith(text));
  const plans = new PlanCache(SCENARIO, systems);
  for (const task of results.missing()) results.add(executeTask(task, plans));
  expect(results.missing()).toEqual([]);
  return results;
}

const rounded = (value: number | null) => (value === null ? '–' : String(Number(value.toPrecision(6))));

function estimateText(estimate: Estimate | null): string {
  if (estimate === null) return 'no value';
  const { runs, all, unended, mean, low, high, min, p50, max } = estimate;
  return `${runs} of ${all} runs, ${unended} unended: ${[mean, low, high, min, p50, max].map(rounded).join(' ')}`;
}

test('its runs, tables, differences and comparisons', async () => {
  const results = played(STUDY);
  const { study } = results;
  const scales = chooseScales(results);
  const [{ runs }] = results.cells();
  const cells = results
    .cells()
    .flatMap(({ cell, needed, estimates }) => [
      `${cell.name}: ${needed} runs`,
      ...study.measures.map(
        ({ name }, index) =>
          `  ${heading(name, scales[index])}: ${intervalText(estimates[index], scales[index])}; ${estimateText(estimates[index])}`,
      ),
    ]);
  const differences = study.factors.flatMap((_, factor) =>
    results
      .differences(factor)
      .flatMap(({ cell, against, estimates }) => [
        `${cell.name} against ${against.name}`,
        ...estimates.map((estimate, index) => `  ${study.measures[index].name}: ${estimateText(estimate)}`),
      ]),
  );
  const comparisons = compareWithPublished(results).map(({ result, measure, published, agreement }) => {
    const figure = numberText(published.value, scales[measure]);
    return `${result.cell.name}, ${study.measures[measure].name}: ${figure} (${bandText(published, scales[measure])}) ${agreement && agreement === 'within'}`;
  });
  const panels = buildPanels(results).flatMap(
    ({ name, description, scale, factors, x, lines, isLogarithmic, rows }) => [
      `${name}: ${description} ${inLine({ scale, factors: factors.map((each) => each.name), x, lines, isLogarithmic })}`,
      ...rows.map(({ cell, levels, estimate, published }) => {
        const shown =
          estimate === null ? [] : Object.values(displayEstimate(estimate, scale)).flat().filter(Number.isFinite);
        return `  ${cell}, ${levels.map(({ label }) => label).join(' ')}: ${shown.map(rounded).join(' ')} ${inLine(published)}`;
      }),
    ],
  );
  // Some metrics of each kind, so that a new metric of Chord does not change the snapshot.
  const examples =
    /^(expectations|lookup|uploads|path length|time-outs|members|keys per peer p1|maintenance|convergence)/;
  const values = Object.entries(runs[0].values)
    .filter(([name]) => examples.test(name))
    .map(([name, value]) => `  ${name}: ${rounded(value)}`);
  const parts = [...cells, '', ...differences, '', ...comparisons, '', ...panels, '', 'The first run', ...values];
  await expect(`${parts.join('\n')}\n`).toMatchFileSnapshot('testdata/small-study.txt');
});

test('a run that breaks has no values, and does not count', () => {
  const results = played('repeat: 2\nmeasure: lookups correct\nset: { duration: 9s }');
  const [first] = results.runs();
  results.add({ ...first, values: {}, broke: 'it broke' });
  expect(results.cells()[0].estimates[0]).toMatchObject({ runs: 1, all: 1 });
});

import { expect, test } from 'vitest';
import { distributionLines, operationLines } from '../../../cli/text/operations.ts';
import { textOf } from './sections.ts';

test('a histogram has gaps for empty bins, and equal values have none', () => {
  const measure = (name: string, min: number, counts: readonly number[]) => ({
    ...{ name, unit: 'hops', description: 'Its meaning.' },
    distribution: { count: 1200, mean: 2, min, p1: 1, p50: 2, p90: 3, p99: 4, max: 5, histogram: { counts } },
  });
  const measures = [measure('way', 1, [1, 0, 4, 2]), measure('same', 5, [1])];
  expect(textOf(distributionLines, { operations: [], measures }, { definitions: true })).toMatchInlineSnapshot(`
    "  <dim></>             <dim>count</>  <dim>mean</>  <dim>p1</>  <dim>p50</>  <dim>p90</>  <dim>p99</>  <dim>max</>
      way (hops)   1,200     2   1    2    3    4    5
      same (hops)  1,200     2   1    2    3    4    5
      way  1  ▁ █▃  5
    <dim>    way: Its meaning.</>
    <dim>    same: Its meaning.</>"
  `);
  expect(textOf(distributionLines, { operations: [], measures: [] })).toBe('');
});

const verdict = (name: string, count: number, good = false) => ({
  verdict: name,
  count,
  good,
  share: count / 100,
  description: '',
});
const operation = (plural: string, begun: number, parts: object = {}) => ({
  ...{ plural, begun, completed: begun, aborted: 0, pending: 0, skipped: 0, unserved: 0 },
  ...{ verdicts: [], latency: null, correctLatency: null, ...parts },
});

test('operations have a column for each count that is not zero, and a line for their warm-up', () => {
  const operations = [
    operation('finds', 100, {
      aborted: 1,
      verdicts: [verdict('right', 90, true), verdict('wrong', 9), verdict('aborted', 1)],
      warmUp: { begun: 5, bad: 0 },
    }),
    operation('lists', 0, { skipped: 1, warmUp: { begun: 7, bad: 1 } }),
  ];
  expect(textOf(operationLines, { operations, measuredFromUs: 2e6 }, { definitions: true })).toMatchInlineSnapshot(`
    "  <dim></>       <dim>begun</>  <dim>completed</>  <dim>aborted</>  <dim>skipped</>
      finds    100        100        1        0
      lists      0          0        0        1
      finds: 90 <good>right</> (90%), 9 <bad>wrong</> (9%), 1 aborted (1%)
      finds: 5 began before 2s and are not counted
      lists: 7 began before 2s and are not counted, 1 of them with a bad verdict"
  `);
});

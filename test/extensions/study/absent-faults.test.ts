import { expect, test } from 'vitest';
import { listRareFaults } from '../../../extensions/study/absent-faults.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { supernode } from '../../../protocols/supernode/index.ts';
import { runStudy } from '../support/study.ts';

test.each([
  [10, 0, true],
  [10, 2, true],
  [10, 3, false],
  [2, 2, false],
])('of %i runs, a fault that happened in %i is rare: %s', (count, struck, isRare) => {
  const runs = Array.from({ length: count }, (_, run) => ({ conditions: { absentFaults: run < struck ? [] : ['a'] } }));
  expect(listRareFaults(runs)).toEqual(isRare ? ['a'] : []);
});

function study(fault: string) {
  const scenario = `system: chord\nnodes: 4\nduration: 10s\nworkload: { lookup: 5/s }\n${fault}`;
  const results = runStudy(chord, scenario, { repeat: 4, measure: ['lookups correct', 'messages sent'] });
  const [share, count] = results.cells()[0].estimates;
  return { share, count, warnings: listWarnings(results).join('\n') };
}

test.each([
  'faults: { rate: 1/h, partition: [any 2, rest] }',
  'churn: { crashes: 1/h }',
  'churn: { sessions: { length: { exponential: 100h } } }',
])('with `%s`, which no run has, a share counts each run as one trial, and a count has no interval', (fault) => {
  const { share, count, warnings } = study(fault);
  // Wilson's lower limit for four successes in four trials.
  expect(share.low).toBeCloseTo(0.51, 2);
  expect(count).toMatchObject({ low: null, high: null });
  expect(warnings).toContain('happened in fewer than 3 runs');
});

test.each([
  ['crash: any', true],
  ['crashHost: any', true],
  ['isolate: any', true],
  ['crash: any 1 of node', false],
  ['crash: any 1 of supernode', false],
  ['crash: any 90%', false],
])('among 2 supernodes and 20 nodes, `%s` has a rare victim: %s', (fault, isRare) => {
  const scenario = `system: supernode\nnodes: 20\nduration: 2s\nfaults: { at: 1s, ${fault} }`;
  const results = runStudy(supernode, scenario, { repeat: 4, measure: ['messages sent'] });
  expect(results.cells()[0].estimates[0].low === null).toBe(isRare);
  expect(listWarnings(results).join().includes('at the role supernode happened in fewer than 3 runs')).toBe(isRare);
});

test.each(['', 'faults: { rate: 1/s, pause: { nodes: any 1, for: 1ms } }'])(
  'with `%s`, the intervals count each lookup',
  (fault) => {
    const { share, count, warnings } = study(fault);
    expect(share.low).toBeGreaterThan(0.95);
    expect(count.low).toBeLessThanOrEqual(count.mean);
    expect(warnings).not.toContain('happened in fewer');
  },
);

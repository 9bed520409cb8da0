import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import {
  formatCounts,
  formatResult,
  listRequestRows,
  resultOfVerdict,
  sumRequests,
} from '../../../sim/report/requests.ts';

test.each([
  ['chord', 'correct', 'correct'],
  ['chord', 'stale', 'wrong (stale)'],
  ['gossip', 'stale', 'correct (stale but allowed)'],
  ['superpeer', 'incomplete', 'no result (incomplete)'],
  ['superpeer', 'unregistered', 'wrong (unregistered)'],
  ['news', 'aborted', 'no result (aborted)'],
])('in %s, the verdict "%s" reads "%s"', (system, verdict, text) => {
  expect(formatResult(resultOfVerdict(systems.get(system), verdict))).toBe(text);
});

test('a request that no process accepted is not counted with a false "not found"', () => {
  const verdicts = Object.entries({ correct: 4, unregistered: 3, unserved: 2, overdue: 1 }).map(([verdict, count]) => ({
    verdict,
    count,
  }));
  const rows = listRequestRows(systems.get('supernode'), [{ verdicts, unserved: 2, pending: 3, overdue: 1 }]);
  expect(rows).toMatchObject([
    { total: 10, kinds: { wrong: { unregistered: 3 }, noResult: { unserved: 2, overdue: 1 } } },
  ]);
  expect(formatCounts(sumRequests(rows))).toBe('4 correct, 3 wrong, 3 no result, 2 unfinished');
});

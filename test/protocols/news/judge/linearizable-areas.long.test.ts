/** Slow links make many operations overlap, so that the checks during the run give up. */
import { expect, test } from 'vitest';
import { news } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';

const withSlowLinks = (atSecond: number) =>
  simulate(news, {
    variant: 'described',
    seed: 3,
    duration: `${atSecond + 30}s`,
    config: { users: 10, areas: 1 },
    network: { latency: '10ms' },
    workload: [{ publish: { rate: '2/s' } }, { read: { rate: '8/s' } }],
    faults: [
      { at: `${atSecond}s`, degrade: { between: ['gateway', 'client'], latency: { exponential: '1s' }, for: '10s' } },
    ],
    expect: [{ 'area histories are linearizable': 'always' }, { 'areas not linearizable': 0 }],
  }).finish();

test.each([20, 50])('readings that show a text twice after %is never pass as linearizable', (atSecond) => {
  const run = withSlowLinks(atSecond);
  expect(run.metric('readings duplicate')).toBeGreaterThan(0);
  // The property says what the metrics say.
  const expected = run.metric('areas undecided') === 0 ? 'failed' : 'undecided';
  expect(run.report.expectations.map(({ result }) => result)).toEqual([expected, expected]);
});

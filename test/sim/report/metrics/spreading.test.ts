import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../lib/test/simulate.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';

const play = (scenario: object) => simulate(gossip, { strict: false, ...scenario }).finish();

const METRICS = ['residue', 't_ave', 't_last', 'reached 100%', 'time to 100%'];
const TIMING = { t1: '10s', t2: '1s' };

describe.each([
  ['described', { ...TIMING, t3: '1s' }],
  ['push-pull', TIMING],
  ['rumor', { ...TIMING, rumor: { k: 2 } }],
])('with the strategy %s, a short run', (strategy, config) => {
  const scenario = { nodes: 10, config: { strategy, ...config } };
  const compare = (more: object) => [
    play({ ...scenario, ...more, duration: '14s' }),
    play({ ...scenario, ...more, duration: '70s', measure: { until: '14s' } }),
  ];

  test('has the metrics that a long run has for the same updates', () => {
    const [short, long] = compare({});
    const { fingerprint } = short.report.run;
    const names = strategy === 'described' ? METRICS : [...METRICS, 'traffic per site'];
    expect(short.metric('updates spreading')).toBeGreaterThan(0);
    for (const name of names) expect(short.metric(name), name).toBeCloseTo(long.metric(name), 6);
    expect(short.simulation.fingerprint).toBe(fingerprint);
  });

  test('gives its verdicts', () => {
    const expected = [2, 3, 4, 6, 9].map((seconds) => ({ t_last: { 'at most': `${seconds}s` } }));
    const [short, long] = compare({ expect: expected }).map(({ report }) =>
      report.expectations.map(({ result, measured }) => ({ result, measured })),
    );
    expect(short).toEqual(long);
  });
});

test('an update that a partition holds up for good leaves a bound on its last arrival undecided', () => {
  const { report } = play({
    ...{ nodes: 6, duration: '10s', config: { strategy: 'push-pull', ...TIMING } },
    ...{ faults: { at: '0s', partition: ['n0', 'rest'] }, expect: { t_last: { 'at most': '1m' } } },
  });
  expect(report.expectations[0].result).toBe('undecided');
});

import { expect, test } from 'vitest';
import { simulate } from '../../../../lib/test/simulate.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';

test.each([
  ['crashes', 'duration: 15m, faults: { at: 1m, crash: any 14 }'],
  ['long churn', 'duration: 30m, churn: { sessions: { length: { exponential: 1m }, return: false }, until: 10m }'],
])('anti-entropy converges within its time limit although most partners are dead after %s', (_, keys) => {
  const { report } = simulate(
    gossip,
    `{ system: gossip, nodes: 16, ${keys}, expect: { convergence: always } }`,
  ).finish();
  expect(report.expectations).toMatchObject([{ result: 'passed' }]);
});

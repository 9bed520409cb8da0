import { expect, test } from 'vitest';
import { gossip } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { formatDuration } from '../../../../sim/base/time.ts';

function spreadOf(more: object) {
  const run = simulate(gossip, { nodes: 3, duration: '5m', ...more }).finish();
  return { run, sentence: run.report.values.find(({ name }) => name === 'updates').sentence };
}

test("the report's line on updates agrees with the metrics", () => {
  const { run, sentence } = spreadOf({});
  const [all, share, meanUs] = ['updates', 'reached 100%', 'time to 100%'].map((name) => run.metric(name));
  const mean = formatDuration(1000 * Math.round(meanUs / 1000));
  expect(sentence).toContain(`${Math.round(share * all)} of ${all} reached all peers, in ${mean} on average`);
});

test('on a silent network, the report says that no update reached all peers', () => {
  expect(spreadOf({ network: { loss: 1 } }).sentence).toMatch(/^0 of \d+ reached all peers(;|$)/);
});

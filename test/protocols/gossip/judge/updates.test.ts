import { describe, expect, test } from 'vitest';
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

describe('an update with nobody to reach', () => {
  const METRICS = ['time to 50%', 'time to 100%', 'rounds to 99%', 'reached 100%', 'residue', 't_ave', 't_last'];
  const readValue = (run, name: string) => run.report.values.find((each) => each.name === name)?.value ?? null;

  test.each([...METRICS, 'coverage', 'last update coverage', 'last update time to 90%'])('gives no "%s"', (name) => {
    expect(readValue(spreadOf({ nodes: 1, config: { listed: 4 } }).run, name)).toBeNull();
  });

  test.each(METRICS)('does not change "%s"', (name) => {
    const lonely = { nodes: 1, duration: '20m', config: { listed: 4 }, faults: [{ at: '15m', join: 3 }] };
    const [whole, late] = [{}, { from: '15m' }].map((measure) => readValue(spreadOf({ ...lonely, measure }).run, name));
    expect(whole).toBe(late);
    expect(whole).not.toBeNull();
  });

  test('has not reached all peers if they stop before they get it', () => {
    const { run, sentence } = spreadOf({ nodes: 2, network: { loss: 1 }, faults: [{ at: '1m', crash: 'n1' }] });
    expect(readValue(run, 'time to 100%')).toBeNull();
    expect(sentence).not.toMatch(/[1-9]\d* of \d+ reached all peers/);
  });
});

test('on a silent network, the report says that no update reached all peers', () => {
  expect(spreadOf({ network: { loss: 1 } }).sentence).toMatch(/^0 of \d+ reached all peers(;|$)/);
});

test('results without metadata of other peers do not count as up to date', () => {
  const listMeasures = (loss: number) =>
    spreadOf({ network: { loss }, workload: { whoHas: '1/s' } }).run.report.measures.map(({ name }) => name);
  expect(listMeasures(0)).toContain('versions behind');
  expect(listMeasures(1)).not.toContain('versions behind');
});

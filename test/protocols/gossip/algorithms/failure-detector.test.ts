import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { type Action, MINUTE, SECOND } from '../../../../sim/index.ts';
import { collectStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { runText } from '../../../support/load-text.ts';
import { crash, named, run } from '../../../support/protocols/runs.ts';
import { script } from '../context.ts';

describe('failure detection', () => {
  // Each peer hears of the other every 10 s; n1's last heartbeat left at 50 s, the time-out is 25 s, the way takes
  // 0.1 s.
  const parts = {
    nodes: 2,
    durationUs: 2 * MINUTE,
    settings: {
      strategy: 'described',
      t1: '10s',
      t2: '10s',
      t3: '1d',
      phase: 'together',
      suspicion: '25s',
      expiry: 'never',
    },
    network: { latency: { kind: 'constant', us: 100_000 } },
  } as const;

  test('a dead peer is suspected a time-out after its last heartbeat arrived', () => {
    const { summary } = run(gossip, { ...parts, actions: script([[57, crash('n1')]]) });
    expect(summary).toMatchObject({
      detections: 1,
      'mean detection time': 18.1 * SECOND,
      'shortest detection time': 18.1 * SECOND,
      'longest detection time': 18.1 * SECOND,
      'false suspicions': 0,
    });
  });

  test('a live peer behind a partition is suspected falsely, until a new version arrives', () => {
    const isolate: Action = { kind: 'isolate', who: named('n1'), answers: false, forUs: 35 * SECOND };
    const { summary } = run(gossip, { ...parts, actions: script([[57, isolate]]) });
    // Both suspect each other at 75.1 s; the heartbeats of 100 s arrive at 100.1 s.
    expect(summary).toMatchObject({ detections: 0, 'false suspicions': 2, 'mean mistake time': 25 * SECOND });
    expect(summary['false suspicion rate']).toBeCloseTo(2 / 240, 6);
  });

  test('a mistake lasts equally long if the entry expires in between', () => {
    const isolate: Action = { kind: 'isolate', who: named('n1'), answers: false, forUs: 35 * SECOND };
    const settings = { ...parts.settings, expiry: '40s', t4: '1s' };
    const { summary } = run(gossip, { ...parts, settings, actions: script([[57, isolate]]) });
    expect(summary).toMatchObject({ 'false suspicions': 2, 'mean mistake time': 25 * SECOND });
  });

  test.each([
    ['crash: { nodes: n1, restart: after 100s }', '1ms', null],
    ['crash: { nodes: n1, restart: after 100s }', '1h', null],
    ['isolate: { nodes: n1, for: 35s }', '1h', 25 * SECOND],
  ])('after "%s", with clocks %s ahead, the mean mistake time is %s', (fault, skew, value) => {
    const ended = runText(`system: gossip\nnodes: 2\nduration: 6m\nconfig: ${JSON.stringify(parts.settings)}
network: { latency: 100ms }\nfaults: [{ at: 0s, skew: { nodes: all, by: ${skew} } }, { at: 57s, ${fault} }]`);
    expect(collectStatistics(ended).values.find(({ name }) => name === 'mean mistake time')).toMatchObject({ value });
  });
});

import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { liveProcesses } from '../../../../protocols/common/world.ts';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { ACCURACY_METRICS } from '../../../../protocols/gossip/judge/accuracy.ts';
import type { JudgeState } from '../../../../protocols/gossip/judge/state.ts';
import { type GossipMessage, MESSAGES } from '../../../../protocols/gossip/messages.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { bytesOf, MINUTE, type RunSummary, SECOND, Simulation } from '../../../../sim/index.ts';
import { crash, operation, run } from '../../../support/protocols/runs.ts';
import { STILL, script, step } from '../context.ts';
import { JudgeFixture } from '../judge-fixture.ts';

const PUSH_SUM = { pushSum: { every: '2s' } };

describe('the numbers', () => {
  type Run = RunSummary<GossipTypes, JudgeState>;

  function runOf({ world, judged }: JudgeFixture, some: Partial<Run> = {}): Run {
    const before = { judged: new JudgeFixture().judged, gauges: {}, sentByKind: {}, processUpUs: 0 };
    const rest = { measuredFromUs: 0, sentByKind: {}, holdsSinceUs: {}, lastDisturbanceUs: null, processUpUs: 0 };
    return { world, judged, before, countEnded: () => 4, ...rest, ...some };
  }

  test('of a moment count the pairs of a holder and a live origin', () => {
    const fixture = new JudgeFixture({}, { nodes: 7 }).publish(6).tell(6, 0, 1).patch(6, { bytesSent: 5 }).stop(6);
    // n1 is four versions behind, n2 three, and so on. n5 has none.
    for (const holder of [1, 2, 3, 4]) fixture.publish(0).tell(0, holder);
    fixture.publish(0).publish(1).tell(1, 0).suspect(0, 1, 6);
    fixture.patch(2, { bytesSent: 30, hot: [{} as never] });
    expect(gossip.gauges?.(fixture.world, fixture.judged)).toMatchObject({
      coverage: 0.25,
      ...{ 'entries fresh': 0.1, 'entries 1 behind': 0.1, 'entries 2 behind': 0.1, 'entries 3 or more behind': 0.2 },
      ...{ 'entries missing': 0.5, 'dead entries': 2, 'bytes sent': 35, 'infective peers': 1, 'suspected living': 1 },
    });
  });

  test('of a run without an update have no times to reach the peers', () => {
    const numbers = gossip.summary?.(runOf(new JudgeFixture())) ?? {};
    expect(Object.keys(numbers).filter((name) => /%|per read/.test(name))).toEqual([
      'reached 50%',
      'reached 90%',
      'reached 99%',
      'reached 100%',
    ]);
    expect(Object.values(numbers).filter((value) => value !== 0 && !Number.isNaN(value))).toEqual([]);
  });

  test('of a run leave out the warm-up', () => {
    const fixture = new JudgeFixture({}, { nodes: 4 }).publish(0).tell(0, 1).forget(1, 0).tell(0, 1).suspect(1, 0);
    const { judged } = fixture.at(1).suspect(1);
    fixture.at(10).publish(0).at(12).tell(0, 1).at(16).tell(0, 2).publish(1).suspect(2, 0).at(19).suspect(2);
    fixture.patch(0, { bytesSent: 700, receipts: 10 });
    const before = { judged, gauges: { 'bytes sent': 200 }, sentByKind: {}, processUpUs: 0 };
    const sentByKind = { metadata: 10, entries: 2, digest: 5, read: 3, copy: 3 };
    const run = runOf(fixture, {
      measuredFromUs: 10 * SECOND,
      before,
      sentByKind,
      causedMessages: 12,
      processUpUs: 50 * SECOND,
    });
    const never = (percent: number) => ({
      [`reached ${percent}%`]: 0,
      [`time to ${percent}%`]: Infinity,
      [`rounds to ${percent}%`]: Infinity,
    });
    expect(gossip.summary?.(run)).toEqual({
      ...{
        updates: 2,
        'updates spreading': 1,
        residue: 0.5,
        t_ave: 4 * SECOND,
        t_last: 6 * SECOND,
        't_ave in rounds': 2,
        't_last in rounds': 3,
      },
      ...{
        'reached 50%': 0.5,
        'time to 50%': 2 * SECOND,
        'rounds to 50%': 1,
        ...never(90),
        ...never(99),
        ...never(100),
      },
      ...{ 'traffic per site': 1.5, 'entry messages': 12, 'redundant messages': 6, redundancy: 0.6 },
      ...{ 'send rate': 10, 'messages per read': 1.5, flickers: 0, detections: 0, 'mean detection time': NaN },
      ...{ 'shortest detection time': NaN, 'longest detection time': NaN },
      ...{ 'false suspicions': 1, 'false suspicion rate': 0.02, 'mean mistake time': 3 * SECOND },
    });
  });

  test('have the residue of the updates that had the time to spread, if there are any', () => {
    const fixture = new JudgeFixture({}, { nodes: 4 }).publish(0).tell(0, 1, 2).at(1).publish(1);
    const residue = (moreUs: number) =>
      gossip.summary?.(runOf(fixture.at(0, fixture.world.config.spreadBoundUs + moreUs))).residue;
    expect([residue(-1), residue(0)]).toEqual([0.5, 0.25]);
  });

  test('of push-sum are there only if it is on, and if they have a value', () => {
    const ofPushSum = (values = {}) =>
      Object.fromEntries(Object.entries(values).filter(([name]) => name in ACCURACY_METRICS));
    const accuracy = ({ world, judged }: JudgeFixture) => ofPushSum(gossip.gauges?.(world, judged));
    const pushSumRounds = (run: Run) => ofPushSum(gossip.summary?.(run));
    expect(accuracy(new JudgeFixture())).toEqual({});
    expect(pushSumRounds(runOf(new JudgeFixture()))).toEqual({});
    const fixture = new JudgeFixture(PUSH_SUM, { nodes: 5 });
    const rounds = (sinceUs: number | null) =>
      pushSumRounds(runOf(fixture, { holdsSinceUs: { 'means accurate': sinceUs } }));
    expect(pushSumRounds(runOf(fixture))).toEqual({});
    expect(rounds(null)).toEqual({ 'rounds until accurate': Infinity });
    for (const [peer, unchanged] of [3, 3, 2].entries()) {
      fixture.patch(peer, { pushSum: { ...fixture.stateOf(peer).pushSum!, unchanged, rounds: 10 + peer } });
    }
    fixture.patch(3, { pushSum: null });
    expect(rounds(6 * SECOND)).toEqual({ 'rounds until accurate': 3, 'rounds until the last stop': 11 });
    expect(accuracy(fixture)).toEqual({ 'largest estimate error': 1, 'stopped peers': 0.4 });
    for (const peer of [0, 1, 2, 3, 4]) fixture.stop(peer);
    expect(accuracy(fixture)).toEqual({ 'largest estimate error': NaN, 'stopped peers': NaN });
  });
});

describe('metrics', () => {
  const usual = run(gossip, {
    nodes: 8,
    durationUs: 5 * MINUTE,
    settings: { strategy: 'described' },
    workload: [
      { operation: 'whoHas', arrivals: { kind: 'rate', perSecond: 1 } },
      { operation: 'whoIsThere', arrivals: { kind: 'rate', perSecond: 0.2 } },
    ],
    actions: script([
      [60, crash('n3', 20 * SECOND)],
      [100, crash('n4')],
    ]),
  });
  const gaugesOf = ({ simulation }: ReturnType<typeof run<GossipTypes, JudgeState>>) =>
    gossip.gauges?.(simulation.world, simulation.judged as JudgeState) ?? {};
  const gauges = gaugesOf(usual);
  const { summary, simulation } = usual;

  test('each metric has a definition, and each definition a metric', () => {
    const other = run(gossip, {
      nodes: 4,
      durationUs: MINUTE,
      settings: { strategy: 'described', t1: '5s', pushSum: { every: '1s', stop: 'arrivals' } },
      actions: script([
        [10, operation('addFile', 'n1', { file: 'new.txt' })],
        [30, operation('estimate', 'n1')],
        [40, operation('filesOf', 'n1', { quorum: 2 })],
      ]),
    });
    const numbers = [usual, other].flatMap((one) => [
      ...Object.entries(one.summary),
      ...Object.entries(gaugesOf(one)),
      ...one.simulation.history.flatMap(({ judgement }) => Object.entries(judgement?.measures ?? {})),
    ]);
    // These runs do not ask for the metrics per request.
    const names = [...numbers.map(([name]) => name), ...Object.keys(gossip.perRequest)];
    expect([...new Set(names)].sort()).toEqual(Object.keys(gossip.metrics).sort());
    // These runs may lack a detection, and a false suspicion.
    for (const [name, value] of numbers)
      expect(Number.isFinite(value) || /(detection|mistake) time/.test(name), name).toBe(true);
  });

  test('the shares of the staleness distribution add up to 1', () => {
    const shares = [
      'entries fresh',
      'entries 1 behind',
      'entries 2 behind',
      'entries 3 or more behind',
      'entries missing',
    ];
    expect(shares.reduce((sum, name) => sum + gauges[name], 0)).toBeCloseTo(1, 9);
  });

  test('messages are useful or redundant', () => {
    const { sentByKind } = simulation.summary();
    expect(summary['entry messages']).toBe(sentByKind.metadata);
    const { delivered } = simulation.counters;
    expect(summary['redundant messages']).toBe(delivered - (simulation.judged as JudgeState).usefulMessages);
    expect(summary.redundancy).toBeCloseTo(summary['redundant messages'] / delivered, 9);
  });

  test('bytes count all messages, also those of earlier incarnations', () => {
    let bytes = 0;
    const counting = new Simulation<GossipTypes>(simulation.plan, {
      observer: {
        effect(_, { kind, value }) {
          if (kind === 'send') bytes += bytesOf(MESSAGES, value as GossipMessage);
        },
      },
    });
    counting.run();
    expect(gauges['bytes sent']).toBe(bytes);
    expect(summary['send rate']).toBeCloseTo((bytes * 1e6) / simulation.summary().processUpUs, 6);
  });

  test('one update, calculated by hand: it arrives at 3 s and 5 s', () => {
    const { summary: byHand } = run(gossip, {
      ...STILL,
      nodes: 4,
      durationUs: 9 * SECOND,
      settings: { ...STILL.settings, t2: '1d', t3: '1d' },
      network: { latency: { kind: 'constant', us: 0 } },
      actions: script([
        [3, step('n0', { do: 'tellOwn', to: 'n1' })],
        [5, step('n0', { do: 'tellOwn', to: 'n2' })],
        [6, step('n0', { do: 'tellOwn', to: 'n2' })],
      ]),
    });
    // Four peers look at time 0; only n0's update goes anywhere: to n1 after 3 s and to n2 after 5 s.
    expect(byHand).toMatchObject({
      updates: 4,
      t_ave: 4 * SECOND,
      t_last: 5 * SECOND,
      residue: (0.25 + 3 * 0.75) / 4,
      'time to 50%': 3 * SECOND,
      'reached 50%': 0.25,
      'reached 100%': 0,
      'entry messages': 3,
      'redundant messages': 1,
      'traffic per site': 3 / 16,
    });
  });
});

test('the spread of one update is that of its file in the stores, while all peers publish', () => {
  const added = { at: '2s', addFile: { node: 3, file: 'new.txt' } };
  const traced = simulate(gossip, { nodes: 10, duration: '15s', config: { t1: '1s', t2: '300ms' }, script: added });
  const { simulation } = traced;
  const firstUs = new Map<number, number>();
  while (simulation.step() && !firstUs.has(10)) {
    const holders = liveProcesses(simulation.world).filter(({ state }) =>
      [state.own, ...state.store.map(({ metadata }) => metadata)].some(({ files }) => files.includes('new.txt')),
    ).length;
    if (firstUs.has(holders)) continue;
    firstUs.set(holders, simulation.nowUs);
    expect(traced.metric('last update coverage')).toBe(holders === 0 ? null : holders / 10);
  }
  expect(traced.metric('last update time to 90%')).toBe(firstUs.get(9) - firstUs.get(1));
});

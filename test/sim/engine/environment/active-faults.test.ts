/** Overlapping faults compose, and each ends only its own effect. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../../sim/engine/engine.ts';
import { FAULTS } from '../../../../sim/faults/kinds.ts';
import { type Plan, Simulation } from '../../../../sim/index.ts';
import { at, MS, planFor } from '../../../support/engine/scripted-runs.ts';
import { who } from '../../../support/engine/selectors.ts';
import { runs } from '../../../support/long.ts';

type Timed = ReturnType<typeof at>;

/** p0 and p1 share a host, and so do p2 and p3. */
const planWith = (actions: readonly object[], parts: object = {}) =>
  planFor({ nodes: 4, settings: { perHost: 2 }, durationUs: 100_000 * MS, actions: actions as Timed[], ...parts });

/** All that faults can change, at this time. */
function conditionAt(ms: number, plan: Plan) {
  const engine = new Engine(plan, {});
  engine.begin();
  engine.advance(ms * MS, Infinity);
  const { network, members, processes, nowUs } = engine;
  return processes.map(({ address, status, disk, hostRecord }) => ({
    status,
    disk,
    isHostUp: hostRecord.up,
    clockMs: Math.round(members.localUs(address, nowUs) / MS),
    secondUs: members.realUs(address, 1_000 * MS),
    links: processes.map(({ address: to }) => {
      const link = { ...network.link(address, to) };
      return { ...link, isCut: network.isCut(address, to), delayUs: network.delayUs(link, address, to, 0, nowUs) };
    }),
  }));
}

const nodes = fc.constantFrom('p0', 'p1', 'p2', 'all');
const millis = fc.integer({ min: 1, max: 900 }).map((ms) => `${ms}ms`);
const share = fc.constantFrom(0.25, 0.5, 1);

/** The entries of each fault that has a duration, without it. */
const LASTING = {
  crash: fc.record({ nodes }),
  crashHost: fc.record({ nodes }),
  degrade: fc.record({ nodes, latency: millis, loss: share, duplicate: share }),
  disk: fc.oneof(
    fc.record({ nodes, writes: fc.constantFrom('lost', 'torn', 'refused') }),
    fc.record({ nodes, latency: millis }),
  ),
  isolate: fc.record({ nodes }),
  partition: fc.record({ between: fc.tuple(nodes, fc.constant('rest')), 'one-way': fc.boolean() }),
  pause: fc.record({ nodes }),
  skew: fc.record({ nodes, by: millis, drift: fc.constantFrom(0, -400_000, 10_000, 500_000) }),
};
const INSTANT = [
  'delayMessage',
  'deliver',
  'dropMessage',
  'duplicateMessage',
  'heal',
  'leave',
  'lose',
  'restart',
  'restartHost',
  'resume',
  'skip',
];
const KINDS = Object.keys(LASTING);

const isCrash = (kind: string) => kind === 'crash' || kind === 'crashHost';

function lasting(kind: string, entry: object, fromS: number, untilS: number | null): Timed {
  const duration = untilS === null ? {} : { [isCrash(kind) ? 'restart' : 'for']: `${untilS - fromS}s` };
  return at(fromS * 1_000, kind, { ...entry, ...duration });
}

test('each kind of fault is drawn below, or has no duration', () => {
  expect([...KINDS, ...INSTANT].sort()).toEqual(Object.keys(FAULTS));
});

describe.each(KINDS)('after the end of a fault %s', (kind) => {
  // A pause ends with its process.
  const others = KINDS.filter((other) => !(isCrash(kind) && other === 'pause'));
  const second = fc.integer({ min: 1, max: 9 });

  test.each(others)('an overlapping %s acts as it would alone, until its own end', async (otherKind) => {
    const drawn = fc.record({
      entry: LASTING[kind],
      otherEntry: LASTING[otherKind],
      fromS: second,
      otherFromS: second,
      otherUntilS: fc.constantFrom(20, null),
    });
    await fc.assert(
      fc.property(drawn, ({ entry, otherEntry, fromS, otherFromS, otherUntilS }) => {
        const other = lasting(otherKind, otherEntry, otherFromS, otherUntilS);
        const both = planWith([lasting(kind, entry, fromS, 10), other]);
        for (const ms of [15_000, 25_000]) expect(conditionAt(ms, both)).toEqual(conditionAt(ms, planWith([other])));
      }),
      { numRuns: runs(otherKind === kind ? 30 : 6) },
    );
  });
});

describe('while faults overlap', () => {
  const skew = (ms: number, entry: object) => at(ms, 'skew', { nodes: 'p0', ...entry });
  const disk = (ms: number, entry: object) => at(ms, 'disk', { nodes: 'p0', ...entry });
  const degrade = (ms: number, entry: object) => at(ms, 'degrade', entry);

  test.each([
    ['jumps of a clock add up', [skew(1, { by: '5s' }), skew(2, { by: '5s' })], { clockMs: 20_000 }],
    ['a jump keeps the drift', [skew(0, { drift: 100_000 }), skew(5_000, { by: '5s' })], { clockMs: 16_000 }],
    ['drifts add up', [skew(0, { drift: 100_000 }), skew(5_000, { drift: 200_000 })], { clockMs: 12_000 }],
    [
      'a clock runs at least at half speed',
      [skew(0, { drift: -500_000 }), skew(0, { drift: -500_000 }), skew(5_000, { by: '1s' })],
      { clockMs: 6_000, secondUs: 2_000 * MS },
    ],
    [
      'a full disk can also be slow, and latencies add up',
      [disk(1, { writes: 'refused' }), disk(2, { latency: '1ms' }), disk(3, { latency: '2ms' })],
      { disk: { writes: 'refused', latencyUs: 3 * MS } },
    ],
    [
      'a refused write is not lost',
      [disk(1, { writes: 'refused' }), disk(2, { writes: 'lost' })],
      { disk: { writes: 'refused' } },
    ],
    [
      'a lost write does not tear',
      [disk(1, { writes: 'torn' }), disk(2, { writes: 'lost' })],
      { disk: { writes: 'lost' } },
    ],
    [
      'the latencies of links add up, and losses are independent',
      [degrade(1, { latency: '20ms', loss: 0.5 }), degrade(2, { latency: '10ms', loss: 0.5 })],
      { links: Array(4).fill({ delayUs: 80 * MS, loss: 0.75 }) },
    ],
  ])('%s', (_, faults, expected) => {
    expect(conditionAt(10_000, planWith(faults))[0]).toMatchObject(expected);
  });
});

describe('the status of a process', () => {
  const crash = (ms: number, restart: string) => at(ms, 'crash', { nodes: 'p0', restart });
  const crashHost = (ms: number, restart: string) => at(ms, 'crashHost', { nodes: 'p0', restart });
  const pause = (ms: number, length: string) => at(ms, 'pause', { nodes: 'p0', for: length });

  test.each([
    ['`resume` ends all pauses', [pause(1, '20s'), pause(2, '30s'), at(3, 'resume', 'p0')], 'up'],
    ['`restart` ends all crashes', [crash(1, '20s'), crash(2, '30s'), at(3, 'restart', 'p0')], 'up'],
    [
      '`restartHost` ends all its crashes',
      [crashHost(1, '20s'), crashHost(2, '30s'), at(3, 'restartHost', 'p0')],
      'up',
    ],
    ['`restartHost` leaves a crash', [crash(1, '20s'), crashHost(2, '30s'), at(3, 'restartHost', 'p0')], 'down'],
    ['`restart` takes effect with the host', [crash(1, '20s'), crashHost(2, '5s'), at(3, 'restart', 'p0')], 'up'],
    ['a crash ends a pause', [pause(1, '20s'), crash(2, '1s')], 'up'],
    ['a pause that a crash has ended extends no other', [pause(1, '20s'), crash(2, '1ms'), pause(9, '1s')], 'up'],
  ])('%s', (_, faults, status) => {
    expect(conditionAt(10_000, planWith(faults))[0].status).toBe(status);
  });

  test('a service manager ends each crash after its own delay', () => {
    const plan = planWith([at(1_000, 'crash', 'p0'), at(4_000, 'crash', 'p0')], {
      supervise: [{ who: who('all'), afterUs: 5_000 * MS }],
    });
    expect(conditionAt(8_999, plan)[0].status).toBe('down');
    expect(conditionAt(9_000, plan)[0].status).toBe('up');
  });

  test('a process that churn has crashed does not start with its host', () => {
    const churn = [{ crashesPerSecond: 100, keep: 3, untilUs: 1_000 * MS }];
    const plan = planWith([at(2_000, 'crashHost', { nodes: 'all', restart: '1s' })], { churn });
    expect(conditionAt(10_000, plan).filter(({ status }) => status === 'down')).toHaveLength(1);
  });
});

describe('of two pauses', () => {
  const first = at(1_000, 'pause', { nodes: 'p0', for: '4s' });
  const second = at(2_000, 'pause', { nodes: 'p0', for: '7s' });

  function resumedAtUs(run: Simulation): number {
    while (run.world.process(0).status === 'paused') run.step();
    return run.nowUs;
  }

  test('one that is injected counts on its own branch only', () => {
    const run = new Simulation(planWith([first]));
    run.runUntil(second.atUs);
    const without = run.snapshot();
    run.inject(second.action, 'pause');
    const withBoth = run.snapshot();
    run.restore(without);
    expect(resumedAtUs(run)).toBe(5_000 * MS);
    run.restore(withBoth);
    expect(resumedAtUs(run)).toBe(9_000 * MS);
  });

  test.each([
    ['first', 0, 9_000],
    ['second', 1, 5_000],
  ])('the %s can be left out, as `why` does', (_, sequence, endMs) => {
    const run = new Simulation(planWith([first, second, at(1, 'skip', sequence)]));
    run.runUntil(second.atUs);
    expect(resumedAtUs(run)).toBe(endMs * MS);
  });

  test('one within the other reports that it changed nothing', () => {
    const run = new Simulation(planWith([first, at(2_000, 'pause', { nodes: 'p0', for: '1s' })]));
    run.run();
    expect(run.faults[1]).toMatchObject({ changed: 0, why: 'p0 was already paused' });
  });
});

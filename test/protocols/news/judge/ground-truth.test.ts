/** What the judge learns from the log and from the processes that are up. */

import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../lib/test.ts';
import { UNKNOWN } from '../../../../protocols/news/database/replication.ts';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import { EMPTY_TABLE, get, keysOf, newsKey, put, remove, scan } from '../../../../protocols/news/database/tables.ts';
import { news } from '../../../../protocols/news/index.ts';
import { findPrimary } from '../../../../protocols/news/judge/ground-truth.ts';
import { clockUs, EMPTY_JUDGE_STATE, numberKey, tick } from '../../../../protocols/news/judge/state.ts';
import type { DatabaseState } from '../../../../protocols/news/state.ts';
import { SECOND } from '../../../../sim/index.ts';
import { withMachine } from '../../../support/protocols/runs.ts';
import { JudgeHarness, PUBLISH } from './harness.ts';

const sport = { area: 'sport' };

/** The database with another epoch. */
function inEpoch({ durable }: DatabaseState, epoch: number): Partial<DatabaseState> {
  return { durable: { ...durable, configuration: { ...durable.configuration, epoch } } };
}

test('the clock of the judge counts thousandths of microseconds, and never stands still', () => {
  const first = tick(EMPTY_JUDGE_STATE, 0);
  const second = tick(first, 7);
  expect([first, second, tick(second, 7)].map(({ clock }) => clock)).toEqual([1, 7000, 7001]);
  expect([6999, 7000].map(clockUs)).toEqual([6, 7]);
  expect(numberKey(42)).toBe('0000000000000042');
});

test('at the start the judge knows the processes, and no area has a commission', () => {
  const { world } = new JudgeHarness({ standby: true, replicas: 2 });
  world.patch('database', { duty: 'asking' });
  const waiting = { sinceUs: 0, dueFromUs: 0, hadNode: false };
  expect(news.judge.init(world)).toMatchObject({
    ...{ databases: [0, 1], primary: 0, epoch: 0, upTo: { number: 0, epoch: 0 }, begun: 0, lastCommit: 0 },
    ...{ agentsUp: 1, databasesUp: 2, arbiterUp: true, canServeSinceUs: 0 },
    services: {
      commission1: { gateway: 4, gatewayUp: true, replicasUp: 2 },
      commission2: { gateway: 5, gatewayUp: true, replicasUp: 2 },
    },
    failovers: { broken: { sport: waiting, politics: waiting }, durationsUs: [] },
  });
  expect(Object.values(news.judge.init(world).totals)).toEqual([0, 0, 0, 0]);
  world.patch('standby', { duty: 'primary' });
  expect(news.judge.init(world).primary).toBe(1);
});

describe('the primary', () => {
  test.each([
    [[1, 2], 0, 1],
    [[2, 1], 0, 0],
    [[2, 1], 2, 0],
    [[2, 1], 3, null],
  ])('of two with the epochs %j, after epoch %i, is %s', (epochs, epoch, primary) => {
    const { world, database } = new JudgeHarness({ standby: true });
    world.patch('database', inEpoch(database, epochs[0]));
    world.patch('standby', { duty: 'primary', ...inEpoch(database, epochs[1]) });
    expect(findPrimary(world, { databases: [0, 1], epoch })).toBe(primary);
  });

  test('must know what is committed', () => {
    const harness = new JudgeHarness({ standby: true });
    const { judged } = harness;
    harness.observe(harness.world.patch('database', { committedUpTo: UNKNOWN }));
    expect(findPrimary(harness.world, judged)).toBeNull();
    expect(harness.judged).toBe(judged);
  });

  test('is followed into its new epoch, even without new entries', () => {
    const harness = new JudgeHarness({ standby: true });
    harness.observe(harness.world.patch('standby', { ...harness.database, ...inEpoch(harness.database, 1) }));
    expect(harness.judged).toMatchObject({ primary: 1, epoch: 1, upTo: { number: 2, epoch: 0 } });
    expect(harness.anomalies).toEqual({});
  });
});

describe('the log', () => {
  test('counts only as far as it is committed', () => {
    const harness = new JudgeHarness();
    const insert: Statement = { kind: 'insertNews', author: 'user2', ...sport, text: 'goal' };
    harness.log(insert, 5);
    const committed = harness.database.tables;
    harness.log(insert, 6);
    harness.observe(harness.world.patch('database', { committed, committedUpTo: 3 }));
    expect(harness.judged.upTo).toEqual({ number: 3, epoch: 0 });
    expect(scan(harness.judged.publications)).toEqual([
      { id: 1, ...sport, author: 'user2', text: 'goal', operation: 5, removedAt: null },
    ]);
  });

  test('leaves the judge as it is without new entries, and its fail-overs without a change of the areas', () => {
    const harness = new JudgeHarness({ standby: true });
    const { judged } = harness;
    harness.observe(harness.world.patch('standby', { duty: 'standby' }));
    expect(harness.judged).toBe(judged);
    expect(harness.publish().judged.failovers).toBe(judged.failovers);
  });

  test('gives each commit of an operation a later time, but none to a refusal', () => {
    const harness = new JudgeHarness().at(0, 3);
    harness.commitFor('user1', PUBLISH, 7);
    harness.commitFor('user1', PUBLISH, 8);
    harness.commitFor('user1', { kind: 'subscribe', ...sport }, 9);
    harness.commitFor('user1', PUBLISH);
    expect(scan(harness.judged.committedAt)).toEqual([3001, 3002]);
    expect(keysOf(harness.judged.published)).toEqual([7, 8].map(numberKey));
  });

  test('must not lose a committed entry', () => {
    const harness = new JudgeHarness();
    harness.observe(harness.world.patch('database', { committedUpTo: 1 }));
    expect(harness.check('one database acknowledges')).toEqual({
      message: 'entry 2 of epoch 0 was committed, but is not in the log of database',
      processes: [0],
    });
    expect(harness.judged.upTo).toEqual({ number: 1, epoch: 0 });
  });

  test.each([
    ['an entry of another epoch', 0, 1, { undone: 1 }],
    ['a snapshot of another epoch', 2, 1, { undone: 1 }],
    ['an entry of another epoch, after a snapshot', 1, 1, { undone: 1 }],
    ['the same entry, after a snapshot', 1, 0, {}],
    ['a snapshot of the same epoch', 2, 0, {}],
  ])('has %s in the place of the last committed one', (_name, cut, epoch, anomalies) => {
    const harness = new JudgeHarness();
    const { durable, committed } = harness.database;
    const all = [durable.log.entries[0], { ...durable.log.entries[1], epoch }];
    const log = { ...durable.log, snapshotAt: all[cut - 1] ?? durable.log.snapshotAt, entries: all.slice(cut) };
    harness.observe(harness.world.patch('database', { durable: { ...durable, log }, committed: { ...committed } }));
    expect(harness.anomalies).toEqual(anomalies);
    expect(harness.judged.upTo).toEqual({ number: 2, epoch });
  });

  test('may be cut after the last entry that the judge has seen', () => {
    const harness = new JudgeHarness();
    const { durable } = harness.database;
    const log = { ...durable.log, snapshotAt: { number: 5, epoch: 1 }, entries: [] };
    harness.observe(harness.world.patch('database', { durable: { ...durable, log }, committedUpTo: 5 }));
    expect(harness.anomalies).toEqual({});
    harness.observe(harness.world.patch('database', { committedUpTo: 1 }));
    expect(harness.anomalies).toEqual({ undone: 1 });
    expect(harness.judged.upTo).toEqual({ number: 1, epoch: 0 });
  });
});

describe('news that disappear', () => {
  const withoutFirst = ({ database }: JudgeHarness) => ({ news: remove(database.tables.news, newsKey('sport', 1)) });
  const LOST = { 'removed by another': 1, 'lost publish': 1 };

  test.each<readonly [string, (harness: JudgeHarness) => Statement, object]>([
    ['its deletion', (harness) => ({ kind: 'deleteNews', ...sport, id: 1, session: harness.session('user1') }), {}],
    ['a refused one', (harness) => ({ kind: 'deleteNews', ...sport, id: 1, session: harness.session('user2') }), LOST],
    [
      'that of another',
      (harness) => ({ kind: 'deleteNews', ...sport, id: 2, session: harness.session('user1') }),
      LOST,
    ],
    ['that of the area', (harness) => ({ kind: 'deleteArea', ...sport, session: harness.session('user1') }), {}],
    [
      'a refused one of the area',
      (harness) => ({ kind: 'deleteArea', ...sport, session: harness.session('user2') }),
      LOST,
    ],
    ['that of all its news', () => ({ kind: 'deleteNewsOf', ...sport }), {}],
    ['that of its row', () => ({ kind: 'deleteAreaRow', ...sport }), {}],
    ['that of the news of another area', () => ({ kind: 'deleteNewsOf', area: 'politics' }), LOST],
    ['that of the subscriptions', () => ({ kind: 'deleteSubscriptionsOf', ...sport }), LOST],
  ])('with %s', (_name, statement, anomalies) => {
    const harness = new JudgeHarness().publish(2);
    harness.log(statement(harness));
    harness.confirm(withoutFirst(harness));
    expect(harness.anomalies).toEqual(anomalies);
    expect(get(harness.judged.publications, numberKey(1))?.removedAt).toBe(harness.judged.clock);
  });

  test('are noticed even if they were published in the same commit', () => {
    const harness = new JudgeHarness();
    harness.log({ kind: 'insertNews', author: 'user2', ...sport, text: 'goal' });
    harness.confirm(withoutFirst(harness));
    expect(harness.anomalies).toEqual({ 'removed by another': 1 });
    expect(harness.check('only its author removes news')).toEqual({
      message: 'database has lost "goal" by user2 in sport: neither the news nor the area was deleted',
      processes: [0],
    });
  });

  test('are named by their number if the log never had them', () => {
    const harness = new JudgeHarness();
    harness.confirm({
      news: put(EMPTY_TABLE, newsKey('sport', 1), { id: 1, ...sport, author: 'ana', text: '', at: 0 }),
    });
    harness.confirm(withoutFirst(harness));
    expect(harness.check('only its author removes news')?.message).toMatch(/^database has lost #1 by ana in sport:/);
    expect(harness.judged.publications.size).toBe(0);
  });
});

test('an area is served if the gateway and a replica of its commission are up', () => {
  const harness = new JudgeHarness({ replicas: 2, areas: 1 });
  const check = () => harness.check('every area is served');
  const down = { message: 'sport is assigned to commission1, which is down', processes: [2] };
  expect(check()).toEqual({ message: 'sport is not assigned to a service', processes: [] });
  harness.assign('commission1', 'sport').stop('commission1-1');
  expect(check()).toBeNull();
  harness.stop('commission1-2');
  expect(check()).toEqual(down);
  harness.start('commission1-1');
  expect(check()).toBeNull();
  harness.stop('commission1');
  expect(check()).toEqual(down);
  harness.assign('commission9', 'sport');
  expect(check()).toEqual({ message: 'sport is assigned to commission9, which is down', processes: [] });
});

test.each([
  [[], true],
  [['user1'], true],
  [['agent1'], true],
  [['agent1', 'agent2'], false],
  [['commission1'], true],
  [['commission1', 'commission2-1'], false],
  [['database'], true],
  [['standby', 'arbiter'], true],
  [['database', 'arbiter'], false],
  [['database', 'standby'], false],
])('without %j the service can answer: %s', (names, can) => {
  const harness = new JudgeHarness({ agents: 2, standby: true }).at(3).stop(...names);
  expect(harness.judged.canServeSinceUs).toBe(can ? 0 : null);
  for (const name of names) harness.at(5).start(name);
  expect(harness.judged).toMatchObject({ canServeSinceUs: can ? 0 : 5 * SECOND, databases: [0, 1], databasesUp: 2 });
});

describe('a fail-over has seven seconds', () => {
  const LATE = { message: 'sport had no live service for too long', processes: [] };
  const broken = () => new JudgeHarness({ areas: 1 }).at(1).assign('commission1', 'sport').at(10).stop('commission1');
  const late = (harness: JudgeHarness) => harness.check('areas fail over in time');

  test('from the failure', () => {
    expect([late(broken().at(17)), late(broken().at(17, 1))]).toEqual([null, LATE]);
    expect(late(broken().at(17).assign('commission2', 'sport').at(60))).toBeNull();
    expect(late(broken().at(17, 1).assign('commission2', 'sport').at(60))).toEqual(LATE);
  });

  test('from the last start or stop of a server, but not from another change of the tables', () => {
    const harness = broken().at(12).stop('commission1-1').at(13).stop('user1');
    harness.at(14).commit({ kind: 'setAlive', name: 'commission1', alive: false });
    expect(harness.judged.failovers.broken).toEqual({
      sport: { sinceUs: 10 * SECOND, dueFromUs: 12 * SECOND, hadNode: true },
    });
    expect([late(harness.at(19)), late(harness.at(19, 1))]).toEqual([null, LATE]);
  });

  test('but not while the service cannot answer, and not if the commission comes back', () => {
    const harness = broken().stop('agent1').at(30);
    expect(late(harness)).toBeNull();
    harness.commit({ kind: 'setAlive', name: 'commission1', alive: false });
    expect(harness.judged.failovers.broken.sport.dueFromUs).toBe(30 * SECOND);
    expect(late(harness.at(60).assign('commission2', 'sport'))).toBeNull();
    expect(late(broken().at(30).start('commission1'))).toBeNull();
  });

  test('and its duration counts, but not the first assignment of an area', () => {
    const harness = broken().at(12).stop('commission1-1').at(13).assign('commission2', 'sport');
    expect(harness.judged.failovers).toEqual({ broken: {}, durationsUs: [3 * SECOND] });
    harness.commitFor('user1', { kind: 'addArea', area: 'chess' });
    expect(harness.judged.failovers.broken).toEqual({
      chess: { sinceUs: 13 * SECOND, dueFromUs: 13 * SECOND, hadNode: false },
    });
  });
});

describe('a database that gives each item the same id', () => {
  const reusing = withMachine(news, 'database', (machine) => ({
    ...machine,
    handle: (state, input, ctx) => machine.handle({ ...state, tables: { ...state.tables, nextNewsId: 1 } }, input, ctx),
  }));

  test.each([
    ['another text', { at: '2s', text: 'two', area: 'sport' }, true],
    ['the same text', { at: '2s', text: 'one', area: 'sport' }, true],
    ['an item before the acknowledgement', { at: '1002ms', text: 'two', area: 'sport' }, true],
    ['an item in another area', { at: '2s', text: 'two', area: 'politics' }, false],
  ])('then gets %s (%j): a publication is lost: %s', (_, { at, ...second }, isLost) => {
    const scenario = {
      variant: 'hardened',
      nodes: 1,
      duration: '3s',
      network: { latency: '5ms' },
      script: [
        { at: '1s', publish: { area: 'sport', text: 'one' } },
        { at, publish: second },
      ],
      expect: { 'no acknowledged publish is lost': 'always' },
    };
    const fails = (system: typeof news) => simulate(system, scenario).finish().failures.length > 0;
    expect([fails(news), fails(reusing)]).toEqual([false, isLost]);
  });
});

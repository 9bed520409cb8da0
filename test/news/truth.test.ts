/** What the judge learns from the log and from the processes that are up, and the properties that follow from it. */
import { describe, expect, test } from 'vitest';
import { ALONE, UNKNOWN } from '../../protocols/news/database/replication.ts';
import type { Overview, Statement } from '../../protocols/news/database/statements.ts';
import {
  EMPTY_TABLE,
  EMPTY_TABLES,
  get,
  keysOf,
  newsKey,
  put,
  remove,
  scan,
} from '../../protocols/news/database/tables.ts';
import { news } from '../../protocols/news/index.ts';
import { findPrimary } from '../../protocols/news/judge/ground-truth.ts';
import { clockUs, EMPTY_JUDGE_STATE, numberKey, tick } from '../../protocols/news/judge/state.ts';
import type { DatabaseState, State } from '../../protocols/news/state.ts';
import { SECOND } from '../../sim/index.ts';
import { ALL, Court, PUBLISH } from './court.ts';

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
  const { world } = new Court({ standby: true, replicas: 2 });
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
  expect(Object.values(news.judge.init(world).totals)).toEqual([0, 0, 0, 0, 0]);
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
    const { world, database } = new Court({ standby: true });
    world.patch('database', inEpoch(database, epochs[0]));
    world.patch('standby', { duty: 'primary', ...inEpoch(database, epochs[1]) });
    expect(findPrimary(world, { databases: [0, 1], epoch })).toBe(primary);
  });

  test('must know what is committed', () => {
    const court = new Court({ standby: true });
    const { judged } = court;
    court.observe(court.world.patch('database', { committedUpTo: UNKNOWN }));
    expect(findPrimary(court.world, judged)).toBeNull();
    expect(court.judged).toBe(judged);
  });

  test('is followed into its new epoch, even without new entries', () => {
    const court = new Court({ standby: true });
    court.observe(court.world.patch('standby', { ...court.database, ...inEpoch(court.database, 1) }));
    expect(court.judged).toMatchObject({ primary: 1, epoch: 1, upTo: { number: 2, epoch: 0 } });
    expect(court.anomalies).toEqual({});
  });
});

describe('the log', () => {
  test('counts only as far as it is committed', () => {
    const court = new Court();
    const insert: Statement = { kind: 'insertNews', author: 'user2', ...sport, text: 'goal' };
    court.log(insert, 5);
    const committed = court.database.tables;
    court.log(insert, 6);
    court.observe(court.world.patch('database', { committed, committedUpTo: 3 }));
    expect(court.judged.upTo).toEqual({ number: 3, epoch: 0 });
    expect(scan(court.judged.publications)).toEqual([
      { id: 1, ...sport, author: 'user2', text: 'goal', operation: 5, removedAt: null },
    ]);
  });

  test('leaves the judge as it is without new entries, and its fail-overs without a change of the areas', () => {
    const court = new Court({ standby: true });
    const { judged } = court;
    court.observe(court.world.patch('standby', { duty: 'standby' }));
    expect(court.judged).toBe(judged);
    expect(court.publish().judged.failovers).toBe(judged.failovers);
  });

  test('gives each commit of an operation a later time, but none to a refusal', () => {
    const court = new Court().at(0, 3);
    court.commitFor('user1', PUBLISH, 7);
    court.commitFor('user1', PUBLISH, 8);
    court.commitFor('user1', { kind: 'subscribe', ...sport }, 9);
    court.commitFor('user1', PUBLISH);
    expect(scan(court.judged.committedAt)).toEqual([3001, 3002]);
    expect(keysOf(court.judged.published)).toEqual([7, 8].map(numberKey));
  });

  test('must not lose a committed entry', () => {
    const court = new Court();
    court.observe(court.world.patch('database', { committedUpTo: 1 }));
    expect(court.check('one database acknowledges')).toEqual({
      message: 'entry 2 of epoch 0 was committed, but is not in the log of database',
      processes: [0],
    });
    expect(court.judged.upTo).toEqual({ number: 1, epoch: 0 });
  });

  test.each([
    ['an entry of another epoch', 0, 1, { undone: 1 }],
    ['a snapshot of another epoch', 2, 1, { undone: 1 }],
    ['an entry of another epoch, after a snapshot', 1, 1, { undone: 1 }],
    ['the same entry, after a snapshot', 1, 0, {}],
    ['a snapshot of the same epoch', 2, 0, {}],
  ])('has %s in the place of the last committed one', (_name, cut, epoch, anomalies) => {
    const court = new Court();
    const { durable, committed } = court.database;
    const all = [durable.log.entries[0], { ...durable.log.entries[1], epoch }];
    const log = { ...durable.log, snapshotAt: all[cut - 1] ?? durable.log.snapshotAt, entries: all.slice(cut) };
    court.observe(court.world.patch('database', { durable: { ...durable, log }, committed: { ...committed } }));
    expect(court.anomalies).toEqual(anomalies);
    expect(court.judged.upTo).toEqual({ number: 2, epoch });
  });

  test('may be cut after the last entry that the judge has seen', () => {
    const court = new Court();
    const { durable } = court.database;
    const log = { ...durable.log, snapshotAt: { number: 5, epoch: 1 }, entries: [] };
    court.observe(court.world.patch('database', { durable: { ...durable, log }, committedUpTo: 5 }));
    expect(court.anomalies).toEqual({});
    court.observe(court.world.patch('database', { committedUpTo: 1 }));
    expect([court.anomalies, court.judged.upTo]).toEqual([{ undone: 1 }, { number: 1, epoch: 0 }]);
  });
});

describe('news that disappear', () => {
  const withoutFirst = ({ database }: Court) => ({ news: remove(database.tables.news, newsKey('sport', 1)) });
  const LOST = { 'removed by another': 1, 'lost publish': 1 };

  test.each<readonly [string, (court: Court) => Statement, object]>([
    ['its deletion', (court) => ({ kind: 'deleteNews', ...sport, id: 1, session: court.session('user1') }), {}],
    ['a refused one', (court) => ({ kind: 'deleteNews', ...sport, id: 1, session: court.session('user2') }), LOST],
    ['that of another', (court) => ({ kind: 'deleteNews', ...sport, id: 2, session: court.session('user1') }), LOST],
    ['that of the area', (court) => ({ kind: 'deleteArea', ...sport, session: court.session('user1') }), {}],
    ['a refused one of the area', (court) => ({ kind: 'deleteArea', ...sport, session: court.session('user2') }), LOST],
    ['that of all its news', () => ({ kind: 'deleteNewsOf', ...sport }), {}],
    ['that of its row', () => ({ kind: 'deleteAreaRow', ...sport }), {}],
    ['that of the news of another area', () => ({ kind: 'deleteNewsOf', area: 'politics' }), LOST],
    ['that of the subscriptions', () => ({ kind: 'deleteSubscriptionsOf', ...sport }), LOST],
  ])('with %s', (_name, statement, anomalies) => {
    const court = new Court().publish(2);
    court.log(statement(court));
    court.confirm(withoutFirst(court));
    expect(court.anomalies).toEqual(anomalies);
    expect(get(court.judged.publications, numberKey(1))?.removedAt).toBe(court.judged.clock);
  });

  test('are noticed even if they were published in the same commit', () => {
    const court = new Court();
    court.log({ kind: 'insertNews', author: 'user2', ...sport, text: 'goal' });
    court.confirm(withoutFirst(court));
    expect(court.anomalies).toEqual({ 'removed by another': 1 });
    expect(court.check('only its author removes news')).toEqual({
      message: 'database has lost "goal" by user2 in sport: neither the news nor the area was deleted',
      processes: [0],
    });
  });

  test('are named by their number if the log never had them', () => {
    const court = new Court();
    court.confirm({ news: put(EMPTY_TABLE, newsKey('sport', 1), { id: 1, ...sport, author: 'ana', text: '', at: 0 }) });
    court.confirm(withoutFirst(court));
    expect(court.check('only its author removes news')?.message).toMatch(/^database has lost #1 by ana in sport:/);
    expect(court.judged.publications.size).toBe(0);
  });
});

test('nothing outlives its area: news, subscriptions, read marks and the assignment', () => {
  const court = new Court().publish().assign('commission1', 'sport');
  court.perform('user2', ALL);
  const seen = [court.check('nothing outlives its area')];
  court.commit({ kind: 'deleteAreaRow', ...sport });
  for (const table of ['news', 'subscriptions', 'marks', 'assignments']) {
    seen.push(court.check('nothing outlives its area'));
    court.confirm({ [table]: EMPTY_TABLE });
  }
  expect([...seen, court.check('nothing outlives its area')].map((found) => found?.message)).toEqual([
    undefined,
    'there are news of sport, which does not exist',
    'there are subscriptions of sport, which does not exist',
    'there are read marks of sport, which does not exist',
    'sport, which does not exist, is assigned to a commission',
    undefined,
  ]);
});

describe('an assignment', () => {
  test('is overwritten only if its commission is another one, and alive', () => {
    const court = new Court().assign('commission1', 'sport', 'sport');
    court.commit({ kind: 'compareAndSet', ...sport, expected: 'commission1', commission: 'commission2' });
    court.log({ kind: 'setAlive', name: 'commission1', alive: false });
    court.assign('commission2', 'sport');
    expect(court.anomalies).toEqual({});
    court.log({ kind: 'setAlive', name: 'commission1', alive: true });
    court.assign('commission1', 'sport');
    expect(court.check('no assignment is overwritten')).toEqual({
      message: 'sport was assigned to commission1, although commission2 served it and was alive',
      processes: [],
    });
  });

  const viewOf = (commission: string, alive = true, area = 'sport'): Overview => ({
    areas: [area],
    assignments: [{ area, commission }],
    commissions: ['commission1', 'commission2'].map((name) => ({
      name,
      address: 0,
      alive: alive || name !== commission,
    })),
  });
  const differing = (second: Overview | null, first = viewOf('commission1'), court = new Court({ agents: 2 })) => {
    court.world.patch('agent1', { view: first });
    court.world.patch('agent2', { view: second });
    return court.check('no area is served by two nodes');
  };

  test('differs between two agents if both would send clients to their commission', () => {
    const other = viewOf('commission2');
    expect(differing(other)).toEqual({
      message: 'agent1 sends clients of sport to commission1, agent2 to commission2',
      processes: [1, 2],
    });
    expect([
      differing(null),
      differing(viewOf('commission1')),
      differing(viewOf('commission2', false)),
      differing(viewOf('commission2', true, 'chess'), viewOf('commission1', true, 'chess')),
      differing(other, undefined, new Court({ agents: 2 }).stop('agent2')),
      differing(other, undefined, new Court({ agents: 2 }, 'hardened')),
    ]).toEqual(Array(6).fill(null));
  });
});

test('an area is served if the gateway and a replica of its commission are up', () => {
  const court = new Court({ replicas: 2, areas: 1 });
  const check = () => court.check('every area is served');
  const down = { message: 'sport is assigned to commission1, which is down', processes: [2] };
  expect(check()).toEqual({ message: 'sport is not assigned to a commission', processes: [] });
  court.assign('commission1', 'sport').stop('commission1-1');
  expect(check()).toBeNull();
  court.stop('commission1-2');
  expect(check()).toEqual(down);
  court.start('commission1-1');
  expect(check()).toBeNull();
  court.stop('commission1');
  expect(check()).toEqual(down);
  court.assign('commission9', 'sport');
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
  const court = new Court({ agents: 2, standby: true }).at(3).stop(...names);
  expect(court.judged.canServeSinceUs).toBe(can ? 0 : null);
  for (const name of names) court.at(5).start(name);
  expect(court.judged).toMatchObject({ canServeSinceUs: can ? 0 : 5 * SECOND, databases: [0, 1], databasesUp: 2 });
});

describe('a fail-over has seven seconds', () => {
  const LATE = { message: 'sport had no live commission for too long', processes: [] };
  const broken = () => new Court({ areas: 1 }).at(1).assign('commission1', 'sport').at(10).stop('commission1');
  const late = (court: Court) => court.check('areas fail over in time');

  test('from the failure', () => {
    expect([late(broken().at(17)), late(broken().at(17, 1))]).toEqual([null, LATE]);
    expect(late(broken().at(17).assign('commission2', 'sport').at(60))).toBeNull();
    expect(late(broken().at(17, 1).assign('commission2', 'sport').at(60))).toEqual(LATE);
  });

  test('from the last start or stop of a server, but not from another change of the tables', () => {
    const court = broken().at(12).stop('commission1-1').at(13).stop('user1');
    court.at(14).commit({ kind: 'setAlive', name: 'commission1', alive: false });
    expect(court.judged.failovers.broken).toEqual({
      sport: { sinceUs: 10 * SECOND, dueFromUs: 12 * SECOND, hadNode: true },
    });
    expect([late(court.at(19)), late(court.at(19, 1))]).toEqual([null, LATE]);
  });

  test('but not while the service cannot answer, and not if the commission comes back', () => {
    const court = broken().stop('agent1').at(30);
    expect(late(court)).toBeNull();
    court.commit({ kind: 'setAlive', name: 'commission1', alive: false });
    expect(court.judged.failovers.broken.sport.dueFromUs).toBe(30 * SECOND);
    expect(late(court.at(60).assign('commission2', 'sport'))).toBeNull();
    expect(late(broken().at(30).start('commission1'))).toBeNull();
  });

  test('and its duration counts, but not the first assignment of an area', () => {
    const court = broken().at(12).stop('commission1-1').at(13).assign('commission2', 'sport');
    expect(court.judged.failovers).toEqual({ broken: {}, durationsUs: [3 * SECOND] });
    court.commitFor('user1', { kind: 'addArea', area: 'chess' });
    expect(court.judged.failovers.broken).toEqual({
      chess: { sinceUs: 13 * SECOND, dueFromUs: 13 * SECOND, hadNode: false },
    });
  });
});

test('two databases must not both be up, primary, and answer without waiting', () => {
  const check = (some: Partial<DatabaseState>, status: 'up' | 'paused' = 'up') => {
    const court = new Court({ standby: true });
    court.world.patch('standby', { duty: 'primary', ...some });
    court.world.set('standby', { status });
    return court.check('one database acknowledges');
  };
  expect(check({})).toEqual({ message: 'database and standby both acknowledge transactions alone', processes: [0, 1] });
  const waiting = { replication: { ...ALONE, required: true } };
  expect([check({ duty: 'standby' }), check(waiting), check({}, 'paused')]).toEqual([null, null, null]);
});

test('a change of a state concerns the judge and the properties that read it', () => {
  const { world } = new Court();
  const concerned = (name: string, some: Partial<State>) => {
    const { before, after } = world.patch(name, some);
    const touched = Object.keys(news.properties).filter((key) => news.properties[key].touchedBy?.(before, after));
    return news.judge.watches?.(before, after) ? ['judge', ...touched] : touched;
  };
  expect(concerned('database', { committed: EMPTY_TABLES })).toEqual(['judge']);
  expect(concerned('database', { committedUpTo: 9 })).toEqual(['judge']);
  expect(concerned('database', { duty: 'standby' })).toEqual(['judge', 'one database acknowledges']);
  expect(concerned('database', { replication: { ...ALONE, required: true } })).toEqual(['one database acknowledges']);
  expect(concerned('agent1', { view: { areas: [], assignments: [], commissions: [] } })).toEqual([
    'no area is served by two nodes',
  ]);
  expect([concerned('database', { answered: 3 }), concerned('agent1', { checking: [] })]).toEqual([[], []]);
  expect(concerned('user1', { token: 5 })).toEqual([]);
});

test('the properties that only an answer can break are marked', () => {
  expect(Object.keys(news.properties).filter((name) => !news.properties[name].aboutAnswers)).toEqual([
    'nothing outlives its area',
    'no area is served by two nodes',
    'no assignment is overwritten',
    'every area is served',
    'areas fail over in time',
    'one database acknowledges',
  ]);
});

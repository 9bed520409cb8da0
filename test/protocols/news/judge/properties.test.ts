import { describe, expect, test } from 'vitest';
import { ALONE } from '../../../../protocols/news/database/replication.ts';
import type { Overview } from '../../../../protocols/news/database/statements.ts';
import { EMPTY_TABLE, EMPTY_TABLES } from '../../../../protocols/news/database/tables.ts';
import { news } from '../../../../protocols/news/index.ts';
import type { DatabaseState, State } from '../../../../protocols/news/state.ts';
import { ALL, JudgeHarness, refused, shown } from './harness.ts';

const sport = { area: 'sport' };

test('nothing outlives its area: news, subscriptions, read marks and the assignment', () => {
  const harness = new JudgeHarness().publish().assign('commission1', 'sport');
  harness.perform('user2', ALL);
  const seen = [harness.check('nothing outlives its area')];
  harness.commit({ kind: 'deleteAreaRow', ...sport });
  for (const table of ['news', 'subscriptions', 'marks', 'assignments']) {
    seen.push(harness.check('nothing outlives its area'));
    harness.confirm({ [table]: EMPTY_TABLE });
  }
  expect([...seen, harness.check('nothing outlives its area')].map((found) => found?.message)).toEqual([
    undefined,
    'there are news of sport, which does not exist',
    'there are subscriptions of sport, which does not exist',
    'there are read marks of sport, which does not exist',
    'sport, which does not exist, is assigned to a service',
    undefined,
  ]);
});

describe('an assignment', () => {
  test('is overwritten only if its commission is another one, and alive', () => {
    const harness = new JudgeHarness().assign('commission1', 'sport', 'sport');
    harness.commit({ kind: 'compareAndSet', ...sport, expected: 'commission1', commission: 'commission2' });
    harness.log({ kind: 'setAlive', name: 'commission1', alive: false });
    harness.assign('commission2', 'sport');
    expect(harness.anomalies).toEqual({});
    harness.log({ kind: 'setAlive', name: 'commission1', alive: true });
    harness.assign('commission1', 'sport');
    expect(harness.check('no assignment is overwritten')).toEqual({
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
  const differing = (
    second: Overview | null,
    first = viewOf('commission1'),
    harness = new JudgeHarness({ agents: 2 }),
  ) => {
    harness.world.patch('agent1', { view: first });
    harness.world.patch('agent2', { view: second });
    return harness.check('no area is served by two nodes');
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
      differing(other, undefined, new JudgeHarness({ agents: 2 }).stop('agent2')),
      differing(other, undefined, new JudgeHarness({ agents: 2 }, 'hardened')),
    ]).toEqual(Array(6).fill(null));
  });
});

test('two databases must not both be up, primary, and answer without waiting', () => {
  const check = (some: Partial<DatabaseState>, status: 'up' | 'paused' = 'up') => {
    const harness = new JudgeHarness({ standby: true });
    harness.world.patch('standby', { duty: 'primary', ...some });
    harness.world.set('standby', { status });
    return harness.check('one database acknowledges');
  };
  expect(check({})).toEqual({ message: 'database and standby both acknowledge transactions alone', processes: [0, 1] });
  const waiting = { replication: { ...ALONE, required: true } };
  expect([check({ duty: 'standby' }), check(waiting), check({}, 'paused')]).toEqual([null, null, null]);
});

test('a change of a state concerns the judge and the properties that read it', () => {
  const { world } = new JudgeHarness();
  const concerned = (name: string, some: Partial<State>) => {
    const { before, after } = world.patch(name, some);
    const touched = Object.keys(news.properties).filter((key) => news.properties[key].touchedBy?.(before, after));
    return news.judge.watches?.(before, after) ? ['judge', ...touched] : touched;
  };
  expect(concerned('database', { committed: EMPTY_TABLES })).toEqual(['judge']);
  expect(concerned('database', { committedUpTo: 9 })).toEqual(['judge']);
  expect(concerned('database', { duty: 'standby' })).toEqual(['judge', 'one database acknowledges']);
  expect(concerned('database', { replication: { ...ALONE, required: true } })).toEqual([
    'judge',
    'one database acknowledges',
  ]);
  expect(concerned('agent1', { view: { areas: [], assignments: [], commissions: [] } })).toEqual([
    'no area is served by two nodes',
  ]);
  expect([concerned('database', { answered: 3 }), concerned('agent1', { checking: [] })]).toEqual([[], []]);
  expect(concerned('user1', { token: 5 })).toEqual([]);
});

test.each([
  ['a result', shown(), false],
  ['a refusal', refused('not subscribed'), true],
])('linearizability judges %s of a read without a subscription', (_, outcome, holds) => {
  const harness = new JudgeHarness();
  harness.at(1).perform('user2', { kind: 'unsubscribe', area: 'sport' });
  harness.at(2).rate('user2', ALL, outcome);
  const { checkFully } = news.properties['area histories are linearizable'];
  expect(checkFully(harness.world, harness.judged) === null).toBe(holds);
});

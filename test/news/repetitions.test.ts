/** Requests that come again, or whose outcome stays unknown: for the database, an agent, and the judge. */
import { describe, expect, test } from 'vitest';
import { agent } from '../../protocols/news/agent.ts';
import type { Operation, Overview } from '../../protocols/news/database/statements.ts';
import { get, initialTables, memberKey, put, scan, type Tables } from '../../protocols/news/database/tables.ts';
import { execute } from '../../protocols/news/database/transactions.ts';
import { news } from '../../protocols/news/index.ts';
import { checkArea } from '../../protocols/news/judge/area-history.ts';
import type { AgentTypes } from '../../protocols/news/types.ts';
import { configOf, Stage } from '../support/protocols/news/harness.ts';
import { ALL, Court, failed, PUBLISH, shown, UNREAD } from './court.ts';

test('a client that restarts numbers its requests from the beginning, and gets none of its old answers', () => {
  const config = configOf('hardened', { users: 1, areas: 1 });
  const statement = { kind: 'insertNews', author: 'user1', area: 'sport', text: 'goal' } as const;
  const send = (tables: Tables, incarnation: number, number: number, below: number) =>
    execute(tables, { statement, key: { client: 9, incarnation, number, below }, operation: null }, 0, config);
  const old = send(initialTables(config), 1, 3, 3).tables;
  const { tables, answer } = send(old, 2, 3, 1);
  expect(answer).toEqual({ kind: 'published', id: 2 });
  expect(scan(tables.requests)).toEqual([{ client: 9, incarnation: 2, below: 1, done: [{ number: 3, answer }] }]);
  expect(send(old, 2, 1, 1).answer).toEqual(answer);
});

test.each([
  [null, ['reply 7: one serves it']],
  ['two', ['reply 7: one serves it']],
  ['one', ['request 3: health check', 'request 0: locate sport']],
])('an agent answers from its view unless the client avoids that commission: with %s', (avoid, lines) => {
  const commissions = ['one', 'two'].map((name, i) => ({ name, address: 3 + i, alive: true }));
  const view: Overview = { commissions, areas: ['sport'], assignments: [{ area: 'sport', commission: 'one' }] };
  const stage = new Stage<AgentTypes>(agent, { role: 'agent', databases: [0] }, configOf('described'));
  stage.state = { ...stage.state, view };
  expect(stage.request(9, 7, { kind: 'ask', area: 'sport', avoid })).toEqual(lines);
});

describe('the history of an area', () => {
  const checked = ({ judged }: Court) => checkArea(judged, 'sport', get(judged.areas, 'sport')!, null, 10_000).kind;

  test('keeps news in the place of their first publication, even if others come before the second', () => {
    const court = new Court();
    const id = court.begin('user1', PUBLISH);
    court.commitFor('user1', PUBLISH, id);
    court.publish().perform('user2', ALL);
    court.commitFor('user1', PUBLISH, id);
    court.end(id, { kind: 'published', id: 3 });
    expect([court.anomalies, checked(court)]).toEqual([{ 'publish twice': 1 }, 'linearizable']);
  });

  test.each([
    ['unknown', 'linearizable'],
    ['no', 'violated'],
  ] as const)('with a failed deletion (executed: %s), and a reading without those news, is %s', (executed, found) => {
    const court = new Court().publish(2);
    const deletion: Operation = { kind: 'deleteNews', area: 'sport', id: 1, text: null };
    court.rate('user1', deletion, failed(executed));
    court.rate('user2', ALL, shown(2));
    expect(checked(court)).toBe(found);
  });
});

test.each([
  [1, 'lost: "news 2" counts as read, but user2 has never received it'],
  [2, 'correct'],
])('if the judge has forgotten the readings up to %i, two marked news that are not shown are %s', (floor, verdict) => {
  const court = new Court().publish(2);
  const deliveries = put(court.judged.deliveries, memberKey('sport', 'user2'), { floor, unread: [], all: [] });
  court.judged = { ...court.judged, deliveries };
  const mark = () => court.commit({ kind: 'markRead', user: 'user2', area: 'sport', upTo: 2 });
  expect(court.rate('user2', UNREAD, shown(), mark)).toBe(verdict);
});

describe('the numbers', () => {
  type Run = Parameters<NonNullable<typeof news.summary>>[0];
  const numbersOf = ({ world, judged }: Court) => {
    const run = { world, judged, measuredFromUs: 0, before: { judged: new Court().judged } } as unknown as Run;
    return { gauges: news.gauges!(world, judged), summary: news.summary!(run) };
  };

  test.each([
    [1, 0, 1],
    [0, 1, 0],
    [1, 1, 0.5],
  ])('of %i answers and %i failures have an availability of %d', (answers, failures, availability) => {
    const court = new Court();
    if (answers > 0) court.rate('user1', ALL, shown());
    if (failures > 0) court.rate('user1', ALL, failed('no'));
    expect(numbersOf(court)).toMatchObject({ gauges: { availability }, summary: { availability } });
  });

  test('have no queue without a replica, and no time for a commission that is back at once', () => {
    const court = new Court({ areas: 1 }).assign('commission1', 'sport').stop('commission1').start('commission1');
    expect(numbersOf(court.stop('commission1-1', 'commission2-1'))).toMatchObject({
      gauges: { 'node queue': 0, 'live replicas': 0 },
      summary: { 'fail-overs': 1, 'mean fail-over time': 0, 'longest fail-over time': 0 },
    });
  });
});

/** The history of an area, which the judge records and checks for linearizability. */

import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../../protocols/news/database/statements.ts';
import { get, keysOf, newsKey, put, scan } from '../../../../protocols/news/database/tables.ts';
import { checkArea, initialRecord } from '../../../../protocols/news/judge/area-history.ts';
import { type AreaOutcome, NO_AREA } from '../../../../protocols/news/judge/area-model.ts';
import { ALL, DONE, failed, JudgeHarness, listed, PUBLISH, refused, shown, UNREAD } from './harness.ts';

const news = (...ids: number[]): AreaOutcome => ({ kind: 'news', news: ids });
const no = (reason: string): AreaOutcome => ({ kind: 'refused', reason });
const YES: AreaOutcome = { kind: 'done' };

describe('the history', () => {
  const recordIn = (harness: JudgeHarness, area = 'sport') => get(harness.judged.areas, area)!;
  const last = (harness: JudgeHarness, area = 'sport') => scan(recordIn(harness, area).history).at(-1);
  const checked = (harness: JudgeHarness) => checkArea(harness.judged, 'sport', recordIn(harness), null, 10_000).kind;
  const deletion = (id: number): Operation => ({ kind: 'deleteNews', area: 'sport', id, text: null });

  test('begins with what the tables have', () => {
    const { tables } = new JudgeHarness().publish(2).publish(1, 'user1', 'politics').database;
    expect(initialRecord(tables, 'sport')).toEqual({
      initial: { exists: true, news: [1, 2], last: 3, subscribers: ['user1', 'user2'], read: {} },
      ...{ history: { size: 0, chunks: [] }, due: expect.any(Number), found: 'linearizable', message: '' },
    });
  });

  test.each<readonly [Operation, typeof DONE, object, AreaOutcome | null]>([
    [{ kind: 'unsubscribe', area: 'sport' }, DONE, { kind: 'unsubscribe' }, YES],
    [UNREAD, shown(1), { kind: 'read', unread: true }, news(1)],
    [ALL, refused('not subscribed'), { kind: 'read', unread: false }, no('not subscribed')],
    [PUBLISH, failed('unknown'), { kind: 'publish', news: null }, null],
    [deletion(1), DONE, { kind: 'deleteNews', news: 1, byAuthor: false }, YES],
    [deletion(9), DONE, { kind: 'deleteNews', news: 9, byAuthor: false }, YES],
    [{ kind: 'listAreas' }, listed('sport'), { kind: 'seesArea' }, { kind: 'seen', yes: true }],
    [{ kind: 'listSubscriptions' }, listed(), { kind: 'seesSubscription' }, { kind: 'seen', yes: false }],
  ])('records %j with %j', (operation, given, event, outcome) => {
    const harness = new JudgeHarness().publish().at(0, 5);
    harness.rate('user2', operation, given, () => harness.at(0, 9));
    const times = { start: 5000, end: outcome === null ? null : 9000 };
    expect(last(harness)).toEqual({ operation: { ...event, user: 'user2', id: 1 }, outcome, ...times });
  });

  test('leaves out what does not depend on the area', () => {
    const harness = new JudgeHarness();
    harness.rate('user2', ALL, refused('not logged in'));
    harness.rate('user2', { kind: 'deleteArea', area: 'sport' }, refused('not an administrator'));
    harness.rate('user2', PUBLISH, failed('no'));
    harness.rate('user2', { kind: 'listAreas' }, failed('unknown'));
    harness.rate('user2', { kind: 'logout' }, DONE);
    expect(scan(harness.judged.areas).map(({ history }) => history.size)).toEqual([0, 0]);
  });

  test('has a list in each area that exists, or that it shows', () => {
    const harness = new JudgeHarness();
    harness.rate('user1', { kind: 'listAreas' }, listed('chess'));
    expect(keysOf(harness.judged.areas)).toEqual(['chess', 'politics', 'sport']);
    expect(recordIn(harness, 'chess').initial).toBe(NO_AREA);
    // A list is checked only when the check is due.
    expect(harness.check('area histories are linearizable')).toBeNull();
    expect(checked(harness)).toBe('violated');
  });

  test('knows the author from the log, or from the tables at the start', () => {
    const harness = new JudgeHarness();
    harness.rate('user1', deletion(1), DONE, () => harness.publish());
    expect(last(harness)?.operation).toMatchObject({ news: 1, byAuthor: true });
    const row = { id: 5, area: 'sport', author: 'user1', text: '', at: 0 };
    harness.confirm({ news: put(harness.database.tables.news, newsKey('sport', 5), row) });
    harness.rate('user1', deletion(5), DONE);
    expect(last(harness)?.operation).toMatchObject({ news: 5, byAuthor: true });
  });

  test('is checked again as it grows, but not after each operation', () => {
    const harness = new JudgeHarness();
    const checks = new Set(Array.from({ length: 40 }, () => recordIn(harness.publish()).due));
    expect(checks.size).toBeGreaterThan(1);
    expect(checks.size).toBeLessThan(10);
    expect(recordIn(harness)).toMatchObject({ found: 'linearizable', message: '' });
  });

  test('is checked at once after a bad answer, but not after a failure or a crash', () => {
    const harness = new JudgeHarness().publish();
    const { due } = recordIn(harness);
    harness.rate('user2', ALL, failed('unknown'));
    harness.begin('user2', ALL);
    harness.stop('user2');
    expect(last(harness)).toMatchObject({ operation: { id: 2 }, outcome: null, end: null });
    expect(recordIn(harness).due).toBe(due);
    harness.rate('user1', ALL, shown());
    const { message } = recordIn(harness);
    expect(recordIn(harness).found).toBe('violated');
    expect(harness.check('area histories are linearizable')).toEqual({ message, processes: [] });
    expect(recordIn(harness.publish(10))).toMatchObject({ found: 'violated', message });
  });

  test('that was undecided is not checked again before it is due', () => {
    const harness = new JudgeHarness().publish();
    const areas = put(harness.judged.areas, 'sport', { ...recordIn(harness), found: 'undecided' as const });
    harness.judged = { ...harness.judged, areas };
    harness.rate('user1', ALL, shown());
    expect(recordIn(harness).found).toBe('undecided');
  });

  test('includes the open operations of its own area', () => {
    const harness = new JudgeHarness();
    harness.begin('user1', { kind: 'login' });
    harness.begin('user1', { kind: 'deleteArea', area: 'politics' });
    harness.rate('user2', ALL, refused('no such area'));
    expect(checked(harness)).toBe('violated');
    harness.judged = new JudgeHarness().judged;
    harness.begin('user1', { kind: 'deleteArea', area: 'sport' });
    harness.rate('user2', ALL, refused('no such area'));
    expect(checked(harness)).toBe('linearizable');
  });

  test('takes the id of a publication from the log, even if it was committed after the client gave up', () => {
    const harness = new JudgeHarness();
    const id = harness.begin('user1', PUBLISH);
    harness.end(id, failed('unknown'));
    harness.commitFor('user1', PUBLISH, id);
    harness.perform('user2', ALL);
    expect(checked(harness)).toBe('linearizable');
  });

  test('counts news that were published twice by their first id', () => {
    const harness = new JudgeHarness();
    const twice = (id: number) => [harness.commitFor('user1', PUBLISH, id), harness.commitFor('user1', PUBLISH, id)];
    harness.rate('user1', PUBLISH, { kind: 'published', id: 2 }, twice);
    expect(last(harness)).toMatchObject({ operation: { news: 1 }, outcome: { news: 2 } });
    for (const id of [1, 2]) harness.rate('user2', ALL, shown(id));
    harness.perform('user1', { kind: 'unsubscribe', area: 'sport' });
    expect(checked(harness)).toBe('linearizable');
    harness.rate('user2', ALL, shown(1, 2, 7));
    expect(recordIn(harness).message).toMatch(/user2 reads all news: ("goal", "goal"|#7)/);
  });

  test('tries operations in the order of their commits first', () => {
    const harness = new JudgeHarness();
    const ids = Array.from({ length: 6 }, () => harness.begin('user1', PUBLISH));
    const answers = ids.toReversed().map((id) => harness.commitFor('user1', PUBLISH, id));
    for (const id of ids) harness.end(id, answers[5 - id] as typeof DONE);
    expect(checkArea(harness.judged, 'sport', recordIn(harness), null, 100)).toEqual({
      kind: 'linearizable',
      order: [5, 4, 3, 2, 1, 0],
      steps: 6,
    });
  });

  test('is told with the outcome of each operation', () => {
    const harness = new JudgeHarness().publish(2);
    harness.perform('user2', { kind: 'unsubscribe', area: 'sport' });
    harness.rate('user2', { kind: 'unsubscribe', area: 'sport' }, refused('no such area'));
    const other = new JudgeHarness().publish(2);
    other.rate('user2', ALL, shown(2, 1));
    other.rate('user2', ALL, shown());
    const third = new JudgeHarness();
    third.perform('user2', { kind: 'unsubscribe', area: 'sport' });
    third.rate('user2', { kind: 'subscribe', area: 'sport' }, refused('already subscribed'));
    expect([harness, other, third].map((each) => recordIn(each).message).join('\n')).toMatchInlineSnapshot(`
      "no order explains 1 of 4 operations on sport:
        00:00:00.000000 … 00:00:00.000000  user2 unsubscribes: refused, no such area
      no order explains 1 of 4 operations on sport:
        00:00:00.000000 … 00:00:00.000000  user2 reads all news: "news 2", "news 1"
      no order explains 2 of 2 operations on sport:
        00:00:00.000000 … 00:00:00.000000  user2 unsubscribes: done
        00:00:00.000000 … 00:00:00.000000  user2 subscribes: refused, already subscribed"
    `);
  });
});

describe('the history of an area', () => {
  const checked = ({ judged }: JudgeHarness) =>
    checkArea(judged, 'sport', get(judged.areas, 'sport')!, null, 10_000).kind;

  test('keeps news in the place of their first publication, even if others come before the second', () => {
    const harness = new JudgeHarness();
    const id = harness.begin('user1', PUBLISH);
    harness.commitFor('user1', PUBLISH, id);
    harness.publish().perform('user2', ALL);
    harness.commitFor('user1', PUBLISH, id);
    harness.end(id, { kind: 'published', id: 3 });
    expect(harness.anomalies).toEqual({ 'publish twice': 1 });
    expect(checked(harness)).toBe('linearizable');
  });

  test.each([
    ['unknown', 'linearizable'],
    ['no', 'violated'],
  ] as const)('with a failed deletion (executed: %s), and a reading without those news, is %s', (executed, found) => {
    const harness = new JudgeHarness().publish(2);
    const deletion: Operation = { kind: 'deleteNews', area: 'sport', id: 1, text: null };
    harness.rate('user1', deletion, failed(executed));
    harness.rate('user2', ALL, shown(2));
    expect(checked(harness)).toBe(found);
  });
});

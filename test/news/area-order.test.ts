/** The specification of an area, and the history that the judge records and checks with it. */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../protocols/news/database/statements.ts';
import { get, keysOf, newsKey, put, scan } from '../../protocols/news/database/tables.ts';
import { checkArea, initialRecord } from '../../protocols/news/judge/area-history.ts';
import {
  type AreaEvent,
  type AreaOutcome,
  type AreaState,
  areaModel,
  NO_AREA,
} from '../../protocols/news/judge/area-model.ts';
import { ALL, Court, DONE, failed, listed, PUBLISH, refused, shown, UNREAD } from './court.ts';

const AREA: AreaState = { exists: true, news: [2, 4, 6], subscribers: ['ben'], last: 7, read: {} };
const by = (user: string, fields: object) => ({ user, id: 0, ...fields }) as AreaEvent;
const news = (...ids: number[]): AreaOutcome => ({ kind: 'news', news: ids });
const no = (reason: string): AreaOutcome => ({ kind: 'refused', reason });
const YES: AreaOutcome = { kind: 'done' };

describe('the model', () => {
  const { step, key, reads } = areaModel(AREA, null);

  test('begins without news, subscribers and marks', () => {
    const added = step(NO_AREA, by('ana', { kind: 'addArea' }), YES);
    expect(added).toEqual({ exists: true, news: [], subscribers: [], last: 0, read: {} });
  });

  test.each<readonly [string, object, AreaOutcome | null, Partial<AreaState> | null]>([
    ['ana', { kind: 'addArea' }, no('area exists'), {}],
    ['ana', { kind: 'addArea' }, YES, null],
    ['ana', { kind: 'addArea' }, null, {}],
    ['ana', { kind: 'deleteArea' }, YES, { exists: false, news: [], subscribers: [] }],
    ['ana', { kind: 'deleteArea' }, no('no such area'), null],
    ['ana', { kind: 'subscribe' }, null, { subscribers: ['ana', 'ben'] }],
    ['ben', { kind: 'subscribe' }, no('already subscribed'), {}],
    ['ben', { kind: 'subscribe' }, no('no such area'), null],
    ['ben', { kind: 'unsubscribe' }, YES, { subscribers: [] }],
    ['ana', { kind: 'unsubscribe' }, no('not subscribed'), {}],
    ['ana', { kind: 'publish', news: null }, { kind: 'published', news: 8 }, { news: [2, 4, 6, 8], last: 8 }],
    ['ana', { kind: 'publish', news: 9 }, { kind: 'published', news: 7 }, null],
    ['ana', { kind: 'publish', news: 9 }, null, { news: [2, 4, 6, 9], last: 9 }],
    ['ana', { kind: 'publish', news: null }, null, {}],
    ['ana', { kind: 'deleteNews', news: 4, byAuthor: true }, YES, { news: [2, 6] }],
    ['ana', { kind: 'deleteNews', news: 4, byAuthor: false }, no('not the author'), {}],
    ['ana', { kind: 'deleteNews', news: 5, byAuthor: true }, no('no such news'), {}],
    ['ana', { kind: 'seesArea' }, { kind: 'seen', yes: true }, {}],
    ['ana', { kind: 'seesArea' }, { kind: 'seen', yes: false }, null],
    ['ana', { kind: 'seesArea' }, null, {}],
    ['ana', { kind: 'seesSubscription' }, { kind: 'seen', yes: false }, {}],
    ['ana', { kind: 'seesSubscription' }, { kind: 'seen', yes: true }, null],
    ['ben', { kind: 'seesSubscription' }, { kind: 'seen', yes: true }, {}],
    ['ben', { kind: 'read', unread: false }, news(2, 4, 6), { read: { ben: 6 } }],
    ['ben', { kind: 'read', unread: false }, null, { read: { ben: 6 } }],
    ['ben', { kind: 'read', unread: false }, news(2, 4), null],
    ['ben', { kind: 'read', unread: false }, news(2, 4, 5), null],
    ['ben', { kind: 'read', unread: false }, YES, null],
  ])('%s: %j with the outcome %j changes %j', (user, event, outcome, changes) => {
    expect(step(AREA, by(user, event), outcome)).toEqual(changes === null ? null : { ...AREA, ...changes });
  });

  test.each([
    [2, true, 0, [2, 4], 4],
    [2, true, 2, [4, 6], 6],
    [2, true, 6, [], 6],
    [2, false, 0, [4, 6], 0],
    [2, false, 2, [4, 6], 6],
    [1, false, 2, [6], 2],
    [1, false, 4, [6], 6],
    [3, false, 0, [2, 4, 6], 6],
    [5, false, 7, [2, 4, 6], 7],
  ])(
    'with a limit of %i, unread %s, and read up to %i, a reading has %j and marks %i',
    (limit, unread, mark, ids, to) => {
      const state = { ...AREA, read: { ben: mark } };
      const next = areaModel(state, limit).step(state, by('ben', { kind: 'read', unread }), news(...ids));
      expect(next).toEqual({ ...AREA, read: { ben: to } });
      expect(next === state).toBe(to === mark);
    },
  );

  test('a reading without news marks nothing, and the first news is unread', () => {
    const empty = { ...AREA, news: [] };
    const reading = by('ben', { kind: 'read', unread: true });
    expect(step(empty, reading, news())).toBe(empty);
    expect(step({ ...AREA, news: [1] }, reading, news(1))?.read).toEqual({ ben: 1 });
  });

  test('equal states have the same key, and others do not', () => {
    expect(key?.({ ...AREA, read: { ben: 4, ana: 2 } })).toBe('true/7/2,4,6/ben/ana:2,ben:4');
    expect(key?.({ ...AREA, read: { ana: 2, ben: 4 } })).toBe('true/7/2,4,6/ben/ana:2,ben:4');
  });

  test.each([
    ['seesArea', null, true],
    ['seesSubscription', null, true],
    ['publish', no('no such area'), true],
    ['read', news(), true],
    ['read', news(2), false],
    ['read', null, false],
    ['subscribe', YES, false],
  ])('%s with the outcome %j changes nothing: %s', (kind, outcome, expected) => {
    expect(reads?.(by('ana', { kind }), outcome)).toBe(expected);
  });

  test('narrows a history to each piece of news, to each user, and to all but each user', () => {
    const events: readonly (readonly [AreaEvent, AreaOutcome | null])[] = [
      [by('ana', { kind: 'publish', news: null }), { kind: 'published', news: 1 }],
      [by('ana', { kind: 'publish', news: 2 }), null],
      [by('ben', { kind: 'publish', news: null }), no('no such area')],
      [by('ana', { kind: 'deleteNews', news: 1, byAuthor: true }), YES],
      [by('ben', { kind: 'read', unread: false }), news(2, 3)],
      [by('ana', { kind: 'subscribe' }), YES],
      [by('ana', { kind: 'unsubscribe' }), YES],
      [by('ben', { kind: 'seesSubscription' }), { kind: 'seen', yes: true }],
      [by('ben', { kind: 'seesArea' }), { kind: 'seen', yes: true }],
    ];
    const history = events.map(([operation, outcome], start) => ({ operation, outcome, start, end: null }));
    const narrowed = [...(areaModel(AREA, null).narrowings?.(history) ?? [])].map((narrow) =>
      narrow(history)
        .map(({ start, outcome }) => (outcome?.kind === 'news' ? `${start}[${outcome.news}]` : start))
        .join(' '),
    );
    expect(narrowed).toEqual([
      '0 2 3 4[] 5 6 7 8',
      '1 2 4[2] 5 6 7 8',
      '2 4[3] 5 6 7 8',
      '0 1 2 3 5 6 8',
      '0 1 2 3 4[2,3] 7 8',
      '0 1 2 3 4[2,3] 7 8',
      '0 1 2 3 5 6 8',
    ]);
    expect(areaModel(AREA, 2).narrowings?.(history)).toEqual([]);
  });
});

describe('the history', () => {
  const recordIn = (court: Court, area = 'sport') => get(court.judged.areas, area)!;
  const last = (court: Court, area = 'sport') => scan(recordIn(court, area).history).at(-1);
  const checked = (court: Court) => checkArea(court.judged, 'sport', recordIn(court), null, 10_000).kind;
  const deletion = (id: number): Operation => ({ kind: 'deleteNews', area: 'sport', id, text: null });

  test('begins with what the tables have', () => {
    const { tables } = new Court().publish(2).publish(1, 'user1', 'politics').database;
    expect(initialRecord(tables, 'sport')).toEqual({
      initial: { exists: true, news: [1, 2], last: 3, subscribers: ['user1', 'user2'], read: {} },
      ...{ history: { size: 0, chunks: [] }, due: 8, found: 'linearizable', message: '' },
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
    const court = new Court().publish().at(0, 5);
    court.rate('user2', operation, given, () => court.at(0, 9));
    const times = { start: 5000, end: outcome === null ? null : 9000 };
    expect(last(court)).toEqual({ operation: { ...event, user: 'user2', id: 1 }, outcome, ...times });
  });

  test('leaves out what does not depend on the area', () => {
    const court = new Court();
    court.rate('user2', ALL, refused('not logged in'));
    court.rate('user2', { kind: 'deleteArea', area: 'sport' }, refused('not an administrator'));
    court.rate('user2', PUBLISH, failed('no'));
    court.rate('user2', { kind: 'listAreas' }, failed('unknown'));
    court.rate('user2', { kind: 'logout' }, DONE);
    expect(scan(court.judged.areas).map(({ history }) => history.size)).toEqual([0, 0]);
  });

  test('has a list in each area that exists, or that it shows', () => {
    const court = new Court();
    court.rate('user1', { kind: 'listAreas' }, listed('chess'));
    expect(keysOf(court.judged.areas)).toEqual(['chess', 'politics', 'sport']);
    expect(recordIn(court, 'chess').initial).toBe(NO_AREA);
    // A list is checked only when the check is due.
    expect(court.check('area histories are linearizable')).toBeNull();
    expect(checked(court)).toBe('violated');
  });

  test('knows the author from the log, or from the tables at the start', () => {
    const court = new Court();
    court.rate('user1', deletion(1), DONE, () => court.publish());
    expect(last(court)?.operation).toMatchObject({ news: 1, byAuthor: true });
    const row = { id: 5, area: 'sport', author: 'user1', text: '', at: 0 };
    court.confirm({ news: put(court.database.tables.news, newsKey('sport', 5), row) });
    court.rate('user1', deletion(5), DONE);
    expect(last(court)?.operation).toMatchObject({ news: 5, byAuthor: true });
  });

  test('is checked when it has grown by half, and by at least eight operations', () => {
    const court = new Court();
    const dues = Array.from({ length: 40 }, () => recordIn(court.publish()).due);
    expect([...new Set(dues)]).toEqual([8, 16, 24, 36, 54]);
    expect([dues[6], dues[7]]).toEqual([8, 16]);
    expect(recordIn(court)).toMatchObject({ found: 'linearizable', message: '' });
  });

  test('is checked at once after a bad answer, but not after a failure or a crash', () => {
    const court = new Court().publish();
    court.rate('user2', ALL, failed('unknown'));
    court.begin('user2', ALL);
    court.stop('user2');
    expect(last(court)).toMatchObject({ operation: { id: 2 }, outcome: null, end: null });
    expect(recordIn(court).due).toBe(8);
    court.rate('user1', ALL, shown());
    const { message } = recordIn(court);
    expect(recordIn(court)).toMatchObject({ due: 12, found: 'violated' });
    expect(court.check('area histories are linearizable')).toEqual({ message, processes: [] });
    expect(recordIn(court.publish(10))).toMatchObject({ due: 12, message });
  });

  test('that was undecided is not checked again before it is due', () => {
    const court = new Court().publish();
    const areas = put(court.judged.areas, 'sport', { ...recordIn(court), found: 'undecided' as const });
    court.judged = { ...court.judged, areas };
    court.rate('user1', ALL, shown());
    expect(recordIn(court).found).toBe('undecided');
  });

  test('includes the open operations of its own area', () => {
    const court = new Court();
    court.begin('user1', { kind: 'login' });
    court.begin('user1', { kind: 'deleteArea', area: 'politics' });
    court.rate('user2', ALL, refused('no such area'));
    expect(checked(court)).toBe('violated');
    court.judged = new Court().judged;
    court.begin('user1', { kind: 'deleteArea', area: 'sport' });
    court.rate('user2', ALL, refused('no such area'));
    expect(checked(court)).toBe('linearizable');
  });

  test('takes the id of a publication from the log, even if it was committed after the client gave up', () => {
    const court = new Court();
    const id = court.begin('user1', PUBLISH);
    court.end(id, failed('unknown'));
    court.commitFor('user1', PUBLISH, id);
    court.perform('user2', ALL);
    expect(checked(court)).toBe('linearizable');
  });

  test('counts news that were published twice by their first id', () => {
    const court = new Court();
    const twice = (id: number) => [court.commitFor('user1', PUBLISH, id), court.commitFor('user1', PUBLISH, id)];
    court.rate('user1', PUBLISH, { kind: 'published', id: 2 }, twice);
    expect(last(court)).toMatchObject({ operation: { news: 1 }, outcome: { news: 2 } });
    for (const id of [1, 2]) court.rate('user2', ALL, shown(id));
    court.perform('user1', { kind: 'unsubscribe', area: 'sport' });
    expect(checked(court)).toBe('linearizable');
    court.rate('user2', ALL, shown(1, 2, 7));
    expect(recordIn(court).message).toMatch(/user2 reads all news: ("goal", "goal"|#7)/);
  });

  test('tries operations in the order of their commits first', () => {
    const court = new Court();
    const ids = Array.from({ length: 6 }, () => court.begin('user1', PUBLISH));
    const answers = ids.toReversed().map((id) => court.commitFor('user1', PUBLISH, id));
    for (const id of ids) court.end(id, answers[5 - id] as typeof DONE);
    expect(checkArea(court.judged, 'sport', recordIn(court), null, 100)).toEqual({
      kind: 'linearizable',
      order: [5, 4, 3, 2, 1, 0],
      steps: 6,
    });
  });

  test('is told with the outcome of each operation', () => {
    const court = new Court().publish(2);
    court.perform('user2', { kind: 'unsubscribe', area: 'sport' });
    court.rate('user2', { kind: 'unsubscribe', area: 'sport' }, refused('no such area'));
    const other = new Court().publish(2);
    other.rate('user2', ALL, shown(2, 1));
    other.rate('user2', ALL, shown());
    const third = new Court();
    third.perform('user2', { kind: 'unsubscribe', area: 'sport' });
    third.rate('user2', { kind: 'subscribe', area: 'sport' }, refused('already subscribed'));
    expect([court, other, third].map((each) => recordIn(each).message).join('\n')).toMatchInlineSnapshot(`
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

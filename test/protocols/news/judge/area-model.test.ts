/** The sequential specification of an area. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { entriesOf } from '../../../../protocols/common/trie.ts';
import type { Statement, StatementResult } from '../../../../protocols/news/database/statements.ts';
import { initialTables, scan, type Tables } from '../../../../protocols/news/database/tables.ts';
import { execute } from '../../../../protocols/news/database/transactions.ts';
import {
  type AreaEvent,
  type AreaOutcome,
  type AreaState,
  areaModel,
  NO_AREA,
} from '../../../../protocols/news/judge/area-model.ts';
import { listLowest } from '../../../../protocols/news/judge/id-set.ts';
import { runs } from '../../../support/long.ts';
import { draft, newTwin, smallConfig, statementOf } from '../database/arbitraries.ts';

const AREA: AreaState = { exists: true, news: [2, 4, 6], subscribers: ['ben'], last: 7, read: {} };
const by = (user: string, fields: object) => ({ user, id: 0, ...fields }) as AreaEvent;
const news = (...ids: number[]): AreaOutcome => ({ kind: 'news', news: ids });
const no = (reason: string): AreaOutcome => ({ kind: 'refused', reason });
const YES: AreaOutcome = { kind: 'done' };

/** A step of the model from this state, with the ids as a list. */
function step(from: AreaState, event: AreaEvent, outcome: AreaOutcome | null, limit: number | null = null) {
  const model = areaModel(from, limit);
  const next = model.step(model.initial, event, outcome);
  if (next === model.initial) return from;
  if (next === null) return null;
  const subscribers = entriesOf(next.subscribers).map(([user]) => String(user));
  const read = Object.fromEntries(entriesOf(next.read));
  return { ...next, news: listLowest(next.news, 0, Infinity), subscribers: subscribers.sort(), read };
}

describe('the model', () => {
  const { reads } = areaModel(AREA, null);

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
      const next = step(state, by('ben', { kind: 'read', unread }), news(...ids), limit);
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
    const model = areaModel({ ...AREA, subscribers: ['ana', 'ben'] }, null);
    const keyAfter = (...events: AreaEvent[]) =>
      model.key(events.reduce((state, event) => model.step(state, event, null)!, model.initial));
    const [ana, ben] = ['ana', 'ben'].map((user) => by(user, { kind: 'read', unread: true }));
    const [two, four] = [2, 4].map((id) => by('ana', { kind: 'deleteNews', news: id, byAuthor: true }));
    const others = ['unsubscribe', 'deleteArea', 'publish'].map((kind) => by('ana', { kind, news: 8 }));
    expect(keyAfter(ana, ben, two, four)).toBe(keyAfter(four, two, ben, ana));
    const keys = [keyAfter(), ...[ana, ben, two, four, ...others].map((event) => keyAfter(event))];
    expect(new Set(keys).size).toBe(keys.length);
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
      '2 4[3] 5 6 7 8',
      '1 2 4[2] 5 6 7 8',
      '0 2 3 4[] 5 6 7 8',
      '0 1 2 3 5 6 8',
      '0 1 2 3 4[2,3] 7 8',
      '0 1 2 3 4[2,3] 7 8',
      '0 1 2 3 5 6 8',
    ]);
    expect(areaModel(AREA, 2).narrowings?.(history)).toEqual([]);
  });
});

describe('the model of one area', () => {
  test('explains all answers of the database', async () => {
    await fc.assert(
      fc.property(
        fc.array(draft, { maxLength: 100 }),
        fc.option(fc.integer({ min: 1, max: 3 })),
        (script, readLimit) => {
          const config = smallConfig({ readLimit });
          let tables = initialTables(config);
          const twin = newTwin(tables);
          const { step, initial } = areaModel(NO_AREA, readLimit);
          const chess = { tables, state: initial };
          script.forEach((one, atUs) => {
            const statement = statementOf(one, twin);
            const { result, tables: after } = execute(tables, { statement, key: null, operation: null }, atUs, config);
            twin.answer(statement, atUs);
            const seen = eventOf(statement, result, tables);
            tables = after;
            if (seen === null) return;
            const next = step(chess.state, seen.event, seen.outcome);
            expect(next, `${JSON.stringify(seen)} in ${JSON.stringify(chess.state)}`).not.toBeNull();
            chess.state = next!;
          });
        },
      ),
      { numRuns: runs(150) },
    );
  });
});

/** What a statement shows of the area chess, which does not exist at the start. */
function eventOf(
  statement: Statement,
  result: StatementResult,
  tables: Tables,
): { event: AreaEvent; outcome: AreaOutcome } | null {
  if (!('area' in statement) || statement.area !== 'chess' || !('session' in statement)) return null;
  if (result.kind === 'refused' && (result.reason === 'not logged in' || result.reason === 'not an administrator'))
    return null;
  const who = { user: statement.session.user, id: 0 };
  const outcome: AreaOutcome =
    result.kind === 'refused'
      ? { kind: 'refused', reason: result.reason }
      : result.kind === 'news'
        ? { kind: 'news', news: result.news.map(({ id }) => id) }
        : result.kind === 'published'
          ? { kind: 'published', news: result.id }
          : { kind: 'done' };
  switch (statement.kind) {
    case 'addArea':
    case 'deleteArea':
    case 'subscribe':
    case 'unsubscribe':
      return { event: { kind: statement.kind, ...who }, outcome };
    case 'read':
      return { event: { kind: 'read', unread: statement.unread, ...who }, outcome };
    case 'publish':
      return { event: { kind: 'publish', news: null, ...who }, outcome };
    case 'deleteNews': {
      const author = scan(tables.news).find(({ id, area: of }) => id === statement.id && of === 'chess')?.author;
      return { event: { kind: 'deleteNews', news: statement.id, byAuthor: author === who.user, ...who }, outcome };
    }
    default:
      return null;
  }
}

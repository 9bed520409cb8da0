/** The verdict on each kind of outcome, for answers that are true, and for those that a broken service gives. */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../protocols/news/database/statements.ts';
import { put, scan } from '../../protocols/news/database/tables.ts';
import { news } from '../../protocols/news/index.ts';
import type { NewsTypes } from '../../protocols/news/types.ts';
import { recordOf } from '../support/protocols/news/stub-world.ts';
import { ALL, Court, DONE, failed, listed, PUBLISH, refused, shown, UNREAD } from './court.ts';

const NEVER_COMMITTED = 'lost: acknowledged, but never committed';
const sport = { area: 'sport' };
const deletion = (id: number): Operation => ({ kind: 'deleteNews', ...sport, id, text: null });
const mark = (court: Court, upTo: number, user = 'user2') => court.commit({ kind: 'markRead', user, ...sport, upTo });
const leavesOut = (id: number) => `stale: leaves out "news ${id}", which existed all the time`;
const again = (id: number) => `duplicate: delivers "news ${id}" as unread, but user2 has received it before`;
const neverGot = (id: number) => `lost: "news ${id}" counts as read, but user2 has never received it`;

test('only correct answers and justified refusals are good', () => {
  const good = Object.entries(news.judge.verdicts).filter(([, verdict]) => verdict.good);
  expect(good.map(([name]) => name)).toEqual(['correct', 'refused']);
});

test('a verdict has the number of retries, and a reason only if it is bad', () => {
  const court = new Court().publish();
  expect(court.end(court.begin('user2', ALL), { ...shown(1), retries: 2 })).toStrictEqual({
    verdict: 'correct',
    measures: { retries: 2 },
  });
  expect(court.end(court.begin('user2', ALL), shown(1, 7))).toEqual({
    verdict: 'wrong',
    measures: { retries: 0 },
    why: 'shows #7, which was never committed',
  });
});

test('an operation without an outcome, or one that has ended before, counts as failed', () => {
  const court = new Court();
  const id = court.begin('user1', ALL);
  const record = recordOf<NewsTypes>(0, ALL, null, { id });
  expect(news.judge.verdict(court.judged, court.judged, record, court.world)).toEqual({ verdict: 'failed' });
  court.end(id, shown());
  const before = court.judged;
  expect(court.end(id, shown())).toEqual({ verdict: 'failed' });
  expect(court.judged).toBe(before);
});

describe('an acknowledged change', () => {
  const CHANGES: readonly (readonly [Operation, Operation])[] = [
    [{ kind: 'logout' }, { kind: 'login' }],
    [
      { kind: 'addArea', area: 'chess' },
      { kind: 'deleteArea', area: 'chess' },
    ],
    [
      { kind: 'deleteArea', ...sport },
      { kind: 'addArea', ...sport },
    ],
    [
      { kind: 'unsubscribe', ...sport },
      { kind: 'subscribe', ...sport },
    ],
  ];

  test.each(CHANGES)('%j is lost unless it is in the database, or was changed back meanwhile', (change, back) => {
    const court = new Court();
    const commit = (...all: Operation[]) => all.map((operation) => court.commitFor('user1', operation));
    expect(court.rate('user1', change, DONE)).toBe(NEVER_COMMITTED);
    expect(court.rate('user1', back, DONE)).toBe('correct');
    expect(court.rate('user1', change, DONE, () => commit(change, back))).toBe('correct');
    expect(court.rate('user1', change, DONE)).toBe(NEVER_COMMITTED);
    commit(change);
    expect(court.rate('user1', change, DONE)).toBe('correct');
    expect(court.rate('user1', back, DONE)).toBe(NEVER_COMMITTED);
  });

  test('a registration needs a session, and a deletion needs the news to be gone', () => {
    const court = new Court().publish(2);
    expect(court.rate('user1', { kind: 'register' }, { kind: 'loggedIn' })).toBe('correct');
    court.commitFor('user1', deletion(1));
    expect([1, 2].map((id) => court.rate('user1', deletion(id), DONE))).toEqual(['correct', NEVER_COMMITTED]);
    court.commitFor('user1', { kind: 'logout' });
    expect(court.rate('user1', { kind: 'register' }, { kind: 'loggedIn' })).toBe(NEVER_COMMITTED);
  });

  test('an outcome of another kind than the operation says nothing about the tables', () => {
    const court = new Court().publish();
    expect(court.rate('user1', ALL, DONE)).toBe('correct');
    expect(court.rate('user1', { kind: 'listAreas' }, shown(9))).toBe('correct');
    expect(court.anomalies).toEqual({});
  });
});

describe('a publication', () => {
  test('is lost if it was never committed, or with another id', () => {
    const court = new Court();
    const commit = (id: number) => court.commitFor('user1', PUBLISH, id);
    expect(court.rate('user1', PUBLISH, { kind: 'published', id: 1 }, commit)).toBe('correct');
    expect(court.anomalies).toEqual({});
    expect(court.rate('user1', PUBLISH, { kind: 'published', id: 1 }, commit)).toBe(NEVER_COMMITTED);
    expect(court.rate('user1', PUBLISH, { kind: 'published', id: 3 })).toBe(NEVER_COMMITTED);
    expect(court.check('no acknowledged publish is lost')).toEqual({
      message:
        'user1 asked to publish "goal" to sport: acknowledged, but never committed (2 such cases, this is the last)',
      processes: [court.world.addressOf('user1')],
    });
  });

  test('is a duplicate if it was committed twice, and so is a reading that shows both', () => {
    const court = new Court();
    const twice = (id: number) => [court.commitFor('user1', PUBLISH, id), court.commitFor('user1', PUBLISH, id)];
    expect(court.rate('user1', PUBLISH, { kind: 'published', id: 2 }, twice)).toBe('duplicate: published 2 times');
    expect(court.check('no publish appears twice')).toEqual({
      message: 'user1 published "goal" once, but sport got it 2 times',
      processes: [0],
    });
    expect(court.rate('user2', ALL, shown(1, 2))).toBe('duplicate: shows "goal" twice, although it was published once');
    court.commitFor('user1', deletion(1));
    // No operation has published these two.
    court.commitFor('user1', PUBLISH);
    court.commitFor('user1', PUBLISH);
    expect(court.rate('user2', ALL, shown(2, 3, 4))).toBe('correct');
    expect(court.anomalies).toEqual({ 'publish twice': 1 });
  });
});

describe('a reading of all news', () => {
  test('may show or leave out what was published or deleted meanwhile', () => {
    const court = new Court().publish(3);
    expect(court.rate('user2', ALL, shown(1, 2, 3), () => court.commitFor('user1', deletion(1)))).toBe('correct');
    expect(court.rate('user2', ALL, shown(3), () => court.commitFor('user1', deletion(2)))).toBe('correct');
    expect(court.rate('user2', ALL, shown(3), () => court.publish())).toBe('correct');
    expect(court.rate('user2', ALL, shown(2, 3, 4))).toBe('stale: shows "news 2", which was deleted before');
  });

  test('may show news that were in the tables from the start, or that exist in another area', () => {
    const court = new Court().publish(1, 'user1', 'politics');
    const row = { id: 5, ...sport, author: 'user1', text: 'old', at: 0 };
    court.confirm({ news: put(court.database.tables.news, 'sport|000000000005', row) });
    expect(court.rate('user2', ALL, shown(1, 5))).toBe('correct');
  });

  test('must have the news that the user has read, and the own ones count twice', () => {
    const court = new Court().publish(2);
    mark(court, 2);
    expect(court.rate('user2', ALL, shown(2))).toBe(leavesOut(1));
    expect(court.anomalies).toEqual({});
    expect(court.rate('user1', ALL, shown(1))).toBe(leavesOut(2));
    expect(court.check('clients read their writes')).toEqual({
      message: 'user1 asked to read all news of sport: leaves out "news 2", which existed all the time',
      processes: [court.world.addressOf('user1')],
    });
  });
});

test.each([
  ['all', [3, 4], 'correct'],
  ['all', [2, 4], leavesOut(3)],
  ['all', [2, 3], leavesOut(4)],
  ['all', [4], leavesOut(1)],
  ['unread', [1, 2], 'correct'],
  ['unread', [1, 3], leavesOut(2)],
  ['unread', [2, 3], leavesOut(1)],
  ['unread', [1], leavesOut(2)],
])('with a limit of two, a reading of %s of four news that shows %j is %s', (which, ids, verdict) => {
  const court = new Court({ readLimit: 2 }).publish(4);
  expect(court.rate('user2', which === 'all' ? ALL : UNREAD, shown(...ids))).toBe(verdict);
});

describe('unread news', () => {
  test.each([
    [1, 'correct'],
    [2, again(2)],
    [3, again(3)],
    [4, 'correct'],
  ])('after a reading of 2 and 3, one of %i is %s', (id, verdict) => {
    const court = new Court().publish(4);
    mark(court, 4);
    court.rate('user2', UNREAD, shown(2, 3));
    expect(court.rate('user2', UNREAD, shown(id))).toBe(verdict);
    expect(court.anomalies).toEqual(verdict === 'correct' ? {} : { 'unread twice': 1 });
  });

  test('were received with all news, if that reading has ended before this one began', () => {
    const court = new Court().publish(2);
    const both = () => court.perform('user2', ALL);
    expect(court.rate('user2', UNREAD, shown(1, 2), both)).toBe('correct');
    court.publish(2);
    both();
    expect(court.rate('user2', ALL, shown(1, 2, 3, 4))).toBe('correct');
    expect(court.anomalies).toEqual({});
    expect(court.rate('user2', UNREAD, shown(4))).toBe(again(4));
    expect(court.check('no unread news is delivered twice')?.message).toBe(
      'user2 asked to read the unread news of sport: delivers "news 4" as unread, but user2 has received it before',
    );
  });

  test('that come again are named as such, even if the answer has another mistake too', () => {
    const court = new Court().publish();
    court.perform('user2', UNREAD);
    expect(court.rate('user2', UNREAD, shown(1, 7))).toBe('wrong: shows #7, which was never committed');
    expect(court.check('no unread news is delivered twice')?.message).toMatch(/: delivers "news 1" as unread, /);
  });

  test('are not remembered with a limit on readings', () => {
    const court = new Court({ readLimit: 5 }).publish();
    court.perform('user2', UNREAD);
    expect(court.rate('user2', UNREAD, shown(1))).toBe('correct');
  });

  test('are remembered for 32 readings', () => {
    const court = new Court();
    const readings = (count: number) => {
      for (let i = 0; i < count; i++) court.publish().perform('user2', UNREAD);
    };
    const repeated = (id: number) => {
      const { judged } = court;
      const verdict = court.rate('user2', UNREAD, shown(id));
      court.judged = judged;
      return verdict;
    };
    readings(32);
    expect(repeated(1)).toBe(again(1));
    readings(1);
    expect([1, 2, 33].map(repeated)).toEqual(['correct', again(2), again(33)]);
    // A reading of all news has them too, but the judge has forgotten when they were delivered.
    court.perform('user2', ALL);
    expect([1, 2].map(repeated)).toEqual(['correct', again(2)]);
  });

  test('the judge keeps the last 32 readings of all news', () => {
    const court = new Court();
    for (let i = 0; i < 34; i++) court.publish().perform('user2', ALL);
    const [{ all, floor }] = scan(court.judged.deliveries);
    expect(floor).toBe(0);
    expect(all.map(({ last }) => last)).toEqual(Array.from({ length: 32 }, (_, i) => i + 3));
  });

  test('are lost if they were marked meanwhile, and no reading has delivered them', () => {
    const court = new Court().publish(3);
    expect(court.rate('user2', UNREAD, shown(1), () => mark(court, 2))).toBe(neverGot(2));
    expect(court.check('no unread news is lost')?.message).toBe(
      'user2 asked to read the unread news of sport: "news 2" counts as read, but user2 has never received it',
    );
    expect(court.rate('user2', UNREAD, shown())).toBe(leavesOut(3));
    expect(court.anomalies).toEqual({ 'unread lost': 1 });
  });

  const OTHER_AREA: Operation = { kind: 'read', area: 'politics', unread: true };
  const give = (operation: Operation, outcome: typeof DONE) => (court: Court) =>
    court.rate('user2', operation, outcome);

  test.each<readonly [string, (court: Court) => unknown, string]>([
    ['nothing', () => {}, neverGot(1)],
    ['another reading of the user is open', (court) => court.begin('user2', ALL), 'correct'],
    ['a reading of another user is open', (court) => court.begin('user1', ALL), neverGot(1)],
    ['a reading of another area is open', (court) => court.begin('user2', OTHER_AREA), neverGot(1)],
    ['a publication is open', (court) => court.begin('user2', PUBLISH), neverGot(1)],
    ['another reading has delivered it', give(UNREAD, shown(1)), 'correct'],
    ['a reading of all news has delivered it', give(ALL, shown(1)), 'correct'],
    ['a failed reading may have been executed', give(UNREAD, failed('unknown')), 'correct'],
    ['a failed reading was not executed', give(UNREAD, failed('no')), neverGot(1)],
    ['a failed publication may have been executed', give(PUBLISH, failed('unknown')), neverGot(1)],
    ['its author has deleted it', (court) => court.commitFor('user1', deletion(1)), 'correct'],
  ])('news that are marked but not shown, if meanwhile %s', (_name, meanwhile, verdict) => {
    const court = new Court().publish();
    expect(court.rate('user2', UNREAD, shown(), () => [mark(court, 1), meanwhile(court)])).toBe(verdict);
  });

  test.each([
    ['user2', 'correct'],
    ['user1', neverGot(1)],
  ])('a reading that was open when %s crashed may have delivered them', (crashed, verdict) => {
    const court = new Court().publish();
    const open = court.begin('user2', UNREAD);
    court.stop(crashed).start(crashed).end(open, failed('no'));
    expect(court.rate('user2', UNREAD, shown(), () => mark(court, 1))).toBe(verdict);
  });

  test('are not lost with a limit on readings', () => {
    const court = new Court({ readLimit: 5 }).publish();
    expect(court.rate('user2', UNREAD, shown(), () => mark(court, 1))).toBe('correct');
  });
});

describe('a list', () => {
  const AREAS: Operation = { kind: 'listAreas' };
  const OWN: Operation = { kind: 'listSubscriptions' };

  test('must have what existed all the time, and nothing else', () => {
    const court = new Court({ areas: 3 });
    expect(court.rate('user1', AREAS, listed('culture', 'politics', 'sport'))).toBe('correct');
    expect(court.rate('user1', OWN, listed('politics', 'sport'))).toBe('correct');
    expect(court.rate('user1', AREAS, listed('politics', 'sport'))).toBe(
      'stale: leaves out culture, which existed all the time',
    );
    expect(court.rate('user1', OWN, listed('culture', 'politics', 'sport'))).toBe(
      'stale: shows culture, which did not exist',
    );
    expect(court.anomalies).toEqual({});
    expect(court.rate('user1', OWN, listed('politics'))).toBe('stale: leaves out sport, which existed all the time');
    expect(court.anomalies).toEqual({ 'own write unseen': 1 });
  });

  test('may have, or leave out, what was changed and changed back', () => {
    const court = new Court();
    const change = (area: string, ...kinds: string[]) => {
      return () => kinds.map((kind) => court.commitFor('user1', { kind, area } as Operation));
    };
    const chess = change('chess', 'addArea', 'deleteArea');
    expect(court.rate('user1', OWN, listed('politics'), change('sport', 'unsubscribe', 'subscribe'))).toBe('correct');
    expect(court.rate('user1', AREAS, listed('chess', 'politics', 'sport'), chess)).toBe('correct');
    expect(court.rate('user1', AREAS, listed('politics'), chess)).toMatch(/^stale: leaves out sport/);
    expect(court.rate('user1', AREAS, listed('politics'), change('sport', 'deleteArea', 'addArea'))).toBe('correct');
  });
});

describe('a refusal', () => {
  test.each([
    ['not logged in', { 'own write unseen': 1 }],
    ['not subscribed', { 'own write unseen': 1 }],
    ['no such area', {}],
  ] as const)('with "%s" is wrong if that was not so', (reason, anomalies) => {
    const court = new Court();
    expect(court.rate('user1', ALL, refused(reason))).toBe(`wrong: refused with "${reason}", which was not true`);
    expect(court.anomalies).toEqual(anomalies);
  });

  test('is right if its reason was true at the start, or at the end', () => {
    const court = new Court();
    expect(court.rate('user1', deletion(1), refused('no such news'), () => court.publish())).toBe('refused');
    const deleted = () => court.commitFor('user1', deletion(1));
    expect(court.rate('user1', deletion(1), refused('no such news'), deleted)).toBe('refused');
    expect(court.rate('user1', { kind: 'register' }, refused('user exists'))).toBe('refused');
    expect(court.rate('user1', { kind: 'login' }, refused('no such user'))).toMatch(/^wrong/);
    court.world.patch('user1', { user: 'stranger' });
    expect(court.rate('user1', { kind: 'login' }, refused('no such user'))).toBe('refused');
  });

  test.each([
    [{ kind: 'register', user: 'user1' }, 'refused'],
    [{ kind: 'login', user: 'user1' }, 'refused'],
    [{ kind: 'login', user: 'user2' }, 'wrong'],
    [{ kind: 'deleteSubscriptionsOf', ...sport }, 'refused'],
    [{ kind: 'deleteAreaRow', ...sport }, 'refused'],
    [{ kind: 'deleteAreaRow', area: 'politics' }, 'wrong'],
    [{ kind: 'insertSubscription', user: 'user1', ...sport }, 'refused'],
    [{ kind: 'insertSubscription', user: 'user2', ...sport }, 'wrong'],
  ] as const)('during %j, any reason is %s', (statement, verdict) => {
    const court = new Court();
    const id = court.begin('user1', ALL);
    court.commit(statement);
    expect(court.end(id, refused('not the author')).verdict).toBe(verdict);
  });
});

describe('a failure', () => {
  test('is needless if the service could answer from the first moment of the operation', () => {
    const court = new Court().stop('agent1');
    expect(court.rate('user1', ALL, failed('no'))).toBe('failed');
    const early = court.at(5, -1).begin('user1', ALL);
    court.at(5).start('agent1').end(early, failed('no'));
    expect(court.anomalies).toEqual({});
    court.rate('user1', ALL, failed('no'));
    expect(court.check('no operation fails needlessly')).toEqual({
      message:
        'user1 asked to read all news of sport: no node could answer, although there were an agent, a commission and a database',
      processes: [court.world.addressOf('user1')],
    });
  });
});

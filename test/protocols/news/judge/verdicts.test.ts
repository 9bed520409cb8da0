/** The verdict on each kind of outcome, for answers that are true, and for those that a broken service gives. */

import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../../protocols/news/database/statements.ts';
import { memberKey, put, scan } from '../../../../protocols/news/database/tables.ts';
import { news } from '../../../../protocols/news/index.ts';
import type { NewsTypes } from '../../../../protocols/news/types.ts';
import { recordOf } from '../../../support/protocols/stub-world.ts';
import { ALL, DONE, failed, JudgeHarness, listed, PUBLISH, refused, shown, UNREAD } from './harness.ts';

const NEVER_COMMITTED = 'lost: acknowledged, but never committed';
const sport = { area: 'sport' };
const deletion = (id: number): Operation => ({ kind: 'deleteNews', ...sport, id, text: null });
const mark = (harness: JudgeHarness, upTo: number, user = 'user2') =>
  harness.commit({ kind: 'markRead', user, ...sport, upTo });
const leavesOut = (id: number) => `stale: leaves out "news ${id}", which existed all the time`;
const again = (id: number) => `duplicate: delivers "news ${id}" as unread, but user2 has received it before`;
const neverGot = (id: number) => `lost: "news ${id}" counts as read, but user2 has never received it`;

test('only correct answers and justified refusals are good', () => {
  const good = Object.entries(news.judge.verdicts).filter(([, verdict]) => verdict.good);
  expect(good.map(([name]) => name)).toEqual(['correct', 'refused']);
});

test('a verdict has the number of retries, and a reason only if it is bad', () => {
  const harness = new JudgeHarness().publish();
  expect(harness.end(harness.begin('user2', ALL), { ...shown(1), retries: 2 })).toStrictEqual({
    verdict: 'correct',
    measures: { retries: 2 },
  });
  expect(harness.end(harness.begin('user2', ALL), shown(1, 7))).toEqual({
    verdict: 'wrong',
    measures: { retries: 0 },
    why: 'shows #7, which was never committed',
  });
});

test('an operation without an outcome, or one that has ended before, counts as failed', () => {
  const harness = new JudgeHarness();
  const id = harness.begin('user1', ALL);
  const record = recordOf<NewsTypes>(0, ALL, null, { id });
  expect(news.judge.verdict(harness.judged, harness.judged, record, harness.world)).toEqual({ verdict: 'failed' });
  harness.end(id, shown());
  const before = harness.judged;
  expect(harness.end(id, shown())).toEqual({ verdict: 'failed' });
  expect(harness.judged).toBe(before);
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
    const harness = new JudgeHarness();
    const commit = (...all: Operation[]) => all.map((operation) => harness.commitFor('user1', operation));
    const confirmed = back.kind === 'login' ? ({ kind: 'loggedIn' } as const) : DONE;
    expect(harness.rate('user1', change, DONE)).toBe(NEVER_COMMITTED);
    expect(harness.rate('user1', back, confirmed)).toBe('correct');
    expect(harness.rate('user1', change, DONE, () => commit(change, back))).toBe('correct');
    expect(harness.rate('user1', change, DONE)).toBe(NEVER_COMMITTED);
    commit(change);
    expect(harness.rate('user1', change, DONE)).toBe('correct');
    expect(harness.rate('user1', back, confirmed)).toBe(NEVER_COMMITTED);
  });

  test('a registration needs a session, and a deletion needs the news to be gone', () => {
    const harness = new JudgeHarness().publish(2);
    expect(harness.rate('user1', { kind: 'register' }, { kind: 'loggedIn' })).toBe('correct');
    harness.commitFor('user1', deletion(1));
    expect([1, 2].map((id) => harness.rate('user1', deletion(id), DONE))).toEqual(['correct', NEVER_COMMITTED]);
    harness.commitFor('user1', { kind: 'logout' });
    expect(harness.rate('user1', { kind: 'register' }, { kind: 'loggedIn' })).toBe(NEVER_COMMITTED);
  });

  test('an outcome of another kind than the operation is wrong', () => {
    const harness = new JudgeHarness().publish();
    expect(harness.rate('user1', ALL, DONE)).toMatch(/^wrong/);
    expect(harness.rate('user1', { kind: 'listAreas' }, shown(9))).toMatch(/^wrong/);
    expect(harness.anomalies).toEqual({});
  });
});

describe('a publication', () => {
  test('is lost if it was never committed, or with another id', () => {
    const harness = new JudgeHarness();
    const commit = (id: number) => harness.commitFor('user1', PUBLISH, id);
    expect(harness.rate('user1', PUBLISH, { kind: 'published', id: 1 }, commit)).toBe('correct');
    expect(harness.anomalies).toEqual({});
    expect(harness.rate('user1', PUBLISH, { kind: 'published', id: 1 }, commit)).toBe(NEVER_COMMITTED);
    expect(harness.rate('user1', PUBLISH, { kind: 'published', id: 3 })).toBe(NEVER_COMMITTED);
    expect(harness.check('no acknowledged publish is lost')).toEqual({
      message:
        'user1 asked to publish "goal" to sport: acknowledged, but never committed (2 such cases, this is the last)',
      processes: [harness.world.addressOf('user1')],
    });
  });

  test('is a duplicate if it was committed twice, and so is a reading that shows both', () => {
    const harness = new JudgeHarness();
    const twice = (id: number) => [harness.commitFor('user1', PUBLISH, id), harness.commitFor('user1', PUBLISH, id)];
    expect(harness.rate('user1', PUBLISH, { kind: 'published', id: 2 }, twice)).toBe('duplicate: published 2 times');
    expect(harness.check('no publish appears twice')).toEqual({
      message: 'user1 published "goal" once, but sport got it 2 times',
      processes: [0],
    });
    const goals = (...ids: number[]) => ({
      ...shown(),
      news: shown(...ids).news.map((row) => ({ ...row, text: 'goal' })),
    });
    expect(harness.rate('user2', ALL, goals(1, 2))).toBe(
      'duplicate: shows "goal" twice, although it was published once',
    );
    const other = new JudgeHarness();
    for (const operation of [9, 9, 9]) other.commitFor('user1', PUBLISH, operation);
    expect(other.rate('user2', ALL, goals(1, 2, 3))).toBe(
      'duplicate: shows "goal" 3 times, although it was published once',
    );
    harness.commitFor('user1', deletion(1));
    // No operation has published these two.
    harness.commitFor('user1', PUBLISH);
    harness.commitFor('user1', PUBLISH);
    expect(harness.rate('user2', ALL, goals(2, 3, 4))).toBe('correct');
    expect(harness.rate('user2', ALL, shown(2, 3, 4))).toMatch(/^wrong: .* never wrote/);
    expect(harness.anomalies).toEqual({ 'publish twice': 1 });
  });
});

describe('a reading of all news', () => {
  test('may show or leave out what was published or deleted meanwhile', () => {
    const harness = new JudgeHarness().publish(3);
    expect(harness.rate('user2', ALL, shown(1, 2, 3), () => harness.commitFor('user1', deletion(1)))).toBe('correct');
    expect(harness.rate('user2', ALL, shown(3), () => harness.commitFor('user1', deletion(2)))).toBe('correct');
    expect(harness.rate('user2', ALL, shown(3), () => harness.publish())).toBe('correct');
    expect(harness.rate('user2', ALL, shown(2, 3, 4))).toBe('stale: shows "news 2", which was deleted before');
  });

  test('may show news that were in the tables from the start, but none of another area', () => {
    const harness = new JudgeHarness().publish(1, 'user1', 'politics');
    const row = { id: 5, ...sport, author: 'user1', text: 'news 5', at: 0 };
    harness.confirm({ news: put(harness.database.tables.news, 'sport|000000000005', row) });
    expect(harness.rate('user2', ALL, shown(5))).toBe('correct');
    expect(harness.rate('user2', ALL, shown(1, 5))).toMatch(/^wrong: .* politics/);
  });

  test('must have the news that the user has read, and the own ones count twice', () => {
    const harness = new JudgeHarness().publish(2);
    mark(harness, 2);
    expect(harness.rate('user2', ALL, shown(2))).toBe(leavesOut(1));
    expect(harness.anomalies).toEqual({});
    expect(harness.rate('user1', ALL, shown(1))).toBe(leavesOut(2));
    expect(harness.check('clients read their writes')).toEqual({
      message: 'user1 asked to read all news of sport: leaves out "news 2", which existed all the time',
      processes: [harness.world.addressOf('user1')],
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
  const harness = new JudgeHarness({ readLimit: 2 }).publish(4);
  expect(harness.rate('user2', which === 'all' ? ALL : UNREAD, shown(...ids))).toBe(verdict);
});

test.each([3, 16, 17, 40, 99])('with a limit and 100 unread news, a reading that skips to %i is stale', (id) => {
  const harness = new JudgeHarness({ readLimit: 2 }).publish(100);
  mark(harness, id - 3);
  expect(harness.rate('user2', UNREAD, shown(id - 2, id))).toBe(leavesOut(id - 1));
});

test.each([15, 16, 17, 40])('with 100 unread news, a reading that marks one more than its %i has lost it', (limit) => {
  const harness = new JudgeHarness({ readLimit: limit }).publish(100);
  const page = shown(...Array.from({ length: limit }, (_, index) => index + 1));
  expect(harness.rate('user2', UNREAD, page, () => mark(harness, limit + 1))).toBe(neverGot(limit + 1));
});

describe('unread news', () => {
  test.each([
    [1, 'correct'],
    [2, again(2)],
    [3, again(3)],
    [4, 'correct'],
  ])('after a reading of 2 and 3, one of %i is %s', (id, verdict) => {
    const harness = new JudgeHarness().publish(4);
    mark(harness, 4);
    harness.rate('user2', UNREAD, shown(2, 3));
    expect(harness.rate('user2', UNREAD, shown(id))).toBe(verdict);
    expect(harness.anomalies).toEqual(verdict === 'correct' ? {} : { 'unread twice': 1 });
  });

  test('were received with all news, if that reading has ended before this one began', () => {
    const harness = new JudgeHarness().publish(2);
    const both = () => harness.perform('user2', ALL);
    expect(harness.rate('user2', UNREAD, shown(1, 2), both)).toBe('correct');
    harness.publish(2);
    both();
    expect(harness.rate('user2', ALL, shown(1, 2, 3, 4))).toBe('correct');
    expect(harness.anomalies).toEqual({});
    expect(harness.rate('user2', UNREAD, shown(4))).toBe(again(4));
    expect(harness.check('no unread news is delivered twice')?.message).toBe(
      'user2 asked to read the unread news of sport: delivers "news 4" as unread, but user2 has received it before',
    );
  });

  test('that come again are named as such, even if the answer has another mistake too', () => {
    const harness = new JudgeHarness().publish();
    harness.perform('user2', UNREAD);
    expect(harness.rate('user2', UNREAD, shown(1, 7))).toBe('wrong: shows #7, which was never committed');
    expect(harness.check('no unread news is delivered twice')?.message).toMatch(/: delivers "news 1" as unread, /);
  });

  test('stay unread if a limited reading of all news has left out older ones', () => {
    const harness = new JudgeHarness({ readLimit: 2 }).publish(3);
    const verdicts = [ALL, UNREAD, UNREAD].map((reading) => harness.perform('user2', reading).verdict);
    expect(verdicts).toEqual(['correct', 'correct', 'correct']);
    expect(harness.rate('user2', UNREAD, shown(1))).toBe(again(1));
  });

  test('are remembered after many readings', () => {
    const harness = new JudgeHarness();
    const readings = (count: number) => {
      for (let i = 0; i < count; i++) harness.publish().perform('user2', UNREAD);
    };
    const repeated = (id: number) => {
      const { judged } = harness;
      const verdict = harness.rate('user2', UNREAD, shown(id));
      harness.judged = judged;
      return verdict;
    };
    readings(10);
    expect(repeated(1)).toBe(again(1));
    readings(90);
    expect([1, 99, 100].map(repeated)).toEqual([again(1), again(99), again(100)]);
    harness.perform('user2', ALL);
    expect([1, 99].map(repeated)).toEqual([again(1), again(99)]);
  });

  test('the judge keeps only the latest readings of all news', () => {
    const harness = new JudgeHarness();
    for (let i = 0; i < 100; i++) harness.publish().perform('user2', ALL);
    const [{ all, floor }] = scan(harness.judged.deliveries);
    expect(floor).toBe(0);
    expect(all.length).toBeLessThan(100);
    expect(all.at(-1)?.last).toBe(100);
  });

  test('are lost if they were marked meanwhile, and no reading has delivered them', () => {
    const harness = new JudgeHarness().publish(3);
    expect(harness.rate('user2', UNREAD, shown(1), () => mark(harness, 2))).toBe(neverGot(2));
    expect(harness.check('no unread news is lost')?.message).toBe(
      'user2 asked to read the unread news of sport: "news 2" counts as read, but user2 has never received it',
    );
    expect(harness.rate('user2', UNREAD, shown())).toBe(leavesOut(3));
    expect(harness.anomalies).toEqual({ 'unread lost': 1 });
  });

  const OTHER_AREA: Operation = { kind: 'read', area: 'politics', unread: true };
  const give = (operation: Operation, outcome: typeof DONE) => (harness: JudgeHarness) =>
    harness.rate('user2', operation, outcome);

  test.each<readonly [string, (harness: JudgeHarness) => unknown, string]>([
    ['nothing', () => {}, neverGot(1)],
    ['another reading of the user is open', (harness) => harness.begin('user2', ALL), neverGot(1)],
    [
      'an open reading was executed',
      (harness) => harness.commitFor('user2', ALL, harness.begin('user2', ALL)),
      'correct',
    ],
    ['a reading of another user is open', (harness) => harness.begin('user1', ALL), neverGot(1)],
    ['a reading of another area is open', (harness) => harness.begin('user2', OTHER_AREA), neverGot(1)],
    ['a publication is open', (harness) => harness.begin('user2', PUBLISH), neverGot(1)],
    ['another reading has delivered it', give(UNREAD, shown(1)), 'correct'],
    ['a reading of all news has delivered it', give(ALL, shown(1)), 'correct'],
    [
      'a failed reading was executed',
      (harness) => harness.rate('user2', UNREAD, failed('unknown'), (id) => harness.commitFor('user2', UNREAD, id)),
      'correct',
    ],
    ['a failed reading never reached the database', give(UNREAD, failed('unknown')), neverGot(1)],
    ['a failed reading was not executed', give(UNREAD, failed('no')), neverGot(1)],
    ['a failed publication may have been executed', give(PUBLISH, failed('unknown')), neverGot(1)],
    ['its author has deleted it', (harness) => harness.commitFor('user1', deletion(1)), 'correct'],
  ])('news that are marked but not shown, if meanwhile %s', (_name, meanwhile, verdict) => {
    const harness = new JudgeHarness().publish();
    expect(harness.rate('user2', UNREAD, shown(), () => [mark(harness, 1), meanwhile(harness)])).toBe(verdict);
  });

  test.each([
    ['user2', 'correct'],
    ['user1', neverGot(1)],
  ])('a reading that was open when %s crashed may have delivered them', (crashed, verdict) => {
    const harness = new JudgeHarness().publish();
    const open = harness.begin('user2', UNREAD);
    harness.stop(crashed).start(crashed).end(open, failed('no'));
    expect(harness.rate('user2', UNREAD, shown(), () => harness.commitFor('user2', UNREAD, open))).toBe(verdict);
  });

  test('are also lost with a limit on readings', () => {
    const harness = new JudgeHarness({ readLimit: 5 }).publish();
    expect(harness.rate('user2', UNREAD, shown(), () => mark(harness, 1))).toBe(neverGot(1));
  });
});

describe('a list', () => {
  const AREAS: Operation = { kind: 'listAreas' };
  const OWN: Operation = { kind: 'listSubscriptions' };

  test('must have what existed all the time, and nothing else', () => {
    const harness = new JudgeHarness({ areas: 3 });
    expect(harness.rate('user1', AREAS, listed('culture', 'politics', 'sport'))).toBe('correct');
    expect(harness.rate('user1', OWN, listed('politics', 'sport'))).toBe('correct');
    expect(harness.rate('user1', AREAS, listed('politics', 'sport'))).toBe(
      'stale: leaves out culture, which existed all the time',
    );
    expect(harness.rate('user1', OWN, listed('culture', 'politics', 'sport'))).toBe(
      'stale: shows culture, which did not exist',
    );
    expect(harness.anomalies).toEqual({});
    expect(harness.rate('user1', OWN, listed('politics'))).toBe('stale: leaves out sport, which existed all the time');
    expect(harness.anomalies).toEqual({ 'own write unseen': 1 });
  });

  test('may have, or leave out, what was changed and changed back', () => {
    const harness = new JudgeHarness();
    const change = (area: string, ...kinds: string[]) => {
      return () => kinds.map((kind) => harness.commitFor('user1', { kind, area } as Operation));
    };
    const chess = change('chess', 'addArea', 'deleteArea');
    expect(harness.rate('user1', OWN, listed('politics'), change('sport', 'unsubscribe', 'subscribe'))).toBe('correct');
    expect(harness.rate('user1', AREAS, listed('chess', 'politics', 'sport'), chess)).toBe('correct');
    expect(harness.rate('user1', AREAS, listed('politics'), chess)).toMatch(/^stale: leaves out sport/);
    expect(harness.rate('user1', AREAS, listed('politics'), change('sport', 'deleteArea', 'addArea'))).toBe('correct');
  });
});

describe('a refusal', () => {
  test.each([
    ['not logged in', { 'own write unseen': 1 }],
    ['not subscribed', { 'own write unseen': 1 }],
    ['no such area', {}],
  ] as const)('with "%s" is wrong if that was not so', (reason, anomalies) => {
    const harness = new JudgeHarness();
    expect(harness.rate('user1', ALL, refused(reason))).toBe(`wrong: refused with "${reason}", which was not true`);
    expect(harness.anomalies).toEqual(anomalies);
  });

  test('is right if its reason was true at the start, or at the end', () => {
    const harness = new JudgeHarness();
    expect(harness.rate('user1', deletion(1), refused('no such news'), () => harness.publish())).toBe('refused');
    const deleted = () => harness.commitFor('user1', deletion(1));
    expect(harness.rate('user1', deletion(1), refused('no such news'), deleted)).toBe('refused');
    expect(harness.rate('user1', { kind: 'register' }, refused('user exists'))).toBe('refused');
    expect(harness.rate('user1', { kind: 'login' }, refused('no such user'))).toMatch(/^wrong/);
    harness.world.patch('user1', { user: 'stranger' });
    expect(harness.rate('user1', { kind: 'login' }, refused('no such user'))).toBe('refused');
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
    const harness = new JudgeHarness();
    const id = harness.begin('user1', ALL);
    harness.commit(statement);
    expect(harness.end(id, refused('not the author')).verdict).toBe(verdict);
  });
});

describe('a failure', () => {
  test('is needless if the service could answer from the first moment of the operation', () => {
    const harness = new JudgeHarness().stop('agent1');
    expect(harness.rate('user1', ALL, failed('no'))).toBe('failed');
    const early = harness.at(5, -1).begin('user1', ALL);
    harness.at(5).start('agent1').end(early, failed('no'));
    expect(harness.anomalies).toEqual({});
    harness.rate('user1', ALL, failed('no'));
    expect(harness.check('no operation fails needlessly')).toEqual({
      message:
        'user1 asked to read all news of sport: no node responded, although an agent, a service and a database were up',
      processes: [harness.world.addressOf('user1')],
    });
  });
});

test.each([
  [1, 'lost: "news 2" counts as read, but user2 has never received it'],
  [2, 'correct'],
])('if the judge has forgotten the readings up to %i, two marked news that are not shown are %s', (floor, verdict) => {
  const harness = new JudgeHarness().publish(2);
  const deliveries = put(harness.judged.deliveries, memberKey('sport', 'user2'), { floor, unread: [], all: [] });
  harness.judged = { ...harness.judged, deliveries };
  const mark = () => harness.commit({ kind: 'markRead', user: 'user2', area: 'sport', upTo: 2 });
  expect(harness.rate('user2', UNREAD, shown(), mark)).toBe(verdict);
});

test('the verdict on a reading of unread news does not read the old news', () => {
  const harness = new JudgeHarness().publish(400);
  harness.perform('user2', UNREAD);
  harness.publish(2);
  let reads = 0;
  const count = (list: object, key: PropertyKey) => {
    reads++;
    return list[key];
  };
  const { tables } = harness.judged;
  const chunks = tables.news.chunks.map(({ keys, rows }) => ({ keys, rows: new Proxy(rows, { get: count }) }));
  harness.judged = { ...harness.judged, tables: { ...tables, news: { ...tables.news, chunks } } };
  expect(harness.rate('user2', UNREAD, shown(402))).toMatch(/leaves out "news 401"/);
  expect(reads).toBeLessThan(40);
});

/** All that a client can ask for, and every refusal, as a conversation with the whole system. */

import { describe, expect, test } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { MILLISECOND, type PlanParts, SECOND } from '../../../sim/index.ts';
import { expectExampleRun } from '../../support/protocols/example-run.ts';
import { answersIn, ask, runNews } from './runs.ts';

const QUICK = { latency: { kind: 'constant', us: MILLISECOND } } as const;

/** user1 is the administrator, user2 and user3 are not; no user is subscribed; the areas are politics and sport. */
function conversation(
  variant: string,
  lines: readonly (readonly [string, string, object?])[],
  settings: object = {},
): string[] {
  const actions = lines.map(([client, operation, args], i) =>
    ask(2 + i, client, operation, args as Record<string, unknown>),
  );
  const parts: PlanParts = {
    variant,
    network: QUICK,
    durationUs: (lines.length + 4) * SECOND,
    settings: { users: 3, areas: 2, subscriptions: 0, ...settings },
    actions,
  };
  const run = runNews(parts);
  expect(run.broken).toEqual([]);
  expect(
    run.simulation.history
      .map(({ judgement }) => judgement?.verdict)
      .filter((verdict) => verdict !== 'correct' && verdict !== 'refused'),
  ).toEqual([]);
  return answersIn(run);
}

describe.each(['described', 'hardened'])('%s', (variant) => {
  test('users log in and out, and are refused after a logout', () => {
    expect(
      conversation(
        variant,
        [
          ['user2', 'listAreas'],
          ['user2', 'publish', { area: 'sport', text: 'x' }],
          ['user2', 'login'],
          ['user2', 'listAreas'],
          ['user2', 'register'],
          ['user2', 'logout'],
          ['user2', 'listSubscriptions'],
          ['user2', 'logout'],
        ],
        { autoLogin: false },
      ),
    ).toEqual([
      'user2: list areas → refused: not logged in',
      'user2: publish "x" to sport → refused: not logged in',
      'user2: log in → logged in',
      'user2: list areas → politics, sport',
      'user2: register → refused: user exists',
      'user2: log out → done',
      'user2: list subscriptions → refused: not logged in',
      'user2: log out → refused: not logged in',
    ]);
  });

  test('users subscribe, read and unsubscribe', () => {
    expect(
      conversation(variant, [
        ['user2', 'read', { area: 'sport' }],
        ['user2', 'subscribe', { area: 'sport' }],
        ['user2', 'subscribe', { area: 'sport' }],
        ['user2', 'subscribe', { area: 'chess' }],
        ['user2', 'listSubscriptions'],
        ['user3', 'publish', { area: 'sport', text: 'one' }],
        ['user3', 'publish', { area: 'sport', text: 'two' }],
        ['user2', 'read', { area: 'sport', unread: true }],
        ['user2', 'read', { area: 'sport', unread: true }],
        ['user3', 'publish', { area: 'sport', text: 'three' }],
        ['user2', 'read', { area: 'sport' }],
        ['user2', 'read', { area: 'sport', unread: true }],
        ['user2', 'unsubscribe', { area: 'sport' }],
        ['user2', 'unsubscribe', { area: 'sport' }],
        ['user2', 'listSubscriptions'],
      ]),
    ).toEqual([
      'user2: read all news of sport → refused: not subscribed',
      'user2: subscribe to sport → done',
      'user2: subscribe to sport → refused: already subscribed',
      'user2: subscribe to chess → refused: no such area',
      'user2: list subscriptions → sport',
      'user3: publish "one" to sport → published',
      'user3: publish "two" to sport → published',
      'user2: read the unread news of sport → "one" by user3, "two" by user3',
      'user2: read the unread news of sport → none',
      'user3: publish "three" to sport → published',
      'user2: read all news of sport → "one" by user3, "two" by user3, "three" by user3',
      'user2: read the unread news of sport → none',
      'user2: unsubscribe from sport → done',
      'user2: unsubscribe from sport → refused: not subscribed',
      'user2: list subscriptions → none',
    ]);
  });

  test('only the author deletes a piece of news', () => {
    expect(
      conversation(variant, [
        ['user2', 'publish', { area: 'sport', text: 'mine' }],
        ['user3', 'deleteNews', { text: 'mine' }],
        // Not even an administrator may.
        ['user1', 'deleteNews', { area: 'sport', id: 1 }],
        ['user2', 'deleteNews', { area: 'sport', text: 'yours' }],
        ['user2', 'deleteNews', { area: 'politics', id: 1 }],
        ['user2', 'deleteNews', { area: 'sport', id: 1 }],
        ['user2', 'deleteNews', { area: 'sport', id: 1 }],
        ['user2', 'deleteNews', { area: 'chess', id: 1 }],
      ]),
    ).toEqual([
      'user2: publish "mine" to sport → published',
      'user3: delete "mine" from sport → refused: not the author',
      'user1: delete "mine" from sport → refused: not the author',
      'user2: delete "yours" from sport → refused: no such news',
      'user2: delete #1 from politics → refused: no such news',
      'user2: delete "mine" from sport → done',
      'user2: delete #1 from sport → refused: no such news',
      'user2: delete #1 from chess → refused: no such area',
    ]);
  });

  test('administrators add areas, and delete them with all their news', () => {
    expect(
      conversation(variant, [
        ['user2', 'addArea', { area: 'chess' }],
        ['user1', 'addArea', { area: 'chess' }],
        ['user1', 'addArea', { area: 'chess' }],
        ['user2', 'listAreas'],
        ['user2', 'subscribe', { area: 'chess' }],
        ['user2', 'publish', { area: 'chess', text: 'e4' }],
        ['user2', 'deleteArea', { area: 'chess' }],
        ['user1', 'deleteArea', { area: 'chess' }],
        ['user1', 'deleteArea', { area: 'chess' }],
        ['user2', 'read', { area: 'chess' }],
        ['user2', 'listSubscriptions'],
        // A new area of the same name begins empty.
        ['user1', 'addArea', { area: 'chess' }],
        ['user2', 'subscribe', { area: 'chess' }],
        ['user2', 'read', { area: 'chess' }],
      ]),
    ).toEqual([
      'user2: add area chess → refused: not an administrator',
      'user1: add area chess → done',
      'user1: add area chess → refused: area exists',
      'user2: list areas → chess, politics, sport',
      'user2: subscribe to chess → done',
      'user2: publish "e4" to chess → published',
      'user2: delete area chess → refused: not an administrator',
      'user1: delete area chess → done',
      'user1: delete area chess → refused: no such area',
      'user2: read all news of chess → refused: no such area',
      'user2: list subscriptions → none',
      'user1: add area chess → done',
      'user2: subscribe to chess → done',
      'user2: read all news of chess → none',
    ]);
  });
});

test('the results, violations and metrics of a small run with faults', async () => {
  const scenario = `variant: described,
    config: { users: 3, agents: 2, services: 2, replicas: 1, areas: 3, healthEvery: 2s, standby: true, phase: together },
    faults: [{ at: 4s, crash: { nodes: commission1, restart: after 2s } }, { at: 6s, crash: { nodes: agent1, restart: after 1s } },
      { at: 8s, crashHost: { nodes: database, restart: after 1s } }]`;
  await expectExampleRun(news, scenario);
});

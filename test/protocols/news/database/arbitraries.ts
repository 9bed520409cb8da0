import * as fc from 'fast-check';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import { scan, type Tables } from '../../../../protocols/news/database/tables.ts';
import { news } from '../../../../protocols/news/index.ts';
import { DatabaseTwin } from './database-twin.ts';

export const smallConfig = (settings: object = {}) =>
  news.configure(
    news.settings.parse({ users: 3, areas: 2, subscriptions: 1, ...settings }),
    news.variants.hardened.traits,
    { variant: 'hardened', nodes: null, participants: [] },
  );

const user = fc.constantFrom('user1', 'user2', 'user3', 'newcomer');
const area = fc.constantFrom('politics', 'sport', 'chess');
const commission = fc.constantFrom('commission1', 'commission2');

/** A statement whose session is filled in from the twin, with the right token or none. */
type Draft = {
  readonly build: (session: { user: string; token: number | null }) => Statement;
  readonly user: string;
  readonly loggedOut: boolean;
};

const drafts: fc.Arbitrary<Draft['build']> = fc.oneof(
  {
    weight: 4,
    arbitrary: area.map(
      (name) => (session: never) => ({ kind: 'publish', session, area: name, text: 'x' }) as Statement,
    ),
  },
  {
    weight: 4,
    arbitrary: fc.tuple(area, fc.boolean()).map(
      ([name, unread]) =>
        (session: never) =>
          ({ kind: 'read', session, area: name, unread }) as Statement,
    ),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(area, fc.constantFrom('subscribe', 'unsubscribe')).map(
      ([name, kind]) =>
        (session: never) =>
          ({ kind, session, area: name }) as Statement,
    ),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(area, fc.integer({ min: 1, max: 12 })).map(
      ([name, id]) =>
        (session: never) =>
          ({ kind: 'deleteNews', session, area: name, id }) as Statement,
    ),
  },
  {
    weight: 2,
    arbitrary: fc.tuple(area, fc.constantFrom('addArea', 'deleteArea')).map(
      ([name, kind]) =>
        (session: never) =>
          ({ kind, session, area: name }) as Statement,
    ),
  },
  {
    weight: 1,
    arbitrary: fc
      .constantFrom('logout', 'listAreas', 'listSubscriptions')
      .map((kind) => (session: never) => ({ kind, session }) as Statement),
  },
  {
    weight: 2,
    arbitrary: fc
      .constantFrom('login', 'register')
      .map((kind) => (session: { user: string }) => ({ kind, user: session.user }) as Statement),
  },
  {
    weight: 1,
    arbitrary: commission.map((name) => () => ({ kind: 'registerCommission', name, address: 1 }) as Statement),
  },
  {
    weight: 1,
    arbitrary: fc.tuple(commission, fc.boolean()).map(
      ([name, alive]) =>
        () =>
          ({ kind: 'setAlive', name, alive }) as Statement,
    ),
  },
  {
    weight: 1,
    arbitrary: fc.tuple(area, fc.option(commission), commission).map(
      ([name, expected, to]) =>
        () =>
          ({ kind: 'compareAndSet', area: name, expected, commission: to }) as Statement,
    ),
  },
) as fc.Arbitrary<Draft['build']>;
export const draft: fc.Arbitrary<Draft> = fc.record({
  build: drafts,
  user,
  loggedOut: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
});

export function statementOf({ build, user: name, loggedOut }: Draft, twin: DatabaseTwin): Statement {
  const token = twin.sessions.find((session) => session.user === name)?.token ?? null;
  return build({ user: name, token: loggedOut ? null : token });
}

export function newTwin(tables: Tables): DatabaseTwin {
  return new DatabaseTwin(
    scan(tables.users) as { name: string; admin: boolean }[],
    scan(tables.areas).map(({ name }) => name),
    scan(tables.subscriptions) as { area: string; user: string }[],
  );
}

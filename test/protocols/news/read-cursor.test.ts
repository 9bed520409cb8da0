import { expect, test } from 'vitest';
import { initialTables } from '../../../protocols/news/database/tables.ts';
import { execute } from '../../../protocols/news/database/transactions.ts';
import { news } from '../../../protocols/news/index.ts';
import { runPlan } from '../../support/protocols/runs.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const CLUSTER = 'variant: hardened, duration: 40s, config: { users: 1, areas: [sport] }';

test.each(['isolate: { nodes: user1, for: 20s }', 'crash: { nodes: user1, restart: after 1s }'])(
  'after %s during a read, the news is unread again, or else the judge reports the loss',
  (fault) => {
    const [acknowledged, unacknowledged] = [true, false].map((trait) => {
      const scenario = `${CLUSTER}, traits: { acknowledgesReads: ${trait} }, script: [
        { at: 5s, publish: { node: user1, text: goal } }, { at: 10s, read: { node: user1, unread: true } },
        { at: 10.7s, ${fault} }, { at: 35s, read: { node: user1, unread: true } }]`;
      const run = runPlan(news, planFrom(news, scenario), { watch: ['no unread news is lost'] });
      return { items: run.outcomes('read')[1].news.length, isLost: run.wasViolated('no unread news is lost') };
    });
    expect(acknowledged).toEqual({ items: 1, isLost: false });
    expect(unacknowledged).toEqual({ items: 0, isLost: true });
  },
);

test('news that a reading without a cursor has marked as read stays read', () => {
  const { config } = planFrom(news, CLUSTER);
  let tables = initialTables(config);
  const transact = (statement) => {
    const executed = execute(tables, { statement, key: null, operation: null }, 0, config);
    tables = executed.tables;
    return executed.result;
  };
  const { token } = transact({ kind: 'login', user: 'user1' });
  const inSport = { session: { user: 'user1', token }, area: 'sport' };
  transact({ kind: 'publish', ...inSport, text: 'old' });
  transact({ kind: 'read', ...inSport, unread: true });
  transact({ kind: 'publish', ...inSport, text: 'new' });
  for (const epoch of [1, 2]) {
    const cursor = { epoch, received: 0 };
    expect(transact({ kind: 'read', ...inSport, unread: true, cursor })).toMatchObject({
      news: [{ text: 'new' }],
      after: cursor,
    });
  }
});

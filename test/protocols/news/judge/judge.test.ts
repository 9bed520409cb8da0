// How the judge rates an answer that shows nothing, or too little, or refuses without reason.

import { expect, test } from 'vitest';
import { database } from '../../../../protocols/news/database/database.ts';
import type { StatementResult } from '../../../../protocols/news/database/statements.ts';
import { news } from '../../../../protocols/news/index.ts';
import type { DatabaseTypes } from '../../../../protocols/news/types.ts';
import { type Machine, MILLISECOND, type PlanParts, SECOND } from '../../../../sim/index.ts';
import { withMachine } from '../../../support/protocols/runs.ts';
import { ask, firstViolation, runNews } from '../runs.ts';

const base: PlanParts = {
  variant: 'hardened',
  durationUs: 20 * SECOND,
  network: { latency: { kind: 'constant', us: 20 * MILLISECOND } },
  settings: { users: 3, areas: 2 },
};

/** A database that does nothing for one kind of statement, and answers this. */
function answering(statement: string, answer: StatementResult): typeof news {
  const lying: Machine<DatabaseTypes> = {
    ...database,
    handle(state, input, ctx) {
      const isMeant =
        input.kind === 'request' &&
        input.message.kind === 'transact' &&
        input.message.transaction.statement.kind === statement;
      if (!isMeant) return database.handle(state, input, ctx);
      ctx.reply(input.id, { kind: 'result', answer });
      return state;
    },
  };
  return withMachine(news, 'database', () => lying);
}

const NOTHING: StatementResult = { kind: 'news', news: [], markUpTo: null };
const publications = [2, 3, 4].map((second) => ask(second, 'user1', 'publish', { area: 'sport' }));

function verdictOf(kind: string, actions: NonNullable<PlanParts['actions']>, system = news, more: PlanParts = {}) {
  const { simulation } = runNews({ ...base, ...more, actions }, system);
  return simulation.history.findLast(({ operation }) => operation.kind === kind)?.judgement;
}

test('a refusal without a reason is wrong, even if the area changes meanwhile', () => {
  const refused: StatementResult = { kind: 'refused', reason: 'not subscribed' };
  const actions = [ask(8, 'user1', 'read', { area: 'sport' }), ask(8, 'user2', 'publish', { area: 'sport' })];
  const judgement = verdictOf('read', actions, answering('read', refused));
  expect(judgement).toMatchObject({ verdict: 'wrong', why: 'refused with "not subscribed", which was not true' });
});

test('a subscription that was acknowledged but never committed is lost', () => {
  const actions = [ask(2, 'user3', 'unsubscribe', { area: 'sport' }), ask(8, 'user3', 'subscribe', { area: 'sport' })];
  expect(verdictOf('subscribe', actions)?.verdict).toBe('correct');
  const judgement = verdictOf('subscribe', actions, answering('subscribe', { kind: 'done' }));
  expect(judgement).toMatchObject({ verdict: 'lost', why: 'acknowledged, but never committed' });
});

const refusal = (reason: Extract<StatementResult, { kind: 'refused' }>['reason']): StatementResult => ({
  kind: 'refused',
  reason,
});

test('a history that no order explains is told operation by operation', async () => {
  const sport = { area: 'sport' };
  const lies: readonly (readonly [string, StatementResult, Readonly<Record<string, unknown>>])[] = [
    ['listAreas', { kind: 'areas', areas: [] }, {}],
    ['listAreas', { kind: 'areas', areas: ['sport', 'politics', 'chess'] }, {}],
    ['listSubscriptions', { kind: 'areas', areas: [] }, {}],
    ['addArea', refusal('area exists'), { area: 'chess' }],
    ['deleteArea', refusal('no such area'), sport],
    ['subscribe', refusal('no such area'), sport],
    ['unsubscribe', refusal('not subscribed'), sport],
    ['deleteNews', refusal('no such news'), { ...sport, text: 'news 1' }],
    ['publish', refusal('no such area'), sport],
    ['read', refusal('no such area'), sport],
    ['read', NOTHING, { ...sport, unread: true }],
  ];
  const told = lies.map(([kind, answer, args]) => {
    const earlier = kind === 'publish' ? [] : publications.slice(0, 1);
    // Lists are checked after the eighth operation in an area, others at once.
    const asked = Array.from({ length: kind.startsWith('list') ? 8 : 1 }, (_, i) => ask(8 + i, 'user1', kind, args));
    const run = runNews({ ...base, actions: [...earlier, ...asked] }, answering(kind, answer));
    return `# ${kind}\n${firstViolation(run, 'area histories are linearizable')}\n`;
  });
  await expect(told.join('\n')).toMatchFileSnapshot('testdata/histories.txt');
});

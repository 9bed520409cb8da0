// The checks of the news cluster, each with a mutant that it must catch.

import { agent } from '../../../protocols/news/agent.ts';
import { client } from '../../../protocols/news/client.ts';
import { database } from '../../../protocols/news/database/database.ts';
import type { Statement, StatementResult } from '../../../protocols/news/database/statements.ts';
import { memberKey, newsKey, put, remove, scan, type Tables } from '../../../protocols/news/database/tables.ts';
import { news as system } from '../../../protocols/news/index.ts';
import type { Message } from '../../../protocols/news/messages.ts';
import { node } from '../../../protocols/news/node.ts';
import type { NewsTraits } from '../../../protocols/news/setup/variants.ts';
import type { NodeState } from '../../../protocols/news/state.ts';
import type { AgentTypes, DatabaseTypes } from '../../../protocols/news/types.ts';
import { type Machine, MILLISECOND, SECOND, stepOf } from '../../../sim/index.ts';
import { at, crash, named, operation } from '../../support/protocols/runs.ts';
import { believing, ignoring, mutate, withEffects, withState } from './mutants.ts';
import type { Judges } from './table.ts';

const ask = (second: number, user: string, kind: string, args: Readonly<Record<string, unknown>> = {}) =>
  at(second * SECOND, operation(kind, user, args));

const sport = { area: 'sport' };
const published = [2, 4, 6, 8].map((second) => ask(second, 'user1', 'publish', sport));
const publishedAndRead = [...published, ...[3, 5, 7, 9].map((second) => ask(second, 'user1', 'read', sport))];

/** The machines that a user's request passes, without this trait. */
function without(trait: keyof NewsTraits) {
  const change = ({ traits }: { traits: NewsTraits }) => ({ traits: { ...traits, [trait]: false } });
  return {
    client: believing(client, change),
    agent: believing(agent, change),
    node: believing(node, change),
    database: believing(database, change),
  };
}

/** A database that changes its tables itself, whenever it commits something. */
function tampering(change: (tables: Tables) => Tables) {
  const machine = mutate(database, ({ state, effects }, { before }) => {
    if (state.tables === before.tables) return { state, effects };
    const tables = change(state.tables);
    return { state: { ...state, tables, committed: tables }, effects };
  });
  return { database: machine };
}

/** A database that does nothing for one kind of statement, and answers this. */
function pretending(statement: Statement['kind'], answer: StatementResult) {
  const machine: Machine<DatabaseTypes> = {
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
  return { database: machine };
}

/** A replica that answers each reading of an area as it answered the first one. */
const caching = mutate(node, ({ state, effects }, { input }) => {
  if (input.kind !== 'reply' || input.tag.kind !== 'serve' || input.message.kind !== 'result')
    return { state, effects };
  const { answer } = input.message;
  if (answer.kind !== 'news') return { state, effects };
  const { cache = answer } = state as NodeState & { cache?: StatementResult };
  const cached = effects.map((effect) =>
    effect.kind === 'reply' ? { ...effect, value: { kind: 'answer', answer: cache } as const } : effect,
  );
  return { state: { ...state, cache }, effects: cached };
});

const careless = withEffects<AgentTypes>(agent, (effect) =>
  effect.kind === 'request' && (effect.value as Message).kind === 'checkHealth' ? null : effect,
);

/** A standby that takes over without the arbiter, as soon as it does not hear the primary. */
const presumptuous = mutate(database, (step, { input, ctx }) => {
  const change = step.effects.find(
    ({ kind, value }) => kind === 'request' && (value as Message).kind === 'changeConfiguration',
  );
  if (input.kind !== 'timer' || input.timer.kind !== 'takeover' || change === undefined) return step;
  const { expectedEpoch, primary, inSync } = change.value as Extract<Message, { kind: 'changeConfiguration' }>;
  const message: Message = {
    kind: 'configuration',
    configuration: { epoch: expectedEpoch + 1, primary, inSync },
    granted: true,
  };
  return stepOf(database, step.state, { kind: 'reply', from: 2, message, tag: { kind: 'change' } }, ctx);
});

const commissionDies = [at(10 * SECOND, crash('commission1'))];

export const newsJudges: Judges = {
  system,
  parts: {
    variant: 'hardened',
    durationUs: 40 * SECOND,
    network: { latency: { kind: 'constant', us: 5 * MILLISECOND } },
    settings: { users: 4, replicas: 1, phase: 'together' },
  },

  properties: {
    'no acknowledged publish is lost': {
      by: 'a database that saves nothing',
      machines: { database: withEffects(database, (effect) => (effect.kind === 'save' ? null : effect)) },
      parts: { actions: [...published, at(20 * SECOND, crash('database', SECOND))] },
      finds:
        '21s: database has lost "news 4" by user1 in sport: neither the news nor the area was deleted (4 such cases, this is the last)',
    },
    'no publish appears twice': {
      by: 'a database that does not know requests again',
      machines: without('idempotencyKeys'),
      parts: {
        settings: { services: 1, clientTimeout: '1s' },
        actions: [
          at(10 * SECOND, { kind: 'pause', who: named('commission1-1'), forUs: 4 * SECOND }),
          ask(10.5, 'user1', 'publish', sport),
        ],
      },
      finds: '16.38s: user1 published "news 1" once, but sport got it 2 times',
    },
    'only its author removes news': {
      by: 'a database that keeps only three news',
      machines: tampering((tables) => {
        const all = scan(tables.news, 'sport|');
        return all.length <= 3 ? tables : { ...tables, news: remove(tables.news, newsKey('sport', all[0].id)) };
      }),
      parts: { actions: published },
      finds: '8.089s: database has lost "news 1" by user1 in sport: neither the news nor the area was deleted',
    },
    'nothing outlives its area': {
      by: 'a database with a subscription to an area that never existed',
      machines: tampering((tables) => ({
        ...tables,
        subscriptions: put(tables.subscriptions, memberKey('nowhere', 'user1'), { area: 'nowhere', user: 'user1' }),
      })),
      parts: { actions: published },
      finds: '31ms: there are subscriptions of nowhere, which does not exist',
    },
    'clients read their writes': {
      by: 'a node that answers readings from a cache',
      machines: { node: caching },
      parts: { actions: publishedAndRead },
      finds:
        '5.104s: user1 asked to read all news of sport: leaves out "news 3", which existed all the time (3 such cases, this is the last)',
    },
    'area histories are linearizable': {
      by: 'a node that answers readings from a cache',
      machines: { node: caching },
      parts: { actions: publishedAndRead },
      finds: [
        '5.104s: no order explains 2 of 4 operations on sport:',
        '  00:00:04.000000 … 00:00:04.104000  user1 publishes (operation 2): "news 3"',
        '  00:00:05.000000 … 00:00:05.104000  user1 reads all news: none',
      ].join('\n'),
    },
    'no unread news is delivered twice': {
      by: 'a node that reads and marks news in two steps',
      machines: without('marksWhileReading'),
      parts: {
        actions: [
          ask(5, 'user2', 'subscribe', sport),
          ask(6, 'user1', 'publish', sport),
          ask(10, 'user2', 'read', { ...sport, unread: true }),
          ask(10, 'user2', 'read', { ...sport, unread: true }),
        ],
      },
      finds:
        '10.127s: user2 asked to read the unread news of sport: delivers "news 2" as unread, but user2 has received it before',
    },
    'no unread news is lost': {
      by: 'a node that marks news as read, but delivers none',
      machines: {
        node: withEffects(node, (effect) => {
          const message = effect.value as Message;
          const isNews = effect.kind === 'reply' && message.kind === 'answer' && message.answer.kind === 'news';
          return isNews
            ? { ...effect, value: { ...message, answer: { ...message.answer, news: [] } } as Message }
            : effect;
        }),
      },
      parts: { actions: [...published, ask(10, 'user1', 'read', { ...sport, unread: true })] },
      finds:
        '10.104s: user1 asked to read the unread news of sport: "news 1" counts as read, but user1 has never received it',
    },
    'no area is served by two nodes': {
      by: 'an agent that sends all clients to the second commission',
      machines: {
        agent: withState(agent, (state, { ctx }) => {
          if (state.view === null || ctx.self % 2 === 0) return state;
          const assignments = state.view.assignments.map(({ area }) => ({ area, commission: 'commission2' }));
          return { ...state, view: { ...state.view, assignments } };
        }),
      },
      // With this trait the database answers in place of the agents.
      parts: { traits: { comparesAndSets: false }, settings: { agents: 2 } },
      finds: '22ms: agent1 sends clients of politics to commission2, agent2 to commission1',
    },
    'no assignment is overwritten': {
      by: 'agents that overwrite the assignments of each other',
      machines: without('comparesAndSets'),
      parts: { settings: { agents: 2, services: 4, areas: 6 } },
      finds:
        '46ms: sport was assigned to commission2, although commission1 served it and was alive (4 such cases, this is the last)',
    },
    'every area is served': {
      by: 'an agent that never checks the health of commissions',
      machines: { agent: careless },
      parts: { actions: commissionDies },
      finds: '10s: politics is assigned to commission1, which is down',
    },
    'areas fail over in time': {
      by: 'an agent that never checks the health of commissions',
      machines: { agent: careless },
      parts: { actions: commissionDies },
      finds: '18s: politics had no live service for too long',
    },
    'no operation fails needlessly': {
      by: 'a client that never asks the agent for another commission',
      machines: without('goesBackToAgent'),
      parts: {
        settings: { healthEvery: '20s', giveUpAfter: '4s' },
        actions: [...commissionDies, ...[1, 2, 3, 4].map((user) => ask(11, `user${user}`, 'publish'))],
      },
      finds:
        '14.997s: user1 asked to publish "news 1" to politics: no node responded, although an agent, a service and a database were up (4 such cases, this is the last)',
    },
    'one database acknowledges': {
      by: 'a standby that takes over without the arbiter',
      machines: { database: presumptuous },
      parts: {
        settings: { standby: true },
        actions: [
          at(10 * SECOND, {
            kind: 'partition',
            sides: [named('database'), named('standby')],
            oneWay: false,
            answers: false,
            forUs: 15 * SECOND,
          }),
        ],
      },
      finds: '11.815s: database and standby both acknowledge transactions alone',
    },
  },

  answers: [
    {
      asks: ['register', 'user1'],
      by: 'a database that refuses everyone',
      machines: pretending('register', { kind: 'refused', reason: 'no such user' }),
      insteadOf: 'refused',
      finds: 'wrong: refused with "no such user", which was not true',
    },
    {
      asks: ['login', 'user1'],
      by: 'a database that says so without a session',
      machines: pretending('login', { kind: 'loggedIn', token: 1 }),
      parts: { actions: [ask(12, 'user1', 'logout')] },
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['logout', 'user1'],
      by: 'a database that says so, and keeps the session',
      machines: pretending('logout', { kind: 'done' }),
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['listAreas', 'user1'],
      by: 'a database that lists no areas',
      machines: pretending('listAreas', { kind: 'areas', areas: [] }),
      finds: 'stale: leaves out culture, which existed all the time',
    },
    {
      asks: ['listSubscriptions', 'user1'],
      by: 'a database that lists an area that does not exist',
      machines: pretending('listSubscriptions', { kind: 'areas', areas: ['sport', 'nowhere'] }),
      finds: 'stale: leaves out politics, which existed all the time',
    },
    {
      asks: ['addArea', 'user1', { area: 'new' }],
      by: 'a database that says so without adding the area',
      machines: pretending('addArea', { kind: 'done' }),
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['deleteArea', 'user1', sport],
      by: 'a database that says so, and keeps the area',
      machines: pretending('deleteArea', { kind: 'done' }),
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['subscribe', 'user1', sport],
      by: 'a database that says so without a subscription',
      machines: pretending('subscribe', { kind: 'done' }),
      parts: { actions: [ask(12, 'user1', 'unsubscribe', sport)] },
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['unsubscribe', 'user1', sport],
      by: 'a database that says so, and keeps the subscription',
      machines: pretending('unsubscribe', { kind: 'done' }),
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['read', 'user1', sport],
      by: 'a database that delivers no news',
      machines: pretending('read', { kind: 'news', news: [], markUpTo: null }),
      parts: { actions: published },
      finds: 'stale: leaves out "news 1", which existed all the time',
    },
    {
      asks: ['read', 'user1', sport],
      by: 'a database that makes up news',
      machines: pretending('read', {
        kind: 'news',
        news: [{ id: 99, area: 'sport', author: 'user1', text: 'made up', at: 0 }],
        markUpTo: null,
      }),
      finds: 'wrong: shows #99, which was never committed',
    },
    {
      asks: ['publish', 'user1', sport],
      by: 'a database that says so without publishing',
      machines: pretending('publish', { kind: 'published', id: 1 }),
      finds: 'lost: acknowledged, but never committed',
    },
    {
      asks: ['publish', 'user1', sport],
      by: 'a database that does not know requests again',
      machines: without('idempotencyKeys'),
      parts: {
        settings: { services: 1, clientTimeout: '1s' },
        actions: [at(14 * SECOND, { kind: 'pause', who: named('commission1-1'), forUs: 4 * SECOND })],
      },
      finds: 'duplicate: published 2 times',
    },
    {
      asks: ['publish', 'user1', sport],
      by: 'a database that answers no request',
      machines: { database: ignoring(database, ({ kind }) => kind === 'request') },
      parts: { settings: { giveUpAfter: '10s' } },
      finds: 'failed',
    },
    {
      asks: ['deleteNews', 'user1', { ...sport, text: 'news 1' }],
      by: 'a database that says so, and keeps the news',
      machines: pretending('deleteNews', { kind: 'done' }),
      parts: { actions: published },
      finds: 'lost: acknowledged, but never committed',
    },
  ],
};

// The machines for the driver, and the abbreviations of their transcripts.

import { agent } from '../../../protocols/news/agent.ts';
import { client } from '../../../protocols/news/client.ts';
import { arbiter } from '../../../protocols/news/database/arbiter.ts';
import { database } from '../../../protocols/news/database/database.ts';
import { initialTables, scan } from '../../../protocols/news/database/tables.ts';
import { gateway } from '../../../protocols/news/gateway.ts';
import { news } from '../../../protocols/news/index.ts';
import type { Message } from '../../../protocols/news/messages.ts';
import { node } from '../../../protocols/news/node.ts';
import type { State } from '../../../protocols/news/state.ts';
import type { NewsTypes } from '../../../protocols/news/types.ts';
import { type Effect, messageText } from '../../../sim/index.ts';
import type { Fixture } from '../../support/protocols/driver.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { formatValue } from '../../support/protocols/values.ts';
import { configOf } from './config.ts';
import { entries, INSERT, seed } from './database/fixture.ts';

const START = { number: 0, epoch: 0 };
const KEY = { client: 9, incarnation: 1, number: 1, below: 1 };

/** A transcript writes `$one` for the first of these. */
const VALUES: Readonly<Record<string, unknown>> = {
  one: { name: 'one', address: 3, alive: true },
  two: { name: 'two', address: 4, alive: true },
  deadOne: { name: 'one', address: 3, alive: false },
  deadTwo: { name: 'two', address: 4, alive: false },
  insert: { kind: 'transact', transaction: INSERT },
  seed,
};

export const fixture: Fixture<NewsTypes> = {
  configure: ({ variant = 'hardened', settings }) => configOf(variant as 'hardened', settings),
  roles: {
    client: { machine: client, self: 50, boot: () => ({ role: 'client', user: 'ana', opening: null, agents: [1, 2] }) },
    gateway: { machine: gateway, self: 3, boot: () => ({ role: 'gateway', commission: 'one', agents: [1, 2] }) },
    node: { machine: node, self: 10, boot: () => ({ role: 'node', commission: 'one', gateway: 3, databases: [0] }) },
    agent: { machine: agent, self: 2, boot: () => ({ role: 'agent', databases: [0] }) },
    arbiter: { machine: arbiter, self: 2, boot: () => ({ role: 'arbiter', databases: [0, 1] }) },
    database: {
      machine: database,
      self: 0,
      boot: (_, config) => ({ role: 'database', arbiter: 2, databases: [0, 1], seed: initialTables(config) }),
    },
  },
  defaults: {
    perform: { request: { session: { user: 'ana', token: 1 }, key: null, id: 9 } },
    transact: { transaction: { key: null, operation: null } },
    publish: { area: 'sport', text: 'hello' },
    read: { area: 'sport', unread: true },
    deleteArea: { area: 'sport' },
    ask: { area: 'sport', avoid: null },
    configuration: { granted: false },
    shipped: { ok: true, epoch: 3, end: START },
    ship: {
      configuration: { epoch: 3, primary: 1, inSync: [0, 1] },
      term: 3,
      after: START,
      entries: [],
      confirmed: 0,
      snapshot: null,
    },
  },
  // `perform(publish)` is a user's request, `perform(publish, key)` has a request key.
  // `entries(2, 5)` are two entries of the log, from number 5 on.
  expand: (text) =>
    text
      .replace(/perform\((\w+)\)/, 'perform {request: {operation: $1 {}}}')
      .replace(/perform\((\w+), key\)/, `perform {request: {operation: $1 {}, key: ${JSON.stringify(KEY)}}}`)
      .replace(/entries\((\d+), (\d+)\)/, (_, count, first) => JSON.stringify(entries(Number(count), Number(first))))
      .replaceAll(/\$(\w+)/g, (_, name) => JSON.stringify(VALUES[name])),
  describe,
  watch,
  random: () => FIRST,
};

function describe({ kind, name, value }: Effect<NewsTypes>): string {
  if (kind === 'request' || kind === 'reply') return describeMessage(value as Message);
  if (kind === 'complete') return news.describe!.outcome!(value as never);
  if (kind === 'note') return news.describe!.note!(value as never);
  return kind === 'setTimer' ? name : '';
}

/** The text of the log, and what that leaves out. */
function describeMessage(message: Message): string {
  const text = messageText(news.messages, message, (address) => `n${address}`);
  if (message.kind === 'perform' && message.request.key !== null)
    return `${text}, key ${formatValue(message.request.key)}`;
  if (message.kind === 'notPrimary' && message.primary !== null) return `${text}; it is n${message.primary}`;
  const isAssignment = message.kind === 'transact' && 'commission' in message.transaction.statement;
  return isAssignment ? formatValue(message.transaction.statement) : text;
}

function watch(state: State): object {
  switch (state.role) {
    case 'client':
      return { token: state.token, agent: state.agents[state.agent], open: state.open };
    case 'gateway': {
      const { replicas, turn, forwarding, registered } = state;
      return { replicas, next: replicas[turn] ?? null, forwarding, agent: state.agents[state.agent], registered };
    }
    case 'node':
      return { queued: state.queue.length, atDatabase: state.atDatabase, leaving: state.leaving };
    case 'agent': {
      const assignments = state.view?.assignments.map(({ area, commission }) => [area, commission]);
      return {
        primary: state.primary,
        checking: state.checking,
        view: assignments ? Object.fromEntries(assignments) : null,
      };
    }
    case 'database': {
      const { duty, queue, tables, replication, committedUpTo } = state;
      return { duty, queued: queue.length, news: scan(tables.news).length, committedUpTo, ...replication };
    }
    case 'arbiter':
      return state.configuration;
  }
}

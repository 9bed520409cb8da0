/** Each message, note, timer, operation and answer of news, as people read it. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { newLog } from '../../../../protocols/news/database/log.ts';
import type {
  NewsRow,
  Operation,
  Outcome,
  Statement,
  StatementResult,
} from '../../../../protocols/news/database/statements.ts';
import { EMPTY_TABLES, put } from '../../../../protocols/news/database/tables.ts';
import { MESSAGES, type Message } from '../../../../protocols/news/messages.ts';
import { describe } from '../../../../protocols/news/show/describe.ts';
import type { State } from '../../../../protocols/news/state.ts';
import type { NewsTypes, Note } from '../../../../protocols/news/types.ts';
import { letterOf, messageLines, type Samples, sections, textLines } from '../../../support/protocols/words.ts';
import { configOf } from '../config.ts';

const session = { user: 'ana', token: 1 };
const row = (id: number, text: string): NewsRow => ({ id, area: 'sport', author: 'ana', text, at: 0 });
const commission = { name: 'commission-1', address: 3, alive: true };
const configuration = { epoch: 2, primary: 1, inSync: [1, 2] };
const position = { number: 5, epoch: 2 };
const areas = (count: number) => Array.from({ length: count }, (_, i) => `area-${i}`);
const overview = {
  commissions: [commission, { ...commission, name: 'commission-2', alive: false }],
  areas: ['sport'],
  assignments: [{ area: 'sport', commission: 'commission-1' }],
};

const operations: Samples<Operation> = {
  register: [{}],
  login: [{}],
  logout: [{}],
  listAreas: [{}],
  listSubscriptions: [{}],
  addArea: [{ area: 'sport' }],
  deleteArea: [{ area: 'sport' }],
  subscribe: [{ area: 'sport' }],
  unsubscribe: [{ area: 'sport' }],
  read: [
    { area: 'sport', unread: true },
    { area: 'sport', unread: false },
  ],
  publish: [{ area: 'sport', text: 'goal' }],
  deleteNews: [
    { area: 'sport', id: 4, text: null },
    { area: 'sport', id: 4, text: 'goal' },
  ],
};

const answers: readonly StatementResult[] = [
  { kind: 'done' },
  { kind: 'loggedIn', token: 1 },
  { kind: 'areas', areas: [] },
  { kind: 'areas', areas: areas(12) },
  { kind: 'areas', areas: areas(14) },
  { kind: 'news', news: [], markUpTo: null },
  { kind: 'news', news: [1, 2, 3, 4, 5].map((id) => row(id, 'goal')), markUpTo: 5 },
  { kind: 'published', id: 4 },
  { kind: 'refused', reason: 'no such area' },
  { kind: 'obsolete' },
  { kind: 'located', commission: null, candidates: [] },
  { kind: 'located', commission, candidates: [commission, commission] },
  { kind: 'overview', overview },
];

const statements: readonly Statement[] = [
  { kind: 'login', user: 'ana' },
  { kind: 'read', session, area: 'sport', unread: true },
  { kind: 'insertNews', author: 'ana', area: 'sport', text: 'goal' },
  { kind: 'setAlive', name: 'commission-1', alive: true },
  { kind: 'overview' },
];

const request = (operation: Operation) => ({ request: { session, operation, key: null, id: 1 } });
const perform = [request({ kind: 'listAreas' }), request({ kind: 'publish', area: 'sport', text: 'goal' })];
const login = { statement: statements[0], key: null, operation: null };
const entry = { ...position, atUs: 0, transaction: login, answer: answers[0] };
const snapshot = { ...EMPTY_TABLES, users: put(EMPTY_TABLES.users, 'ana', { name: 'ana', admin: false }) };
const ship = { configuration, term: 1, after: { number: 4, epoch: 2 }, confirmed: 4 };

const messages: Samples<Message> = {
  ask: [
    { area: 'sport', avoid: null },
    { area: 'sport', avoid: 'commission-1' },
  ],
  perform,
  registerCommission: [{ name: 'commission-1' }],
  enrol: [{}],
  withdraw: [{}],
  checkHealth: [{}],
  transact: statements.map((statement) => ({ transaction: { statement, key: null, operation: null } })),
  follow: [{}],
  ship: [
    { ...ship, entries: [entry], snapshot: null },
    { ...ship, entries: [entry, entry], snapshot },
  ],
  readConfiguration: [{}],
  changeConfiguration: [{ expectedEpoch: 2, primary: 1, inSync: [1, 2] }],
  offer: [{ commission: 'commission-1', node: 3 }],
  answer: answers.map((answer) => ({ answer })),
  unavailable: [{ executed: 'no' }, { executed: 'unknown' }],
  enrolled: [{}],
  withdrawn: [{}],
  registered: [{}],
  healthy: [{}],
  result: [{ answer: answers[0] }, { answer: answers[6] }],
  busy: [{}],
  notPrimary: [{ primary: null }],
  followed: [{}],
  shipped: [
    { ok: true, epoch: 2, end: position },
    { ok: false, epoch: 2, end: position },
  ],
  configuration: [
    { configuration, granted: true },
    { configuration, granted: false },
  ],
  diskFull: [{}],
  poll: [{ ticket: 't1' }],
  working: [{ ticket: 't1' }],
};

const end = { retries: 0, by: 3 };
const outcomes: Samples<Outcome> = {
  done: [end, { ...end, retries: 1 }, { ...end, by: null }],
  loggedIn: [end],
  areas: [
    { ...end, areas: [] },
    { ...end, areas: ['art', 'sport'] },
  ],
  news: [
    { ...end, news: [] },
    { ...end, retries: 2, news: [row(1, 'goal')] },
    { ...end, news: [row(1, 'goal'), row(2, 'foul')] },
  ],
  published: [
    { ...end, id: 4 },
    { ...end, retries: 2, id: 4 },
  ],
  refused: [{ ...end, reason: 'not logged in' }],
  failed: [
    { ...end, at: 'agent', executed: 'no' },
    { ...end, retries: 3, at: 'node', executed: 'unknown' },
  ],
};

const attempt = { id: 1, operation: { kind: 'login' }, number: 1, sinceUs: 0, retries: 0 } as const;
const timers: Samples<NewsTypes['Timer']> = {
  retry: [{ attempt: { ...attempt, offer: null, avoid: null, unsure: false, token: null } }],
  register: [{}],
  enrol: [{}],
  work: [{}],
  health: [{}],
  execute: [{}],
  heartbeat: [{}],
  takeover: [{}],
  progress: [{ id: 1 }],
};

const notes: Samples<Note> = {
  ended: [{ id: 1, outcome: { kind: 'done', ...end } }],
  loggedIn: [{ user: 'ana' }],
  dropped: [{ commission: 'commission-1' }],
  readmitted: [{ commission: 'commission-1' }],
  assigned: [{ area: 'sport', commission: 'commission-1' }],
  tookOver: [{ epoch: 2 }],
  expelledStandby: [{ epoch: 2 }],
  admittedStandby: [{ epoch: 2 }],
  deposed: [{ epoch: 2 }],
  committed: [{ entry: 5 }],
};

const replication = {
  follower: 2,
  required: true,
  shipping: false,
  followerAt: null,
  misses: 0,
  changing: false,
  term: 1,
};
const database: State = {
  role: 'database',
  arbiter: 0,
  databases: [1, 2],
  durable: { log: newLog(EMPTY_TABLES), configuration, joined: 0 },
  duty: 'primary',
  tables: EMPTY_TABLES,
  committed: EMPTY_TABLES,
  committedUpTo: 0,
  queue: [],
  executed: [],
  answered: 0,
  replication,
};
const states: readonly State[] = [
  {
    role: 'client',
    user: 'ana',
    agents: [4, 5],
    agent: 1,
    token: 1,
    incarnation: 1,
    nextNumber: 1,
    open: [],
    ended: 0,
  },
  {
    role: 'gateway',
    commission: 'c',
    agents: [4, 5],
    agent: 1,
    registered: true,
    replicas: [6],
    turn: 0,
    forwarding: 0,
  },
  {
    ...{ role: 'node', commission: 'c', gateway: 3, databases: [1, 2], primary: 1 },
    ...{ queue: [], atDatabase: 0, requests: 0, leaving: false },
  },
  { role: 'agent', databases: [1, 2], primary: 1, view: null, checking: [] },
  { role: 'agent', databases: [1, 2], primary: 1, view: overview, checking: [] },
  database,
  { ...database, arbiter: null },
  { role: 'arbiter', configuration },
];

test('messages, operations and states have texts for people', async () => {
  const config = configOf('hardened');
  const answered = (operation: Operation) =>
    textLines(outcomes, (outcome) => describe.answer?.(outcome, { operation, config, nameOf: letterOf }));
  const text = sections({
    messages: messageLines(MESSAGES, messages),
    timers: textLines(timers, (timer) => describe.timer?.(timer, letterOf)),
    operations: textLines(operations, (operation) => describe.operation?.(operation, letterOf)),
    outcomes: textLines(outcomes, (outcome) => describe.outcome?.(outcome, letterOf)),
    'answers to: read all news': answered({ kind: 'read', area: 'sport', unread: false }),
    'answers to: read the unread news': answered({ kind: 'read', area: 'sport', unread: true }),
    notes: textLines(notes, (note) => describe.note?.(note, letterOf)),
    states: states.map((state) => JSON.stringify(describe.state?.(state, letterOf))),
  });
  await expect(text).toMatchFileSnapshot('testdata/words.txt');
});

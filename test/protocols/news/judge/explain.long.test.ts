/** What a screen says about wrong answers and broken promises of news. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { at, crash, pause } from '../../../support/protocols/runs.ts';
import { type Case, whyInAll } from '../../../support/protocols/why.ts';
import { ask } from '../runs.ts';

const publishes = ask(5, 'user1', 'publish', { area: 'sport', text: 'goal' });
const readsUnread = ask(7, 'user2', 'read', { area: 'sport', unread: true });
const isDown = (name: string) => [at(4.5 * SECOND, crash(name)), publishes];

const CASES: Readonly<Record<string, Case>> = {
  'an agent is down': {
    settings: { agents: 2 },
    actions: isDown('agent2'),
    properties: ['no operation fails needlessly'],
  },
  'the database is down': { actions: isDown('database') },
  'the primary database is down': { settings: { standby: true }, actions: isDown('database') },
  'a commission is down': {
    settings: { services: 2, areas: 2, healthEvery: '20s' },
    actions: [at(4.5 * SECOND, crash(['commission1', 'commission1-1'])), publishes],
    properties: ['no operation fails needlessly'],
  },
  'news were published twice': {
    settings: { giveUpAfter: '15s' },
    actions: [
      at(4 * SECOND, pause('commission1-1', 3 * SECOND)),
      publishes,
      ask(9, 'user2', 'read', { area: 'sport' }),
    ],
    properties: ['no publish appears twice'],
  },
  'unread news were delivered twice': {
    settings: { replicas: 2, subscriptions: 1 },
    actions: [publishes, readsUnread, readsUnread],
    properties: ['no unread news is delivered twice'],
  },
  'unread news were lost': {
    settings: { subscriptions: 1, workTime: '10ms', giveUpAfter: '15s' },
    actions: [publishes, readsUnread, at(7.096 * SECOND, crash('commission1-1', SECOND))],
    properties: ['no unread news is lost'],
  },
  'three agents assigned an area': {
    settings: { agents: 3, services: 4, areas: 4 },
    properties: ['no assignment is overwritten', 'no area is served by two nodes'],
  },
  'news outlive their area': {
    actions: [publishes, ask(5.015, 'user1', 'deleteArea', { area: 'sport' })],
    properties: ['nothing outlives its area'],
  },
};

test('each bad answer and violated property is explained', async () => {
  const common = {
    variant: 'described',
    durationUs: 10 * SECOND,
    network: { latency: { kind: 'constant', us: 5 * MILLISECOND } },
    settings: {
      users: 2,
      services: 1,
      replicas: 1,
      areas: 1,
      giveUpAfter: '2s',
      clientTimeout: '1s',
      phase: 'together',
    },
  } as const;
  await expect(whyInAll(news, common, CASES)).toMatchFileSnapshot('testdata/why.txt');
});

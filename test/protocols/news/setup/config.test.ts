/** What news says about settings that it cannot take, next to those that it just takes. `-u` writes the new text. */

import { expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';

const SCENARIOS = [
  'config: { healthEvery: 2s, healthTimeout: 2s }',
  'config: { healthEvery: 2s, healthTimeout: 2001ms }',
  'config: { shipEvery: 1s, shipTimeout: 1s, takeoverAfter: 2001ms }',
  'config: { shipEvery: 1s, shipTimeout: 1s, takeoverAfter: 2s }',
  'config: { areas: [sport, art, sport] }',
  'config: { users: 2, administrators: 2 }',
  'config: { users: 2, administrators: 3 }',
  'participants: { ana: { subscriptions: [chess] } }',
  'participants: { ana: { registered: false, admin: true } }',
  'participants: { ana: { registered: false, subscriptions: [sport] } }',
  'participants: { ana: { registered: false } }',
  'participants: { one: { role: database }, two: { role: database } }',
  'participants: { one: { role: database }, two: { role: database }, three: { role: database } }',
  'config: { standby: true }, participants: { one: { role: database } }',
  'config: { standby: false }, participants: { one: { role: database }, two: { role: database } }',
  'config: { agents: 2 }, participants: { one: { role: agent } }',
  'participants: { user1: { role: agent } }',
  'participants: { database: { role: client } }',
  'script: [{ at: 1s, deleteNews: { node: user1, id: 1 } }]',
  'script: [{ at: 1s, deleteNews: { node: user1, id: 1, area: sport } }]',
  'script: [{ at: 1s, scale: { users: 3 } }]',
  'script: [{ at: 1s, scale: { commission9: 1 } }]',
  'script: [{ at: 1s, scale: { editors: 1 } }]',
  'script: [{ at: 1s, join: { service: commission1 } }]',
  'script: [{ at: 1s, join: { service: editors } }]',
];

test('invalid settings are refused with a reason, and those at the limit are accepted', async () => {
  await expect(problemsIn(news, SCENARIOS)).toMatchFileSnapshot('testdata/mistakes.txt');
});

/** What a primary and its standby do with messages that are late, refused or repeated. */

import { describe, expect, test } from 'vitest';
import { database } from '../../../../protocols/news/database/database.ts';
import { ALONE } from '../../../../protocols/news/database/replication.ts';
import type { Configuration, Message, Ship } from '../../../../protocols/news/messages.ts';
import type { DatabaseState, Replication } from '../../../../protocols/news/state.ts';
import type { DatabaseTypes, ShipTag } from '../../../../protocols/news/types.ts';
import { MachineHarness } from '../../../support/protocols/news/harness.ts';
import { ARBITER, config, entries, INSERT, OTHER, SELF, seed } from './fixture.ts';

const START = { number: 0, epoch: 0 };

/** A database in epoch 3. */
function databaseOf(duty: DatabaseState['duty'], inSync: readonly number[], some: Partial<Replication> = {}) {
  const boot = { role: 'database', arbiter: ARBITER, databases: [SELF, OTHER], seed } as const;
  const harness = new MachineHarness<DatabaseTypes>(database, boot, config, SELF);
  const configuration = { epoch: 3, primary: duty === 'standby' ? OTHER : SELF, inSync };
  const durable = { ...harness.state.durable, configuration };
  harness.state = { ...harness.state, duty, durable, replication: { ...ALONE, ...some } };
  return harness;
}

const SHIPPING = { follower: OTHER, required: true, shipping: true, followerAt: START, term: 3 };
const TAG: ShipTag = { kind: 'ship', count: 0, tables: seed, upTo: 0, term: 3, required: true };
const shipped = (ok: boolean, epoch = 3, end = START): Message => ({ kind: 'shipped', ok, epoch, end });
const told = (epoch: number, primary: number, inSync: readonly number[], granted = false): Message => {
  return { kind: 'configuration', configuration: { epoch, primary, inSync }, granted };
};
const CHANGE = { kind: 'change' } as const;

describe('a primary', () => {
  test('has room for as many transactions as the limit says', () => {
    const harness = databaseOf('primary', [SELF]);
    expect(harness.timer({ kind: 'execute' })).toEqual([]);
    expect([7, 8, 9].map((id) => harness.request(5, id, { kind: 'transact', transaction: INSERT }))).toEqual([
      ['timer execute in 1ms'],
      [],
      ['reply 9: too busy'],
    ]);
  });

  test('asks the arbiter if the standby knows a later epoch, and otherwise sends what it lacks', () => {
    const refusal = (epoch: number, end = START, some = {}) =>
      databaseOf('primary', [SELF, OTHER], { ...SHIPPING, ...some }).reply(OTHER, shipped(false, epoch, end), TAG);
    expect([
      refusal(4),
      refusal(4, START, { changing: true }),
      refusal(3),
      refusal(3, { number: 1, epoch: 2 }),
    ]).toEqual([
      ['request 2: which database is primary?'],
      [],
      ['request 1: log 0 entries after 0, epoch 3'],
      ['request 1: snapshot at 0 and 0 entries, epoch 3'],
    ]);
  });

  test.each([
    ['primary', 2],
    ['standby', 3],
  ] as const)('that is %s now ignores what concerns a message of term %i', (duty, term) => {
    const harness = databaseOf(duty, [SELF, OTHER], SHIPPING);
    const { state } = harness;
    const tag = { ...TAG, term };
    expect([harness.reply(OTHER, shipped(true), tag), harness.fail(OTHER, 'timeout', tag)]).toEqual([[], []]);
    expect(harness.state).toBe(state);
  });

  test('ignores the fate of its earlier request for the log', () => {
    const harness = databaseOf('primary', [SELF], { ...SHIPPING, changing: true });
    const { state } = harness;
    harness.reply(OTHER, shipped(true), { kind: 'follow' });
    harness.fail(OTHER, 'timeout', { kind: 'follow' });
    expect(harness.state).toBe(state);
    harness.fail(ARBITER, 'timeout', CHANGE);
    expect(harness.state.replication.changing).toBe(false);
  });

  test('drops a silent follower that it did not wait for, without the arbiter', () => {
    const harness = databaseOf('primary', [SELF], { ...SHIPPING, required: false });
    expect(harness.fail(OTHER, 'timeout', TAG)).toEqual([]);
    expect(harness.state.replication).toMatchObject({ follower: OTHER, misses: 1, shipping: false });
    expect(harness.fail(OTHER, 'timeout', TAG)).toEqual([]);
    expect(harness.state.replication).toMatchObject({ follower: null, misses: 0 });
  });

  test.each([
    [{}, ['request 2: make process 0 primary with process 0 in sync, if the epoch is 3']],
    [{ changing: true }, []],
  ])('asks once to expel a silent standby: with %j', (some, lines) => {
    const harness = databaseOf('primary', [SELF, OTHER], { ...SHIPPING, misses: 1, ...some });
    expect(harness.fail(OTHER, 'timeout', TAG)).toEqual(lines);
  });

  test.each([
    [{}, true, 1],
    [{}, false, 0],
    [{ changing: true }, true, 0],
    [{ follower: null }, true, 0],
  ])('with %j, after a message that was required: %s, asks %i times to admit its follower', (some, required, times) => {
    const harness = databaseOf('primary', [SELF], { ...SHIPPING, misses: 1, ...some });
    expect(harness.reply(OTHER, shipped(true), { ...TAG, required })).toHaveLength(times);
    expect(harness.state.replication).toMatchObject({ required: true, misses: 0, shipping: false });
  });

  test('begins with one snapshot, however often a database asks for the log', () => {
    const harness = databaseOf('primary', [SELF], { misses: 1 });
    expect([7, 8].map((id) => harness.request(OTHER, id, { kind: 'follow' }))).toEqual([
      ['reply 7: the log will follow', 'request 1: snapshot at 0 and 0 entries, epoch 3'],
      ['reply 8: the log will follow'],
    ]);
    expect(harness.state.replication).toEqual({ ...ALONE, follower: OTHER, shipping: true });
    expect(databaseOf('standby', [OTHER]).request(OTHER, 7, { kind: 'follow' })).toEqual(['reply 7: not the primary']);
  });

  test.each([2, 3])('ignores a configuration of epoch %i', (epoch) => {
    const harness = databaseOf('primary', [SELF]);
    const { state } = harness;
    expect(harness.reply(ARBITER, told(epoch, OTHER, [OTHER]), CHANGE)).toEqual([]);
    expect(harness.state).toEqual(state);
  });

  test('takes a configuration that it asked for, even if the first answer was lost', () => {
    expect(databaseOf('primary', [SELF, OTHER], SHIPPING).reply(ARBITER, told(4, SELF, [SELF]), CHANGE)).toEqual([
      'save',
      'note: continues without the standby, epoch 4',
    ]);
    expect(databaseOf('primary', [SELF], SHIPPING).reply(ARBITER, told(4, SELF, [SELF, OTHER]), CHANGE)).toEqual([
      'save',
      'note: the standby is in sync, epoch 4',
    ]);
  });

  test('waits for a standby that is in sync, even if it has dropped it meanwhile', () => {
    const harness = databaseOf('primary', [SELF]);
    expect(harness.reply(ARBITER, told(4, SELF, [SELF, OTHER]), CHANGE)).toEqual([
      'save',
      'request 1: log 0 entries after 0, epoch 4',
    ]);
    expect(harness.state).toMatchObject({ committedUpTo: -1, replication: { ...SHIPPING, term: 4 } });
  });

  test('that hears from a later primary sends its waiting clients away', () => {
    const harness = databaseOf('primary', [SELF, OTHER], SHIPPING);
    harness.request(5, 8, { kind: 'transact', transaction: INSERT });
    expect(harness.request(OTHER, 7, ship({ configuration: { epoch: 4, primary: OTHER, inSync: [OTHER] } }))).toEqual([
      'reply 8: not the primary',
      'note: is no longer the primary, epoch 3',
      'cancel execute',
      'timer takeover in 2s',
      'timer takeover in 2s',
      'save',
      'reply 7: logged up to 0',
    ]);
    expect(harness.state).toMatchObject({ duty: 'standby', queue: [], replication: ALONE });
  });
});

function ship(some: Partial<Ship> = {}): Ship {
  const configuration: Configuration = { epoch: 3, primary: OTHER, inSync: [SELF, OTHER] };
  return { kind: 'ship', configuration, term: 3, after: START, entries: [], confirmed: 0, snapshot: null, ...some };
}

describe('a standby', () => {
  test.each([
    [3, 1, 'refused: my log ends at 2, epoch 3'],
    [3, 2, 'logged up to 2'],
    [3, 3, 'logged up to 3'],
    [4, 1, 'logged up to 1'],
  ])('with two entries of term 3 answers a snapshot of term %i with %i entries: %s', (term, count, answer) => {
    const harness = databaseOf('standby', [SELF, OTHER]);
    harness.request(OTHER, 6, ship({ entries: entries(2) }));
    const lines = harness.request(OTHER, 7, ship({ term, snapshot: seed, entries: entries(count) }));
    expect(lines.at(-1)).toBe(`reply 7: ${answer}`);
    expect(harness.state.tables.news.size).toBe(answer.startsWith('refused') ? 2 : count);
  });

  test('saves the term of the first heartbeat, and nothing for the next', () => {
    const harness = databaseOf('standby', [SELF, OTHER]);
    expect([7, 8].map((id) => harness.request(OTHER, id, ship()))).toEqual([
      ['timer takeover in 2s', 'save', 'reply 7: logged up to 0'],
      ['timer takeover in 2s', 'reply 8: logged up to 0'],
    ]);
  });

  test('does not take a message of an earlier epoch as a sign of life', () => {
    const old = ship({ configuration: { epoch: 2, primary: OTHER, inSync: [OTHER] } });
    expect(databaseOf('standby', [SELF, OTHER]).request(OTHER, 7, old)).toEqual([
      'reply 7: refused: my log ends at 0, epoch 3',
    ]);
  });

  test('asks only once at a time to take over, and a primary does not ask', () => {
    const takeover = { kind: 'takeover' } as const;
    expect(databaseOf('standby', [SELF, OTHER], { changing: true }).timer(takeover)).toEqual(['timer takeover in 2s']);
    expect(databaseOf('primary', [SELF, OTHER]).timer(takeover)).toEqual([]);
  });

  test.each([
    ['standby', OTHER],
    ['asking', null],
  ] as const)('as %s names the primary %s to a caller', (duty, primary) => {
    const message = { kind: 'transact', transaction: INSERT } as const;
    const [{ value }] = databaseOf(duty, [SELF, OTHER]).effects({ kind: 'request', from: 5, id: 7, message });
    expect(value).toEqual({ kind: 'notPrimary', primary });
  });
});

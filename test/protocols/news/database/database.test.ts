import { describe, expect, test } from 'vitest';
import { database } from '../../../../protocols/news/database/database.ts';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import { initialTables, scan } from '../../../../protocols/news/database/tables.ts';
import type { Message } from '../../../../protocols/news/messages.ts';
import type { DatabaseTypes } from '../../../../protocols/news/types.ts';
import { configOf, MachineHarness } from '../../../support/protocols/news/harness.ts';

const transact = (statement: Statement): Message => ({
  kind: 'transact',
  transaction: { statement, key: null, operation: null },
});

describe('the database', () => {
  const config = configOf('hardened', { users: 2, areas: 2, queueLimit: 2 });
  const boot = { role: 'database', arbiter: null, databases: [0], seed: initialTables(config) } as const;
  const start = () => new MachineHarness<DatabaseTypes>(database, boot, config, 0);

  test('executes one transaction after the other, and answers when it is logged', () => {
    const db = start();
    expect(db.request(5, 101, transact({ kind: 'login', user: 'user1' }))).toEqual(['timer execute in 1ms']);
    expect(db.request(6, 102, transact({ kind: 'login', user: 'nobody' }))).toEqual([]);
    // The third finds the queue full.
    expect(db.request(7, 103, transact({ kind: 'overview' }))).toEqual(['reply 103: too busy']);
    expect(db.timer({ kind: 'execute' })).toEqual(['save', 'timer execute in 1ms', 'reply 101: logged in']);
    // A refusal changes nothing, so nothing is logged.
    expect(db.timer({ kind: 'execute' })).toEqual(['reply 102: refused: no such user']);
  });

  test('has all logged transactions after a crash, and no others', () => {
    const db = start();
    db.request(5, 101, transact({ kind: 'insertNews', author: 'user1', area: 'sport', text: 'first' }));
    db.request(5, 102, transact({ kind: 'insertNews', author: 'user1', area: 'sport', text: 'second' }));
    db.timer({ kind: 'execute' });
    const before = db.state.tables;
    db.restart();
    expect(db.state.tables).toEqual(before);
    expect(scan(db.state.tables.news).map(({ text }) => text)).toEqual(['first']);
    expect(db.state.queue).toEqual([]);
    // Numbers go on where they were.
    db.request(5, 103, transact({ kind: 'insertNews', author: 'user1', area: 'sport', text: 'third' }));
    expect(db.timer({ kind: 'execute' })).toEqual(['save', 'reply 103: published as #2']);
  });
});

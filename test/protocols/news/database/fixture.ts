import type { LogEntry } from '../../../../protocols/news/database/log.ts';
import type { Statement } from '../../../../protocols/news/database/statements.ts';
import { initialTables } from '../../../../protocols/news/database/tables.ts';
import { configOf } from '../config.ts';

export const [SELF, OTHER, ARBITER] = [0, 1, 2];
export const config = configOf('hardened', { users: 1, areas: 1, standby: true, queueLimit: 2, compactAfter: 2 });
export const seed = initialTables(config);
export const transactionOf = (statement: Statement) => ({ statement, key: null, operation: null });
export const INSERT = transactionOf({ kind: 'insertNews', author: 'user1', area: 'sport', text: 'goal' });

export function entries(count: number, first = 1): LogEntry[] {
  return Array.from({ length: count }, (_, i) => {
    return { number: first + i, epoch: 3, atUs: 0, transaction: INSERT, answer: { kind: 'done' } };
  });
}

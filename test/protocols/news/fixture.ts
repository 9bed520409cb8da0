import type { Operation, RequestKey, Statement, StatementResult } from '../../../protocols/news/database/statements.ts';
import type { Message, UserRequest } from '../../../protocols/news/messages.ts';
import type { CallTag, Purpose } from '../../../protocols/news/types.ts';

export type Variant = 'described' | 'hardened';
export const PUBLICATION: Operation = { kind: 'publish', area: 'sport', text: 'goal' };
const session = { user: 'ana', token: 1 };
const requestOf = (operation: Operation, key: RequestKey | null = null): UserRequest => ({
  session,
  operation,
  key,
  id: 4,
});
export const performRequest = (operation: Operation, key: RequestKey | null = null) =>
  ({ kind: 'perform', request: requestOf(operation, key) }) as const;
export const result = (answer: StatementResult): Message => ({ kind: 'result', answer });

export function tagOf(
  purpose: Purpose,
  statement: Statement = { kind: 'overview' },
  left = 0,
  unsure = false,
): CallTag {
  return { ...purpose, call: { transaction: { statement, key: null, operation: null }, left, unsure } };
}

export const serving = (operation: Operation): Purpose => ({
  kind: 'serve',
  serving: { id: 7, request: requestOf(operation), step: 0, kept: null },
});

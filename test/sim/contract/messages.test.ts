import { describe, expect, test } from 'vitest';
import { byAddress, byMessage, bytesOf, kindsFor, messageText, plainText } from '../../../sim/contract/messages.ts';

describe('a message', () => {
  const table = {
    short: {
      purpose: 'answers',
      bytes: 7,
      text: ({ to }: { to: number }, nameOf: (address: number) => string) => `to ${nameOf(to)}`,
    },
    long: { purpose: 'questions', bytes: ({ size }: { size: number }) => 10 * size },
  } as never;
  const nameOf = (address: number) => `n${address}`;

  test('has a size and a text, from the table or by default', () => {
    const messages = [{ kind: 'short', to: 4 }, { kind: 'long', size: 3 }, { kind: 'other' }];
    expect(messages.map((message) => bytesOf(table, message))).toEqual([7, 30, 100]);
    expect(messages.map((message) => messageText(table, message, nameOf))).toEqual([
      'to n4',
      'long {"size":3}',
      'other',
    ]);
    expect(plainText({ kind: 'ask', key: 3 } as never)).toBe('ask {"key":3}');
    expect([kindsFor(table, 'answers'), kindsFor(table, 'other')]).toEqual([['short'], []]);
  });

  test('names a process by its address if it has no other name', () => {
    expect(messageText(table, { kind: 'short', to: 3 }, byAddress)).toBe('to process 3');
  });

  test('goes to the handler for its kind', () => {
    const handle = byMessage<number, { message: { kind: string } }, null>({ add: (state) => state + 1 });
    expect(['add', 'other'].map((kind) => handle(5, { message: { kind } }, null))).toEqual([6, 5]);
  });
});

import { describe, expect, test } from 'vitest';
import { MESSAGES } from '../../../protocols/gossip/messages.ts';
import { bytesOf } from '../../../sim/protocol.ts';

describe('sizes on the wire', () => {
  const metadata = { origin: 1, incarnation: 0, version: 3, files: ['a', 'bcd'] };

  // 29 bytes of headers, 4 + 4 of stamp, 2 of count, 2 + 4 of names.
  test('as described: no incarnation, no age', () => {
    expect(bytesOf(MESSAGES, { kind: 'metadata', carried: { metadata, ageUs: null } })).toBe(45);
  });

  test('hardened: four bytes for each', () => {
    expect(
      bytesOf(MESSAGES, { kind: 'metadata', carried: { metadata: { ...metadata, incarnation: 1 }, ageUs: 5 } }),
    ).toBe(53);
  });

  test('a digest has no file names', () => {
    const stamp = { origin: 1, incarnation: 1, version: 3 };
    expect(bytesOf(MESSAGES, { kind: 'digest', exchange: 'pull', stamps: [stamp, stamp] })).toBe(29 + 3 + 24);
    expect(bytesOf(MESSAGES, { kind: 'pull' })).toBe(29);
    expect(bytesOf(MESSAGES, { kind: 'want', origins: [1, 2] })).toBe(39);
    expect(bytesOf(MESSAGES, { kind: 'feedback', replies: [{ ...stamp, needed: true }] })).toBe(44);
    expect(bytesOf(MESSAGES, { kind: 'entries', carried: [] })).toBe(31);
    expect(bytesOf(MESSAGES, { kind: 'rumors', carried: [], pull: true })).toBe(32);
  });
});

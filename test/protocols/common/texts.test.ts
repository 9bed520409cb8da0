import { describe, expect, test } from 'vitest';
import { beforeText, byKind } from '../../../protocols/common/texts.ts';
import { byAddress } from '../../../sim/protocol.ts';

describe('texts', () => {
  test.each([
    [49_999, 'just before'],
    [50_000, '100ms before'],
    [1_240_000, '1.2s before'],
  ])('%dµs ago is %s', (agoUs, text) => {
    expect(beforeText(5_000_000 - agoUs, 5_000_000)).toBe(text);
  });

  test('by kind name processes by their address, unless they get names', () => {
    const text = byKind<{ kind: 'a' } | { kind: 'b'; to: number }>({ a: 'plain', b: ({ to }, nameOf) => nameOf(to) });
    expect([text({ kind: 'a' }), text({ kind: 'b', to: 3 }), text({ kind: 'b', to: 3 }, () => 'ana')]).toEqual([
      'plain',
      byAddress(3),
      'ana',
    ]);
  });
});

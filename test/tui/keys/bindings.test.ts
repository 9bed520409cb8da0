import { describe, expect, it } from 'vitest';
import { BINDINGS, findAction, keyLabel } from '../../../tui/keys/bindings.ts';

const bindings = BINDINGS.flatMap((group) => group.bindings);

describe('the table of keys', () => {
  it('gives no key to two actions', () => {
    const keys = bindings.flatMap((binding) => binding.keys);
    expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
  });

  it('says of each action what it does, in a word and in a sentence', () => {
    for (const { short, help } of bindings) {
      expect(short.length).toBeGreaterThan(0);
      expect(help).toMatch(/^[A-Z].*[.?]$/);
    }
  });

  it.each([
    ['space', 'play or pause'],
    ['right', 'event forward'],
    ['left', 'event back'],
    [']', 'next marker'],
    ['g', 'go to'],
    ['x', 'what if'],
    ['ctrl+c', 'quit'],
    ['ñ', null],
  ])('%s is %s', (key, action) => {
    expect(findAction(key)).toBe(action);
  });

  it('shows a key by its sign', () => {
    expect([keyLabel('event back'), keyLabel('enter'), keyLabel('what if')]).toEqual(['←', '⏎', 'x']);
  });
});

import type { Key } from 'ink';
import { describe, expect, it } from 'vitest';
import { keyNames } from '../../../tui/keys/names.ts';

describe('a key', () => {
  it.each<[string, Partial<Key>, string]>([
    ['\r', { return: true }, 'enter'],
    ['', { escape: true, meta: true }, 'escape'],
    ['', { tab: true }, 'tab'],
    ['', { tab: true, shift: true }, 'shift+tab'],
    ['', { upArrow: true }, 'up'],
    ['', { downArrow: true }, 'down'],
    ['', { leftArrow: true }, 'left'],
    ['', { rightArrow: true }, 'right'],
    ['', { pageUp: true }, 'pageup'],
    ['', { pageDown: true }, 'pagedown'],
    ['', { home: true }, 'home'],
    ['', { end: true }, 'end'],
    ['', { backspace: true }, 'backspace'],
    ['', { delete: true }, 'delete'],
    ['c', { ctrl: true }, 'ctrl+c'],
    ['', { ctrl: true }, ''],
    ['q', { meta: true }, 'escape q'],
    ['q', { eventType: 'release' }, ''],
    ['a b\t\r\n', {}, 'a space b tab enter enter'],
  ])('%j with %j is %j', (input, key, names) => {
    expect(keyNames(input, key as Key).join(' ')).toBe(names);
  });
});

import { expect, test } from 'vitest';
import { toAscii } from '../../../tui/screen/ascii.ts';

test('a mark before a name does not become its first letter', () => {
  expect(toAscii('✓sport, ✗culture')).toMatch(/^\Wsport, \Wculture$/);
});

import { expect, test } from 'vitest';
import { blankState } from '../../../protocols/chord/state.ts';
import { withPredecessor } from '../../../protocols/chord/tables.ts';
import { p } from './conversation.ts';

test('a state stays the same object if its predecessor does', () => {
  const state = blankState({ me: p(1), bootstraps: [] });
  expect(withPredecessor(state, null)).toBe(state);
});

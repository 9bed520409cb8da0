import { afterEach, expect, test, vi } from 'vitest';
import { search } from '../../../lib/index.ts';
import { nextTurn } from '../../../lib/test/next-turn.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { copies } from '../../support/systems/copies.ts';

const folder = temporaryFolder();
afterEach(() => vi.useRealTimers());

test('a loop of turns lets a timer fire', async () => {
  const signal = AbortSignal.timeout(1);
  for (let turns = 0; turns < 100_000 && !signal.aborted; turns++) await nextTurn();
  expect(signal.aborted).toBe(true);
});

test.each([
  ['passes', { always: ['converged'], runs: 2 }, /^null$/],
  ['fails', { always: ['converged'], operations: { write: '1/s' } }, /^converged: /],
  ['ends after its seconds', { always: ['converged'], seconds: 0.02 }, /^null$|no run was completed/],
])('under fake timers, `fuzz` %s', async (_, options, expected) => {
  vi.useFakeTimers();
  expect(String((await runFuzz(copies, { nodes: 2, ...options }, folder)).failure)).toMatch(expected);
});

test('under fake timers, `search` ends', async () => {
  vi.useFakeTimers();
  expect(await search(copies, { nodes: 2 }, { runs: 2 })).toMatchObject({ runs: 2 });
});

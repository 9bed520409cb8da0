import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lock } from '../../../docs/examples/lock/lock.ts';
import { simulate } from '../../../lib/test.ts';
import { LOCK } from '../../support/sim/why.ts';

const CAUSE = 'Without "pause peer-1 for 3s" at 37.5s, it would not have happened.';

test('a test gets the same sentences, and none while nothing has failed', () => {
  const run = simulate(lock, readFileSync(LOCK, 'utf8'));
  expect(run.runUntil('30s').why()).toBe('');
  expect(run.finish().why().split('\n')).toContain(CAUSE);
});

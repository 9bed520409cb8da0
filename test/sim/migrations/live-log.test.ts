import { expect, test } from 'vitest';
import { findByOldTag, OldTimers } from '../../../sim/engine/legacy-log.ts';

test.each([
  ['equal', { a: 2 }, [{ a: 1 }, { a: 2 }, { a: 2 }]],
  [
    'renamed',
    { a: 2, b: 1 },
    [
      { x: 1, y: 2 },
      { x: 2, y: 1 },
    ],
  ],
  [
    'wrapped',
    7,
    [
      { kind: 'k', id: 6 },
      { kind: 'k', id: 7 },
    ],
  ],
])('an old tag finds its request if the tags are %s', (_, logged, tags) => {
  const pending = tags.map((tag) => ({ tag }));
  expect(findByOldTag(pending, logged)).toBe(pending[1]);
});

test.each([
  [{ kind: 'retry', attempt: 2 }, false],
  [{ kind: 'retry', tries: 1 }, true],
  [{ kind: 'retry' }, true],
  [{ kind: 'unfired' }, false],
  [{ kind: 'unfired', id: 1 }, true],
])('the timer %j excuses another hash: %s', (value, isExcused) => {
  const timers = new OldTimers([{ kind: 'input', input: { kind: 'timer', timer: { kind: 'retry', attempt: 1 } } }]);
  expect(timers.mayBeReshaped([{ kind: 'setTimer', value }])).toBe(isExcused);
});

import { expect, test } from 'vitest';
import { minimizeSubset } from '../../../sim/why/causes.ts';
import { runToCompletion } from '../../../sim/why/question.ts';

test('three items among a thousand cost few tries', () => {
  let tries = 0;
  const all = Array.from({ length: 1000 }, (_, index) => index);
  const found = minimizeSubset(all, function* (kept) {
    tries++;
    yield;
    return [0, 500, 999].every((each) => kept.includes(each));
  });
  expect(runToCompletion(found)).toEqual([0, 500, 999]);
  expect(tries).toBeLessThan(70);
});

test('the fewest items are searched from the end, and are never none', () => {
  const tried: string[] = [];
  const found = minimizeSubset([...'abcde'], function* (kept) {
    tried.push(kept.join(''));
    yield;
    return kept.includes('b');
  });
  expect([runToCompletion(found), tried]).toEqual([['b'], ['ab', 'a', 'b']]);
});

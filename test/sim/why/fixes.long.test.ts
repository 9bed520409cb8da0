import { expect, test } from 'vitest';
import { findFix } from '../../../sim/why/fixes.ts';
import { runToCompletion } from '../../../sim/why/question.ts';
import { planWith, runnerFor } from './timed-relays.ts';

test('a fix is the first trait with which the property holds', () => {
  const runner = runnerFor(planWith('faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }'));
  expect(runToCompletion(findFix(runner))).toEqual([['careful', true]]);
});

test('a trait is no fix if it fails with other delays', () => {
  const script = 'script: { at: 1s, call: { node: 1, hops: 1 } }';
  const runner = runnerFor(planWith(`${script}, expect: { on time and careful: always }`));
  expect(runToCompletion(findFix(runner))).toEqual([]);
});

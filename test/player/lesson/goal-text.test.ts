import { expect, test } from 'vitest';
import { describeGoal, runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import { chord } from '../../../protocols/chord/index.ts';

/** One lookup of one hop, and one crash. */
const exerciseWith = (goal: string) => ({
  task: '',
  change: [],
  seeds: [1],
  scenario: `system: chord
duration: 10s
config: { idBits: 6, ids: [10, 30, 50], successors: 1, replicas: 1 }
network: { latency: 10ms }
script: { at: 1s, lookup: { node: '10', key: 45 } }
faults: { at: 5s, crash: '30' }
expect: { ${goal} }`,
});

test.each([
  ['path length: { max: 0 }', 'The maximum path length must be 0.'],
  ['lookups correct: { at least: 95% }', 'The share of correct lookups must be at least 95%.'],
  ['lookups: { between: [2, 4] }', 'The number of lookups must be between 2 and 4.'],
  ['lookups latency: { p90: { at most: 750ms } }', 'The p90 latency of lookups must be at most 750ms.'],
  ['lookups: { at least: 2, from: 1s, until: 5s }', 'The number of lookups from 1s until 5s must be at least 2.'],
  ['ideal ring: always', 'The invariant "ideal ring" must hold.'],
  ['ideal ring: never', 'The property "ideal ring" must never hold.'],
  ['ideal ring: violated', 'The property "ideal ring" must be violated.'],
  ['ideal ring: eventually by 8s', 'The property "ideal ring" must hold by 8s.'],
  [
    'ideal ring: stable within 4s of the last fault',
    'The property "ideal ring" must hold within 4s of the last fault, and from then on.',
  ],
])('the goal `%s` is a sentence', (goal, sentence) => {
  expect(describeGoal(exerciseWith(goal), chord)).toEqual([sentence]);
});

test.each([
  ['path length: { max: 0 }', 'the maximum path length is 1 hop; the goal is 0.'],
  ['lookups correct: { at most: 25% }', 'the share of correct lookups is 100%; the goal is at most 25%.'],
  ['ideal ring: always', expect.stringMatching(/^"ideal ring" is false at 5s: /)],
])('a run that misses `%s` says by how much, or when', (goal, finding) => {
  expect(runAttemptToEnd(exerciseWith(goal), {}, chord).runs).toMatchObject([{ passed: false, finding }]);
});

import { expect, test } from 'vitest';
import { gradeExercise } from '../../../extensions/grading/grade-goal.ts';
import { systems } from '../../../protocols/registry.ts';

/** A file of 40 Mbit takes 5 s on the slow link, and 0.05 s on the fast one. */
const [SLOW, FAST] = ['8Mbit/s', '800Mbit/s'];
const EXERCISE = {
  seeds: [1],
  change: [{ key: 'network.bandwidth', name: 'bandwidth', values: [SLOW, FAST] }],
  scenario: `
system: chord
nodes: 8
duration: 2m
network: { bandwidth: ${SLOW} }
config: { files: { perPeer: 1, size: 5MB, shared: by upload } }
workload: { upload: { every: 20s, count: 3 } }
expect: [uploads latency: { max: { at most: 3s } }]`,
};

test.each([
  [FAST, true, 'reached', 0],
  [SLOW, false, 'missed', 0],
  [SLOW, true, 'unconfirmed', 0],
  [FAST, false, 'unconfirmed', 0],
  ['9Gbit/s', true, 'not tried', 1],
])('an attempt with %s that claims %s is %s, with %i false claims', (bandwidth, passed, result, falseClaims) => {
  const attempt = { values: { 'network.bandwidth': bandwidth }, runs: [{ seed: 1, passed, finding: '', messages: 0 }] };
  const grader = { cache: { attempts: new Map() } };
  const grade = gradeExercise(EXERCISE, [attempt], systems.get('chord'), grader);
  expect([grade.result, grade.falseClaims.length]).toEqual([result, falseClaims]);
});

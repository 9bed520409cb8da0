import { expect, test } from 'vitest';
import { gradeExercise } from '../../../extensions/grading/grade-goal.ts';
import { systems } from '../../../protocols/registry.ts';
import { listVersionsFrom } from '../../../sim/scenario/version.ts';

/** Before 0.5.0, files ignored the bandwidth of links, so the upload was fast enough. */
const EXERCISE = {
  seeds: [1],
  change: [{ key: 'nodes', name: 'nodes', values: [8] }],
  scenario: `
system: chord
duration: 2m
network: { bandwidth: 8Mbit/s }
config: { files: { perPeer: 1, size: 5MB, shared: by upload } }
workload: { upload: { every: 20s, count: 3 } }
expect: [uploads latency: { max: { at most: 3s } }]`,
};

test.each([
  ['0.4.0', true, 'reached', 0],
  ['0.4.0', false, 'missed', 0],
  ['0.5.0', true, 'missed', 1],
])('in a lesson of %s, an attempt that claims %s has %s the goal', (version, passed, result, falseClaims) => {
  const attempt = { values: { nodes: 8 }, runs: [{ seed: 1, passed, finding: '', messages: 0 }] };
  const grader = { cache: { attempts: new Map() } };
  const grade = gradeExercise(EXERCISE, listVersionsFrom(version), [attempt], systems.get('chord'), grader);
  expect([grade.result, grade.falseClaims.length]).toEqual([result, falseClaims]);
});

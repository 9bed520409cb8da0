/** Each form of an expectation, and what comes of it in one run of known course. */
import { expect, test } from 'vitest';
import { STATISTICS } from '../../../sim/scenario/language/expect.ts';
import { requirement } from '../../../sim/scenario/language/requirement.ts';
import { run } from './sweep.ts';

/** The ring is ideal until the crash at 5 s, and again from about 7 s on. */
const RUN = `
system: chord
duration: 20s
nodes: 6
config: { idBits: 8, successors: 2, stabilize: 1s, fixFingers: 500ms }
faults: { at: 5s, crash: n1 }
workload: { lookup: { every: 100ms, from: 12s, count: 50 } }
`;

const OF_PROPERTIES = {
  always: 'failed',
  'always from 15s': 'passed',
  'always from 3s until 10s': 'failed',
  'always until 4s': 'passed',
  never: 'failed',
  sometimes: 'passed',
  violated: 'passed',
  'permanently violated': 'failed',
  'eventually by 1s': 'passed',
  'eventually within 100ms of 5100ms': 'failed',
  'eventually within 10s of the last fault': 'passed',
  'stable after 4s': 'failed',
  'stable by 15s': 'passed',
  'stable within 100ms of the last fault': 'failed',
  'stable within 15s of the start': 'passed',
  'stable within 100ms of quiescence': 'passed',
} as const;

const OF_METRICS = {
  'lookups: 50': 'passed',
  'lookups: { exactly: 49 }': 'failed',
  'lookups: { at least: 51 }': 'failed',
  'lookups: { at most: 50 }': 'passed',
  'lookups correct: { between: [99%, 100%] }': 'passed',
  'lookups failed: { at least: 1% }': 'failed',
  'lookups latency: { max: { at most: 1s } }': 'passed',
  'lookups latency: { min: { at least: 1s } }': 'failed',
  'lookups first bad answer: { at least: 20s }': 'passed',
  'members: 5': 'passed',
  'members: { max: 6 }': 'passed',
  'members: { max: 5 }': 'failed',
} as const;

test('of properties and metrics', () => {
  const expected = [
    ...Object.entries(OF_PROPERTIES).map(([words, result]) => [`ideal ring: ${words}`, result]),
    ...Object.entries(OF_METRICS),
    ...Object.keys(STATISTICS).map((name) => [`lookups latency: { ${name}: { at least: 0 } }`, 'passed']),
  ];
  const { report } = run(`${RUN}expect:\n${expected.map(([form]) => `  - ${form}`).join('\n')}`);
  const results = report.expectations.map(({ result }, index) => [expected[index][0], result]);
  expect(results).toEqual(expected);
});

test('in each form that the language shows', () => {
  const formOf = (words: string) => words.replace(/\d+\w+/g, 'TIME');
  const shown = [requirement.meta()?.examples].flat().map((words) => formOf(String(words)));
  expect(Object.keys(OF_PROPERTIES).map(formOf)).toEqual(expect.arrayContaining(shown));
});

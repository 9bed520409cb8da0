/** What is kept of an exception: the rule that it broke, and the lines of the system's own code. */
import { expect, test } from 'vitest';
import { formatContractViolation, ruleViolatedBy, systemFrames } from '../../sim/engine/contract-violation.ts';

/** An exception as another engine, or another place of the project, would write it. */
function thrown(...lines: readonly string[]): Error {
  const error = new Error('lost');
  error.stack = ['Error: lost', ...lines].join('\n').replaceAll('~/', `${process.cwd()}/`);
  return error;
}

test.each([
  [
    'V8, up to the run itself',
    [
      '    at Object.onTimer (~/protocols/chord/peer.ts:88:13)',
      '    at ~/protocols/chord/ring.ts:7:1',
      '    at async step (file://~/sim/engine/steps.ts:5:5)',
      '    at Map.forEach (<anonymous>)',
      '    at node:internal/timers:1:2',
      '    at Simulation.run (~/sim/engine/simulation.ts:5:5)',
      '    at test (~/test/a.test.ts:5:5)',
    ],
    ['onTimer (protocols/chord/peer.ts:88:13)', 'protocols/chord/ring.ts:7:1'],
  ],
  [
    'Firefox and Safari',
    ['onTimer@~/protocols/a.ts:8:1', '@~/protocols/b.ts:9:2'],
    ['onTimer (protocols/a.ts:8:1)', 'protocols/b.ts:9:2'],
  ],
  ['a system elsewhere', ['    at start (/home/ana/own.ts:1:2)'], ['start (/home/ana/own.ts:1:2)']],
  ['nothing', [], []],
])('the frames of %s', (_, lines, frames) => {
  expect(systemFrames(thrown(...lines))).toEqual(frames);
});

test('what is no error has no frames', () => {
  expect(systemFrames('lost')).toEqual([]);
});

test.each([
  ["Cannot assign to read only property 'a' of object", 'no mutation'],
  ['Cannot add property 2, object is not extensible', 'no mutation'],
  ['can\'t define property "x": Object is not extensible', 'no mutation'],
  ['Unable to delete property.', 'no mutation'],
  ['x is undefined', 'no exception'],
])('%s: %s', (message, rule) => {
  expect(ruleViolatedBy(new TypeError(message))).toBe(rule);
  expect(ruleViolatedBy(new Error(message))).toBe('no exception');
});

test('the text has the first line of code', () => {
  expect(formatContractViolation({ message: 'n1 threw', stack: [] })).toBe('n1 threw');
  expect(formatContractViolation({ message: 'n1 threw', stack: ['a (b.ts:1:2)', 'c'] })).toBe('n1 threw (a b.ts:1:2)');
});

/** The sentence after the cause, in a system that gives no reason of its own. */
import { expect, test } from 'vitest';
import { explained } from '../../../support/sim/why.ts';
import { failureIn, planWith } from './relays.ts';

const BEATS = 'nodes: 3, config: { beat: 1s, limit: 8 }, expect: { enough calls: eventually by 8500ms }';
const CALL = 'script: { at: 2s, call: { node: 1 } }, expect: { enough calls: eventually by 4s }';

function explainFirstTwo(keys: string) {
  const plan = planWith(keys);
  return explained(plan, failureIn(plan))
    .sentences.slice(0, 2)
    .map(({ text }) => text);
}

test.each([
  ['isolate: 1', BEATS, /^relay-0 did not receive "beat" from relay-1 at \d.*s, because a partition separated them\.$/],
  [
    'partition: { between: [1, rest] }',
    CALL,
    /^relay-0 did not receive "call.*" from relay-1 at 2s, because a partition/,
  ],
  // It has heard a beat before the crash, but no call. So only in the first case does it lose anything.
  ['crash: { nodes: 0, restart: after 2s }', BEATS, /^relay-0 restarted at 3.5s/],
  ['crash: { nodes: 0, restart: after 2s }', CALL, /^relay-0 did not receive "call.*, because relay-0 was down/],
  ['pause: { nodes: 0, for: 5s }', CALL, /^relay-0 was paused/],
])('%s is the cause, and the next sentence says what it did', (fault, keys, mechanism) => {
  const [cause, next] = explainFirstTwo(`${keys}, faults: { at: 1500ms, ${fault} }`);
  expect(cause).toMatch(new RegExp(`^Cause: ${fault.split(':')[0]} `));
  expect(next).toMatch(mechanism);
});

test('an obstacle that another fault has made is not blamed on the cause', () => {
  const faults = 'faults: [ { at: 500ms, isolate: 1 }, { at: 3s, crash: 2 } ]';
  const [cause, next] = explainFirstTwo(`config: { beat: 1s }, expect: { few are down: always }, ${faults}`);
  expect([cause, next]).toEqual([expect.stringMatching(/^Cause: crash 2/), expect.stringMatching(/^Violation/)]);
});

test('a message that a partition has dropped is not blamed on the pause of its receiver', () => {
  const faults = 'faults: [ { at: 1s, pause: { nodes: 0, for: 9s } }, { at: 1500ms, isolate: 1 } ]';
  expect(explainFirstTwo(`${CALL}, ${faults}`)[1]).toMatch(/did not receive .* because a partition separated them/);
});

test('the cause does not call a fault necessary that another one can replace', () => {
  const script = 'script: [ { at: 2s, call: { node: 1 } }, { at: 4s, call: { node: 2 } } ]';
  // Each of the first two faults alone stops the first call.
  const faults =
    'faults: [ { at: 1s, isolate: 1 }, { at: 1500ms, partition: { between: [1, 0] } }, { at: 3s, isolate: 2 } ]';
  const [cause] = explainFirstTwo(`${script}, ${faults}, expect: { enough calls: eventually by 6s }`);
  expect(cause).toMatch(/^Cause: isolate 2 \(at 3s\)\. Without it,/);
});

import { expect, test } from 'vitest';
import { describeLastFailure } from '../../../player/side-by-side/facts.ts';
import type { TrackedRequest } from '../../../player/side-by-side/track.ts';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/base/time.ts';

/** A request in each second of a minute. Those of these seconds get no result. */
function createRequests(failing: readonly number[]): readonly TrackedRequest[] {
  return indices(60).map((second) => {
    const startUs = second * SECOND;
    const result = { class: failing.includes(second) ? 'noResult' : 'correct', kind: null } as const;
    return { startUs, client: 0, dueUs: Infinity, end: { us: startUs, result, hadFalseAlarm: false } };
  });
}

test.each([
  ['only before the fault', [3], []],
  ['before the fault, and ever after', [3, 13, 23, 33, 43], []],
  ['for a while', [10, 11, 12], ['Last failed request at 0:12.']],
  ['once much later', [10, 11, 40], ['Last failed request at 0:40.']],
  ['again after the moment of the board', [10, 55], ['Last failed request at 0:10.']],
])('with a fault at 10s, requests that fail %s', (_, failing, expected) => {
  const faults = { window: { fromUs: 10 * SECOND, untilUs: Infinity } };
  expect(describeLastFailure({ requests: createRequests(failing), faults, nowUs: 50 * SECOND })).toEqual(expected);
});

import { expect, test } from 'vitest';
import { describeOutage } from '../../../player/side-by-side/facts.ts';
import type { TrackedRequest } from '../../../player/side-by-side/track.ts';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/base/time.ts';

/** Two requests in each second of a minute. Those of these seconds get no result. */
function createRequests(failing: readonly number[]): readonly TrackedRequest[] {
  return indices(120).map((index) => {
    const startUs = (index * SECOND) / 2;
    const result = { class: failing.includes(Math.floor(index / 2)) ? 'noResult' : 'correct', kind: null } as const;
    return { startUs, client: 0, subject: 'a', dueUs: Infinity, end: { us: startUs, result, isNotStored: false } };
  });
}

const TEN_SECONDS = indices(10).map((second) => 10 + second);

test.each([
  ['only before the fault', [3], []],
  ['for ten seconds', TEN_SECONDS, ['Failed only in the first 10s.']],
  ['for ten seconds, and once much later', [...TEN_SECONDS, 40], ['Failed mostly in the first 10s.']],
  ['again shortly before the end', [...TEN_SECONDS, 55], ['Still failing at 0:55.']],
])('with a fault at 10s, requests that fail %s', (_, failing, expected) => {
  expect(describeOutage(createRequests(failing), 10 * SECOND, 60 * SECOND)).toEqual(expected);
});

/** The oracle of shrinking is the known fix, which the shrinker is not told. */
import { expect, test } from 'vitest';
import { isFull } from '../../support/long.ts';
import { fails, findingsOf, KNOWN_BUGS, shrink } from './known-fixes.ts';

/** A built-in system, a lost message and a partition, whose hunts and searches are short. */
const SAMPLE = ['superpeer', 'paid-twice', 'raft-deaf-server'];

test.each(KNOWN_BUGS.filter(({ name }) => isFull || SAMPLE.includes(name)))(
  'a finding of $name shrinks to a scenario that fails with the bug and passes with the fix',
  { timeout: 600_000 },
  async (bug) => {
    const [finding] = findingsOf(bug, 1);
    const small = await shrink(finding);
    expect(small.cost).toBeLessThan(finding.cost);
    expect(fails(small)).toBe(true);
    expect(fails(small, bug.fix), JSON.stringify(small.scenario)).toBe(false);
  },
);

/** The oracle of shrinking is the known fix, which the shrinker is not told. */
import { expect, test } from 'vitest';
import { fails, findingsOf, KNOWN_BUGS, shrink } from './known-fixes.ts';

test.each(KNOWN_BUGS)(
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

/** A small run of superpeers with all that users read of it. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { superpeer } from '../../protocols/superpeer/index.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { at, crash, named } from '../support/protocols/runs.ts';
import { allOperations, storyOf } from '../support/protocols/story.ts';

test.each(['described', 'hardened'])('%s', async (variant) => {
  const parts = {
    variant,
    durationUs: 15 * SECOND,
    network: { latency: { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 90 * MILLISECOND } },
    workload: allOperations(superpeer, 0.4),
    nodes: 5,
    settings: { superpeers: 2, catalogue: 6, numFiles: 2 },
    actions: [
      at(4 * SECOND, crash('peer-1', 7 * SECOND)),
      at(5 * SECOND, crash('superpeer-2', SECOND)),
      at(8 * SECOND, { kind: 'leave', who: named('peer-2'), guard: false }),
    ],
  } as const;
  const text = storyOf(superpeer, { parts, pictures: { [5.5 * SECOND]: 'peer-1', [10 * SECOND]: 'superpeer-1' } });
  await expect(text).toMatchFileSnapshot(`story-${variant}.txt`);
});

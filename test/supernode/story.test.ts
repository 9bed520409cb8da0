/** A small run of supernodes with all that users read of it. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { supernode } from '../../protocols/supernode/index.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { at, crash, named } from '../support/protocols/runs.ts';
import { allOperations, storyOf } from '../support/protocols/story.ts';

test.each(['described', 'hardened'])('%s', async (variant) => {
  const parts = {
    variant,
    durationUs: 15 * SECOND,
    network: { latency: { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 90 * MILLISECOND } },
    workload: allOperations(supernode, 0.4),
    nodes: 4,
    settings: { catalogue: 6, filesPerNode: 2, healthEvery: '2s', forgottenAfter: '3s' },
    actions: [
      at(4 * SECOND, crash('node-1', 7 * SECOND)),
      at(5 * SECOND, crash('supernode-2', SECOND)),
      at(8 * SECOND, { kind: 'leave', who: named('node-2'), guard: false }),
    ],
  } as const;
  const text = storyOf(supernode, { parts, pictures: { [5.5 * SECOND]: 'node-1', [10 * SECOND]: 'supernode-1' } });
  await expect(text).toMatchFileSnapshot(`story-${variant}.txt`);
});

/** A small run of gossip with all that users read of it. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { at, crash, named } from '../../support/protocols/runs.ts';
import { allOperations, storyOf } from '../../support/protocols/story.ts';

test.each(['described', 'hardened'])('%s', async (variant) => {
  const parts = {
    variant,
    durationUs: 12 * SECOND,
    network: { latency: { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 90 * MILLISECOND } },
    workload: allOperations(gossip, 0.4),
    nodes: 4,
    settings: {
      ...{ t1: '2s', t2: '1s', t3: '1s', t4: '2s', expiry: '5s', maxAge: '3s' },
      ...{ suspicion: '3s', slack: '500ms', files: 1, catalogue: 4, pushSum: { every: '1s' } },
    },
    actions: [
      at(4 * SECOND, crash('n1', 2 * SECOND)),
      at(8 * SECOND, { kind: 'leave', who: named('n2'), guard: false }),
    ],
  } as const;
  const text = storyOf(gossip, { parts, pictures: { [5 * SECOND]: 'n0', [11 * SECOND]: 'n3' } });
  await expect(text).toMatchFileSnapshot(`testdata/run-${variant}.txt`);
});

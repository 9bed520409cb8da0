/** A small run of news with all that users read of it. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { news } from '../../protocols/news/index.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { at, crash, crashHost } from '../support/protocols/runs.ts';
import { allOperations, storyOf } from '../support/protocols/story.ts';

test.each(['described', 'hardened'])('%s', async (variant) => {
  const parts = {
    variant,
    durationUs: 12 * SECOND,
    network: { latency: { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 90 * MILLISECOND } },
    workload: [
      ...allOperations(news, 0.3),
      { operation: 'publish', arrivals: { kind: 'rate', perSecond: 2 } },
      { operation: 'read', arrivals: { kind: 'rate', perSecond: 1 }, arguments: { unread: true } },
    ],
    settings: { users: 3, agents: 2, commissions: 2, replicas: 1, areas: 3, healthEvery: '2s', standby: true },
    actions: [
      at(4 * SECOND, crash('commission1', 2 * SECOND)),
      at(6 * SECOND, crash('agent1', SECOND)),
      at(8 * SECOND, crashHost('database', SECOND)),
    ],
  } as const;
  const text = storyOf(news, { parts, pictures: { [5 * SECOND]: 'user1', [10 * SECOND]: 'agent1' } });
  await expect(text).toMatchFileSnapshot(`story-${variant}.txt`);
});

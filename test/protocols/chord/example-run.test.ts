/** A small run of Chord with all that users read of it. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { at, crash, named, partition } from '../../support/protocols/runs.ts';
import { allOperations, storyOf } from '../../support/protocols/story.ts';

/** Settings of the published experiments, with a partition. */
const EXPERIMENTS = {
  ...{ successors: 3, refresh: 'one', fixFingers: 'off', routing: 'recursive', answerFrom: 'successor' },
  ...{ resolve: 'list', verify: true, tellOldPredecessor: true, stabilize: '1s', reunite: '1s' },
};

test.each([
  ['described', 'described', {}],
  ['paper', 'paper', {}],
  ['correct', 'correct', {}],
  ['experiments', 'paper', EXPERIMENTS],
])('%s', async (name, variant, settings) => {
  const parts = {
    variant,
    durationUs: 12 * SECOND,
    network: { latency: { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 90 * MILLISECOND } },
    workload: allOperations(chord, 0.4),
    settings: {
      idBits: 8,
      ids: [10, 60, 110, 160, 210],
      successors: 2,
      replicas: 2,
      files: { perPeer: 2 },
      ...settings,
    },
    actions: [
      at(4 * SECOND, crash('60', 5 * SECOND)),
      at(5 * SECOND, { kind: 'join', arguments: { id: 130 }, count: 1 }),
      ...(settings === EXPERIMENTS ? [at(6 * SECOND, partition(named('10', '60'), 3 * SECOND))] : []),
      at(8 * SECOND, { kind: 'leave', who: named('110'), guard: false }),
    ],
  } as const;
  const text = storyOf(chord, { parts, pictures: { [4.5 * SECOND]: '10', [10 * SECOND]: '160' } });
  await expect(text).toMatchFileSnapshot(`testdata/run-${name}.txt`);
});

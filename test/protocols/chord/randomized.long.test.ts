// Small rings with random traits and settings, under harsh faults. `-u` writes the new text.

import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import { MILLISECOND, type Observer, SECOND } from '../../../sim/index.ts';
import { NO_PROCESS } from '../../../sim/protocol.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { at, crashAny, named, type Parts, partition, run } from '../../support/protocols/runs.ts';
import { allOperations } from '../../support/protocols/story.ts';

const VARIANTS = ['described', 'paper', 'correct'];

/** Every second run has a variant as it is; the others have any traits. */
function partsOf(seed: number): Parts {
  const random = new Stream(seed);
  const coin = () => random.int(2) === 0;
  const traits = Object.fromEntries(Object.keys(chord.variants.paper.traits).map((trait) => [trait, coin()]));
  const settings = {
    ...{ idBits: 7, successors: 1 + random.int(3), files: { perPeer: 1, size: '10kB' }, bandwidth: '1Mbit/s' },
    ...{
      stabilize: '2s',
      ping: '2s',
      repair: '8s',
      reunite: '2s',
      joinEvery: '1s',
      verify: coin(),
      tellOldPredecessor: coin(),
    },
    refresh: random.pick(['one', 'list']),
    routing: random.pick(['iterative', 'recursive']),
    answerFrom: random.pick(['successor', 'predecessor']),
    resolve: random.pick(['list', 'predecessor']),
    deadEntries: random.pick(['drop', 'keep']),
    start: random.pick(['ideal', 'staggered']),
  };
  return {
    seed,
    settings,
    variant: VARIANTS[seed % 3],
    traits: seed % 2 === 0 ? {} : { ...traits, padsList: seed % 8 !== 1 },
    nodes: 7,
    durationUs: 30 * SECOND,
    network: { loss: 0.02, latency: { kind: 'uniform', lowUs: 5 * MILLISECOND, highUs: 60 * MILLISECOND } },
    churn: [{ crashesPerSecond: 0.15, leavesPerSecond: 0.25, joinsPerSecond: 0.4, keep: 2 }],
    actions: [at(8 * SECOND, crashAny(SECOND)), at(12 * SECOND, partition(named('n0', 'n1'), 4 * SECOND))],
    workload: allOperations(chord, 0.5),
  };
}

test('no peer sends to padding, and the runs have not changed', async () => {
  const toPadding = new Set<string>();
  const observer: Observer = {
    effect(_process, { kind, target, value }) {
      if ((kind === 'send' || kind === 'request') && target === NO_PROCESS) toPadding.add(JSON.stringify(value));
    },
  };
  const lines = Array.from({ length: 120 }, (_, seed) => {
    const { simulation, verdicts, judged } = run(chord, partsOf(seed), { observer, watch: [] });
    const counts = Object.entries(verdicts()).map(([verdict, count]) => `${count} ${verdict}`);
    return `${seed}: ${simulation.fingerprint}, ${judged.timeline.members.length} members, ${judged.falseDeaths} false deaths; ${counts.join(', ')}\n`;
  });
  expect([...toPadding]).toEqual([]);
  await expect(lines.join('')).toMatchFileSnapshot('testdata/odd-runs.txt');
});

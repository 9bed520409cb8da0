// Quorum reads and writes, without any gossip that could help them.

import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { type Action, SECOND } from '../../../../sim/index.ts';
import { runs } from '../../../support/long.ts';
import { named, run } from '../../../support/protocols/runs.ts';

const publish = (quorum: number): Action => ({
  kind: 'operation',
  name: 'publish',
  node: named('n0'),
  arguments: { quorum },
});
const read = (node: string, quorum: number): Action => ({
  kind: 'operation',
  name: 'filesOf',
  node: named(node),
  arguments: { peer: 'n0', quorum },
});

/** One action each second. */
function verdictsOf(nodes: number, seed: number, actions: readonly Action[]): Readonly<Record<string, number>> {
  const silent = { t1: '1d', t2: '1d', t3: '1d', phase: 'together', expiry: 'never', suspicion: 'never' };
  const script = actions.map((action, second) => ({ atUs: (1 + second) * SECOND, action }));
  const durationUs = (9 + actions.length) * SECOND;
  return run(gossip, { nodes, seed, durationUs, settings: silent, actions: script }, { watch: [] }).verdicts();
}

property.prop(
  [
    fc.integer({ min: 2, max: 9 }).chain((nodes) =>
      fc.record({
        nodes: fc.constant(nodes),
        written: fc.integer({ min: 1, max: nodes }),
        reader: fc.nat(nodes - 1),
        more: fc.nat(3),
      }),
    ),
    fc.nat(),
  ],
  { numRuns: runs(40) },
)('a read finds the last write if both quorums are more than all peers', ({ nodes, written, reader, more }, seed) => {
  const quorum = Math.min(nodes, nodes - written + 1 + more);
  const actions = [publish(nodes), publish(written), read(`n${reader}`, quorum)];
  expect(verdictsOf(nodes, seed, actions)).toEqual({ done: 2, fresh: 1 });
});

test('it may miss the write if they are not', () => {
  const verdicts = Array.from({ length: 10 }, (_, seed) =>
    verdictsOf(4, seed, [publish(4), publish(2), read('n1', 2)]),
  );
  expect(verdicts).toContainEqual({ done: 2, stale: 1 });
  expect(verdicts).toContainEqual({ done: 2, fresh: 1 });
});

test('a quorum with a dead peer does not answer', () => {
  const crash: Action = { kind: 'crash', who: named('n2'), restartAfterUs: null, guard: false };
  expect(verdictsOf(3, 1, [publish(3), crash, read('n1', 3), publish(3)])).toEqual({ done: 1, unanswered: 2 });
});

test('a peer with too few neighbours has no quorum', () => {
  const verdictWith = (quorum: number) => {
    const settings = {
      topology: [
        [1, 2],
        [2, 3],
      ],
    };
    return run(
      gossip,
      { nodes: 3, settings, actions: [{ atUs: SECOND, action: publish(quorum) }] },
      { watch: [] },
    ).verdicts();
  };
  expect([verdictWith(2), verdictWith(3)]).toEqual([{ done: 1 }, { unanswered: 1 }]);
});

// Chord converges. First come faults, while clients work: churn, packet loss and partitions. Then the
// faults end. After a quiet phase the live peers form one ordered ring, and every lookup returns the
// successor of its key. The test sorts the identifiers itself, and does not rely on the judge.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import type { JudgeState } from '../../../protocols/chord/judge/state.ts';
import type { ChordTypes } from '../../../protocols/chord/types.ts';
import { SECOND, type Simulation } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { allOf, churn, faultsFor, packetLoss, peerNames, some } from '../../support/protocols/faults.ts';
import { type Run, runPlan } from '../../support/protocols/runs.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const FAULTS = { members: peerNames(10), endS: 60 };
/** Three quiet minutes follow the faults. */
const CONVERGED_S = FAULTS.endS + 180;
const CASES = { numRuns: isLong ? 40 : 3 };

const anySettings = fc.record({
  answerFrom: fc.constantFrom('predecessor', 'successor'),
  refresh: fc.constantFrom('list', 'one'),
  tellOldPredecessor: fc.boolean(),
  copyFingers: fc.boolean(),
  verify: fc.boolean(),
});

function simulate(variant: string, seed: number, settings: object, faults: readonly string[]) {
  const config = { idBits: 10, successors: 5, replicas: 3, files: { perPeer: 1 }, ...settings };
  const scenario = `
    variant: ${variant}, seed: ${seed}, nodes: ${FAULTS.members.length}, duration: ${CONVERGED_S + 10}s,
    config: ${JSON.stringify(config)}, network: { latency: { uniform: [5ms, 50ms] } }, faults: [${faults}],
    workload: [
      lookup: { rate: 1/s, until: ${FAULTS.endS}s }, upload: { rate: 0.1/s, until: ${FAULTS.endS}s },
      lookup: { rate: 5/s, from: ${CONVERGED_S}s }, download: { rate: 2/s, from: ${CONVERGED_S}s } ]`;
  return runPlan(
    chord,
    { ...planFrom(chord, scenario), check: 'event' },
    { watch: ['ideal ring', 'at most one ring'] },
  );
}

/** The states of the live peers, in the order of their identifiers. */
function ringOf({ world }: Simulation<ChordTypes>) {
  const live = Array.from({ length: world.size }, (_, address) => address).filter((address) => world.alive(address));
  return live.map((address) => world.process(address).state).sort((a, b) => a.me.id - b.me.id);
}

function expectConverged({ simulation, judged }: Run<ChordTypes, JudgeState>): void {
  const ring = ringOf(simulation);
  const ids = ring.map(({ me }) => me.id);

  // Each peer points at its two neighbours.
  expect(
    ring.map(({ successors }) => successors[0]?.id),
    'successors',
  ).toEqual([...ids.slice(1), ids[0]]);
  expect(
    ring.map(({ predecessor }) => predecessor?.id),
    'predecessors',
  ).toEqual([ids.at(-1), ...ids.slice(0, -1)]);

  // A lookup returns the first peer at or after its key.
  const late = simulation.history.filter(({ startUs, endUs }) => startUs >= CONVERGED_S * SECOND && endUs !== null);
  const lookups = late.filter(({ operation }) => operation.kind === 'lookup');
  expect(lookups.length).toBeGreaterThan(10);
  for (const { operation, outcome } of lookups) {
    const successor = ids.find((id) => id >= operation.key) ?? ids[0];
    expect(outcome, `lookup of ${operation.key}`).toMatchObject({ kind: 'found', owner: { id: successor } });
  }

  // The judge agrees, and also finds successor lists, fingers and replicas right. A file is lost
  // only if all its holders crashed before repair could copy it.
  const violation = (name: string) => chord.properties[name].check(simulation.world, judged)?.message ?? null;
  expect(violation('ideal ring')).toBe(null);
  const isFileLost = violation('no stored key lost') !== null;
  if (!isFileLost) expect(violation('keys in place')).toBe(null);
  const allowed = isFileLost ? ['correct', 'lost'] : ['correct'];
  for (const { judgement } of late) expect(allowed).toContain(judgement?.verdict);
}

/** Requests are retransmitted, so with this little loss no live peer times out. */
const lightLoss = packetLoss(FAULTS, { maxPercent: 5, maxDelay: '50ms' });

test.each(['iterative', 'recursive'])(
  'Chord, variant paper, %s routing: after churn, loss and partitions the ring is ideal, and lookups are correct',
  (routing) => {
    const anyFaults = faultsFor(FAULTS);
    let splitRings = 0;
    fc.assert(
      fc.property(fc.nat(), anySettings, anyFaults, (seed, settings, faults) => {
        const result = simulate('paper', seed, { ...settings, routing }, faults);
        expectConverged(result);
        if (result.wasViolated('at most one ring')) splitRings++;
      }),
      CASES,
    );
    // Not vacuous: some partitions split the ring.
    expect(splitRings).toBeGreaterThan(0);
  },
);

// Zave's proof for `correct` assumes that no live peer is declared failed, and that no failure leaves a
// peer without a live successor (the guard). `variants/false-suspicions.test.ts` shows what happens otherwise.
test.each([
  ['correct', 'iterative'],
  ['correct', 'recursive'],
])(
  'Chord, variant %s, %s routing: after churn and loss the ring is ideal, and lookups are correct',
  (variant, routing) => {
    const anyFaults = allOf(some(churn(FAULTS, { guard: true }), 8), some(lightLoss, 2));
    let disturbedRuns = 0;
    fc.assert(
      fc.property(fc.nat(), anySettings, anyFaults, (seed, settings, faults) => {
        const result = simulate(variant, seed, { ...settings, routing, rpcTimeout: '2s' }, faults);
        expectConverged(result);
        if (result.wasViolated('ideal ring') && result.simulation.counters.dropped > 0) disturbedRuns++;
      }),
      CASES,
    );
    // Not vacuous: peers came or went, and packets were lost.
    expect(disturbedRuns).toBeGreaterThan(0);
  },
);

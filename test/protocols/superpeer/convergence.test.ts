/**
 * After churn, crashes, packet loss and partitions have ended, hardened superpeers converge: each live peer is
 * registered with exactly one superpeer (or one pair of partners), whose index has its files. From then on,
 * every search is correct.
 *
 * The test does not rely on the judge's verdicts. It compares indexes and results with the files on the peers.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { itemsOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn } from '../../../protocols/common/trie.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import type { JudgeState } from '../../../protocols/superpeer/judge/state.ts';
import type { SuperpeerTypes } from '../../../protocols/superpeer/types.ts';
import { SECOND, Simulation, type World } from '../../../sim/index.ts';
import { runs } from '../../support/long.ts';
import { faultsFor } from '../../support/protocols/faults.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const FAULTS_END_S = 30;
/** A peer may have to wait until its old registration has expired before it registers elsewhere. */
const CONVERGED_S = FAULTS_END_S + 25;

const faults = faultsFor({
  fromS: 5,
  endS: FAULTS_END_S,
  members: ['peer-1', 'peer-2', 'peer-3', 'peer-4', 'peer-5', 'peer-6'],
  servers: ['superpeer-1', 'superpeer-2', 'superpeer-3', 'superpeer-4', 'balancer'],
});

const scenario = (seed: number, redundancy: number, faults: readonly string[]) => `
  variant: hardened, seed: ${seed}, duration: ${CONVERGED_S + 15}s, nodes: 6,
  config: { superpeers: 4, redundancy: ${redundancy}, catalogue: 12, numFiles: 2 },
  network: { latency: { uniform: [5ms, 80ms] } },
  faults: [${faults}],
  workload: [
    addResource: { rate: 0.3/s, until: ${FAULTS_END_S}s },
    removeResource: { rate: 0.3/s, until: ${FAULTS_END_S}s },
    search: { rate: 3/s, from: ${CONVERGED_S}s, until: ${CONVERGED_S + 10}s } ]`;

/** A peer with its files, in alphabetical order. */
interface Holder {
  readonly peer: number;
  readonly files: readonly string[];
}

function liveProcesses(world: World<SuperpeerTypes>) {
  const all = Array.from({ length: world.size }, (_, address) => world.process(address));
  return all.filter(({ address }) => world.alive(address));
}

/** The ground truth. */
function filesOnPeers(world: World<SuperpeerTypes>): Holder[] {
  return liveProcesses(world).flatMap(({ address, state }) =>
    state.role === 'peer' ? { peer: address, files: state.resources.toSorted() } : [],
  );
}

/** What the superpeers believe. A peer that is in two indexes appears twice. */
function filesInIndexes(world: World<SuperpeerTypes>): Holder[] {
  const indexes = liveProcesses(world).flatMap(({ state }) => (state.role === 'superpeer' ? state.index : []));
  return indexes
    .flatMap((index) =>
      addressesIn(index.byHolder).map((peer) => ({
        peer,
        files: itemsOf(index, peer)!
          .map(({ key }) => key)
          .sort(),
      })),
    )
    .sort((a, b) => a.peer - b.peer);
}

test('after churn, loss and partitions, the indexes converge and every search is correct', () => {
  const seen = { divergedRuns: 0, found: 0, notFound: 0 };
  fc.assert(
    fc.property(fc.nat(), fc.constantFrom(1, 2), faults, (seed, redundancy, faults) => {
      const simulation = new Simulation(planFrom(superpeer, scenario(seed, redundancy, faults)));
      const { world } = simulation;
      const expected = () => filesOnPeers(world).flatMap((holder) => Array(redundancy).fill(holder));

      simulation.runUntil(FAULTS_END_S * SECOND);
      if (JSON.stringify(filesInIndexes(world)) !== JSON.stringify(expected())) seen.divergedRuns++;

      simulation.runUntil(CONVERGED_S * SECOND);
      const peers = filesOnPeers(world);
      expect(filesInIndexes(world)).toEqual(expected());
      for (const name of ['indexes accurate', 'every live peer registered', 'superpeers know each other']) {
        expect(superpeer.properties[name].check(world, simulation.judged as JudgeState), name).toBeNull();
      }

      simulation.run();
      for (const { operation, outcome } of simulation.history) {
        if (operation.kind !== 'search') continue;
        const holders = peers.filter(({ files }) => files.includes(operation.name)).map(({ peer }) => peer);
        if (holders.length === 0) {
          expect(outcome, operation.name).toEqual({ kind: 'notFound', incomplete: false });
          seen.notFound++;
        } else {
          expect(outcome, operation.name).toMatchObject({ kind: 'found', peer: expect.toBeOneOf(holders) });
          seen.found++;
        }
      }
    }),
    { numRuns: runs(45) },
  );
  // The property would be vacuous if the faults did no harm, or if all searches had the same result.
  for (const [what, count] of Object.entries(seen)) expect(count, what).toBeGreaterThan(0);
});

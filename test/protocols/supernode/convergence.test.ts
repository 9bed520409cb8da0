/**
 * After churn, crashes, packet loss and partitions have ended, hardened supernodes converge: their indexes
 * have exactly the files of the live nodes. From then on, every search is correct.
 *
 * The test does not rely on the system's judge. It compares indexes and results with the files on the nodes.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { itemsOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn } from '../../../protocols/common/trie.ts';
import { supernode } from '../../../protocols/supernode/index.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import { SECOND, Simulation, type World } from '../../../sim/index.ts';
import { runs } from '../../support/long.ts';
import { faultsFor } from '../../support/protocols/faults.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const FAULTS_END_S = 30;
/** A node notices after 15 s that it was forgotten, and a supernode after 11 s that a node is dead. */
const CONVERGED_S = FAULTS_END_S + 30;

const faults = faultsFor({
  fromS: 5,
  endS: FAULTS_END_S,
  members: ['node-1', 'node-2', 'node-3', 'node-4', 'node-5', 'node-6'],
  servers: ['supernode-1', 'supernode-2', 'supernode-3'],
});

const scenario = (seed: number, faults: readonly string[]) => `
  variant: hardened, seed: ${seed}, duration: ${CONVERGED_S + 15}s, nodes: 6,
  config: { supernodes: 3, catalogue: 12, filesPerNode: 2 },
  network: { latency: { uniform: [5ms, 80ms] } },
  faults: [${faults}],
  workload: [
    addResource: { rate: 0.3/s, until: ${FAULTS_END_S}s },
    removeResource: { rate: 0.3/s, until: ${FAULTS_END_S}s },
    find: { rate: 3/s, from: ${CONVERGED_S}s, until: ${CONVERGED_S + 10}s } ]`;

function liveStates(world: World<SupernodeTypes>) {
  const addresses = Array.from({ length: world.size }, (_, address) => address);
  return addresses.filter((address) => world.alive(address)).map((address) => world.process(address).state);
}

/** The ground truth: each file of each live node, as `id at location`. */
function filesOnNodes(world: World<SupernodeTypes>): string[] {
  return liveStates(world)
    .filter((state) => state.role === 'node')
    .flatMap(({ endpoint, resources }) => resources.map(({ id, name }) => `${id} at http://${endpoint}/files/${name}`))
    .sort();
}

/** What the supernodes believe, in the same form. */
function filesInIndexes(world: World<SupernodeTypes>): string[] {
  return liveStates(world)
    .filter((state) => state.role === 'supernode')
    .flatMap(({ index }) => addressesIn(index.byHolder).flatMap((node) => itemsOf(index, node) ?? []))
    .map(({ key, location }) => `${key} at ${location}`)
    .sort();
}

test('after churn, loss and partitions, the indexes converge and every search is correct', () => {
  const seen = { divergedRuns: 0, foundThroughGroup: 0, notFound: 0 };
  fc.assert(
    fc.property(fc.nat(), faults, (seed, faults) => {
      const simulation = new Simulation(planFrom(supernode, scenario(seed, faults)));
      const { world } = simulation;

      simulation.runUntil(FAULTS_END_S * SECOND);
      if (filesInIndexes(world).join() !== filesOnNodes(world).join()) seen.divergedRuns++;

      simulation.runUntil(CONVERGED_S * SECOND);
      const files = filesOnNodes(world);
      expect(filesInIndexes(world)).toEqual(files);

      simulation.run();
      for (const { operation, outcome } of simulation.history) {
        if (operation.kind !== 'find') continue;
        const copies = files.filter((file) => file.startsWith(operation.id));
        expect(outcome?.kind, operation.name).toBe(copies.length > 0 ? 'found' : 'notFound');
        if (outcome?.kind === 'found') expect(copies).toContain(`${operation.id} at ${outcome.location}`);
        if (outcome?.kind === 'found' && outcome.via === 'group') seen.foundThroughGroup++;
        if (outcome?.kind === 'notFound') seen.notFound++;
      }
    }),
    { numRuns: runs(60) },
  );
  // The property would be vacuous if the faults did no harm, or if all searches were trivial.
  for (const [what, count] of Object.entries(seen)) expect(count, what).toBeGreaterThan(0);
});

// Gossip converges. First come faults, while users change their folders: churn, packet loss and
// partitions. Then the faults end. After a quiet phase every live peer knows the files of every other
// one, and queries return the right peers. The test reads the folders itself, and does not rely on the judge.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import type { GossipWorld } from '../../../protocols/gossip/types.ts';
import { SECOND } from '../../../sim/index.ts';
import { isLong } from '../../support/long.ts';
import { faultsFor, peerNames } from '../../support/protocols/faults.ts';
import { runPlan } from '../../support/protocols/runs.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const FAULTS = { members: peerNames(6), endS: 100 };
/** Long enough for the last update to spread, and for the metadata of dead peers to expire. */
const CONVERGED_S = FAULTS.endS + 120;

/** These hold at every moment, also during the faults. */
const INVARIANTS = [
  'version monotonic',
  'no fabrication',
  'dead metadata gone',
  'no zombie',
  'no flicker',
  'no stale names',
];
/** These hold in the end. */
const LIVENESS = ['convergence', 'all up to date', 'restarts heard', 'dead suspected'];

function simulate(strategy: string, seed: number, faults: readonly string[]) {
  const scenario = `
    variant: hardened, seed: ${seed}, nodes: ${FAULTS.members.length}, duration: ${CONVERGED_S + 10}s,
    config: {
      strategy: ${strategy}, listed: 8, catalogue: 10, t1: 10s, t2: 1s, t3: 1s, t4: 2s,
      expiry: 90s, certificateFor: 90s, maxAge: 80s, suspicion: 70s },
    network: { latency: { uniform: [1ms, 100ms] }, loss: 5%, duplicate: 5% }, faults: [${faults}],
    workload: [
      addFile: { rate: 0.2/s, until: ${FAULTS.endS}s }, removeFile: { rate: 0.2/s, until: ${FAULTS.endS}s },
      whoHas: { rate: 0.5/s, until: ${CONVERGED_S}s }, whoHas: { rate: 5/s, from: ${CONVERGED_S}s } ]`;
  return runPlan(gossip, { ...planFrom(gossip, scenario), check: 'event' }, { watch: [...INVARIANTS, ...LIVENESS] });
}

function livePeers(world: GossipWorld) {
  return Array.from({ length: world.size }, (_, address) => world.process(address)).filter(({ address }) =>
    world.alive(address),
  );
}

// Rumor mongering is left out: by design, a rumor may die before it has reached all peers.
test.each(['described', 'push', 'pull', 'push-pull'])(
  'gossip, strategy %s: after churn, loss and partitions all peers know all files, and queries are correct',
  (strategy) => {
    let wrongDuringFaults = 0;
    fc.assert(
      fc.property(fc.nat(), faultsFor(FAULTS), (seed, faults) => {
        const { simulation, watch } = simulate(strategy, seed, faults);
        const live = livePeers(simulation.world);

        // Each peer knows the folders of the other live peers, and has forgotten the dead ones.
        for (const peer of live) {
          const known = peer.state.store.map(({ origin, metadata }) => ({ origin, files: metadata.files }));
          const others = live.filter((other) => other !== peer);
          expect(known, peer.name).toEqual(
            others.map(({ address, state }) => ({ origin: address, files: state.folder })),
          );
        }

        // A query returns exactly the live peers that have the file.
        const queries = simulation.history.filter(({ startUs }) => startUs >= CONVERGED_S * SECOND);
        expect(queries.length).toBeGreaterThan(10);
        for (const { operation, outcome } of queries) {
          const holders = live.filter(({ state }) => state.folder.includes(operation.file));
          expect(outcome.holders.map(({ origin }) => origin)).toEqual(holders.map(({ address }) => address));
        }

        // The judge agrees.
        for (const name of INVARIANTS) expect(watch(name).firstViolation, name).toBe(null);
        for (const name of LIVENESS)
          expect(watch(name).holds, `${name}: ${watch(name).lastViolation?.message}`).toBe(true);

        wrongDuringFaults += simulation.history.filter(({ judgement }) => judgement?.verdict === 'ghost').length;
      }),
      { numRuns: isLong ? 10 : 1 },
    );
    // Not vacuous: there was something to recover from.
    expect(wrongDuringFaults).toBeGreaterThan(0);
  },
);

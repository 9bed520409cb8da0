/**
 * Users publish during churn, crashes, packet loss and partitions. After the faults have ended, the hardened
 * service converges: one database is the primary, and the standby has the same news. From then on, every read
 * succeeds, and has each acknowledged publication exactly once.
 *
 * The test does not rely on the system's judge. It compares the reads with what the publishers were told.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scan } from '../../../protocols/news/database/tables.ts';
import { news } from '../../../protocols/news/index.ts';
import type { DatabaseState } from '../../../protocols/news/state.ts';
import type { NewsTypes } from '../../../protocols/news/types.ts';
import { type OperationRecord, SECOND, Simulation } from '../../../sim/index.ts';
import { runs } from '../../support/long.ts';
import { faultsFor } from '../../support/protocols/faults.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

const FAULTS_END_S = 30;
/** A client retries a publication for 15 s, and its last attempt takes a few more. */
const CONVERGED_S = FAULTS_END_S + 20;

// The readers user1 and user2 stay, and so does one replica of each service.
const faults = faultsFor({
  fromS: 5,
  endS: FAULTS_END_S,
  members: ['user3', 'user4', 'commission1-2', 'commission2-2'],
  servers: ['database', 'standby', 'arbiter', 'agent1', 'agent2', 'commission1', 'commission2', 'commission1-1'],
});

const scenario = (seed: number, faults: readonly string[]) => `
  variant: hardened, seed: ${seed}, duration: ${CONVERGED_S + 8}s,
  config: { users: 4, areas: 2, subscriptions: 2, agents: 2, commissions: 2, replicas: 2, standby: true },
  network: { latency: { uniform: [2ms, 30ms] } },
  faults: [${faults}],
  workload: [
    publish: { rate: 1/s, from: 2s, until: ${FAULTS_END_S}s },
    read: { every: 500ms, by: [user1, user2], from: ${CONVERGED_S}s, until: ${CONVERGED_S + 5}s } ]`;

/** The texts that an area must have, and those that it may have: their clients gave up without a response. */
function publishedIn(area: string, history: readonly OperationRecord<NewsTypes>[]) {
  const acknowledged: string[] = [];
  const uncertain: string[] = [];
  for (const { operation, outcome } of history) {
    if (operation.kind !== 'publish' || operation.area !== area) continue;
    if (outcome?.kind === 'published') acknowledged.push(operation.text);
    if (outcome === null || (outcome.kind === 'failed' && outcome.executed === 'unknown'))
      uncertain.push(operation.text);
  }
  return { acknowledged, uncertain };
}

test('after churn, loss and partitions, the databases converge and every read is correct', () => {
  const seen = { retriedPublications: 0, takeovers: 0, newsRead: 0 };
  fc.assert(
    fc.property(fc.nat(), faults, (seed, faults) => {
      const simulation = new Simulation(planFrom(news, scenario(seed, faults)));

      simulation.runUntil(CONVERGED_S * SECOND);
      const [first, second] = ['database', 'standby'].map(
        (name) => simulation.world.named(name)!.state as DatabaseState,
      );
      expect([first.duty, second.duty].sort()).toEqual(['primary', 'standby']);
      const stored = scan(first.tables.news);
      expect(scan(second.tables.news)).toEqual(stored);
      if (second.duty === 'primary') seen.takeovers++;

      simulation.run();
      for (const { operation, outcome } of simulation.history) {
        if (outcome?.kind === 'published' && outcome.retries > 0) seen.retriedPublications++;
        if (operation.kind !== 'read') continue;
        const rows = stored.filter(({ area }) => area === operation.area);
        expect(outcome).toMatchObject({ kind: 'news', news: rows });
        const { acknowledged, uncertain } = publishedIn(operation.area, simulation.history);
        const texts = rows.map(({ text }) => text);
        expect(new Set(texts).size, 'no duplicates').toBe(texts.length);
        expect(texts.filter((text) => !uncertain.includes(text)).sort()).toEqual(acknowledged.sort());
        seen.newsRead += rows.length;
      }
    }),
    { numRuns: runs(45) },
  );
  // The property would be vacuous if the faults did no harm, or if there was nothing to read.
  for (const [what, count] of Object.entries(seen)) expect(count, what).toBeGreaterThan(0);
});

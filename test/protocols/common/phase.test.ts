/** With `phase: random`, a fault at a round time gives the textbook's mean. Without it, a study warns. */
import { describe, expect, test } from 'vitest';
import { listMarks } from '../../../extensions/study/warnings.ts';
import { news, supernode, superpeer } from '../../../lib/systems.ts';
import { runOnce, runStudy, toScenario } from '../../support/sim/tools.ts';

const SMALL = 'nodes: 2, duration: 20s, sample: 10s, network: { latency: 1ms }';

/** The period is 5 s. One detector waits half of it on average, and the first of three a quarter. */
const DETECTORS = [
  {
    system: supernode,
    keys: 'config: { strikes: 1 }, faults: { at: 10s, crash: node-1 }',
    measure: 'detection time mean',
    meanUs: 2_500_000,
  },
  {
    system: superpeer,
    keys: 'variant: hardened, config: { strikes: 1, peerPingEvery: 5s }, faults: { at: 10s, crash: peer-1 }',
    measure: 'time until indexes accurate',
    meanUs: 2_500_000,
  },
  {
    system: news,
    keys: 'variant: hardened, config: { agents: 3, replicas: 1 }, faults: { at: 10s, crash: commission1 }',
    measure: 'mean failover time',
    meanUs: 1_250_000,
  },
];

function study({ system, keys, measure }, more = {}) {
  const results = runStudy(system, toScenario(system, `${SMALL}, ${keys}`), { measure, ...more });
  const [cell] = results.cells();
  return { estimate: cell.estimates[0], marks: listMarks(cell, results.study.measures[0]) };
}

describe.each(DETECTORS)('$measure', (detector) => {
  test('agrees with the theory if the phases are random', () => {
    const { estimate, marks } = study(detector, { repeat: 40, set: { 'config.phase': 'random' } });
    expect(Math.abs(estimate.mean / detector.meanUs - 1)).toBeLessThan(0.3);
    expect(marks).toEqual([]);
  });

  test('is marked by default, unlike a metric that does not depend on the phase', () => {
    expect(study(detector).marks).toEqual(['fixed phase']);
    expect(study({ ...detector, measure: 'messages sent per node' }).marks).toEqual([]);
  });

  test('is not marked if the faults come at random times', () => {
    const keys = detector.keys.replace('at: 10s', 'rate: 1/2s, from: 2s, until: 10s');
    expect(study({ ...detector, keys }).marks).toEqual([]);
  });

  test('has no warning in a single run', () => {
    const { system, keys } = detector;
    expect(runOnce(system, toScenario(system, `${SMALL}, ${keys}`)).json.warningDetails ?? []).toEqual([]);
  });
});

import { expect, test } from 'vitest';
import { supernode } from '../../../lib/systems.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

/** A supernode checks every 5 s and removes a node after two misses: 5 to 10 s after its crash. */
function measureDetectionSeconds(set = {}) {
  const scenario = toScenario(supernode, 'nodes: 2, duration: 40s, faults: { at: 20s, crash: node-1 }');
  const [cell] = runStudy(supernode, scenario, { measure: 'convergence time', repeat: 20, set }).cells();
  return cell.estimates[0].mean / 1e6;
}

test('by default, a study of a crash at a fixed time gives the mean over all phases of the health check', () => {
  expect(Math.abs(measureDetectionSeconds() - 7.5)).toBeLessThan(1);
});

test('with `phase: together`, a crash at the time of a check gives the best case', () => {
  expect(measureDetectionSeconds({ 'config.phase': 'together' })).toBeCloseTo(5, 0);
});

/** The oracle is a second run, whose fault comes just after a check instead of just before it. */
import { describe, expect, test } from 'vitest';
import { listMarks } from '../../../extensions/study/warnings.ts';
import { news, supernode, superpeer } from '../../../lib/systems.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';

const LOAD = '{ rate: 8/s, from: 4s, until: 8s }';
const SETUPS = {
  news: [news, `config: { replicas: 2, giveUpAfter: 1s }, workload: { read: ${LOAD} }`],
  supernode: [supernode, `workload: { find: ${LOAD} }`],
  superpeer: [superpeer, `config: { superpeers: 3, catalogue: 6, numFiles: 1 }, workload: { search: ${LOAD} }`],
};

function shiftFault(name: string, variant: string, fault: string, measure: string, set = {}) {
  const [system, keys] = SETUPS[name];
  const text = `variant: ${variant}, nodes: 6, duration: 22s, network: { latency: 5ms }, faults: { at: 5s, ${fault} }, ${keys}`;
  const results = runStudy(system, toScenario(system, text), {
    measure,
    set,
    vary: { 'faults.at': ['4.95s', '5.2s'] },
  });
  const [before, after] = results.cells().map(({ estimates }) => estimates[0].mean);
  const isMarked = listMarks(results.cells()[0], results.study.measures[0]).includes('fixed phase');
  return { changes: Math.abs(after - before) > 0.1 * Math.max(before, after), isMarked };
}

describe('a study marks a metric that the shift of a fault changes', () => {
  test.each([
    ['news', 'described', 'crash: commission1', 'failed operations'],
    ['news', 'hardened', 'isolate: commission1', 'readings latency'],
    ['supernode', 'described', 'pause: { nodes: node-1, for: 7s }', 'false removals'],
    ['superpeer', 'hardened', 'partition: { between: [superpeer-1, rest], for: 7s }', 'searches latency'],
    ['superpeer', 'hardened', 'crashHost: superpeer-1', 'searches latency'],
    ['superpeer', 'described', 'crash: superpeer-1', 'time until superpeers know each other'],
  ])('%s, %s, %s: %s', (...row) => {
    expect(shiftFault(...row)).toEqual({ changes: true, isMarked: true });
  });
});

describe('it does not mark a crash whose effect waits for no check', () => {
  test.each([
    ['news', 'described', 'crash: commission1-1', 'availability'],
    ['supernode', 'described', 'crash: supernode-1', 'finds correct'],
    ['superpeer', 'described', 'crash: peer-1', 'searches correct'],
    ['superpeer', 'hardened', 'crash: superpeer-1', 'searches correct'],
  ])('%s, %s, %s: %s', (...row) => {
    expect(shiftFault(...row)).toEqual({ changes: false, isMarked: false });
  });
});

test('its advice ends the warning', () => {
  const advice = { 'config.phase': 'random' };
  expect(shiftFault('news', 'hardened', 'isolate: commission1', 'retries', advice).isMarked).toBe(false);
});

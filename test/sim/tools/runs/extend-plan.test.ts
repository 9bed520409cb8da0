/** The oracle is the same scenario, loaded with a longer `duration`. */
import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { Simulation } from '../../../../sim/index.ts';
import { extendPlan } from '../../../../sim/tools/runs/extend-plan.ts';
import { planFromRaw } from '../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../support/cli/commands.ts';

const CRASH = 'crash: { nodes: any, restart: after 1s }';
const ENTRIES = [
  'workload: { lookup: { rate: 1/s END } }',
  'workload: { lookup: { every: 3s, count: 9 END } }',
  `faults: { rate: 20/min, ${CRASH} END }`,
  `faults: { every: 5s, ${CRASH} END }`,
  `faults: { every: 7s, from: 1s, ${CRASH} END }`,
  'churn: { joins: 10/min, crashes: 10/min END }',
  'churn: { sessions: { length: { exponential: 30s } } END }',
];

function fingerprintOf(plan) {
  const run = new Simulation(plan);
  run.run();
  return run.fingerprint;
}

test.each(ENTRIES.flatMap((entry) => ['', ', until: 19s'].map((end) => entry.replace(' END', end))))(
  'an extended plan gives the run of a longer scenario: %s',
  (entry) => {
    const planWith = (duration) => planFromRaw({ system: 'chord', nodes: 6, duration, ...plainOf(entry) }, systems);
    const longer = planWith('50s');
    expect(fingerprintOf(extendPlan(planWith('20s'), longer.durationUs))).toBe(fingerprintOf(longer));
  },
);

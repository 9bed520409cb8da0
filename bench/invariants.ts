/** The cost of checking invariants: after each event in a small run, and periodically in a large one. */
import { readFileSync } from 'node:fs';
import { type Plan, SECOND, Simulation } from '../sim/index.ts';
import { asCount, asPercent, type Benchmark, compareWithTargets, type Outcome } from './benchmark.ts';
import { loadPlan } from './load.ts';
import { measureInterleaved, median } from './measure.ts';

const SMALL = 'scenarios/chord-churn.yaml';

/** The same with 10,000 nodes: peers come, leave and crash all the time. */
const LARGE = `
system: chord
variant: paper
seed: 42
duration: 10m
nodes: 10000
config: { idBits: 32, successors: 8, stabilize: 5s, fixFingers: 5s, rpcTimeout: 3s, tellOldPredecessor: true }
network: { latency: { exponential: 50ms }, loss: 1% }
churn: { joins: 20/s, leaves: 10/s, crashes: 10/s, until: 7m }
workload: [ { lookup: { rate: 1000/s } } ]
expect:
  - at least one ring: always
  - at most one ring: always
  - ordered ring: always
  - connected appendages: stable within 1m of the last fault
  - ideal ring: stable within 2m of the last fault
`;

/** Runs with and without the expectations in turn. @param sliceUs of each round; null for a whole new run. */
function compare(plan: Plan, sliceUs: number | null): Outcome {
  const plans = [plan, { ...plan, expect: [] }];
  const runs = plans.map((each) => new Simulation(each));
  const works = plans.map((each, i) => () => {
    if (sliceUs !== null) return runs[i].runUntil(runs[i].nowUs + sliceUs);
    runs[i] = new Simulation(each);
    return runs[i].run();
  });
  const extraCost = median(measureInterleaved(5, works).map(([checkedUs, bareUs]) => checkedUs / bareUs)) - 1;
  const [checked, bare] = runs;
  if (checked.fingerprint !== bare.fingerprint) throw new Error('checking has changed the run');
  const checks = checked.watches.reduce((sum, watch) => sum + watch.checks, 0);
  const { length } = checked.watches;
  const details = `${length} properties, ${asCount(checks)} checks in ${asCount(checked.events)} events`;
  return compareWithTargets(extraCost, { better: 'less', goal: 0.2, format: asPercent }, details);
}

export const invariantRows: readonly Benchmark[] = [
  {
    name: 'invariants at each event, 64 nodes: cost',
    run: () => compare({ ...loadPlan(readFileSync(SMALL, 'utf8'), SMALL), check: 'event' }, null),
  },
  {
    name: 'invariants on a period, 10,000 nodes: cost',
    run: () => compare(loadPlan(LARGE, 'large.yaml'), 12 * SECOND),
  },
];

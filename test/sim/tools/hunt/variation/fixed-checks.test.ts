import { expect, test } from 'vitest';
import { disturbanceEnds } from '../../../../../sim/scenario/planning/actions.ts';
import { describeUntried } from '../../../../../sim/tools/hunt/variation-summary.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { baseOf, scenarioWith, variationsOf } from '../toy-hunts.ts';

const crashAt = (at: string) => `{ at: ${at}, crash: { nodes: any, restart: after 5s } }`;
const EARLY = `duration: 10m, faults: ${crashAt('10s')}`;
const STABLE = 'expect: { all are up: stable after 1m }';

/** The seconds at which the faults of the variations begin or end. */
function listFaultTimes(keys: string): number[] {
  const plans = variationsOf(scenarioWith(keys), 30).map((each) => planFromRaw(each, systems));
  const starts = plans.flatMap(({ actions }) => actions.filter(({ action }) => action.kind !== 'operation'));
  return [...starts.map(({ atUs }) => atUs), ...plans.flatMap(disturbanceEnds)].map((us) => us / 1e6);
}

test.each([
  STABLE,
  'expect: { all are up: eventually within 10s of 50s }',
  'expect: { all are up: always from 1m }',
  'expect: { progress: always }, workload: { greet: { rate: 1/s, from: 1m } }',
  'expect: { progress: always }, script: { at: 1m, greet: { node: 0 } }',
])('a hunt never moves a fault later, towards the fixed time of a check, and reports this limit: %s', (check) => {
  const times = listFaultTimes(`${EARLY}, ${check}`);
  expect(Math.max(...times)).toBeLessThanOrEqual(15);
  expect(new Set(times).size).toBeGreaterThan(20);
  expect(describeUntried(baseOf(scenarioWith(`${EARLY}, ${check}`))).join()).toContain('`until`');
});

test('a hunt never moves a fault into or across the time window of an expectation', () => {
  const faults = `faults: [${crashAt('10s')}, ${crashAt('3m')}]`;
  const times = listFaultTimes(`duration: 10m, ${faults}, expect: { all are up: always from 1m until 2m }`);
  expect(times.filter((second) => second > 15 && second <= 120)).toEqual([]);
  expect(Math.max(...times)).toBeGreaterThan(240);
});

test('the random faults that a hunt adds occur well before the fixed deadline of an expectation', () => {
  expect(Math.max(...listFaultTimes(`duration: 10m, ${STABLE}, hunt: { faults: [crash: any] }`))).toBeLessThan(40);
});

test.each([
  'expect: { all are up: always }',
  'expect: { all are up: stable within 1m of the last fault }',
  `${STABLE}, hunt: { until: 5m }`,
])('a hunt may move a scripted fault much later if no fixed deadline restricts it: %s', (keys) => {
  expect(Math.max(...listFaultTimes(`${EARLY}, ${keys}`))).toBeGreaterThan(120);
});

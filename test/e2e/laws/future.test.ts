/** The future does not change the past: two runs that differ only from 61s on agree on all that came before. */
import { describe, expect, test } from 'vitest';
import type { Run } from '../../../lib/test/simulate.ts';
import { add, SEEDS, start } from '../../support/laws/runs.ts';
import { createDraw, drawCase, drawChurn, drawFault, type LawScenario } from '../../support/laws/scenarios.ts';

function readPast({ operations, messages, nodes }: Run) {
  return {
    requests: operations.map(({ issuer, operation, startUs, endUs, outcome }) => ({
      issuer,
      operation,
      startUs,
      endUs,
      outcome,
    })),
    messages,
    states: nodes.map(({ name, status, state }) => ({ name, status, state })),
  };
}

function readGauges({ report }: Run) {
  return report.values.flatMap(({ name, readings }) => (readings === undefined ? [] : { name, readings }));
}

describe.each(SEEDS.map((seed) => drawCase(seed)))(
  '$scenario.system, seed $seed',
  ({ seed, scenario: drawn, system }) => {
    const r = createDraw(`future ${seed}`);
    const scenario = { ...drawn, measure: { from: '10s', until: '45s' } };
    const addFault = (entry: object) => add(scenario, 'faults', { at: '61s', ...entry });
    // Entries of one kind share a random stream, so a second entry of churn would redraw the first.
    const later: Readonly<Record<string, LawScenario>> = {
      'a fault': addFault(drawFault(r, system).entry),
      'a limit of bandwidth': addFault(drawFault(r, system, 'narrow').entry),
      'a join': addFault({ join: 2 }),
      ...(drawn.churn.length === 0 && { churn: add(scenario, 'churn', { ...drawChurn(r), from: '61s' }) }),
      'a longer duration': { ...scenario, duration: '1h' },
    };
    let base: Run | undefined;

    test.each(Object.keys(later))('%s changes no earlier request, message, state or gauge', (what) => {
      base ??= start(scenario).runUntil('60s');
      const changed = start(later[what]).runUntil('60s');
      expect(readPast(changed)).toEqual(readPast(base));
      expect(readGauges(changed)).toEqual(readGauges(base));
    });
  },
);

test('a later limit of bandwidth changes no earlier timeout, and uploads succeed while it lasts', () => {
  const scenario = {
    ...drawCase(5).scenario,
    seed: 1,
    variant: 'paper',
    nodes: 8,
    duration: '3m',
    config: { files: { perPeer: 3 } },
    network: {},
    workload: [{ download: { every: '200ms', until: '30s' } }, { upload: { every: '15s', from: '70s', until: '2m' } }],
    faults: [{ at: '10s', crashHost: 'n3' }],
    churn: [],
  };
  const narrow = start(add(scenario, 'faults', { at: '61s', degrade: { bandwidth: '2Mbit/s' } }));
  expect(readPast(narrow.runUntil('60s'))).toEqual(readPast(start(scenario).runUntil('60s')));
  expect(narrow.finish().metric('uploads good')).toBe(1);
});

test.each([{}, { from: '15s' }, { from: '0s', until: '1m' }])(
  'a bound on a gauge with %j finds a short peak in a run of any length',
  (window) => {
    const measure = (duration: string) => {
      const { report } = start({
        ...drawCase(1).scenario,
        duration,
        nodes: 2,
        config: {},
        network: {},
        workload: [],
        faults: [{ at: '20s', crash: 'node-1' }],
        churn: [],
        expect: { 'stale locations': { max: { 'at most': 0 }, ...window } },
      }).finish();
      return report.expectations.map(({ result, measured }) => ({ result, measured }));
    };
    expect(measure('1m')).toMatchObject([{ result: 'failed' }]);
    expect(measure('1h')).toEqual(measure('1m'));
  },
);

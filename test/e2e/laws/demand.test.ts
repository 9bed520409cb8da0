/** The demand does not depend on the system's health: each scheduled request counts exactly once. */
import { describe, expect, test } from 'vitest';
import { requestRows } from '../../../sim/report/tables.ts';
import { add, play, SEEDS } from '../../support/laws/runs.ts';
import { drawCase, type LawScenario, loadOf } from '../../support/laws/scenarios.ts';

/** From 10 s to the end at 90 s. */
const REGULAR = { every: '500ms', from: '10s' };
const SCHEDULED = 160;

function expectCounted(scenario: LawScenario, scheduled: number): void {
  const { report, simulation } = play(scenario);
  const [row, ...others] = report.requests.filter(({ part }) => part === undefined);
  expect(others).toEqual([]);
  expect(row.total + row.unfinished).toBe(scheduled);
  const [head, ...lines] = requestRows(simulation);
  const count = (right: string | null) => lines.filter((line) => line[head.indexOf('right')] === right).length;
  expect(['true', 'false', null].map(count)).toEqual([row.correct, row.wrong + row.noResult, row.unfinished]);
}

describe.each(SEEDS)('with seed %i, the report and the CSV file count each request once', (seed) => {
  const { scenario: drawn, system, read } = drawCase(seed);
  const scenario = { ...drawn, workload: [loadOf(read, REGULAR)] };

  test('under random faults', () => expectCounted(scenario, SCHEDULED));

  test('while newcomers cannot reach anybody', () => {
    const faults = [
      { at: '40s', degrade: { loss: '100%', for: '30s' } },
      { at: '41s', join: 6 },
    ];
    expectCounted({ ...scenario, faults }, SCHEDULED);
  });

  test('after all clients have crashed', () => {
    const role = { news: 'client', supernode: 'node', superpeer: 'peer' }[scenario.system] ?? 'all';
    expectCounted({ ...scenario, churn: [], faults: [{ at: '50s', crash: role }] }, SCHEDULED);
  });

  test.runIf(drawn.system !== 'news' && drawn.config.strategy !== 'none')(
    'with the common name, after a peer has crashed',
    () => {
      const common = { ...scenario, workload: [{ request: { ...REGULAR, file: 'file-1' } }] };
      expectCounted(add(common, 'faults', { at: '15s', crash: system.clients[0] }), SCHEDULED);
    },
  );
});

test.each([
  [{}, SCHEDULED],
  [{ per: 'node' }, 6 * SCHEDULED],
  [{ count: 100 }, 100],
])('peers that shut themselves down keep their requests of %j', (timing, scheduled) => {
  const scenario = {
    ...{ system: 'superpeer', variant: 'described', seed: 1, duration: '90s', nodes: 6, config: { superpeers: 3 } },
    ...{ network: {}, workload: [{ search: { ...REGULAR, ...timing } }], churn: [] },
    faults: [{ at: '20s', crash: ['superpeer-1', 'superpeer-2'] }],
  };
  expectCounted(scenario, scheduled);
});

/** The oracle is the same run with a longer cool-down. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { loadText } from '../../../support/load-text.ts';
import { isLong } from '../../../support/long.ts';

function report(scenario: object) {
  const run = new Simulation(loadText(JSON.stringify(scenario)).plan);
  run.run();
  return reportOf(run, { title: '', file: '', overrides: [] });
}

/** A failing lookup takes seconds, and a correct one a fraction of a second. */
const RING = {
  system: 'chord',
  duration: '20s',
  nodes: 20,
  config: { routing: 'recursive', stabilize: '60s' },
  faults: { at: '1s', crash: 'any 30%' },
  workload: { lookup: { rate: '10/s' } },
};
const FILES = {
  ...RING,
  nodes: undefined,
  participants: { peers: { count: 20, files: ['file-{n}'] } },
  faults: { at: '5s', crash: 'any 30%' },
  overdue: '2s',
  workload: { download: { rate: '10/s' } },
};
const GOSSIP = {
  system: 'gossip',
  duration: '20s',
  nodes: 16,
  config: { strategy: 'push-pull', updates: 'once', publishers: 1, t2: '2s' },
  workload: { publish: { every: '1s', by: 'n0' } },
};
const SHARES = [0, 0.2, 0.5, 0.7, 0.9, 1];
const TIMES = ['100ms', '300ms', '1s', '3s', '8s'];
const OF_LOOKUPS = [
  ...['correct', 'good', 'failed'].map((verdict) => [`lookups ${verdict}`, SHARES]),
  ...['mean', 'min', 'p50', 'p90', 'max'].flatMap((statistic) => [
    ['lookups latency', TIMES, statistic],
    ['lookups correct latency', TIMES, statistic],
    ['path length', [0, 1, 1.3, 2], statistic],
  ]),
  ['lookups time to correct result', TIMES],
  ['lookups first bad result', TIMES],
  ['lookups judged', [30, 35, 40]],
];
const OF_UPDATES = [
  ['residue', SHARES],
  ['reached 90%', SHARES],
  ['t_last', TIMES],
  ['time to 50%', TIMES],
];

test.runIf(isLong).each([
  ['lookups', RING, OF_LOOKUPS],
  ['overdue lookups', { ...RING, overdue: '2s' }, OF_LOOKUPS],
  [
    'downloads',
    FILES,
    [
      ['hit rate', SHARES],
      ['request latency', TIMES, 'p50'],
    ],
  ],
  ['anti-entropy', GOSSIP, OF_UPDATES],
  ['rumors', { ...GOSSIP, config: { ...GOSSIP.config, strategy: 'rumor', t2: '500ms' } }, OF_UPDATES],
])('a longer run never changes a decided bound over a window of %s', async (_, scenario, metrics) => {
  const seen = new Set();
  const holds = (seed: number, from: number) => {
    const bounds = metrics.flatMap(([name, values, statistic]) =>
      values.flatMap((value) =>
        ['at least', 'at most'].map((side) => {
          const bound = { [side]: value, from: `${from}s`, until: `${from + 4}s` };
          return { [name]: statistic ? { [statistic]: bound } : bound };
        }),
      ),
    );
    const [short, long] = ['0s', '1m'].map(
      (time) => report({ ...scenario, seed, expect: bounds, 'cool-down': time }).expectations,
    );
    for (const { result } of short) seen.add(result);
    expect(short.filter(({ result }, index) => result !== 'undecided' && result !== long[index].result)).toEqual([]);
    expect(long.filter(({ finding }) => finding.includes('cool-down'))).toEqual([]);
  };
  await fc.assert(fc.property(fc.nat(), fc.integer({ min: 8, max: 16 }), holds), {
    numRuns: 3,
    examples: [
      [1, 16],
      [2, 9],
    ],
    endOnFailure: true,
  });
  // Updates are played out to their end here, but some operations become overdue.
  expect([...seen].sort()).toEqual(['failed', 'passed', ...(metrics === OF_UPDATES ? [] : ['undecided'])]);
});

test.each([
  { expect: { 'lookups correct': { 'at least': '90%', from: '52s' } } },
  { expect: { 'lookups correct': { 'at least': '90%' } }, measure: { from: '52s', until: '1m' } },
])('slow failures count in the last window without a cool-down: %j', (parts) => {
  const evaluate = (more: object) =>
    report({ ...RING, duration: '1m', faults: { at: '10s', crash: 'any 30%' }, ...parts, ...more }).expectations[0];
  expect(evaluate({})).toMatchObject({ result: 'failed', counts: evaluate({ 'cool-down': '15s' }).counts });
});

test('updates that still spread get a warning only if the report prints their metric, which is not played out', () => {
  const scenario = { ...GOSSIP, duration: '8s', expect: { residue: { 'at most': '100%' } } };
  expect(report(scenario)).toMatchObject({ result: 'passed', warnings: [] });
  const printed = { ...scenario, measure: { metrics: ['residue'] } };
  expect(report(printed).warnings.join()).toContain('cool-down');
  expect(report({ ...printed, 'cool-down': '30s' }).warnings).toEqual([]);
});

test('a time that the spreading updates will still raise does not meet an upper bound', () => {
  const scenario = { system: 'gossip', nodes: 64, duration: '4s', config: { strategy: 'push', t2: '1s' } };
  const bounds = [{ t_last: { 'at most': '4s' } }, { t_last: { 'at least': '10ms' } }];
  const listResults = (time: string) =>
    report({ ...scenario, expect: bounds, 'cool-down': time }).expectations.map(({ result }) => result);
  expect(listResults('1m')).toEqual(['failed', 'passed']);
  expect(listResults('0s')).toEqual(['failed', 'passed']);
});

test.each([RING, GOSSIP])('a series of $system marks each point that a longer run changes', (scenario) => {
  const [short, long] = ['0s', '1m'].map(
    (time) => report({ ...scenario, measure: { every: '4s', until: '20s' }, 'cool-down': time }).series,
  );
  for (const [name, values] of Object.entries(short.values).filter(([name]) => name !== 'updates spreading')) {
    const isFinal = (_, point: number) => !short.pending[name]?.includes(point);
    expect(values.filter(isFinal), name).toEqual(long.values[name].filter(isFinal));
  }
  expect(long.pending).toBeUndefined();
});

test('anti-entropy has no residue in any window, and each update is in one window', () => {
  const scenario = {
    ...GOSSIP,
    workload: [],
    script: ['3s', '4s', '7s'].map((at) => ({ at, publish: { node: 'n0' } })),
    measure: { every: '4s', until: '8s' },
  };
  expect(report(scenario).series.values).toMatchObject({ residue: [null, 0, 0], updates: [null, 2, 2] });
});

test('writes that all succeed are all good, though none has the first good verdict', () => {
  const { plural } = loadText(JSON.stringify(GOSSIP)).plan.system.operations.publish;
  const bounds = [{ [`${plural} good`]: '100%' }, { [`${plural} fresh`]: '0%' }];
  expect(report({ ...GOSSIP, expect: bounds }).result).toBe('passed');
});

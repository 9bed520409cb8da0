import { describe, expect, test } from 'vitest';
import { Results } from '../../../extensions/study/results.ts';
import { systems } from '../../../protocols/registry.ts';
import { superpeer } from '../../../protocols/superpeer/index.ts';
import { toScenario } from '../../support/sim/tools.ts';
import { runStudy } from '../support/study.ts';
import { studyWith } from './studies.ts';
import { resultsOf } from './study-results.ts';

const close = (...numbers: readonly number[]) => numbers.map((number) => expect.closeTo(number, 4));

describe('results', () => {
  const TEXT = 'vary: { nodes: [8, 9] }\nrepeat: { until: 10%, at least: 2, at most: 4 }\nmeasure: time-outs';
  const missingIn = (results: Results) => results.missing().map(({ set, seed }) => `${set.at(-1)} #${seed}`);

  test('ask for more runs only in a cell that needs them, and for the first seeds first', () => {
    expect(missingIn(new Results(studyWith(TEXT)))).toEqual(['nodes=8 #1', 'nodes=9 #1', 'nodes=8 #2', 'nodes=9 #2']);
    const results = resultsOf(TEXT, (set, seed) => ({ values: { 'time-outs': set.includes('=8') ? 5 : seed } }));
    const rounds: (readonly string[])[] = [];
    for (let tasks = results.missing(); tasks.length > 0; tasks = results.missing()) {
      rounds.push(missingIn(results));
      for (const task of tasks) results.add({ ...task, events: 1, fingerprint: '', values: { 'time-outs': 9 } });
    }
    expect(rounds).toEqual([['nodes=9 #3'], ['nodes=9 #4']]);
    expect(results.cells().map(({ needed, runs }) => [needed, runs.length])).toEqual([
      [2, 2],
      [4, 4],
    ]);
    // The interval of 1 − 5 and 2 − 5 is widened too.
    expect(results.differences(0).map(({ estimates }) => estimates[0]?.halfWidth)).toEqual(
      close(1.05 * 12.706205 * 0.5),
    );
  });

  test('keep a run that no longer counts, and compare only runs that count and have the same seed', () => {
    const all = resultsOf('vary: { nodes: [8, 9] }\nrepeat: 5\nmeasure: time-outs', () => ({
      values: { 'time-outs': 5 },
    }));
    const results = new Results(studyWith(TEXT));
    for (const run of all.runs()) results.add(run);
    expect(results.runs().length).toBe(8);
    expect(results.cells()[0].runs.length).toBe(2);
    expect(results.differences(0)[0].estimates[0]?.runs).toBe(2);
    const gapped = new Results(all.study);
    for (const run of all.runs()) if (run.seed !== (run.set.includes('nodes=8') ? '3' : '1')) gapped.add(run);
    expect(gapped.cells()[0].runs.length).toBe(4);
    expect(
      gapped
        .differences(0)[0]
        .pairs.flat()
        .map(({ seed }) => seed),
    ).toEqual([...'224455']);
  });

  test('of cells with the same settings are the same runs', () => {
    const results = resultsOf('vary: { nodes: [8, 8] }\nrepeat: 2', () => ({ values: {} }));
    expect([results.runs().length, ...results.cells().map(({ runs }) => runs.length)]).toEqual([2, 2, 2]);
  });
});

test('the cells of a random design have no differences', () => {
  const text = 'design: { random: 2 }\nvary: { nodes: { from: 8, to: 70 } }\nrepeat: 1\nmeasure: time-outs';
  expect(resultsOf(text, () => ({ values: { 'time-outs': 1 } })).differences(0)).toEqual([]);
});

test.each([
  ['utilization max', false],
  ['searches correct', true],
  ['success ratio', true],
  ['expectations met', true],
])('runs in which "%s" is always 1 have an interval: %s', (measure, hasInterval) => {
  const scenario = toScenario(
    superpeer,
    `nodes: 3, duration: 2s, config: { superpeers: 1 }, network: { latency: 1ms },
    processing: { nodes: superpeer, time: 20ms }, workload: { search: { clients: 4, from: 1s } }, measure: { from: 1500ms },
    expect: { searches: { at least: 1 } }`,
  );
  const [{ mean, low }] = runStudy(superpeer, scenario, { repeat: 2, measure }).cells()[0].estimates;
  expect([mean, low < 1]).toEqual([1, hasInterval]);
});

test.each([
  ['nodes=4', [null, null]],
  ['nodes=5', [null, 0]],
])('a censored time with %s leaves only the differences of other cells', (cell, means) => {
  const results = resultsOf('vary: { nodes: [4, 5, 6] }\nrepeat: 3\nmeasure: time-outs', (set, seed) =>
    seed === 3 && set.includes(cell) ? { values: {}, unended: ['time-outs'] } : { values: { 'time-outs': 5 } },
  );
  expect(results.differences(0).map(({ estimates }) => estimates[0]?.mean ?? null)).toEqual(means);
});

test.each([
  ['news', 'read', 'availability', 'readings good'],
  ['superpeer', 'search', 'success ratio', 'searches good'],
])('in %s, a %s is one trial of "%s", as it is of "%s"', (name, operation, own, share) => {
  const system = systems.get(name);
  const text = toScenario(
    system,
    `nodes: 3, duration: 15s, workload: { ${operation}: { rate: 5/s, from: 5s, until: 10s } }`,
  );
  const [{ estimates }] = runStudy(system, text, { repeat: 2, measure: [own, share] }).cells();
  expect(estimates[0].low).toBeCloseTo(estimates[1].low);
});

test('"expectations met" has no value if the scenario expects nothing', () => {
  const results = runStudy(superpeer, 'system: superpeer\nduration: 1s', { measure: ['expectations met'] });
  expect(results.cells()[0].estimates).toEqual([null]);
});

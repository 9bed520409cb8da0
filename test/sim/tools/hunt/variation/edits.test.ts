import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseRawScenario } from '../../../../../sim/scenario/load.ts';
import { applyEdit } from '../../../../../sim/tools/hunt/variation/edits.ts';
import { scenarioWith, variationsOf } from '../toy-hunts.ts';

const scenario = scenarioWith(`nodes: 4, duration: 5m, network: { latency: 5ms }, workload: { greet: { rate: 1/s } },
  churn: [ { crashes: 1/m, until: 2m }, { joins: 2/m, leaves: 1/m, until: 2m } ],
  expect: [ all are up: stable within 1m of the last fault ],
  faults: [ { at: 1s, isolate: 0 }, { at: 50s, heal: all }, { at: 1m, pause: { nodes: 1, for: 5s } } ]`);

test('a value of hunt.vary gives the same variations as that value with --set', async () => {
  const paths = fc.constantFrom(
    ['config.beat', 's'],
    ['churn.1.joins', '/m'],
    ['churn.joins', '/m', 'churn.1.joins'],
    ['churn.from', 's', 'churn.0.from'],
    ['workload.greet.rate', '/s'],
    ['workload.0.greet.until', 's'],
    ['workload.1.greet.rate', '/s'],
    ['faults.1.at', 's'],
    ['faults.2.pause.for', 's'],
  );
  const agrees = ([path, unit, setPath = path], number: number) => {
    const value = `${number}${unit}`;
    const set = parseRawScenario(JSON.stringify(scenario), { file: '', overrides: [`${setPath}=${value}`] });
    // Each path of `vary` takes a random draw, so both hunts have one.
    const expected = variationsOf({ ...set.scenario, hunt: { vary: { nodes: [4] } } }, 3);
    expect(variationsOf({ ...scenario, hunt: { vary: { [path]: [value] } } }, 3)).toEqual(expected);
  };
  await fc.assert(fc.property(paths, fc.integer({ min: 2, max: 40 }), agrees), { numRuns: 25 });
});

const edit = (path: string, more = {}) => applyEdit({ ...scenario, ...more }, { path: path.split('.'), value: 'x' });

test('a path replaces a single value on its way', () => {
  expect(edit('network.latency.exponential').network).toEqual({ latency: { exponential: 'x' } });
});

test('an index beyond a list is refused', () => {
  expect(() => edit('churn.5.joins')).toThrow('an index from 0 to 2');
});

test('a path may add churn that only the variation ends in time', () => {
  const [{ churn }] = variationsOf(
    { ...scenario, churn: [], hunt: { vary: { 'churn.joins': ['1/s'] }, faults: [] } },
    1,
  );
  expect(churn).toMatchObject([{ until: '4m' }]);
});

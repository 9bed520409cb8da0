/** A comparison of states looks only at what can have changed. */
import { expect, test, vi } from 'vitest';
import { StateComparison } from '../../sim/compare/states.ts';
import { type Observer, SECOND, Simulation } from '../../sim/index.ts';
import { loadText } from '../support/load-text.ts';

function comparisonOf(keys: string): StateComparison {
  const { plan } = loadText(`{ system: greeters, duration: 3s, nodes: 3, ${keys} }`);
  const make = (observer?: Observer) => new Simulation(plan, observer === undefined ? {} : { observer });
  return new StateComparison(make, make, 3 * SECOND);
}

/** Which states the first moment reads, and which of them it compares part by part. */
function firstMoment(keys: string) {
  const comparison = comparisonOf(keys);
  const read = vi.spyOn(comparison, 'statesOf');
  const compared = vi.spyOn(comparison, 'differencesOf');
  comparison.play(1);
  return { read: [...new Set(read.mock.calls.map(([address]) => address))], compared: compared.mock.calls };
}

test('a state that is still the same object is not compared again', () => {
  expect(firstMoment('script: { at: 500ms, greet: { node: 1, target: 0 } }')).toMatchObject({ compared: [] });
});

test('a fault reads all states', () => {
  expect(firstMoment('faults: { at: 500ms, isolate: 1 }')).toEqual({ read: [0, 1, 2], compared: [] });
});

test('a moment without a fault reads only the processes that acted, and a changed state up to its first difference', () => {
  const comparison = comparisonOf('faults: { at: 500ms, crash: 1 }');
  comparison.play(1);
  const read = vi.spyOn(comparison, 'statesOf');
  const compared = vi.spyOn(comparison, 'differencesOf');
  comparison.play(1);
  expect(new Set(read.mock.calls.flat())).toEqual(new Set([0, 2]));
  expect(compared.mock.calls).toEqual([
    [0, 1],
    [2, 1],
  ]);
});

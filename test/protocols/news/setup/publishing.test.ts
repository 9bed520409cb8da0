import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

/** The verdict of the last step of the script. */
function rateLast(script: readonly object[], config: object = {}) {
  const scenario = { system: 'news', variant: 'comparison', nodes: 2, duration: '30s', config, script };
  const simulation = new Simulation(loadText(JSON.stringify(scenario)).plan);
  simulation.run();
  return simulation.history.at(-1)?.judgement?.verdict;
}

test.each([
  ['zoe', { name: 'zoe' }],
  ['user3', {}],
])('the newcomer %s gets a file without a subscription in the script', (node, join) => {
  const script = [
    { at: '5s', publishFile: { file: 'a' } },
    { at: '10s', join },
    { at: '20s', request: { node, file: 'a' } },
  ];
  expect(rateLast(script)).toBe('correct');
});

test.each([
  [2, 'inconclusive'],
  [3, 'correct'],
])('with readLimit: %i, a request for the oldest of three files is %s', (readLimit, verdict) => {
  const publications = ['a', 'b', 'c'].map((file, index) => ({ at: `${5 * (index + 1)}s`, publishFile: { file } }));
  expect(rateLast([...publications, { at: '20s', request: { file: 'a' } }], { readLimit })).toBe(verdict);
});

import { expect, test } from 'vitest';
import { compareConditions, mergeDefinitions } from '../../../extensions/study/fairness.ts';
import { modify } from '../../../lib/index.ts';
import { gossip, supernode } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';

test('a modification has the nodes and files of its built-in system', () => {
  const plans = [gossip, modify(gossip, { name: 'mine' })].map((system) => simulate(system).simulation.plan);
  expect(compareConditions(['gossip', 'mine'], plans).size).toBe(0);
});

test.each([
  [{ duration: '2m' }, {}, false],
  [{ duration: '1m' }, { until: '58s' }, false],
  [{ duration: '1m' }, { until: '30s' }, true],
])('regular faults differ only if one scenario ends them earlier: %o, %o', (keys, end, differ) => {
  const fault = { every: '7s', pause: { nodes: 'any', for: '1s' } };
  const scenarios = [{ faults: [fault] }, { ...keys, faults: [{ ...fault, ...end }] }];
  const plans = scenarios.map((scenario) => simulate(gossip, scenario).simulation.plan);
  expect(compareConditions(['a', 'b'], plans).has('faults')).toBe(differ);
});

const degrade = (more = {}) => ({ at: '2s', degrade: { nodes: 'n1', loss: '1%', for: '1s', ...more } });
const crash = (more = {}) => ({ at: '2s', crash: { nodes: 'n1', ...more } });

test.each([
  [[degrade()], [degrade({ loss: '60%' })], true],
  [[degrade()], [degrade({ for: '15s' })], true],
  [[crash()], [crash({ restart: 'after 1s' })], true],
  [[degrade()], [degrade({ nodes: 'n2' })], false],
  [[degrade(), crash()], [crash(), degrade()], false],
])('faults differ by their strength, and not by their targets or order: %j, %j', (first, second, differ) => {
  const plans = [first, second].map((faults) => simulate(gossip, { duration: '20s', faults }).simulation.plan);
  expect(compareConditions(['a', 'b'], plans).has('faults')).toBe(differ);
});

test.each([
  [['Per survivor.', 'Per survivor.', 'Per survivor.'], 'value', 'Per survivor.'],
  [
    ['Per survivor.', 'Per founder.', 'Per survivor.'],
    'value',
    'The definitions differ. A, C: Per survivor. B: Per founder.',
  ],
  [['Correct.', 'Correct.', 'Correct.'], 'share', 'Correct. Each system has its own judge.'],
])('the definitions %j of a %s in three systems have one text that holds for all', (descriptions, kind, text) => {
  const all = descriptions.map((description) => [{ name: 'cost', description, metric: { kind } }]);
  expect(mergeDefinitions(['A', 'B', 'C'], all, ['a', 'b', 'c'])[0].description).toBe(text);
});

test('one scenario on two systems differs in its victims if it draws them among other processes', () => {
  const compare = (crash: string) => {
    const scenario = { participants: { ana: {}, ben: {} }, faults: { at: '2s', crash } };
    const plans = [gossip, supernode].map((system) => simulate(system, scenario).simulation.plan);
    return compareConditions(['a', 'b'], plans, true).has('targets of faults');
  };
  expect(['any', 'ana'].map(compare)).toEqual([true, false]);
});

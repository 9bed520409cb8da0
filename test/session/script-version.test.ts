/** The expected values are what the named versions did with the same keys. */
import { expect, test } from 'vitest';
import { HOPS } from '../../session/playback/speed.ts';
import { at, openScenario } from '../support/ui/open-scenario.ts';

test('a click of version 0.8.0 finds its peer among nine that gossip', () => {
  const text = 'system: gossip\nduration: 20s\nnodes: 9\nworkload: { whoHas: { rate: 0.3/s } }\n';
  const { press, view } = openScenario(text, { script: { version: '0.8.0', hasClicks: true } });
  press(...at('3s'), 'click 49 13');
  expect(view().inspected?.peer.name).toBe('n6');
});

test.each([
  ['"slower" leaves the pace hops', ['-'], /paused ×0.3/],
  ['a join needs no identifier', ['x', 'j'], /branch 1/],
  ['"(" stays in the last request', ['x', 'c', 'enter', '('], /6 of 6: 57 → 2/],
  ['the tabs of a demonstration stand above the checks', ['click 3 38'], /\[1 Picture\].*\n Checks/],
])('in a key script of 0.9.0, %s', (_, keys, shown) => {
  const { press, screen } = openScenario('demo/chord', { speed: HOPS, script: { version: '0.9.0', hasClicks: true } });
  press(...at('5s'), ...keys);
  expect(screen()).toMatch(shown);
});

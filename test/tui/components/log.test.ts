import { expect, test } from 'vitest';
import { keysOf } from '../../support/ui/dashboard.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test.each([
  ['6s', false],
  ['4m', true],
])('at %s, the filtered log says whether it has forgotten older events: %s', (time, hasForgotten) => {
  const run = openScenario('{ system: chord, nodes: 16, duration: 5m, faults: { at: 5s, crash: n3 } }\n');
  run.press(...at(time), '3', '/', ...keysOf('kind:fault'), 'enter');
  expect(run.view().entries.some(({ kind }) => kind === 'fault')).toBe(!hasForgotten);
  expect(run.screen().includes('only since')).toBe(hasForgotten);
});

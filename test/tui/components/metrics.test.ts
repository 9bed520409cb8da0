import { expect, test } from 'vitest';
import { loadText } from '../../support/load-text.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

function readMetrics(rest: string): string {
  const run = openScenario(`system: chord\nduration: 20s\nnodes: 8\nworkload: { lookup: { rate: 1/s } }\n${rest}`);
  run.press(...at('10s'), '4');
  return run.screen().replace(/│.*/g, '');
}

test('a run without files has no row about keys or files', () => {
  const metrics = readMetrics('');
  expect(metrics).toMatch(/^ members +8/m);
  expect(metrics).not.toMatch(/keys|files/);
});

test('a run with files has these rows', () => {
  const metrics = readMetrics('config: { files: { perPeer: 2 } }');
  expect(metrics).toMatch(/^ keys per peer +2 in every sample/m);
  expect(metrics).toMatch(/^ files held per peer/m);
});

test('a gauge that has only been 0 is counted, and gets its row with its first other value', () => {
  expect(readMetrics('')).toMatch(/\d more metrics have only been 0/);
  expect(readMetrics('')).not.toContain('dead fingers');
  expect(readMetrics('faults: { at: 9s, crash: [n1, n2, n3] }')).toMatch(/^ dead fingers +[1-9]/m);
});

test('a gauge that never had a value is not counted as 0', () => {
  const gauges = () => ({
    'beats heard': 1,
    'mean beats': 2,
    'known share': 1,
    farewells: 0,
    'mean of nothing': Number.NaN,
  });
  const systems = new Map([[greeters.name, { ...greeters, gauges }]]);
  const run = openScenario(loadText(`system: ${greeters.name}\nduration: 20s\nnodes: 2`, { systems }));
  run.press(...at('10s'), '4');
  expect(run.screen()).toMatch(/^ mean of nothing /m);
  expect(run.screen()).not.toMatch(/^ farewells /m);
});

/** The oracle of periodic checks is the same run with a check after each event. */
import { expect } from 'vitest';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { collectStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { loadText, runText } from '../../../support/load-text.ts';
import { fc, test } from '../../../support/property.ts';
import { countersWith } from '../../../support/systems/counters.ts';

const violation = (message: string) => ({ message, processes: [] });

/** The property is false while process 1 is down. */
const system = {
  ...countersWith(() => null),
  properties: { fine: { description: '', check: (world) => (world.alive(1) ? null : violation('it is down')) } },
};

function start(lines: string, check = '10s'): Simulation {
  const text = `system: counters\nnodes: 130\nduration: 1000s\ncheck: ${check}\n${lines}`;
  return new Simulation(loadText(text, { systems: new Map([['counters', system]]) }).plan);
}

function assess(run: Simulation) {
  run.run();
  return evaluateExpectations(run, collectStatistics(run))[0];
}

const outage = (at: number, length: number) => `{ at: ${at}s, crash: { nodes: 1, restart: after ${length}s } }`;
const seconds = fc.integer({ min: 1, max: 12 });

test.prop([seconds, seconds, seconds, fc.constantFrom('10s', '7s')], { numRuns: 4 })(
  'a deadline has the same verdict with periodic checks as with `check: event`',
  (at, length, within, check) => {
    for (const requirement of [
      `stable within ${within}s of ${at}s`,
      `eventually within ${within}s of ${at}s`,
      `always from ${at + within}s`,
      `always until ${Math.min(within, at + length - 1)}s`,
      'stable within 1s of the last fault',
      'eventually within 1s of quiescence',
    ]) {
      const lines = `faults: ${outage(at, length)}\nexpect: { fine: ${requirement} }`;
      const [periodic, exact] = [check, 'event'].map((each) => assess(start(lines, each)).result);
      expect(periodic, requirement).toBe(exact);
    }
  },
);

test.each([
  ['always', 'failed'],
  ['stable after 5s', 'failed'],
  ['violated', 'passed'],
  ['stable after 15s', 'passed'],
])('by default, a large run sees a violation of one second: "%s" has %s', (requirement, result) => {
  expect(assess(start(`faults: ${outage(13, 1)}\nexpect: { fine: ${requirement} }`, 'auto')).result).toBe(result);
});

test('`always until` includes a crash at its end', () => {
  expect(assess(start(`faults: ${outage(15, 1)}\nexpect: { fine: always until 15s }`)).result).toBe('failed');
});

test('frequent faults cost few checks, and their last deadline is still checked', () => {
  const faults = `[{ every: 100ms, until: 54s, pause: { nodes: 2, for: 1ms } }, ${outage(1, 53)}]`;
  const run = start(`faults: ${faults}\nexpect: { fine: stable within 1s of the last fault }`);
  expect(assess(run).result).toBe('passed');
  expect(run.monitors[0].checks).toBeLessThan(100);
});

test('a checkpoint keeps the next edge', () => {
  const run = start(`faults: ${outage(11, 5)}\nexpect: { fine: stable by 15s }`);
  run.runUntil(12 * SECOND);
  const checkpoint = run.snapshot();
  run.run();
  run.restore(checkpoint);
  expect(assess(run).result).toBe('failed');
});

test.each([
  ['convergence time: { at most: 100ms }', 'failed'],
  ['ideal ring: stable within 100ms of the last fault', 'failed'],
  ['ideal ring: eventually within 100ms of the last fault', 'failed'],
  ['ideal ring: stable within 80s of the last fault', 'passed'],
])('if a ring breaks and heals between two checks, "%s" has %s', (expectation, result) => {
  const text = `system: chord\nnodes: 4\nduration: 90s\nfaults: { at: 1s, crash: any }\nexpect: { ${expectation} }`;
  for (const check of ['event', '90s']) expect(assess(runText(`${text}\ncheck: ${check}`)).result).toBe(result);
});

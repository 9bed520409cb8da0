import { expect, test } from 'vitest';
import { scenarioForFailure } from '../../../../sim/tools/hunt/patience.ts';
import { runVariation } from '../../../../sim/tools/hunt/seed.ts';
import { createHuntBase } from '../../../../sim/tools/hunt/variation/swarm.ts';
import { planFromRaw, runScenario } from '../../../../sim/tools/runs/run.ts';
import { firstFailure } from '../../../../sim/tools/shrink/shrinker.ts';
import { saboteurs } from '../../../support/systems/saboteurs.ts';

const systems = new Map([[saboteurs.name, saboteurs]]);

/** The sabotage strikes the last operation, which is pending at the end. */
function createScenario(sabotage: string) {
  return {
    ...{ system: saboteurs.name, nodes: 2, duration: '10s', network: { latency: '100ms' } },
    config: { sabotage, after: 1 },
    script: ['1s', '9900ms'].map((at) => ({ at, ask: { node: 0 } })),
    expect: { progress: 'always' },
  };
}

function hunt(sabotage: string) {
  const scenario = createScenario(sabotage);
  const base = createHuntBase(scenario, planFromRaw(scenario, systems));
  return { base, failures: runVariation(base, 0, { systems }).failures };
}

test('a variation passes if its pending operation succeeds', () => {
  expect(hunt('none').failures).toEqual([]);
});

test('an operation that hangs at the end is a finding, whose scenario shows it within the run', () => {
  const { base, failures } = hunt('hangs');
  expect(failures).toMatchObject([{ property: 'progress' }]);
  const [{ key, event }] = failures;
  expect(runScenario(scenarioForFailure(base, 0, failures[0], systems), { systems }).failures).toMatchObject([
    { key, event },
  ]);
});

test('a scenario that fails only after its end is shrunk with a cool-down', () => {
  const failing = firstFailure(createScenario('hangs'), { systems, hasTime: () => true });
  expect(failing).toMatchObject({ failure: { property: 'progress' }, scenario: { 'cool-down': '10s' } });
});

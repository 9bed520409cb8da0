/** What `why` says can be done: its run "without X" is the run of the file without X, event for event. */
import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import type { Plan } from '../../../sim/scenario/plan.ts';
import { applyChanges, listEntries } from '../../../sim/tools/why/entries.ts';
import { SEEDS } from '../../support/laws/runs.ts';
import { drawCase, type LawScenario } from '../../support/laws/scenarios.ts';
import { loadText } from '../../support/load-text.ts';

const load = (scenario: LawScenario) => loadText(JSON.stringify({ ...scenario, strict: false })).plan;

function play(plan: Plan) {
  const run = new Simulation(plan, { gauges: false });
  run.runUntil(30e6);
  return { fingerprint: run.fingerprint, config: JSON.stringify(plan.config) };
}

/** A system could derive its set-up from these, so each scenario has them. */
const LATE = [
  { at: '25s', join: 2 },
  { at: '26s', degrade: { bandwidth: '10Mbit/s', for: '2s' } },
];

test.each(SEEDS)('a control without one fault is the file without it, seed %i', (seed) => {
  const drawn = drawCase(seed);
  const faults = [...drawn.scenario.faults.slice(0, 1), ...LATE];
  const scenario = { ...drawn.scenario, faults, churn: [] };
  const plan = load(scenario);
  for (const [index, element] of plan.actions.entries()) {
    const control = applyChanges(
      plan,
      listEntries(plan).filter((entry) => entry.element === element),
    );
    const file = load({ ...scenario, faults: faults.toSpliced(index, 1) });
    expect(play(control), `${JSON.stringify(scenario)} without ${element.label}`).toEqual(play(file));
  }
});

test.each(SEEDS)('a control without a setting and a join is the file without both, seed %i', (seed) => {
  const { scenario: drawn } = drawCase(seed);
  const scenario = { ...drawn, network: { latency: '300ms', loss: '5%' }, faults: [LATE[0]], churn: [] };
  const plan = load(scenario);
  const changes = listEntries(plan).filter(({ label, element }) => label === 'network.loss' || element !== undefined);
  const file = load({ ...scenario, network: { latency: '300ms' }, faults: [] });
  expect(play(applyChanges(plan, changes)), JSON.stringify(scenario)).toEqual(play(file));
});

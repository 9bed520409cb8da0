/** Sessions from a file: who comes and goes when. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { Simulation } from '../../../../sim/index.ts';
import { withData } from '../../../../sim/scenario/data.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';

const SCENARIO = `system: chord
duration: 5m
config: { idBits: 8 }
participants: { zoe: , ana: , bruno: }
churn: { trace: sessions.csv }
`;

function load(sessions: string, scenario = SCENARIO) {
  return loadScenario(withData(scenario, { 'sessions.csv': sessions }), { file: 'a.yaml', systems });
}

/** Who joins, leaves and comes back, with the second in which it happens. */
function comings(sessions: string, scenario = SCENARIO): readonly string[] {
  const loaded = load(sessions, scenario);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const seen: string[] = [];
  const simulation = new Simulation(loaded.plan, {
    observer: { action: (label) => seen.push(`${Math.round(simulation.nowUs / 1e6)} ${label.replace('churn: ', '')}`) },
  });
  simulation.run();
  return seen;
}

describe('a trace of sessions', () => {
  test('is about the processes that it names, and the others stay', () => {
    const sessions = 'participant,up,down\nana,0,60\nana,2m,3m # she returns\nbruno,10,1h\n';
    expect(comings(sessions)).toEqual(['10 bruno joins', '60 ana leaves', '120 ana comes back', '180 ana leaves']);
  });

  test('with names of its own is about the first processes', () => {
    const scenario = SCENARIO.replace(/participants.*/, 'nodes: 4');
    expect(comings('host-a 0 30\nhost-b 20 40', scenario)).toEqual(['20 n1 joins', '30 n0 leaves', '40 n1 leaves']);
  });
});

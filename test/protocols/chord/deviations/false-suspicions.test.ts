// The corrected protocol is proved to keep its ring if failure detection is perfect (no false suspicions). Pauses break that assumption.

import { describe, expect, test } from 'vitest';
import { chord } from '../../../../protocols/chord/index.ts';
import { Simulation, type System } from '../../../../sim/index.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { eachNth } from '../../../support/long.ts';

const systems = new Map([[chord.name, chord as unknown as System]]);
const PAUSES = `
faults:
  - { at: 1m, pause: { nodes: 0, for: 5s } }
  - { at: 1m2s, pause: { nodes: 32, for: 5s } }`;

function runs(successors: number, faults: string, reunite = '10s') {
  return eachNth(2, ['1', '2', '3', '4']).map((seed) => {
    const text = `
system: chord
variant: correct
duration: 3m
config: { idBits: 8, ids: [0, 32, 64, 96, 128, 160, 192, 224], successors: ${successors}, reunite: ${reunite} }
expect: { valid ring: always }${faults}`;
    const loaded = loadScenario(text, { file: 'pauses', systems, overrides: [`seed=${seed}`] });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    const { values } = reportOf(simulation, { title: '', file: 'pauses', overrides: [] });
    const counted = values.find(({ name }) => name === 'live peers taken for dead');
    return { keepsRing: simulation.monitors[0].holds, takenForDead: counted?.value };
  });
}

describe('the corrected protocol', () => {
  test('without `reunite`, loses its ring for good when live peers are taken for dead, and the report counts them', () => {
    for (const { keepsRing, takenForDead } of runs(2, PAUSES, 'off')) {
      expect(keepsRing).toBe(false);
      expect(takenForDead).toBeGreaterThan(0);
    }
  });

  test('gets its ring back by default', () => {
    for (const { keepsRing } of runs(2, PAUSES)) expect(keepsRing).toBe(true);
  });

  test('keeps it with a longer successor list, though live peers are taken for dead', () => {
    for (const { keepsRing, takenForDead } of runs(6, PAUSES)) {
      expect(keepsRing).toBe(true);
      expect(takenForDead).toBeGreaterThan(0);
    }
  });

  test('takes no live peer for dead when none is slow, not even where others crash', () => {
    const crash = '\nfaults: { at: 1m, crash: 64 }';
    for (const run of runs(2, crash)) expect(run).toEqual({ keepsRing: true, takenForDead: 0 });
  });
});

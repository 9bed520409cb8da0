// Scenarios that show a flaw of gossip no longer show it hardened. That they hold as they are is tested in `test/e2e/`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { Simulation, type System } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { runs } from '../../support/long.ts';

const root = join(import.meta.dirname, '../../../scenarios');
const systems = new Map([[gossip.name, gossip as unknown as System]]);

function expectationsOf(file: string, overrides: readonly string[] = []) {
  const text = readFileSync(join(root, file), 'utf8');
  const loaded = loadScenario(text, { file, systems, overrides });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  const { expectations } = reportOf(simulation, { title: loaded.scenario.title, file, overrides });
  return expectations.map(({ text: what, result, finding }) => ({ what, result, finding }));
}

test.each(['gossip', 'gossip-as-it-was'])('the scenario %s holds with any seed', (name) => {
  for (let seed = 1; seed <= runs(12); seed++) {
    const failed = expectationsOf(`originals/${name}.yaml`, [`seed=${seed}`]).filter(
      ({ result }) => result !== 'passed',
    );
    expect(failed, `seed ${seed}`).toEqual([]);
  }
});

describe('hardened, the flaw does not show', () => {
  test.each([
    ['gossip-zombie.yaml', ['no zombie: violated', 'dead metadata gone: violated']],
    ['gossip-restart.yaml', ['restarts heard: violated', 'no false suspicion: violated']],
    ['gossip-flicker.yaml', ['no flicker: violated', 'flickers: at least 1']],
    ['gossip-stale-names.yaml', ['no stale names: violated', 'result age max: at least 4m']],
  ])('%s', (file, shown) => {
    const failed = expectationsOf(file, ['variant=hardened']).filter(({ result }) => result === 'failed');
    expect(failed.map(({ what }) => what)).toEqual(expect.arrayContaining(shown));
  });
});

import { expect, test } from 'vitest';
import packageJson from '../../../package.json' with { type: 'json' };
import { systems } from '../../../protocols/registry.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';

const REFUSED_FILE = 'system: gossip\nnodes: 2\nduration: 1s\nnetwork: { matrix: { file: missing.csv } }\n';

function load(engine: string, text: string) {
  const stored = { engine, scenario: { file: 'a.yaml', text }, seed: null, overrides: [] };
  return loadStoredScenario(stored, { file: 'a.yaml', systems });
}

test('an earlier run goes without a data file that is refused now, and names the setting', () => {
  const { stored, loaded } = load('0.13.0', REFUSED_FILE);
  expect(loaded.ok).toBe(true);
  expect(stored.scenario.text).toBe(REFUSED_FILE);
  expect(stored.earlier).toEqual({
    release: '0.13.0',
    sameUntilUs: 0,
    skipped: [expect.stringMatching(/^network\.matrix, /)],
  });
});

test.each([
  ['of this release', packageJson.version, REFUSED_FILE],
  ['with another error', '0.13.0', REFUSED_FILE.replace('1s', 'soon')],
])('a scenario %s is refused', (_, engine, text) => {
  expect(load(engine, text).loaded.ok).toBe(false);
});

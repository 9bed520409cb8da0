import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { isFormerComparison, withFormerComparison } from '../../../sim/migrations/former-comparison.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';

const originOf = (engine: string, text: string, overrides: readonly string[] = []) => ({
  engine,
  scenario: { file: 'a.yaml', text },
  seed: null,
  overrides,
});
const open = (origin: ReturnType<typeof originOf>) => loadStoredScenario(origin, { file: 'a.yaml', systems });

test.each([
  ['chord', { rpcTimeoutUs: 500_000 }],
  ['gossip', { t1Us: 30e6, t2Us: 2e6, maxAgeUs: 120e6 }],
  ['supernode', { healthTimeoutUs: 1e6, strikes: 2 }],
  ['superpeer', { pingEveryUs: 1e6, requestTimeoutUs: 1e6, strikes: 2 }],
  ['news', { clientTimeoutUs: 3e6, databaseTimeoutUs: 1e6 }],
])('a comparison of 0.22.0 with %s keeps its timers', (system, timers) => {
  const [text, overrides] = ['{ system: chord, variant: comparison, duration: 1s }', [`system=${system}`]];
  const { stored, loaded } = open(originOf('0.22.0', text, overrides));
  expect(loaded.plan.config).toMatchObject(timers);
  expect(withFormerComparison(stored)).toEqual(stored);
  expect(stored.overrides.filter((each) => !isFormerComparison(each, stored))).toEqual(overrides);
  expect(open(originOf(THIS_RELEASE, text, overrides)).loaded.plan.config).not.toMatchObject(timers);
});

test('a stored run opens although its closed loop is refused today', () => {
  const text = '{ system: chord, duration: 9s, workload: [{ publishFile: 1/s }, { request: { clients: 1 } }] }';
  expect(open(originOf('0.22.0', text)).loaded.ok).toBe(true);
});

import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';

test.each([
  ['chord', 'download'],
  ['supernode', 'find'],
  ['superpeer', 'search'],
  ['gossip', 'whoHas'],
])('in %s, a deadline and an error budget for the generic `request` apply to %s', (system, own) => {
  const text = `{ system: ${system}, nodes: 8, duration: 1m, overdue: { request: 2s }, errorBudget: { request: 5% } }`;
  const { plan } = loadScenario(text, { file: 'bounds.yaml', systems });
  expect([plan.overdue, plan.errorBudget]).toEqual([{ [own]: 2_000_000 }, { [own]: 0.05 }]);
});

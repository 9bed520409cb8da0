// What a student reads under "Violations": the part of a state that the lesson is about, in the system's own words.
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';

async function reportOn(scenario: string): Promise<string> {
  const { out } = await sim([`scenarios/${scenario}.yaml`, '--quiet', '--details'], {
    systems,
    env: { INIT_CWD: root },
  });
  return out;
}

describe('"Violations" shows first what the lesson is about, with names in place of addresses', () => {
  test.each([
    ['chord-broken-invariant', '    0: {successors: [5, 40], predecessor: 49, '],
    ['gossip-restart', '    n7: {own: {incarnation: 0, version: 23}, suspects: [n3], knows: {'],
    ['news-two-agents', '    agent1: {served: {culture: commission3, '],
    ['supernode-forgotten', '    supernode-1: {registered: [], '],
    ['superpeer-stale', '    superpeer-1: {registered: [peer-1, peer-5, peer-9, peer-13, peer-17],'],
  ])('%s', async (scenario, beginning) => {
    const report = await reportOn(scenario);
    expect(report).toContain(beginning);
    expect(report).not.toMatch(/routes:|address: \d|\bprocess \d/);
  });
});

import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import type { Failure } from '../../../sim/hunt/failure.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import { explicitChurn, fewerFaults, fewerMembers } from '../../../sim/shrink/members.ts';
import { plainOf } from '../../support/cli/commands.ts';

const failure = {
  kind: 'safety',
  property: 'ideal ring',
  us: 40_000_000,
  sinceUs: 30_000_000,
  event: 9_000,
} as Failure;

const shown = (scenarios: Iterable<RawMap>, most = 40): string =>
  [...scenarios]
    .slice(0, most)
    .map((scenario) => JSON.stringify(scenario))
    .join('\n');

const RING = plainOf(`
system: chord
duration: 1m
nodes: 12
config: { idBits: 8 }
churn: { joins: 0.1/s, crashes: 0.2/s, from: 10s, until: 50s }
workload: { lookup: { rate: 1/s, from: 5s } }
script: [ { at: 20s, lookup: { node: n1, key: 3 } } ]
`);

const cost = { events: 9_000, cost: 1 };

describe('a search tries', () => {
  test('single faults in place of churn', async () => {
    const text = shown(explicitChurn({ scenario: RING, failure, ...cost }, systems, () => true));
    await expect(`${text}\n`).toMatchFileSnapshot('testdata/candidates/churn-written.txt');
  });

  test('fewer members, and fewer faults', async () => {
    const scenario = plainOf(`
system: chord
duration: 1m
config: { idBits: 8, ids: [ 1, 8, 14, 21 ] }
faults:
  - { at: 5s, join: { id: 30 } }
  - { at: 8s, crash: '30' }
  - { at: 9s, crash: { nodes: [ '8', '14' ] } }
  - { at: 9s, isolate: '21' }
script: [ { at: 20s, lookup: { node: '8', key: 3 } } ]
`);
    const members = shown(fewerMembers(scenario, systems.get('chord')));
    const faults = shown(fewerFaults(scenario));
    await expect(`# Members\n${members}\n\n# Faults\n${faults}\n`).toMatchFileSnapshot('testdata/candidates/fewer.txt');
  });
});

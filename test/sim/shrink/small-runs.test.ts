import { describe, expect, test } from 'vitest';
import type { Failure } from '../../../sim/hunt/failure.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import { smallRuns } from '../../../sim/shrink/small-runs.ts';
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
  test('small runs in place of a large one', async () => {
    const tried = [...smallRuns({ scenario: RING, failure, ...cost }, RING, 1)];
    const text = shown(tried.slice(0, 25).map((each) => ({ ...each })));
    await expect(`${tried.length} candidates\n${text}\n`).toMatchFileSnapshot('testdata/candidates/small-runs.txt');
    expect([...smallRuns({ scenario: RING, failure: { ...failure, event: 2_499 }, ...cost }, RING, 1)]).toEqual([]);
    expect([...smallRuns({ scenario: { ...RING, churn: undefined }, failure, ...cost }, RING, 1)]).toEqual([]);
  });
});

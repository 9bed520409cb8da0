import { expect, test } from 'vitest';
import { explain } from '../../../../lib/index.ts';
import { chord, superpeer } from '../../../../lib/systems.ts';

test.each([
  [
    'correct results',
    'pingsPeers',
    superpeer,
    `nodes: 6, network: { latency: 10ms }, faults: { at: 500ms, crash: peer-1 },
      script: { at: 40s, search: { node: peer-3, resource: file-30 } }`,
  ],
  [
    'progress',
    'rehomes',
    superpeer,
    `nodes: 2, config: { superpeers: 2 }, faults: { at: 2s, crash: 0 },
      workload: { search: { every: 2s, by: peer-1 } }`,
  ],
  [
    'correct results',
    'stabilizes',
    chord,
    'nodes: 4, faults: { at: 1s, crash: n2 }, workload: { lookup: { every: 1s, from: 35s } }',
  ],
])(
  'if a known design flaw violates "%s", `why` names the feature flag that fixes it: %s',
  async (about, trait, system, keys) => {
    const scenario = `{ system: ${system.name}, variant: described, seed: 1, duration: 1m, ${keys},
    expect: { ${about}: stable within 30s of the last fault } }`;
    expect(JSON.stringify(await explain(system, scenario, { about, events: 100_000 }))).toContain(trait);
  },
);

test.each([
  ['searches latency: { p95: { at most: 700ms } }', ['Fix: With traits.asksAtOnce=true']],
  // No trait makes a message faster than the network.
  ['searches latency: { p95: { at most: 20ms } }', []],
])('for the missed bound "%s", `why` tries the known flaws, and finds %j', async (bound, fixes) => {
  const scenario = `{ system: superpeer, duration: 10s, nodes: 16, config: { superpeers: 8 },
    workload: { search: { rate: 2/s, from: 3s, until: 7s } }, expect: { ${bound} } }`;
  expect(
    JSON.stringify(await explain(superpeer, scenario))
      .match(/Fix: With [\w.=]+/)
      ?.slice() ?? [],
  ).toEqual(fixes);
});

/** A branch as a scenario: its text gives the run that was on the screen. */
import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { branchScenario } from '../../session/recording/branch-scenario.ts';
import { loadScenario } from '../../sim/scenario/load.ts';

const TEXT = `# Shows: pairs of links with the same latency.
system: gossip
duration: 30s
nodes: 4
`;

/** What the run depends on, without places in the file. */
function planOf(text: string, overrides: readonly string[] = []): unknown {
  const loaded = loadScenario(text, { file: 'test.yaml', systems, overrides });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ expected }) => expected).join('\n'));
  const { system: _, ...plan } = loaded.plan;
  return JSON.parse(JSON.stringify(plan, (key, value) => (key === 'place' ? undefined : value)));
}

test.each([
  ['a value that others repeat', 'network.links.0.latency=5ms'],
  ['a value that repeats another', 'network.links.1.latency=5ms'],
  ['inside a map that others repeat', 'workload.0.whoHas.rate=3/s'],
  ['inside a map that repeats another', 'workload.1.whoIsThere.rate=3/s'],
  ['a new key in a map that others repeat', 'workload.0.whoHas.until=20s'],
  ['nothing in the file', 'config.t2=1s'],
  ['a key that goes', 'workload='],
])('an edit of %s changes only that', (_, override) => {
  const text = `${TEXT}network:
  links:
    - { between: [ n0, n1 ], latency: &far 300ms, loss: 1% } # far
    - { between: [ n2, n3 ], latency: *far }
workload:
  - whoHas: &load { rate: 1/s }
  - whoIsThere: *load
`;
  const edits = { overrides: [override], seed: undefined };
  const saved = branchScenario(text, { injections: [] } as never, edits);
  expect(planOf(saved)).toEqual(planOf(text, [override]));
  expect(saved).toContain('# far');
});

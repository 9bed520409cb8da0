import { expect, it } from 'vitest';
import { listEntryPaths, listSettings, parseSettings } from '../../../player/view-model/scenario-edits.ts';
import { loaded } from '../open.ts';

const { plan } = loaded(`system: gossip
nodes: 4
duration: 30s
workload: [ { whoHas: { rate: 1/s } }, { filesOf: { rate: 1/s } } ]
faults: [ { every: 9s, pause: { nodes: any, for: 1s } }, { at: 5s, crash: n1 } ]
script: { at: 1s, whoIsThere: { node: n0 } }
`);

it.each([
  ['fanout=4', ['config.fanout=4']],
  [' fanout = 4,  loss=5% nodes=9', ['config.fanout=4', 'network.loss=5%', 'nodes=9']],
  ['latency={ uniform: [1ms, 9ms] } rumor.k=2', ['network.latency={ uniform: [1ms, 9ms] }', 'config.rumor.k=2']],
  ['faults.1.crash=any 2 title="a b=c"', ['faults.1.crash=any 2', 'title="a b=c"']],
  ['whoHas.rate=2/s', ['workload.0.whoHas.rate=2/s']],
  ['rate=2/s', 'rate may mean workload.0.whoHas.rate or workload.1.filesOf.rate'],
  ['fanout', 'found "fanout", expected path=value'],
])('reads the settings "%s"', (text, expected) => {
  expect(parseSettings(text, plan)).toEqual(expected);
});

it('offers the settings that the file leaves to their defaults, but no second operation for an entry', () => {
  expect(listSettings(plan)).toEqual(expect.arrayContaining(['config.fanout', 'network.loss', 'traits.ageTravels']));
  expect(listSettings(plan)).not.toContain('workload.0.filesOf');
});

it('finds the entries of the actions, and then those of the faults that repeat', () => {
  expect(listEntryPaths(plan)).toEqual(['faults.1', 'script.0', 'faults.0']);
});

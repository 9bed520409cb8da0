import { expect, test } from 'vitest';
import { gossip } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { captureWarnings } from '../../../support/sim/tools.ts';

function failuresOf(keys: string, expectation = 'version monotonic: always') {
  captureWarnings();
  const nodes = keys.includes('participants') ? '' : 'nodes: 3, ';
  return simulate(gossip, `{ system: gossip, duration: 30s, ${nodes}${keys}, expect: { ${expectation} } }`).finish()
    .failures;
}

const after = (first: string, second: string) => `script: [{ at: 1s, ${first} }, { at: 2s, ${second} }]`;
const LOST_WRITE = after('crash: n2', 'addFile: { node: n2, file: a }');
const LOST_QUERY = after('crash: n2', 'whoHas: { node: n2, file: a }');

test.each([
  [LOST_WRITE, 'n2 was not running'],
  [after('crash: n2', 'pause: n2'), 'n2 was not running'],
  [after('crash: n2', 'leave: n2'), 'n2 was not running'],
  ['config: { listed: 3 }, faults: { at: 1s, join: 1 }', 'not carried out.*config.listed'],
  ['config: { listed: 4 }, faults: { at: 1s, join: 2 }', 'only in part.*config.listed'],
  ['config: { listed: 4 }, faults: { at: 1s, scale: { peers: 5 } }', 'only in part.*config.listed'],
  ['config: { listed: 3 }, churn: { joins: 1/s }', 'churn.*config.listed'],
  ['participants: { a: { host: h }, b: { host: h } }, faults: { at: 1s, isolate: a }', 'share the host h'],
])('with %s, a pass is undecided', (keys, why) => {
  expect(failuresOf(keys)).toEqual([expect.stringMatching(`undecided: .*${why}`)]);
});

test.each([
  after('heal: all', 'restart: all'),
  after('resume: n1', 'restart: any'),
  after('crash: n2', 'crash: n2'),
  after('crash: all', 'crash: any'),
  after('crash: n2', 'addFile: { node: all, file: a }'),
  'faults: { at: 1s, scale: { peers: 3 } }',
  'faults: [{ at: 0, crash: n2 }, { rate: 1/s, pause: { nodes: n2, for: 1s } }]',
  'faults: [{ at: 5s, crash: n2 }, { every: 2s, pause: { nodes: n2, for: 1s } }]',
])('%s is only needless, or was carried out', (keys) => {
  expect(failuresOf(keys)).toEqual([]);
});

test('a bound that counts the request as unserved decides', () => {
  expect(failuresOf(LOST_QUERY, 'queries unserved: 100%')).toEqual([]);
  expect(failuresOf(LOST_WRITE, 'queries: 0')).toEqual([expect.stringContaining('undecided')]);
});

test('what the run has shown stays decided', () => {
  expect(failuresOf(LOST_WRITE, 'version monotonic: sometimes')).toEqual([]);
  expect(failuresOf(LOST_WRITE, 'version monotonic: never')).toEqual([expect.not.stringContaining('undecided')]);
});

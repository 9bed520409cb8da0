import { expect, test } from 'vitest';
import { register } from '../../../../docs/examples/register.ts';
import { search } from '../../../../lib/index.ts';
import { news } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { findWarnings } from '../../../../sim/report/warnings/table.ts';
import { captureWarnings } from '../../../support/sim/tools.ts';
import { copies } from '../../../support/systems/copies.ts';

const warn = (system, scenario) =>
  findWarnings(simulate(system, scenario).finish().simulation, 'report').flatMap(({ kind, evidence }) =>
    kind === 'idle workload' ? evidence : [],
  );
const echoing = (...echoes: object[]) => ({
  ...{ nodes: 1, duration: '10s', expect: { converged: 'always' } },
  workload: [{ write: { every: '1s' } }, ...echoes.map((each) => ({ echo: { every: '1s', ...each } }))],
});
const FAILED = { reply: 'failed' };

test.each([
  ['always fails', echoing(FAILED), ['No echos succeeded: 10 failed.']],
  ['succeeds once', echoing(FAILED, { count: 1 }), []],
  ['succeeds in the warm-up', { ...echoing({ until: '3s' }), measure: { from: '5s' } }, []],
  ['begins after the measured time', { ...echoing({ from: '6s' }), measure: { until: '5s' } }, []],
  ['fails only in the script', { ...echoing(), script: { at: '1s', echo: { node: 0, ...FAILED } } }, []],
])('the warnings about a kind of operation that %s', (_, scenario, warnings) => {
  expect(warn(copies, scenario)).toEqual(warnings);
});

test('a workload with nothing to request gets a warning, even without expectations', () => {
  const scenario = { duration: '10s', workload: { deleteNews: { every: '200ms', from: '5s' } } };
  expect(warn(news, scenario)).toEqual([expect.stringMatching(/^25 .* were skipped, and 0 began/)]);
});

test.each([
  ['is rare', { addArea: { every: '5s', by: 'user2' } }],
  ['is a closed loop', { addArea: { clients: 1, think: '5s', by: 'user2' } }],
  ['has a twin with requests', ...['user2', 'user1'].map((by) => ({ addArea: { every: '5s', by } }))],
])('a workload whose draws are all skipped gets a warning, also if it %s', (_, ...loads) => {
  const scenario = { nodes: 2, duration: '10s', workload: [{ listAreas: { every: '50ms' } }, ...loads] };
  expect(warn(news, scenario)).toEqual([expect.stringContaining('A workload of "addArea" made no request')]);
});

test.each([
  ['no run', [FAILED], true],
  ['only some runs', [FAILED, { count: 1 }], false],
])('a search in which an operation succeeds in %s', async (_, echoes, warns) => {
  captureWarnings();
  const { warnings } = await search(copies, echoing(...echoes), { runs: 20 });
  expect(warnings.join().includes('No run tested "echo"')).toBe(warns);
});

test('clients that wait for a result are called busy', () => {
  const scenario = { nodes: 1, duration: '10s', network: { local: '1s' }, workload: { read: { every: '100ms' } } };
  expect(warn(register, scenario)).toEqual([expect.stringContaining('the clients were busy. So')]);
});

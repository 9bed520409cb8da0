import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { snapshot } from '../../../docs/examples/snapshot/snapshot.ts';
import { FILES } from '../../player/side-by-side/experiments.ts';
import { command } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
writeFileSync(
  join(folder, 'files.yaml'),
  `${FILES.replace('30s', '16s')}
vary:
  system:
    ring: { system: chord }
    rumors: { system: gossip, config.t1: 1s }
  fault:
    none: { faults: [] }
    crash: { faults: { at: 12s, crashHost: west-1 } }
  size: { config.successors: [2, 3] }
`,
);

const run = (...options: readonly string[]) =>
  command(['files.yaml', '--quiet', ...options], { env: { INIT_CWD: folder } });
const readJson = async (...options: readonly string[]) => JSON.parse((await run(...options, '--json')).out);

test('the JSON has the report that each level has as a run of its own', async () => {
  const { runs, differsFromUs } = await readJson('--vary', 'system', '--vary', 'fault=crash');
  const alone = await readJson('--vary', 'system=rumors', '--vary', 'fault=crash');
  expect(runs.map(({ levels }) => levels)).toEqual(['ring', 'rumors'].map((system) => ({ system, fault: 'crash' })));
  expect(runs[1].report).toEqual(alone);
  expect(runs[1].requests.wrong).toBe(alone.requests.find(({ operation }) => operation === 'whoHas').wrong);
  expect(differsFromUs).toEqual({});
});

test('the exit code is 1 if any run misses an expectation, and the table names it', async () => {
  const bound = 'expect={ requests wrong: 0 }';
  const { code, out } = await run('--vary', 'system', '--set', bound);
  expect(out).toMatch(/ring: .*The expectation holds\.\n {2}rumors: .*Failed:\s+requests\s+wrong/s);
  expect(code).toBe(1);
  expect((await run('--vary', 'size', '--set', bound)).code).toBe(0);
});

test('--set overrides what a named level sets', async () => {
  const { out } = await run('--vary', 'system', '--vary', 'fault=crash', '--set', 'faults.at=13s');
  expect(out).toContain('At 0:13, 1 of 4 hosts crashed: west-1.');
});

test('--set removes an entry of a list once, and warns where a factor overrides it', async () => {
  const set = ['--set', 'workload.1=', '--set', 'config.successors=5'];
  const { out, err } = await run('--vary', 'system=ring', '--vary', 'fault=crash', '--vary', 'size', ...set, '--json');
  expect(JSON.parse(out).runs[0].report.requests.map(({ operation }) => operation)).toEqual(['upload']);
  expect(err).toContain('--set config.successors has no effect');
});

test.each([
  ['--vary fault --set faults=[]', 'faults'],
  ['--vary size --vary system=ring --vary fault=crash --set config.successors=5', 'config.successors'],
])('with %s, the levels keep their difference', async (options, path) => {
  const { out, err } = await run(...options.split(' '), '--json');
  const [one, other] = JSON.parse(out).runs.map(({ report }) => report.run.fingerprint);
  expect(one).not.toBe(other);
  expect(err).toContain(`--set ${path} has no effect`);
});

test('the runs of two networks have the same derived timeouts', async () => {
  const { runs, defaults } = await readJson('--vary', 'network.latency=10ms,900ms');
  expect(defaults.join(' ')).toMatch(/rpcTimeout/s);
  const timeouts = runs.map(({ report }) => JSON.stringify(report).match(/config\.rpcTimeout=[\w.]+/)?.[0]);
  expect(timeouts[0]).toBeDefined();
  expect(timeouts[1]).toBe(timeouts[0]);
});

test('systems are compared only by the ledger', async () => {
  const { code, err } = await run('--vary', 'system', '--set', 'workload={ request: { every: 1s, file: a } }');
  expect([code, err]).toEqual([2, expect.stringContaining('cannot be compared')]);
});

test('the report of one level names its faults, and does not quote their JSON', async () => {
  expect((await run('--vary', 'fault=crash', '--no-tui')).out).toMatch(/with\s+other\s+faults\n/);
});

test('seeds can be varied', async () => {
  const { runs } = await readJson('--vary', 'seed=1..2');
  expect(runs.map(({ report }) => report.scenario.seed)).toEqual(['1', '2']);
});

test.each([
  ['--vary sytem', 'expected path=value,value, or system, or fault, or size'],
  ['--vary fault=crsh', 'expected one of none, crash'],
  ['--vary config.successors=2,many', 'in the run "many"'],
  ['--vary config.sucessors=2,3', '--vary config.sucessors: found unknown key'],
  ['--vary fault=none --vary fault=crash', '--vary fault is given twice'],
  ['--vary seed=1..13', 'expected at most 12'],
  ['--vary system --trace t.ndjson', 'choose one, as with --vary system=ring'],
  ['--vary faults=[],[{at:\t1s,crash:\tany}] --trace t.ndjson', 'as with --vary "faults=[]"'],
])('%s is refused', async (options, message) => {
  const { code, err } = await run(...options.split(' '));
  expect(err).toContain(message);
  expect(code).toBe(2);
});

test('without a judge, the table calls no result correct or wrong', async () => {
  const options = ['docs/examples/snapshot/snapshot.yaml', '--quiet', '--vary', 'seed=1,2'];
  const { out } = await command(options, { systems: new Map([['snapshot', snapshot]]) });
  expect(out).toMatch(/^ {2}1: \d+ not judged\./m);
  expect(out).not.toMatch(/correct|by its own judge/);
});

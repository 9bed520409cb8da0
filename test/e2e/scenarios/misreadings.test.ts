/** Commands name what they have really read and found. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const root = temporaryFolder();
const ring = (keys: string) => ({ 'a.yaml': `{ system: chord, duration: 1m, ${keys} }` });

function run(line: string, files = {}) {
  const folder = mkdtempSync(join(root, 'case-'));
  writeFiles(folder, files);
  return sim(line.split(' '), { systems, env: { INIT_CWD: folder } });
}

test('a shipped scenario that stands in for a missing file runs under its own path, with a warning', async () => {
  const { code, out, err } = await run('supernode-search.yaml --json');
  expect([code, err]).toEqual([0, expect.stringContaining('no such file')]);
  expect(JSON.parse(out).scenario.file).toMatch(/scenarios.supernode-search\.yaml$/);
  expect((await run('supernode-search --json')).err).not.toContain('no such file');
});

test('a hunt varies a data file', async () => {
  const files = {
    ...ring(
      'nodes: 2, network: { matrix: { file: 10.csv } }, expect: [at least one ring: always], hunt: { vary: { network.matrix.file: [10.csv, 90.csv] } }',
    ),
    ...Object.fromEntries([10, 90].map((ms) => [`${ms}.csv`, `from,to,latency_ms\na,b,${ms}\nb,a,${ms}\n`])),
  };
  expect(await run('hunt a.yaml --seeds 4 --workers 1', files)).toMatchObject({ code: 0 });
});

test('diff finds two runs that differ only in a result', async () => {
  const files = ring(
    'config: { idBits: 6, ids: [1, 20, 40], resolve: list }, script: { at: 5s, lookup: { node: 1, key: 15 } }',
  );
  expect((await run('diff a.yaml --set script.lookup.key=30', files)).code).toBe(1);
  expect((await run('diff a.yaml --set script.lookup.key=15', files)).code).toBe(0);
});

test('a restart without effect blames the peer that has left, and no running one', async () => {
  const { out } = await run(
    'a.yaml --json',
    ring('nodes: 4, faults: [{ at: 5s, leave: n2 }, { at: 20s, restart: all }]'),
  );
  expect(JSON.parse(out).faults[1].nothingBecause).toMatch(/n2|left/);
});

test('the violation of a deadline shows the peer that has not recovered', async () => {
  const files = ring(`variant: described, config: { idBits: 7, ids: [0, 16, 32, 48, 64, 80, 96, 112] },
    faults: [{ at: 10s, crash: 48 }, { at: 10.5s, restart: 48 }], expect: [ideal ring: stable within 30s of the last fault]`);
  const [{ timeUs, states }] = JSON.parse((await run('a.yaml --json', files)).out).violations;
  expect(timeUs).toBeGreaterThanOrEqual(40_500_000);
  expect(states.map(({ name }) => name)).toContain('48');
});

test('several unknown keys print the list of valid keys once', async () => {
  const { err } = await run('a.yaml', ring('name: a, events: [], assert: [], colour: red'));
  expect(err.match(/errorBudget/g)).toHaveLength(1);
});

test.each([
  ['a number that may be an identifier', 'config: { ids: [1, 8] }\nscript: { at: 1s, join: 2 }', 'a.yaml:4:25'],
  ['a doubtful unit', 'network: { matrix: { file: f } }\ndata: { f: "from,to,delay us east\\na,b,1" }', 'f:1:9'],
])('a scenario with %s is refused, but the finding of an earlier release runs', async (_, lines, place) => {
  const text = `system: chord\nduration: 2s\n${lines}`;
  expect(await run('a.yaml --json', { 'a.yaml': text })).toMatchObject({
    code: 2,
    err: expect.stringContaining(place),
  });
  expect((await run('a.yaml --json', { 'a.yaml': `# Run: version 0.20.0.\n${text}` })).code).toBe(0);
});

test('a study whose question YAML cuts is refused', async () => {
  const files = {
    ...ring('nodes: 2'),
    's.yaml': 'study: Is finger #1 enough?\nscenario: a.yaml\nvary: { nodes: [2, 3] }',
  };
  expect(await run('study s.yaml', files)).toMatchObject({ code: 2, err: expect.stringContaining('s.yaml:1:18') });
});

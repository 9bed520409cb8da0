/** A study of several scenarios. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createCopies } from '../../../../extensions/study/cli/copies.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import type { Study } from '../../../../extensions/study/study.ts';
import { systems } from '../../../../protocols/registry.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { isLong } from '../../../support/long.ts';
import { inShell, sim } from '../../support/shell.ts';

const env = { INIT_CWD: temporaryFolder() };
const write = (file: string, text: string) => writeFileSync(join(env.INIT_CWD, file), text);
const read = (file: string) => readFileSync(join(env.INIT_CWD, file), 'utf8');

const SAME = `duration: 10s
participants: { p: { count: 5, files: ["f{n}"] } }
churn: { sessions: { length: { exponential: 20s }, return: true } }
`;
write('ring.yaml', `system: chord\n${SAME}workload: { download: { rate: 2/s } }`);
write('rumor.yaml', `system: gossip\n${SAME}workload: { whoHas: { rate: 2/s } }`);
write('index.yaml', `system: superpeer\nconfig: { catalogue: 0 }\n${SAME}workload: { search: { rate: 2/s } }`);
write('common.yaml', `${SAME}workload: { request: { rate: 2/s, keys: { zipf: 1 } } }`);
const BOTH = 'scenario: [ring.yaml, rumor.yaml]\n';

const load = async (text: string, options = {}): Promise<Study> => (await loadWhole(text, options)).study;

async function loadWhole(text: string, options = {}) {
  write('study.yaml', `study: Which?\n${text}`);
  let loading!: ReturnType<typeof loadStudy>;
  const begin = async (shell) => {
    loading = loadStudy({ file: 'study.yaml', ...options }, shell);
    return 0;
  };
  await inShell(begin, { env, systems });
  return loading;
}

test('the scenarios are the last factor, with a line each', async () => {
  const { cells, plot } = await load(`${BOTH}vary: { duration: [5s, 9s] }`);
  expect(cells.map(({ name }) => name)).toEqual([
    'duration 5s, scenario ring',
    'duration 5s, scenario rumor',
    'duration 9s, scenario ring',
    'duration 9s, scenario rumor',
  ]);
  expect(plot).toMatchObject({ x: 0, lines: 1 });
});

test.each([
  'scenario: { 3: ring.yaml, 1.10: index.yaml, 1: rumor.yaml }',
  'scenario: common.yaml\nvary: { kind: { 3: { system: chord }, 1.10: { system: superpeer }, 1: { system: gossip } } }',
])('the names of the scenarios keep their text and their order, also in the copy of the study: %j', async (text) => {
  const loaded = await loadWhole(text);
  const { 'study.yaml': copy, ...scenarios } = createCopies(loaded);
  for (const [file, content] of Object.entries({ ...scenarios, 'copy.yaml': copy })) write(file, content);
  for (const { factors } of [loaded.study, await load('', { file: 'copy.yaml' })])
    expect(factors[0].levels.map(({ label }) => label)).toEqual(['3', '1.10', '1']);
});

const NUMBERED = '{ 50: {}, ana: {}, 7: {} }';
write('plain.yaml', 'system: gossip\nduration: 1s\nparticipants: { ben: {}, cem: {} }');
write('varied.yaml', `${read('plain.yaml')}\nvary: { who: { x: { participants: ${NUMBERED} } } }`);

test.each([
  [`scenario: plain.yaml\nvary: { who: { x: { participants: ${NUMBERED} } } }`, {}],
  [`scenario: plain.yaml\nvary: { participants: [${NUMBERED}] }`, {}],
  [`scenario: plain.yaml\nset: { participants: ${NUMBERED} }`, {}],
  [`scenario: { a: { file: plain.yaml, set: { participants: ${NUMBERED} } } }`, {}],
  ['scenario: plain.yaml', { set: [`participants=${NUMBERED}`] }],
  ['', { file: 'varied.yaml', vary: ['who'], measure: ['messages sent'] }],
])('participants keep their order in %j with %j', async (text, options) => {
  const [{ set }] = (await load(`${text}\nmeasure: messages sent`, options)).cells;
  const { plan } = loadScenario(read('plain.yaml'), { file: 'plain.yaml', systems, overrides: set });
  expect(plan.participants.map(({ name }) => name)).toEqual(['50', 'ana', '7']);
});

test('each scenario runs at every point of a random design', async () => {
  const { cells } = await load(`${BOTH}vary: { duration: { from: 5s, to: 9s } }\ndesign: { random: 3 }`);
  const pointsOf = (index: number) => cells.filter(({ scenario }) => scenario === index).map(({ levels }) => levels[0]);
  expect(pointsOf(0)).toHaveLength(3);
  expect(pointsOf(1)).toEqual(pointsOf(0));
});

test('different systems have the common metrics by default, also with --vary', async () => {
  const { measures } = await load('', { file: 'ring.yaml', vary: ['scenario=ring.yaml,rumor.yaml'] });
  expect(measures.map(({ name }) => name)).toEqual(['hit rate', 'dead holder rate', 'request latency']);
});

test('a study varies the system and request rate of a system-independent scenario without a warning', async () => {
  const vary = ['system=chord,supernode,superpeer,gossip', 'workload.request.rate=1/s,2/s'];
  const { cells, factors, measures, warnings } = await load('', { file: 'common.yaml', vary });
  expect(factors.map(({ name }) => name)).toEqual(['workload.request.rate', 'system']);
  expect(cells[7].set).toEqual(expect.arrayContaining(['system=gossip', 'workload.request.rate=2/s']));
  expect(measures[0].name).toBe('hit rate');
  expect(warnings).toEqual([]);
});

test('a study warns if system-specific Zipf workloads make different files popular in each system', async () => {
  const entry = (file: string, name: string) => `{ file: ${file}, set: { workload.${name}.keys: { zipf: 1 } } }`;
  const { warnings } = await load(
    `scenario: { a: ${entry('ring.yaml', 'download')}, b: ${entry('rumor.yaml', 'whoHas')} }`,
  );
  expect(warnings).toEqual([expect.stringMatching(/popular files.*use `request`/)]);
});

const withIndex = (set: string) =>
  `scenario: { a: ring.yaml, b: { file: index.yaml, set: { ${set} } }, c: rumor.yaml }`;

test.each([
  ['network.loss: 1%', 'networks: "a", "c" versus "b"'],
  ['duration: 20s', 'durations'],
  ['measure.from: 2s', 'measured times'],
  ['churn.sessions.downtime: 7s', 'churn'],
  ['participants.p.count: 6', 'nodes or files'],
  ['participants.p.files: [f1]', 'files'],
  ['config.catalogue: 100', 'also ask for 100 files that no participant has'],
  ['config.catalogue: 9, participants.p.files: 1', 'generates its own'],
  ['workload.search.rate: 3/s', 'request rates'],
  ['faults: { at: 1s, crash: p-1 }', 'faults'],
])('one scenario with %s gives one warning', async (set, words) => {
  expect((await load(withIndex(set))).warnings).toEqual([expect.stringContaining(words)]);
});

test.each([
  'workload.search.rate: 120/m, duration: 10000ms',
  'config.catalogue: [f2, f1]',
  'participants.hub: { role: superpeer }',
])('one scenario with %s gives no warning', async (set) => {
  expect((await load(withIndex(set))).warnings).toEqual([]);
});

test.each([
  [`${BOTH}set: { churn.sessions: { length: 20s } }`, 'set `sessions.return`'],
  ['scenario: [ring.yaml, index.yaml]\nmeasure: downloads correct', 'definitions of "downloads correct"'],
  ['scenario: [ring.yaml, index.yaml]\nmeasure: downloads good', 'definitions of "downloads good"'],
])('the same words with different meanings give a warning: %s', async (text, words) => {
  expect((await load(text)).warnings).toEqual([expect.stringContaining(words)]);
});

test.each([
  [`${BOTH}measure: path length`, /study.yaml:3:10.*"path length", expected a metric of gossip/],
  [`${BOTH}measure: false suspicions`, /different metrics named "false suspicions"/],
  [`${BOTH}vary: { config.replicas: [1] }`, /study.yaml:3:.* in "rumor"/],
  [`${BOTH}vary: { scenario: { a: { nodes: 1 } } }`, /expected another name/],
  [withIndex('duration: soon'), /study.yaml:2:.* in "b"/],
  ['scenario: [ring.yaml, ring.yaml]', /each scenario once/],
  ['scenario: []', /study.yaml:2:11/],
  ['scenario: {}', /study.yaml:2:11/],
  ['scenario: { a: { fiel: ring.yaml } }', /did you mean "file"/],
  ['scenario: ring.yaml\nvary: { system: [chord, gossip] }', /ring.yaml:5:.*"download".*request/],
  [`${BOTH}vary: { system: [chord, gossip] }`, /only one factor that chooses the scenario or the system/],
])('%s is refused', async (text, error) => {
  await expect(load(text)).rejects.toThrow(error);
});

test.runIf(isLong)(
  'each cell has the runs of its own scenario, and the folder repeats them',
  async () => {
    const run = (...args: string[]) => sim(args, { env, systems });
    write('both.yaml', `study: Which?\n${BOTH}repeat: 2`);
    await run('study', 'both.yaml', '--out', 'all', '--workers', '1');
    const journal = read('all/journal.ndjson');
    const last = JSON.parse(journal.trim().split('\n')[3]);
    expect(last.fingerprint).toBe(JSON.parse((await run('rumor.yaml', '--seed', '2', '--json')).out).run.fingerprint);
    expect(read('all/differences.csv')).toContain('rumor');
    write('all/journal.ndjson', journal.replace(/.*\n$/, ''));
    await run('study', 'all/study.yaml', '--out', 'all', '--workers', '1');
    expect(read('all/journal.ndjson')).toBe(journal);
    expect((await run('verify', 'all', '--sample', '9')).out).toContain('4 of 4 runs repeated: no difference');
  },
  60_000,
);

import { expect } from 'vitest';
import { stringify } from 'yaml';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { describeIgnoredOptions, type StudyOverrides } from '../../../../extensions/study/cli/options.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { Problems } from '../../../../sim/scenario/errors/problem.ts';
import { rawValueAt, toRawValue } from '../../../../sim/scenario/syntax/tree.ts';
import { treeFromYaml } from '../../../../sim/scenario/syntax/yaml.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { fc, test } from '../../../support/property.ts';
import { withShell } from '../../support/shell.ts';

const env = { INIT_CWD: temporaryFolder() };
writeFiles(env.INIT_CWD, { 'greet.yaml': 'system: greeters\nduration: 9s\nworkload: { greet: { rate: 1/s } }\n' });

const STUDY = {
  study: 'Why?',
  scenario: { own: { file: 'greet.yaml', set: { duration: '3s' } } },
  set: { network: { latency: '5ms' }, 'network.loss': '1%', duration: '4s' },
  vary: { nodes: [2, 3], beat: { 'config.beat': ['1s'] }, name: { a: { title: 'A' }, b: { title: 'B' } } },
  repeat: { until: '5%', 'at least': 2, 'at most': 3 },
  measure: { metrics: ['heard'], from: '1s' },
};

async function load(options: StudyOverrides, study: object = STUDY) {
  writeFiles(env.INIT_CWD, { 'study.yaml': stringify(study) });
  const { result } = await withShell((shell) => loadStudy({ file: 'study.yaml', ...options }, shell), { env });
  return { ...result, plain: toRawValue(result.root) };
}

const repetitions = fc.record(
  {
    set: fc.shuffledSubarray(['network={ latency: 5ms }', 'network.loss=1%', 'duration=4s']),
    vary: fc.shuffledSubarray(['nodes=2,3', 'beat=1s', 'config.beat=1s', 'name=a,b', 'scenario=own']),
    repeat: fc.constantFrom('{ until: 5% }', '{ at most: 3 }'),
    measure: fc.constant(['heard']),
  },
  { requiredKeys: [] },
);

test.prop([repetitions], { numRuns: 15 })(
  'a study makes the same runs if its command-line options only repeat values of its file',
  async (options) => {
    const [written, repeated] = [await load({}), await load(options)];
    expect(repeated.plain).toEqual(STUDY);
    expect(new Results(repeated.study).missing()).toEqual(new Results(written.study).missing());
  },
);

test.each([
  [{ set: ['duration=5s'] }, { set: { ...STUDY.set, duration: '5s' } }],
  [{ set: ['workload='] }, { set: { ...STUDY.set, workload: null } }],
  [{ vary: ['nodes=4'] }, { vary: { ...STUDY.vary, nodes: [4] } }],
  [{ vary: ['duration=2s'] }, { vary: { ...STUDY.vary, duration: ['2s'] } }],
  [{ vary: ['config.beat=2s'] }, { vary: { ...STUDY.vary, beat: { 'config.beat': ['2s'] } } }],
  [{ vary: ['name=b'] }, { vary: { ...STUDY.vary, name: { b: { title: 'B' } } } }],
  [{ repeat: '{ until: 1% }' }, { repeat: { ...STUDY.repeat, until: '1%' } }],
  [{ repeat: '7' }, { repeat: 7 }],
  [{ measure: ['farewells'] }, { measure: { metrics: ['farewells'], from: '1s' } }],
])('the command-line option %j overrides only the part of the study file that it names', async (options, changed) => {
  expect((await load(options)).plain).toEqual({ ...STUDY, ...changed });
});

test('an error in the settings of a study file has its line and column, also if --set is given', async () => {
  const study = { study: 'Why?', scenario: 'greet.yaml', set: { duration: 'soon' } };
  await expect(load({ set: ['nodes=2'] }, study)).rejects.toThrow(/^study\.yaml:4:3: /);
});

test('a study warns if --set names a key that the study varies', async () => {
  const options = { set: ['nodes=9', 'network.loss=2%'] };
  expect(describeIgnoredOptions(options, (await load(options)).study)).toEqual([expect.stringContaining('nodes')]);
});

test('a study warns if a factor replaces the map in which --set has changed a key', async () => {
  const options = { set: ['network.loss=2%'], vary: ['network={ latency: 1ms },{ latency: 2ms }'] };
  expect(describeIgnoredOptions(options, (await load(options)).study)).toEqual([expect.stringContaining('loss')]);
});

test('a study warns if only some levels replace --set, and counts their cells', async () => {
  const options = { set: ['network.loss=2%'] };
  const study = { ...STUDY, vary: { nodes: [2, 3], net: { a: {}, b: {}, c: { 'network.loss': '9%' } } } };
  expect(describeIgnoredOptions(options, (await load(options, study)).study)).toEqual([
    '--set network.loss has no effect in 2 of 6 cells, because the study sets network.loss there',
  ]);
});

test.each([
  ['a valid one chooses the default measures', 'heard', undefined, 0],
  ['an invalid one is ignored', 'herd', undefined, 1],
  ['`measure` makes it useless', 'heard', ['heard'], 1],
])('a study warns of --set expect only if it has no effect: %s', async (_, metric, measure, count) => {
  const options = { set: [`expect={ ${metric}: { at least: 1 } }`], measure };
  const { study } = await load(options, { study: 'Why?', scenario: 'greet.yaml' });
  expect(describeIgnoredOptions(options, study)).toHaveLength(count);
});

test('--set and --vary read `version=0.10` as the version 0.10, and not as the number 0.1', async () => {
  expect((await load({ set: ['version=0.10'] })).plain.set.version).toBe('0.10');
  expect((await load({ vary: ['version=0.9,0.10'] })).plain.vary.version.map(String)).toEqual(['0.9', '0.10']);
});

test('a name stays the text that was typed, in options and in the file', async () => {
  expect((await load({ set: ['title=0010'] })).plain.set.title).toBe('0010');
  expect((await load({ vary: ['title=1E3,1.10'] })).plain.vary.title).toEqual(['1E3', '1.10']);
  const study = 'vary: { script.upload.file: [1E3, 1.10] }\n';
  expect(rawValueAt(treeFromYaml(study, new Problems('')), ['vary', 'script.upload.file'])).toEqual(['1E3', '1.10']);
});

test('a factor that two options give other levels is refused, under any of its names', async () => {
  await expect(load({ vary: ['beat=1s', 'config.beat=2s'] })).rejects.toThrow('--vary beat is given twice');
});

/** One run of a study, and what can be measured in it. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { System } from '../../sim/index.ts';
import { formatProblems } from '../../sim/scenario/load.ts';
import { availableMeasures } from '../../sim/scenario/measures.ts';
import { Problems } from '../../sim/scenario/problem.ts';
import { treeFromYaml } from '../../sim/scenario/yaml.ts';
import { studySchema } from '../../sim/study/language.ts';
import { shareNamed } from '../../sim/study/measures.ts';
import { abortedResult, createTask, executeTask, hashOfScenario, PlanCache } from '../../sim/study/run.ts';
import { buildStudy, parseStudySettings } from '../../sim/study/study.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText, SYSTEMS } from '../support/load-text.ts';

const SCENARIO = 'system: greeters\nduration: 3s\nnodes: 2\nexpect: { all are up: always }\n';
const greeters = SYSTEMS.get('greeters') as System;
const only = (system: System) => new Map([['greeters', system]]);
const runWith = (set: readonly string[], system = greeters) =>
  executeTask({ run: 'a', seed: '1', set }, new PlanCache(SCENARIO, only(system)));

describe('a run', () => {
  test('says whether the expectations hold, unless they were replaced', () => {
    const edits = [[], ['faults={ at: 1s, crash: any }'], ['nodes=3', 'expect=null']];
    expect(edits.map((set) => runWith(set).values['expectations met'])).toEqual([1, 0, undefined]);
  });

  test('has no value for what did not happen', () => {
    const run = runWith([]);
    expect(Object.keys(run)).toEqual(['run', 'seed', 'set', 'events', 'fingerprint', 'values']);
    expect(Object.keys(run.values).filter((name) => /latency|round trip|nothing/.test(name))).toEqual([]);
  });

  test('that breaks a rule has its fingerprint, but no values', () => {
    const set = ['config.breaksAtBeat=1'];
    expect(runWith(set)).toEqual({
      ...{ run: 'a', seed: '1', set, events: 3, values: {} },
      fingerprint: expect.stringMatching(/^[0-9a-f]{16}$/),
      broke: 'greeter-0 sent a request with a time-out of -1 us',
    });
  });

  test('that throws has the message, and the events so far', () => {
    const broken = {
      run: 'a',
      seed: '1',
      set: [],
      fingerprint: '',
      values: {},
      broke: expect.stringContaining('no way'),
    };
    const fail = () => {
      throw new Error('no way');
    };
    const judge = {
      ...greeters.judge,
      get verdicts() {
        return isLoaded ? fail() : greeters.judge.verdicts;
      },
    };
    let isLoaded = false;
    const plans = new PlanCache(SCENARIO, only({ ...greeters, judge }));
    const task = { run: 'a', seed: '1', set: [] };
    plans.planOf(task);
    isLoaded = true;
    expect(executeTask(task, plans)).toEqual({ ...broken, events: runWith([]).events });
    expect(abortedResult(task, 'no way')).toEqual({ ...broken, events: 0 });
  });

  test('has a time that did not end by its name', () => {
    const summary = () => ({ 'mean of nothing': Infinity });
    expect(runWith([], { ...greeters, summary }).unended).toEqual(['mean of nothing']);
  });

  test.each([
    [40, 1, 40],
    [41, 1, 0],
    [3, 0.5, 0],
  ])('with %i values in steps of %d has %i shares', (count, step, shares) => {
    const verdict: System['judge']['verdict'] = (_judged, _atStart, { id }) => ({
      verdict: 'correct',
      measures: { heard: (id % count) * step },
    });
    const { values } = runWith(['workload={ greet: { every: 50ms } }'], {
      ...greeters,
      judge: { ...greeters.judge, verdict },
    });
    const found = Object.entries(values).filter(([name]) => name.startsWith('heard = '));
    expect(found).toHaveLength(shares);
    expect(found.reduce((sum, [, share]) => sum + share, 0)).toBeCloseTo(Math.min(1, shares), 9);
  });

  test('has a name that depends on the edited scenario and its own seed only', () => {
    const hash = hashOfScenario(SCENARIO, []) ?? '';
    const others = [hashOfScenario(`# Two.\n${SCENARIO}`, ['nodes=2']), hashOfScenario(SCENARIO, ['seed=5'])];
    expect(others).toEqual([hash, hash]);
    expect(hashOfScenario(SCENARIO, ['nodes=3'])).not.toBe(hash);
    expect(hashOfScenario('{ system', [])).toBeNull();
    expect(createTask({ hash, set: [] }, '2').run).toMatch(/^[0-9a-f]{20}$/);
  });
});

test('plans are kept for 500 cells', () => {
  const plans = new PlanCache('{ system: greeters, duration: 1s }', SYSTEMS);
  const configOf = (cell: number) => plans.planOf({ run: '', seed: '7', set: [`nodes=${cell}`] }).config;
  const first = configOf(1);
  for (let cell = 2; cell < 500; cell++) configOf(cell);
  expect(configOf(1)).toBe(first);
  configOf(500);
  configOf(501);
  expect(configOf(1)).not.toBe(first);
  expect(plans.planOf({ run: '', seed: '8', set: [] }).seed).toBe('8');
});

test('a measure has the unit and the words of its metric', () => {
  const known = availableMeasures(greeters);
  const names = [
    'expectations met',
    'greetings correct',
    'greetings correct mean',
    'greetings latency',
    'heard',
    'heard count',
    'heard p99',
  ];
  expect([...names.map((name) => known.get(name)), shareNamed('heard = 12', known)].map(inLine)).toMatchInlineSnapshot(`
    [
      "{ name: expectations met, unit: ratio, description: Share of the runs in which all expectations of the scenario hold. }",
      "{ unit: ratio, distribution: false, description: Share of the judged greetings with the verdict "correct": The other one answered., shareOf: greetings judged, name: greetings correct }",
      "undefined",
      "{ unit: us, distribution: true, description: Time from invocation to return of the greetings that ended., name: greetings latency }",
      "{ unit: beats, description: Beats that the other one had heard., name: heard }",
      "{ unit: , description: Beats that the other one had heard. The number of values., name: heard count }",
      "{ unit: beats, description: Beats that the other one had heard. 99th percentile., name: heard p99 }",
      "{ unit: ratio, description: Share of the values of "heard" that are 12., name: heard = 12, shareOf: heard count }",
    ]
  `);
  expect(['heard', 'herd = 1', 'heard = x', 'heard = 1 or so'].map((name) => shareNamed(name, known))).toEqual(
    new Array(4).fill(undefined),
  );
});

/** What a study of the greeters measures, or what is wrong with it. */
function measuredBy(keys: string, scenario = SCENARIO, system = greeters): string {
  const text = `study: Why?\nscenario: a.yaml\n${keys}`;
  const problems = new Problems('study.yaml');
  const root = treeFromYaml(text, problems);
  const settings = root && parseStudySettings(root, problems);
  const { plan } = loadText(scenario, { systems: only(system) });
  const study = settings && buildStudy(settings, { file: 'a.yaml', text: scenario, plan }, problems);
  return study?.measures.map(({ name }) => name).join(', ') ?? formatProblems(problems.sorted(), text);
}

describe('without `measure`', () => {
  const WORKLOAD = `${SCENARIO}workload: [ { greet: { rate: 1/s } }, { greet: { rate: 2/s } } ]`;
  const withVerdicts = (goods: Readonly<Record<string, boolean>>) => {
    const verdicts = Object.fromEntries(Object.entries(goods).map(([name, good]) => [name, { good, description: '' }]));
    return { ...greeters, judge: { ...greeters.judge, verdicts } };
  };

  test('a study has the first good verdict, if there is one', () => {
    const some = withVerdicts({ late: false, fine: true, best: true });
    expect(measuredBy('', WORKLOAD, some)).toBe('greetings latency mean, greetings fine');
    expect(measuredBy('', WORKLOAD, withVerdicts({ late: false }))).toBe('greetings latency mean');
  });

  test('a scenario needs a workload', () => {
    expect(measuredBy('')).toMatch(/^study\.yaml:1:1: say what to `measure`: the scenario has no workload/);
  });
});

test('a mistake elsewhere in the scenario names the cell that causes it', () => {
  const scenario = `${SCENARIO}faults: { at: 1s, crash: greeter-1 }\n`;
  const firstLine = (keys: string) => measuredBy(`measure: heard\n${keys}`, scenario).split('\n')[0];
  const texts = [
    'set: { config.beat: 2s }\nvary: { nodes: [2, 1], seed2: { seed: [4] } }',
    'vary: { nodes: [2, 1001] }',
    'set: { nodes: 1 }',
    'warm-up: 9s',
    'vary: { duration: [3s, 500ms] }',
  ];
  expect(texts.map(firstLine)).toMatchInlineSnapshot(`
    [
      "study.yaml:2:1: faults.crash: found "greeter-1" with nodes=1 and seed=4, expected the name of a process, host or role of this run, such as greeter-0",
      "study.yaml:4:20: nodes: more than 1000 cannot all know each other",
      "study.yaml:2:1: faults.crash: found "greeter-1", expected the name of a process, host or role of this run, such as greeter-0",
      "study.yaml:4:1: measure.from: found "9s", expected a time before the end of the run, which is 3s",
      "study.yaml:2:1: faults.at: found "1s" with duration=500ms, expected a time before the end of the run, which is 500ms",
    ]
  `);
});

test('the keys of a study, with their limits, defaults and descriptions', async () => {
  const schema = z.toJSONSchema(studySchema, { io: 'input', unrepresentable: 'any' });
  const lines = Object.entries(schema.properties ?? {}).map(([key, value]) => `${key}: ${inLine(value)}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('keys.txt');
});

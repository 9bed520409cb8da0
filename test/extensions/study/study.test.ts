/**
 * What a study makes of its file. A question has the keys of the file behind `study:` and `scenario:`, in
 * one line; the answer has the cells, or what is wrong.
 */

import { describe, expect, test } from 'vitest';
import { buildStudy, parseStudySettings } from '../../../extensions/study/study.ts';
import type { System } from '../../../sim/index.ts';
import { Problems } from '../../../sim/scenario/errors/problem.ts';
import { formatProblems } from '../../../sim/scenario/load.ts';
import { treeFromYaml } from '../../../sim/scenario/syntax/yaml.ts';
import { inLine } from '../../support/lines-of.ts';
import { loadText, SYSTEMS } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';
import { read } from './studies.ts';

testTranscripts('test/extensions/study/testdata/files', () => (question) => {
  const study = read(`{ study: Why?, scenario: ring.yaml, ${question} }`);
  if (typeof study === 'string') return study.replace(/(other metrics: [^,]+,).*/g, '$1 …').split('\n');
  const { cells, measures, factors, ...rest } = study;
  return [
    `measures: ${measures.map(({ name }) => name).join(', ')}`,
    ...factors.map(
      ({ name, levels, unit }) => `factor ${name} (${unit}): ${levels.map(({ number }) => number).join(' ')}`,
    ),
    ...cells.map(
      ({ name, set, measuredFromUs, published }) =>
        `${name}: ${set.join(' ')} ${inLine({ measuredFromUs, published })}`,
    ),
    inLine({ ...rest, plot: { ...rest.plot, y: rest.plot.y.name } }),
  ];
});

const SCENARIO = 'system: greeters\nduration: 3s\nnodes: 2\nexpect: { all are up: always }\n';
const greeters = SYSTEMS.get('greeters') as System;
const only = (system: System) => new Map([['greeters', system]]);

/** What a study of the greeters measures, or what is wrong with it. */
function measuredBy(keys: string, scenario = SCENARIO, system = greeters): string {
  const text = `study: Why?\nscenario: a.yaml\n${keys}`;
  const problems = new Problems('study.yaml');
  const root = treeFromYaml(text, problems);
  const settings = root && parseStudySettings(root, problems);
  const { plan } = loadText(scenario, { systems: only(system) });
  const study = settings && buildStudy(settings, [{ file: 'a.yaml', text: scenario, plan }], problems);
  return study?.measures.map(({ name }) => name).join(', ') ?? formatProblems(problems.sorted(), text);
}

describe('without `measure`', () => {
  const WORKLOAD = `${SCENARIO}workload: [ { greet: { rate: 1/s } }, { greet: { rate: 2/s } } ]`;
  const withVerdicts = (goods: Readonly<Record<string, boolean>>) => {
    const verdicts = Object.fromEntries(Object.entries(goods).map(([name, good]) => [name, { good, description: '' }]));
    return { ...greeters, judge: { ...greeters.judge, verdicts } };
  };

  test('a study has the share of all good verdicts, if there are any', () => {
    const some = withVerdicts({ late: false, fine: true, best: true });
    expect(measuredBy('', WORKLOAD, some)).toBe('greetings latency mean, greetings good');
    expect(measuredBy('', WORKLOAD, withVerdicts({ fine: true }))).toBe('greetings latency mean, greetings fine');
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
      "study.yaml:4:20: nodes: more than 1000 cannot all know each other (in the cell nodes=1001)",
      "study.yaml:2:1: faults.crash: found "greeter-1", expected the name of a process, host or role of this run, such as greeter-0",
      "study.yaml:4:1: measure.from: found "9s", expected a time before the end of the run, which is 3s",
      "study.yaml:2:1: faults.at: found "1s" with duration=500ms, expected a time before the end of the run, which is 500ms",
    ]
  `);
});

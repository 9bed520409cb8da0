/** What a study file may say, and what is said about its mistakes. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { studySchema } from '../../../extensions/study/language.ts';
import { inLine } from '../../support/lines-of.ts';
import { HEAD, read, studyWith } from './studies.ts';

const cellNames = (rest: string) => studyWith(rest).cells.map(({ name }) => name);

describe('the cells of a study', () => {
  test.each([
    ['vary: { nodes: [8, 16] }', ['nodes 8', 'nodes 16']],
    ['vary: { nodes: { from: 8, to: 70, times: 2 } }', ['nodes 8', 'nodes 16', 'nodes 32', 'nodes 64']],
    [
      'vary: { loss: { network.loss: { from: 0%, to: 0.3%, step: 0.1% } } }',
      ['loss 0%', 'loss 0.1%', 'loss 0.2%', 'loss 0.3%'],
    ],
    [
      'vary: { nodes: [8, 9], churn: { low: { churn.joins: 1/m }, high: { churn.joins: 1/s, churn.crashes: 1/s } } }',
      ['nodes 8, churn low', 'nodes 8, churn high', 'nodes 9, churn low', 'nodes 9, churn high'],
    ],
  ])('%s', (text, names) => {
    expect(cellNames(text)).toEqual(names);
  });

  test('have the edits of their levels, after those of all cells', () => {
    const { cells } = studyWith('set: { nodes: 9 }\nwarm-up: 1m\nvary: { config.stabilize: [2s] }');
    expect(cells[0].set).toEqual(['nodes=9', 'expect=null', 'measure.from=1m', 'config.stabilize=2s']);
  });

  test('of a Latin hypercube have one value in each part of each range', () => {
    const { cells } = studyWith(
      'design: { latin hypercube: 9 }\nvary: { network.loss: { from: 0%, to: 90% }, config.stabilize: { from: 0s, to: 9s } }',
    );
    const partsOf = (factor: number, width: number) =>
      cells.map(({ levels }) => Math.floor((levels[factor].number ?? 0) / width));
    expect(partsOf(0, 10).sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(partsOf(1, 1).sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(partsOf(0, 10)).not.toEqual(partsOf(1, 1));
  });

  test('watch what a measure needs, and nothing else', () => {
    const { cells } = studyWith('vary: { nodes: [8] }\nmeasure: convergence time');
    expect(cells[0].set).toEqual(['expect=null', 'nodes=8']);
    expect(cells[0].measure).toEqual({ 'convergence time': [] });
  });
});

test('without measures, a study has those of the workload', () => {
  const { measures, plot } = studyWith('vary: { nodes: [8] }');
  expect(measures.map(({ name }) => name)).toEqual(['lookups latency mean', 'lookups correct']);
  expect(plot).toMatchObject({ x: 0, y: { name: 'lookups latency mean' }, lines: null });
});

describe('the published values of a cell', () => {
  const vary = 'vary: { nodes: [8, 16] }\n';
  const publishedIn = (rows: readonly string[]) =>
    studyWith(`${vary}published: [${rows.join(', ')}]`).cells.map(({ published }) => published);

  test('stand in a table, with what counts as the same', () => {
    const rows = ['[nodes, path length, within, time-outs]', '[8, 2, 0.5, 0]', '[16, 3, [1, 4], ~]'];
    const expected = [
      [
        { value: 2, band: [1.5, 2.5] },
        { value: 0, band: null },
      ],
      [{ value: 3, band: [1, 4] }, null],
    ];
    expect(publishedIn(rows)).toEqual(expected);
  });

  test('may stand in a table on its side, with units', () => {
    const rows = ['[nodes, 8, 16, within]', '[lookups latency mean, ~, 200ms, 10%]', '[lookups correct, ~, 90%, 0.05]'];
    const [eight, sixteen] = publishedIn(rows);
    expect(eight).toEqual([null, null]);
    expect(sixteen.map((each) => each?.value)).toEqual([200_000, 0.9]);
    expect(sixteen[0]?.band).toEqual([180_000, 220_000]);
  });
});

describe('a mistake is shown at its place, with the nearest name', () => {
  test.each([
    ['vary: { nodse: [8] }', /study\.yaml:3:\d+: nodse: found unknown key "nodse".*\n.*\n.*\n.*did you mean "nodes"/],
    [
      'vary: { a: { config.stabilize: [1s, soon] } }',
      /study\.yaml:3:\d+: config\.stabilize: found "soon", expected a duration/,
    ],
    ['vary: { nodes: { from: 1, to: 9 } }', /study\.yaml:3:16: vary\.nodes: found a range without a step/],
    ['vary: { nodes: { from: 9, to: 1, step: 1 } }', /a range goes up/],
    ['vary: { seed: [1, 2] }', /study\.yaml:3:9: vary\.seed: found seed.*\n.*\n.*\n.*repeat: 20/],
    ['vary: { nodes: 8 }', /vary\.nodes: found 8, expected a list of values, a range/],
    [
      'vary: { nodes: [8] }\nmeasure: [lookups wrnog]',
      /4:11: measure\.0: found unknown measure.*\n.*\n.*\n.*did you mean "lookups wrong"/,
    ],
    [
      'vary: { nodes: [8] }\nplot: { x: node }',
      /4:12: plot\.x: found unknown factor "node".*\n.*\n.*\n.*did you mean "nodes"/,
    ],
    ['vary: { nodes: [8] }\nrepeat: often', /4:9: repeat: found "often", expected a number of runs, or \{ until: 5%/],
    [
      'vary: { nodes: [8] }\npublished:\n  - [nodes, path length, within]\n  - [9, 2, 5%]',
      /6:6: published\.1\.0: found unknown level of nodes "9", expected one of: 8/,
    ],
    [
      'vary: { nodes: [8] }\npublished:\n  - [nodes, path lenght]\n  - [8, 2]',
      /5:13: published\.0\.1: found unknown measure "path lenght".*\n.*\n.*\n.*did you mean "path length"/,
    ],
    [
      'vary: { nodes: [8] }\npublished:\n  - [nodes, path length, within]\n  - [8, 2, near]',
      /6:12: published\.1\.2: found "near", expected a number \(hops\)/,
    ],
    [
      'vary: { nodes: [8] }\npublished:\n  - [nodes, path length]\n  - [8]',
      /6:5: published\.1: found 1 value, expected 2, like the first row/,
    ],
    ['vary: { nodes: [8] }\nrepeet: 3', /4:1: repeet: found unknown key.*\n.*\n.*\n.*did you mean "repeat"/],
  ])('%s', (text, message) => {
    expect(read(HEAD + text)).toMatch(message);
  });
});

test('the keys of a study, with their limits, defaults and descriptions', async () => {
  const schema = z.toJSONSchema(studySchema, { io: 'input', unrepresentable: 'any' });
  const lines = Object.entries(schema.properties ?? {}).map(([key, value]) => `${key}: ${inLine(value)}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('testdata/keys.txt');
});

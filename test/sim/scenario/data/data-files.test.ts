/** Files that a scenario names: how they are reported, and what their names mean in the run. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { Simulation } from '../../../../sim/index.ts';
import { withData } from '../../../../sim/scenario/data/data.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import type { Plan } from '../../../../sim/scenario/plan.ts';
import { collectWarnings } from '../../../support/sim/warnings.ts';

/** Gossip has participants with any names, and a topology. The file is called `f`. */
const load = (lines: string, f?: string) =>
  loadScenario(withData(`system: gossip\nduration: 1m\n${lines}`, f === undefined ? {} : { f }), {
    file: 'a.yaml',
    systems,
    byHand: true,
  });

function planOf(lines: string, f: string): Plan {
  const loaded = load(lines, f);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  return loaded.plan;
}

function problemsOf(lines: string, f?: string): string {
  const loaded = load(lines, f);
  return loaded.ok ? '' : formatProblems(loaded.problems);
}

const named = (...names: readonly string[]) => `participants: { ${names.map((name) => `${name}: {}`).join(', ')} }\n`;
const MATRIX = 'network: { matrix: { file: f } }\n';
const GRAPH = 'config: { topology: { file: f } }\n';
const TRACE = 'churn: { trace: f }\n';

describe('a refusal', () => {
  test('shows the line of the file, and the setting that decides', () => {
    expect(problemsOf(`nodes: 3\n${TRACE}`, '\na:b,01/02/2026,NA')).toBe(
      [
        'f:2:5: found "01/02/2026", expected a date that shows which number is the day',
        '    a:b,01/02/2026,NA',
        '        ^',
        '  hint: in churn.trace, `dates: day-first` or `dates: month-first` decides',
      ].join('\n'),
    );
  });

  test.each([
    [
      'a file that is missing',
      GRAPH,
      undefined,
      'a.yaml:4:29: config.topology.file: found "f", expected a file that exists',
    ],
    [
      'a name that objects have',
      MATRIX.replace(': f', ': toString'),
      '',
      'found "toString", expected a file that exists',
    ],
    ['a file without rows', TRACE, '# none', 'a.yaml:4:17: churn.trace: found no rows in f'],
    ['only a header', TRACE, 'peer,up,down', 'found no sessions in f'],
    ['only late sessions', TRACE, 'a,60,70', 'expected sessions before the end of the run'],
    ['an unknown setting', GRAPH.replace('f }', 'f, heder: true }'), 'a b', 'unknown key "heder"'],
  ])('of %s is in the scenario', (_, lines, f, problem) => {
    expect(problemsOf(`nodes: 3\n${lines}`, f)).toContain(problem);
  });
});

test.each([
  [
    'network: { matrix: { file: f, header: true, columns: { from: x, to: y, delay: 4 } } }',
    'x y z w\na b 7 1',
    /^2 hosts and 1 link/,
  ],
  ['config: { topology: { file: f, header: true } }', 'x y\na b', /^2 nodes with 1 link/],
  ['churn: { trace: { file: f, unit: ms } }', 'a 0 70000', /numbers in ms/],
])('the settings in %s reach the reader', (lines, f, form) => {
  expect(planOf(`nodes: 2\n${lines}`, f).files).toEqual([{ file: 'f', form: expect.stringMatching(form) }]);
});

describe('the hosts of a matrix', () => {
  const DELAYS = ',a,b,c\na,0,1,2\nb,3,0,4\nc,5,6,0';

  /** The milliseconds from the first process to the second, and what the report says. */
  function measure(lines: string, f = DELAYS, matrix = MATRIX) {
    const simulation = new Simulation(planOf(`${lines}${matrix}`, f));
    const ms = simulation.engine.network.path.distanceUs(0, 1) / 1_000;
    return { ms, form: simulation.plan.files?.[0].form, warnings: collectWarnings(simulation) };
  }

  test.each([
    ['are found by name', named('c', 'b', 'a'), 6, 'hosts by name'],
    ['may be fewer than its rows, in another case', named('C', 'A'), 5, 'hosts by name'],
    ['may be named by `host`', 'participants: { x: { host: b }, y: { host: a } }\n', 3, 'hosts by name'],
    ['may be more than its rows', named('c', 'b', 'a', 'x'), 6, 'hosts by name, and 1 more in order'],
    ['are in order if no name fits', named('x', 'y'), 1, 'hosts in order'],
  ])('%s', (_, lines, ms, form) => {
    expect(measure(lines)).toEqual({ ms, form: expect.stringContaining(form), warnings: [] });
  });

  test('are refused if only some names match, until `rest-in-order` gives them the remaining rows', () => {
    const hosts = named('x', 'a', 'c');
    expect(problemsOf(hosts + MATRIX, DELAYS)).toMatch(/but also b in f.* x\n.*`rest-in-order: true` decides/s);
    expect(measure(hosts, DELAYS, MATRIX.replace('f }', 'f, rest-in-order: true }')).ms).toBe(3);
  });

  test('are refused if the name of one is the label of two nodes', () => {
    const nodes = 'node [ id 0 label "a" ] node [ id 1 label "b" ] node [ id 2 label "a" ]';
    const graph = `graph [ ${nodes} edge [ source 0 target 1 delay 1 ] edge [ source 1 target 2 delay 7 ] ]`;
    expect(problemsOf(named('a', 'b') + MATRIX, graph)).toContain('several nodes with the label "a"');
  });

  test('are found by the labels of a graph', () => {
    const nodes = 'node [ id 0 label "a" ] node [ id 1 label "b" ] node [ id 2 label "c" ]';
    const graph = `graph [ ${nodes} edge [ source 0 target 1 delay 1 ] edge [ source 1 target 2 delay 7 ] ]`;
    expect(measure(named('c', 'b', 'a'), graph).ms).toBe(7);
  });

  test('are not found by row numbers that equal some names by chance', () => {
    expect(measure(named('2', '1'), ',0,1,2\n0,0,1,2\n1,3,0,4\n2,5,6,0').ms).toBe(1);
  });
});

test.each([
  ['by name', named('leaf', 'other', 'hub'), [[2], [2], [0, 1]]],
  ['in order', named('x', 'y', 'z'), [[1, 2], [0], [0]]],
])('the nodes of a graph are processes %s', (_, lines, neighbours) => {
  expect(planOf(`${lines}${GRAPH}`, 'hub leaf\nhub other').config.topology).toEqual(neighbours);
});

test.each([
  ['by name', named('b', 'Jose\u0301'), 'Jose\u0301'],
  ['in order', named('x', 'y'), 'Jos\u00e9'],
])('the participants of a trace are processes %s', (how, lines, name) => {
  const plan = planOf(`${lines}${TRACE}`, 'Jos\u00e9,0,10');
  expect(plan.churn[0].trace?.processes[0].name).toBe(name);
  expect(plan.files?.[0].form).toContain(how);
});

test('gossip spreads only along the links of a graph', () => {
  const used = new Set<string>();
  const effect = (from: number, { kind, target }) => kind === 'send' && used.add([from, target].sort().join('-'));
  new Simulation(planOf(`nodes: 4\n${GRAPH}`, '1 2\n2 3\n3 4'), { observer: { effect } }).run();
  expect([...used].sort()).toEqual(['0-1', '1-2', '2-3']);
});

test.each([
  ['by name', 'c,0,10\nc,20,30\nb,5,1h', ['5 b joins', '10 c leaves', '20 c comes back', '30 c leaves']],
  ['in order', 'x 0 30\ny 20 40', ['20 b joins', '30 a leaves', '40 b leaves']],
])('processes come and go as in a trace, %s, and the others stay', (_, sessions, expected) => {
  const seen: string[] = [];
  const action = (label: string) => seen.push(`${simulation.nowUs / 1e6} ${label.replace('churn: ', '')}`);
  const simulation = new Simulation(planOf(`${named('a', 'b', 'c')}${TRACE}`, sessions), { observer: { action } });
  simulation.run();
  expect(seen).toEqual(expected);
});

test('a search floods the superpeers of a graph, also those that are named in another order', () => {
  const lines = `duration: 5s
config: { topology: { file: f }, ttl: 64, forward: parallel, wanted: [nothing], pingEvery: 1h }
participants: { p: { role: peer }, d: { role: superpeer }, c: { role: superpeer }, b: { role: superpeer }, a: { role: superpeer } }
script: { at: 1s, search: { node: p, resource: nothing } }`;
  const { plan } = loadScenario(withData(`system: superpeer\n${lines}`, { f: 'a b\nb c\nc a\nc d' }), {
    file: 'a',
    systems,
  });
  expect(plan.config.shape).toEqual([
    [3, 2],
    [2, 1],
    [3, 1],
    [1, 0],
  ]);
  const simulation = new Simulation(plan);
  simulation.run();
  // Each superpeer forwards it once, to all neighbours except the one that it came from.
  expect(simulation.counters.sentByKind().lookup).toBe(2 * 4 - 3);
});

test('the positions in an Inet file with tabs are no links', () => {
  const inet = '2 1\n0\t70\t80\n1\t90\t10\n0\t1\t25';
  expect(planOf(`nodes: 4\n${GRAPH}`, inet).files[0].form).toContain('2 nodes with 1 link');
});

/** Names that no process can have are refused before the run, wherever a scenario uses them. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { SetupError } from '../../../../sim/protocol.ts';
import { problemText } from '../../../../sim/scenario/errors/problem.ts';
import { formatProblems, type LoadOptions, loadScenario } from '../../../../sim/scenario/load.ts';

const RING = 'system: chord\nduration: 1m\nnodes: 8\n';

const load = (text: string, options: Partial<LoadOptions> = {}) =>
  loadScenario(text, { file: 'a.yaml', systems, ...options });

/** `4:28 faults.0.crash: found …`, with the hint in brackets. */
function mistakesIn(text: string, options?: Partial<LoadOptions>): readonly string[] {
  const loaded = load(text, options);
  if (loaded.ok) return [];
  return loaded.problems.map((problem) => {
    const { line, column, hint } = problem;
    return `${line}:${column} ${problemText(problem)}${hint === null ? '' : ` (${hint})`}`;
  });
}

test('a fault without its process is a mistake with its place, not a run that tests nothing', () => {
  const text = `system: chord
duration: 1m
nodes: 8
faults:
  - { at: 20s, crash: n99 }
workload: { lookup: { rate: 2/s } }
expect:
  - ordered ring: always
`;
  const loaded = load(text);
  expect(loaded.ok ? 'it runs' : `\n${formatProblems(loaded.problems, text)}\n`).toBe(`
a.yaml:5:23: faults.0.crash: found "n99", expected the name of a process, host or role of this run, such as n0
      - { at: 20s, crash: n99 }
                          ^
  hint: did you mean "n7"?
  note: the processes are n0 to n7; "any 2" selects two at random, and a role (peer) all of its processes
`);
});

describe('every place that chooses processes', () => {
  test.each([
    ['faults: { at: 1s, crash: { nodes: [ n1, bob ], restart: after 3s } }', '4:41 faults.crash.nodes.1'],
    ['faults: [ { rate: 1/min, isolate: bob } ]', '4:35 faults.0.isolate'],
    ['faults: [ { at: 1s, partition: [ [ n1, n2 ], [ n3, bob ] ] } ]', '4:52 faults.0.partition.1.1'],
    ['faults: [ { at: 1s, degrade: { from: bob, to: n1, loss: 2% } } ]', '4:38 faults.0.degrade.from'],
    ['script: [ { at: 1s, crashHost: bob } ]', '4:32 script.0.crashHost'],
    ['script: [ { at: 1s, lookup: { node: bob, key: 3 } } ]', '4:37 script.0.lookup.node'],
    ['script: [ { at: 1s, step: { node: bob, do: notify } } ]', '4:35 script.0.step.node'],
    ['workload: { lookup: { rate: 2/s, by: [ n1, bob ] } }', '4:44 workload.lookup.by.1'],
    ['supervise: { nodes: bob, after: 2s }', '4:21 supervise.nodes'],
    ['network: { links: [ { between: [ n1, bob ], loss: 2% } ] }', '4:38 network.links.0.between.1'],
    ['network: { access: { nodes: bob, up: 1Mbit/s } }', '4:29 network.access.nodes'],
    ['network: { nat: { nodes: bob } }', '4:26 network.nat.nodes'],
    ['network: { plane: { at: { bob: [ 1ms, 2ms ] } } }', '4:27 network.plane.at.bob'],
    [
      'network: { regions: { names: [ eu ], placement: { eu: bob }, latency: [ [ 9ms ] ] } }',
      '4:55 network.regions.placement.eu',
    ],
  ])('%s', (yaml, place) => {
    const expected = 'found "bob", expected the name of a process, host or role of this run, such as n0';
    expect(mistakesIn(RING + yaml)).toEqual([`${place}: ${expected}`]);
    expect(mistakesIn(RING + yaml.replace('bob', 'n4'))).toEqual([]);
  });

  test('addresses count from 0, and a range may reach beyond the last one', () => {
    const crash = (who: string) => mistakesIn(`${RING}faults: [ { at: 1s, crash: ${who} } ]`);
    expect(crash('7')).toEqual([]);
    expect(crash('8')).toEqual(['4:28 faults.0.crash: found "8", expected an address from 0 to 7, or a name']);
    expect(crash("'4-20'")).toEqual([]);
    expect(crash("'8 - 20'")).toEqual([
      '4:28 faults.0.crash: found "8-20", expected an address from 0 to 7, or a name',
    ]);
  });

  test('a role that no process has in this run', () => {
    const text = 'system: superpeer\nduration: 1m\nfaults: { at: 1s, crash: balancer }\n';
    expect(mistakesIn(text)).toEqual([]);
    expect(mistakesIn(text, { overrides: ['config.balancer=false'] })).toEqual([
      '3:26 faults.crash: found "balancer", expected the name of a process, host or role of this run, such as superpeer-1',
    ]);
  });
});

describe('arguments that the system itself refuses', () => {
  test.each([
    [
      'chord',
      'step: { node: n1, do: rectify, peer: n44 }',
      'peer: rectify: there is no process "n44" (did you mean "n7"?)',
    ],
    ['chord', 'join: { name: zoe, via: n66 }', 'via: join: there is no process "n66" (did you mean "n7"?)'],
    ['gossip', 'filesOf: { node: n1, peer: n13 }', 'peer: there is no peer n13 (did you mean "n7"?)'],
    ['gossip', 'scale: { peer: 9 }', 'peer: there is no group "peer" to scale; there is: peers'],
    ['supernode', 'join: { files: [ a/b ] }', 'files.0: "a/b" is no file name; expected a name without /'],
    [
      'superpeer',
      'join: { name: zoe, via: superpeer-9 }',
      'via: there is no "superpeer-9"; expected one of: superpeer-1, …',
    ],
    [
      'news',
      'scale: { comission1: 2 }',
      'comission1: scale: there is no group "comission1"; expected one of commission1, … (did you mean "commission1"?)',
    ],
  ])('%s: %s', (system, action, expected) => {
    const [mistake, ...others] = mistakesIn(
      `system: ${system}\nduration: 1m\nnodes: 8\nscript: [ { at: 1s, ${action} } ]`,
    );
    const kind = action.slice(0, action.indexOf(':'));
    const [start, end = ''] = expected.split('…');
    expect(mistake).toMatch(/^4:\d+ /);
    expect(mistake.replace(/^\S+ /, '').startsWith(`script.0.${kind}.${start}`)).toBe(true);
    expect(mistake.endsWith(end)).toBe(true);
    expect(others).toEqual([]);
  });
});

describe('a process that joins later', () => {
  const crash = (who: string, more: string) => mistakesIn(`${RING}${more}faults: { at: 30s, crash: ${who} }`).length;

  test('has the next number, or the name that its `join` gives', () => {
    const join = 'script: [ { at: 1s, join: { name: zoe } }, { at: 2s, join: 1 } ]\n';
    expect([crash('zoe', join), crash('n9', join), crash('9', join)]).toEqual([0, 0, 0]);
    expect([crash('zo', join), crash('n99', join), crash('99', join)]).toEqual([1, 1, 1]);
  });

  test('can have any number if there is no limit', () => {
    for (const more of ['churn: { joins: 1/s }\n', 'churn: { sessions: { length: 1m } }\n']) {
      expect([crash('n99', more), crash('99', more)]).toEqual([0, 0]);
      expect([crash('bob', more), crash('m99', more)]).toEqual([1, 1]);
    }
    expect(crash('n99', 'churn: { crashes: 1/min }\n')).toBe(1);
  });

  test('can be in a new group', () => {
    const text =
      'system: news\nduration: 1m\nscript: [ { at: 1s, scale: { commission3: 2 } }, { at: 9s, crash: WHO } ]\n';
    expect(mistakesIn(text.replace('WHO', '[ commission3, commission3-2 ]'))).toEqual([]);
    expect(mistakesIn(text.replace('WHO', 'comission3-2'))).toHaveLength(1);
  });
});

/** A system that refuses to search for a file outside its catalogue. */
function withCatalogueOnly() {
  const base = systems.get('supernode');
  const make = (args, draw) => {
    const known = draw.world.config.catalogue.map(({ name }) => name);
    if (known.includes(args.resource)) return base.operations.find.make(args, draw);
    throw Object.assign(new SetupError(`there is no file "${args.resource}" in the catalogue`), { known });
  };
  const operations = { ...base.operations, find: { ...base.operations.find, make } };
  return { systems: new Map([['supernode', { ...base, operations }]]) };
}

test('a script may name a file that a join or an addResource adds, but not a misspelling of that file', () => {
  const find = (resource: string) =>
    mistakesIn(
      `system: supernode
duration: 1m
script:
  - { at: 9s, find: { resource: ${resource} } }
  - { at: 5s, join: { files: [ tarea.txt ] } }
  - { at: 6s, addResource: { resource: mi mapa.png } }
`,
      withCatalogueOnly(),
    );
  expect([find('tarea.txt'), find('mi mapa.png')]).toEqual([[], []]);
  expect(find('tarea.tx')).toEqual(['4:33 script.0.find.resource: there is no file "tarea.tx" in the catalogue']);
});

test('the error for an unknown file suggests a file with a similar name', () => {
  const text = `system: supernode
duration: 1m
participants: { ana: { files: [ tarea.txt ] }, luis: }
script: { at: 9s, find: { node: luis, resource: tarea.tx } }
`;
  expect(mistakesIn(text, withCatalogueOnly())).toEqual([
    '4:49 script.find.resource: there is no file "tarea.tx" in the catalogue (did you mean "tarea.txt"?)',
  ]);
});

test('a stored run opens, whatever it names', () => {
  const text = `${RING}faults: { at: 1s, crash: n99 }\nscript: { at: 1s, join: { via: n66 } }`;
  expect(mistakesIn(text)).toHaveLength(2);
  expect(mistakesIn(text, { stored: true })).toEqual([]);
});

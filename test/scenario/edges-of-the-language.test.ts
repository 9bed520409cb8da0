/** Rare forms of a scenario, and values exactly at a limit: what loads, and what the user is told. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, type System, settings, zLinks } from '../../sim/protocol.ts';
import { type LoadOptions, loadRawScenario, loadScenario, parseRawScenario } from '../../sim/scenario/load.ts';
import { type Problem, problemText } from '../../sim/scenario/problem.ts';
import { systems as echoes } from './echo-system.ts';

const odd = defineSystem({
  name: 'odd',
  roles: { peer: defineMachine({ start: () => null }) },
  settings: settings({
    topology: zLinks.optional(),
    pair: z.tuple([z.int(), settings({ size: z.int() })]).optional(),
    byName: z.record(z.string().min(2), settings({ size: z.int() })).optional(),
    either: z.union([settings({ a: z.int() }), settings({ b: z.int() })]).optional(),
    on: z.boolean().optional(),
    size: z.int().min(1).default(5),
    pace: z.int().default(5),
    defect: z.boolean().optional(),
  }),
  configure(given) {
    if (given.defect) throw new TypeError('a defect');
    return { ...given, nodes: 2 };
  },
  corrections: [
    { since: '0.3.0', what: '', formerly: { size: 1 } },
    { since: '0.4.0', what: '', formerly: { pace: 2 } },
    { since: '0.4.0', what: '' },
  ],
}) as unknown as System;

const systems = new Map([...echoes, ['odd', odd]]);

const load = (lines: string, system = 'echo', options: Partial<LoadOptions> = {}) =>
  loadScenario(`system: ${system}\nduration: 10m\n${lines}`, { file: 'a.yaml', systems, ...options });

const textOf = (problem: Problem) => `${problemText(problem)}${problem.hint === null ? '' : ` (${problem.hint})`}`;

function told(...given: Parameters<typeof load>): string {
  const loaded = load(...given);
  return loaded.ok ? 'ok' : loaded.problems.map(textOf).join('\n');
}

function planOf(...given: Parameters<typeof load>) {
  const loaded = load(...given);
  if (!loaded.ok) throw new Error(told(...given));
  return loaded.plan;
}

describe('a deadline after the last fault', () => {
  const within = (time: string) => `expect: { all are heard: stable within ${time} of the last fault }`;

  test('may count from the faults of a hunt', () => {
    expect(told(`hunt: { faults: [ crash: any ] }\n${within('10m')}`)).toBe('ok');
    expect(told(`hunt: { faults: [ crash: any ] }\n${within('10m1us')}`)).toMatch(/a deadline no later than the end/);
  });

  test.each(['{ faults: [] }', '{ loss: 1% }'])('has nothing to count from with hunt: %s', (hunt) => {
    expect(told(`hunt: ${hunt}\n${within('1m')}`)).toMatch(/because the scenario has no faults and no churn/);
  });

  test('counts from the end of the last fault that a rate can begin', () => {
    const faults = 'faults: { rate: 1/m, until: 8m, pause: { nodes: 1, for: 1m } }\n';
    expect(told(faults + within('1m'))).toBe('ok');
    expect(told(faults + within('61s'))).toMatch(/this one is 10m1s/);
  });
});

test.each([
  'always from 0.5us',
  'always until 0.5us',
  'eventually by 0.5us',
  'stable within 0.5us of the start',
  'stable within 1s of 0.5us',
])('a requirement has whole microseconds: %s', (text) => {
  expect(told(`expect: { all are heard: ${text} }`)).toMatch(`found "${text}", expected always, never, sometimes`);
});

const BURSTS = 'expected either `loss` and `length`, or `begin` and `end`';
const ENDS = 'expected `between` (both ways), or `from` and `to` (one way)';

test.each([
  ['expect: { all are heard: always from 1m until 10m }', 'ok'],
  [
    'expect: { all are heard: always from 10m }',
    'expect.all are heard: found "always from 10m", expected a window that ends (10m) after it begins',
  ],
  [
    'expect: { round trip: { at most: 2s, p99: 1s } }',
    'expect.round trip.p99: "p99" does not go together with the other keys here',
  ],
  ['expect: { pings: { at least: 5, at most: 5 } }', 'ok'],
  ['expect: { path length: { exactly: far } }', 'expect.path length.exactly: found "far", expected a number (hops)'],
  ['expect: { ping rate: { exactly: often } }', 'expect.ping rate.exactly: found "often", expected a rate such as 5/s'],
  ['network: { bursts: { loss: 75%, length: 3 } }', 'ok'],
  [
    'network: { bursts: { loss: 67%, length: 2 } }',
    'network.bursts.loss: found "67%", expected at most 66.6% with bursts of this length',
  ],
  ['network: { bursts: { begin: 0, end: 0 } }', 'network.bursts.end: found 0, expected a probability greater than 0'],
  ['network: { bursts: { loss: 0, length: 0.5 } }', 'network.bursts.length: found 0.5, expected at least 1 packet'],
  ...[
    ['loss'],
    ['length'],
    ['begin'],
    ['end'],
    ['loss', 'length', 'begin'],
    ['loss', 'length', 'end'],
    ['loss', 'begin', 'end'],
    ['length', 'begin', 'end'],
  ].map((keys) => [
    `network: { bursts: { ${keys.map((key) => `${key}: 1`).join(', ')} } }`,
    `network.bursts: found a map with ${keys.join(', ')}, ${BURSTS}`,
  ]),
  [
    'network: { links: [ { between: [ 0, 1 ], to: 1, loss: 1 } ] }',
    `network.links.0: found a map with between, to, loss, ${ENDS}`,
  ],
  ['network: { links: [ { from: 0, to: rest, loss: 1 }, { from: rest, to: 0, loss: 1 } ] }', 'ok'],
  [
    'network: { links: [ { to: rest, loss: 1 } ] }',
    'network.links.0.to: found "rest", expected a selector without `rest`, which needs other sides (write all)',
  ],
  [
    'network: { rounds: 1s, latency: { uniform: [ 0, 0 ] } }',
    'network.latency: found a map with uniform, expected no latency together with `rounds`: in lock-step rounds messages take no time',
  ],
  [
    'network: { plane: { at: { "a/b": [ 0, 0 ] } } }',
    'network.plane.at.a/b: found "a/b", expected the name of a process, a host or a role',
  ],
  ['network: { plane: { at: { 0: [ 0 ] } } }', 'network.plane.at.0: found a list, expected two durations, [x, y]'],
  ['network: { access: 5 }', 'network.access: found 5, expected a map with up and down, or a list of them'],
  [
    'network: { regions: { names: [ a ], latency: [ [ 0, 0 ], [ 0 ] ] } }',
    'network.regions.latency: found 2 rows, expected 1, one for each region\nnetwork.regions.latency.0: found 2 latencies, expected 1, one for each region',
  ],
  ['network: { matrix: { file: a, unit: s } }\ndata: { a: "1,2 3600" }', 'ok'],
  ['network: { matrix: { file: a, unit: s, round-trip: true } }\ndata: { a: "1,2 7200" }', 'ok'],
  [
    'network: { matrix: { file: a, unit: s } }\ndata: { a: "1,2 3601" }',
    'network.matrix.file: found a delay of 3601 of a, expected a delay from 0 to an hour',
  ],
  ['churn: { trace: a }\ndata: { a: "# none" }', 'churn.trace: a has no rows'],
  ['churn: { trace: a }\ndata: { a: "peer,up,down" }', 'ok'],
  ['churn: { trace: a }\ndata: { a: "x,599,700\\ny,600,700" }', 'ok'],
  [
    'churn: { trace: a }\ndata: { a: "x,600,700" }',
    'churn.trace: found "a", expected sessions before the end of the run, which is 10m',
  ],
  [
    'churn: { trace: a }\ndata: { a: "x,600,700\\nx,800,800" }',
    'found "800", expected a time after the start of the session',
  ],
  ['churn: { trace: 5 }', 'churn.trace: found 5, expected the name of a file, or { file: sessions.csv, crashes: 50% }'],
  [
    'churn: { sessions: { length: 0, equilibrium: true } }',
    'churn.sessions.length: found 0, expected a distribution with a finite mean greater than 0, because there is no equilibrium without it',
  ],
  ['churn: { from: 1m, sessions: { length: 0 } }', 'ok'],
  ['churn: 5', 'churn: found 5, expected a map of rates, or a list of them'],
  ['supervise: 5', 'supervise: found 5, expected a map with nodes and after, or a list of them'],
  ['faults: 5', 'faults: found 5, expected a fault, or a list of them'],
  ['script: 5', 'script: found 5, expected an action, or a list of them'],
  ['expect: 5', 'expect: found 5, expected a property or metric with its expectation, or a list of them'],
  ['script: { crash: 1 }', 'script: found crash without a time, expected exactly one of: at, after-event'],
  [
    'faults: { at: 1s, rate: 1/s, crash: 1 }',
    'faults: found at and rate, expected exactly one of: at, after-event, rate',
  ],
  ['faults: { at: 1s, until: 2s, crash: 1 }', 'faults.until: found "2s", expected no `until` without a `rate`'],
  [
    'faults: { rate: 1/0.5us, crash: 1 }',
    'faults.rate: found "1/0.5us", expected a rate such as 5/s, 0.2/min or 1/20m',
  ],
  ['faults: { rate: 1/us, crash: 1 }', 'ok'],
  ['faults: { rate: 1.1/us, crash: 1 }', 'faults.rate: found "1.1/us", expected a rate of at most 1000000/s'],
  ['hunt: { faults: [ { up to: 1000, crash: 1 } ] }', 'ok'],
  [
    'hunt: { faults: [ { up to: 1001, crash: 1 } ] }',
    'hunt.faults.0: found a map with up to, crash, expected `up to` with at most 1000',
  ],
  ['hunt: { nodes: [ 3, 3 ] }', 'ok'],
  ['hunt: { nodes: 3 }', 'hunt.nodes: found 3, expected two numbers, [least, most]'],
  ['hunt: { rates: [ 3, 2 ] }', 'hunt.rates: found a list, expected two factors, the lower one first'],
  ['sample: 6ms\ncheck: 6ms', 'ok'],
  ['version: latest', 'version: found "latest", expected a version such as 0.3.0'],
  ['version: 0.3.0-rc.1', 'ok'],
  ['title: !!str 5', 'ok'],
  ['data: { true: a, 5: b }', 'ok'],
  ['config: { ? label }', 'config.label: found nothing (null), expected a text'],
  ['config: { [ a ]: 1, [ b ]: 2 }', 'config: a key is a text or a number'],
])('%s', (lines, expected) => {
  expect(told(lines)).toBe(expected);
});

describe('the settings of a system', () => {
  test.each([
    [
      'pair: [ 1, { sise: 1, size: 1 } ]',
      'config.pair.1.sise: found unknown key "sise", expected one of: size (did you mean "size"?)',
    ],
    ['byName: { ab: { size: 1, x: 1 } }', 'config.byName.ab.x: found unknown key "x", expected one of: size'],
    [
      'byName: { a: { size: 1 } }',
      'config.byName.a: found a map with size, expected a text with a length of at least 2',
    ],
    ['either: 5', 'config.either: found 5, expected a map (key: value)'],
    ['either: { a: 1, b: 2 }', 'config.either.b: "b" does not go together with the other keys here'],
    ['topology: [ [ 1, 0 ] ]', 'config.topology.0.1: found 0, expected a number of at least 1'],
    // The other spelling is no better, so the message has what the user wrote.
    ['size: "0"', 'config.size: found "0", expected a number'],
  ])('%s', (config, expected) => {
    expect(told(`config: { ${config} }`, 'odd')).toBe(expected);
  });

  test('may have other spellings, also within a list', () => {
    const { config } = planOf('config: { pair: [ " -3", { size: "2" } ], on: Off }', 'odd');
    expect(config).toMatchObject({ pair: [-3, { size: 2 }], on: false });
  });

  test('may name a graph, which becomes pairs', () => {
    const lines = (graph: string) => `config: { topology: { file: g } }\ndata: { g: "${graph}" }`;
    expect(planOf(lines('a b\\nb c'), 'odd')).toMatchObject({
      config: {
        topology: [
          [1, 2],
          [2, 3],
        ],
      },
      files: [{ file: 'g', form: '3 nodes with 2 links' }],
    });
    expect(told(lines('<graphml>'), 'odd')).toBe(
      'config.topology.file: found no graph in g, expected two nodes in each line, GML, GraphML or BRITE',
    );
    expect(told('config: { topology: { file: g } }\ndata: 5', 'odd')).toMatch(/found "g", expected a file that exists/);
    expect(zLinks.safeParse({ file: 'g' }).error?.message).toContain('expected a list of pairs');
  });

  test('do not hide a defect of the system', () => {
    expect(() => load('config: { defect: true }', 'odd')).toThrow('a defect');
  });
});

describe('a scenario of an earlier version', () => {
  test.each([
    ['', { size: 5, pace: 5 }],
    ['version: 0.4.0', { size: 5, pace: 5 }],
    ['version: 0.3', { size: 5, pace: 2 }],
    ['version: 0.2.9', { size: 1, pace: 2 }],
    ['version: 0.2.9\nconfig: { size: 7 }', { size: 7, pace: 2 }],
  ])('has the former settings, unless it has its own: %s', (lines, config) => {
    expect(planOf(lines, 'odd').config).toMatchObject(config);
  });

  test.each([
    ['version: 0.4.0', undefined, undefined],
    ['version: 0.3.0', 'queued', true],
    ['version: 0.3.0\nnetwork: { transfers: shared }', undefined, true],
    ['network: { transfers: queued }', 'queued', undefined],
  ])('has the former transfers and churn: %s', (lines, transfers, countsLeaving) => {
    const { network, churn } = planOf(`churn: { joins: 1/s }\n${lines}`);
    expect([network.transfers, churn[0].countsLeaving]).toEqual([transfers, countsLeaving]);
  });
});

describe('the plan', () => {
  test('of bursts loses the given share in the long run', () => {
    expect(planOf('network: { bursts: { loss: 20%, length: 4 } }').network.bursts).toEqual({
      begin: 1 / 16,
      end: 1 / 4,
    });
  });

  test('of a plane has places for ranges, and no further latency unless it is given', () => {
    expect(planOf('network: { plane: { at: { 0-1: [ 1us, 2us ] } } }').network).toMatchObject({
      latency: { kind: 'constant', us: 0 },
      distances: { kind: 'plane', sideUs: 100_000, at: [{ who: [{ kind: 'range', from: 0, to: 1 }], point: [1, 2] }] },
    });
    expect(planOf('network: { plane: {}, latency: 3us }').network.latency).toEqual({ kind: 'constant', us: 3 });
  });

  test('of a trace has no crashes unless they are given', () => {
    const trace = (given: string) => planOf(`churn: { trace: ${given} }\ndata: { a: "x,1,NA" }`).churn[0].trace;
    expect(trace('a')).toEqual({ file: 'a', crashes: 0, processes: [{ name: 'x', changesUs: [1e6, 600e6] }] });
    expect(trace('{ file: a, crashes: 50% }')?.crashes).toBe(0.5);
  });

  test('names the file of its matrix, each time', () => {
    const files = (file: string, delay: number) =>
      planOf(`network: { matrix: { file: ${file} } }\ndata: { ${file}: "${'0 1\\n'.repeat(delay - 1)}1 0" }`).files;
    expect([files('a', 2), files('b', 2)]).toEqual([
      [{ file: 'a', form: '2 hosts' }],
      [{ file: 'b', form: '2 hosts' }],
    ]);
    expect(planOf('')).not.toHaveProperty('files');
  });
});

describe('groups of participants', () => {
  const taken = 'participants.a-2: found "a-2", expected another name, because the group `a` has this one';

  test.each([
    ['a: { count: 2 }, a-2: {}', taken],
    ['a: { count: 2 }, a-3: {}, a-02: {}, a-0: {}', 'ok'],
    ['a: { count: 2 }, a-2: { count: 1 }', 'ok'],
    ['a: {}, a-1: {}, b-1: {}', 'ok'],
    ['all: { count: 1 }', 'ok'],
    ['a: { count: 10000000 }, b: {}', 'participants: found 10000001 participants, expected at most 10000000'],
  ])('%s', (participants, expected) => {
    expect(told(`participants: { ${participants} }`, 'odd')).toBe(expected);
  });
});

describe('options', () => {
  test.each([
    ['a.0.b.c=1', 'a.0.b: found 1, expected a map or a list with "c" in it (replace the complete value)'],
    ['a.2=1', 'a: found "2", expected an index from 0 to 1 (which appends)'],
    ['a.b=1', 'a: found "b", expected an index from 0 to 1 (which appends)'],
    ['a..b=1', 'found "a..b=1", expected path=value, such as config.stabilize=2s or workload.0.lookup.rate=10/s'],
  ])('a wrong edit has one problem: %s', (edit, expected) => {
    const plain = parseRawScenario('a: [ { b: 1 } ]', { file: 'a.yaml', overrides: [edit] });
    expect(plain.ok || plain.problems.map(textOf)).toEqual([expected]);
  });

  test('an edit may go below a key without a value, and have spaces', () => {
    expect(parseRawScenario('a:', { file: 'a.yaml', overrides: [' a . b = x=y'] })).toEqual({
      ok: true,
      scenario: { a: { b: 'x=y' } },
    });
    expect(parseRawScenario('a: [', { file: 'a.yaml' }).ok).toBe(false);
  });

  test('a seed does not make a scenario of a list', () => {
    const loaded = loadRawScenario([1], { file: 'a', systems, seed: 1 });
    expect(loaded.ok || loaded.problems.map(({ file, found }) => [file, found])).toEqual([['the scenario', 'a list']]);
  });

  test('a plain value with a contradiction has no plan', () => {
    expect(
      loadRawScenario({ system: 'echo', duration: '1s', measure: { from: '2s' } }, { file: 'a', systems }).ok,
    ).toBe(false);
  });

  test('a check of the size gets plans with other sizes, if they are valid', () => {
    const checkSize: LoadOptions['checkSize'] = (nodes, planWith) => ({
      expected: `not ${nodes}`,
      hint: [0, 1, 2].map((fewer) => planWith(fewer)?.nodes ?? 'none').join(),
    });
    expect(told('nodes: 9\nfaults: { at: 1s, crash: 8 }', 'echo', { checkSize })).toBe(
      'nodes: found 9, expected not 9 (none,none,2)',
    );
    expect(told('', 'echo', { checkSize })).toBe('nodes: found 0, expected not 0 (none,none,2)');
    expect(told('nodes: 9', 'echo', { checkSize: () => null })).toBe('ok');
  });
});

/** Sessions, delays and graphs in the forms in which people have them. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { parseDelays } from '../../sim/files/delays.ts';
import { parseGraph } from '../../sim/files/graph.ts';
import { parseSessions } from '../../sim/files/sessions.ts';
import { parseTable } from '../../sim/files/table.ts';
import { Simulation } from '../../sim/index.ts';
import { withData } from '../../sim/scenario/data.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import { caseNamed, WRITTEN } from './support.ts';

describe('sessions', () => {
  const HOUR = 3_600_000_000;

  /** `peer-a 600-3600 7200-14000`, or what is wrong. */
  function read(text: string): readonly string[] {
    const wrong: string[] = [];
    const { participants, form } = parseSessions(parseTable('a', text), HOUR, ({ line, cells }, cell, expected) =>
      wrong.push(`${line}: ${cells[cell]}: ${expected}`),
    );
    if (wrong.length > 0) return wrong;
    const spans = participants.map(({ name, changesUs }) =>
      [name, ...changesUs.map((us, index) => (index % 2 === 0 ? `${us / 1e6}-` : String(us / 1e6)))].join(' '),
    );
    return [form, ...spans.map((each) => each.replaceAll('- ', '-'))];
  }

  const KAD = read(caseNamed('kad.csv'));

  test('one in each line', () => {
    expect(KAD.slice(0, 3)).toEqual([
      '6 participants with 10 sessions',
      'peer-a 600-3600 7200-14000',
      'peer-b 300-14000',
    ]);
  });

  test.each(Object.entries(WRITTEN))('%s', (_, write) => {
    expect(read(write(caseNamed('kad.csv')))).toEqual(KAD);
  });

  test.each([
    ['in the form of availability traces', caseNamed('kad.avt')],
    [
      'with names of columns in another order',
      caseNamed('kad.csv')
        .replace(/^(.*),(.*),(.*)$/gm, '$2,$3,$1')
        .replace('up,down,participant', 'Start Time (s),END,Node'),
    ],
  ])('%s', (_, text) => {
    expect(read(text)).toEqual(KAD);
  });

  test.each([
    ['UNIX times', caseNamed('epoch.csv')],
    ['UNIX times in milliseconds', caseNamed('epoch.csv').replace(/\d{10}/g, '$&000')],
    ['events of an archive', caseNamed('event_trace.tab')],
    [
      'dates',
      'm-a,2003-01-01,2003-01-01 01:00\nm-b,01.01.2003 00:00,2003-01-01T02:00:00Z\nm-c,2003-01-01 00:30:00,2003-01-01 02:30+01:00',
    ],
  ])('%s count from the first one', (_, text) => {
    expect(read(text)).toEqual([
      '3 participants with 3 sessions, counted from 2003-01-01 00:00 (UTC)',
      'm-a 0-3600',
      'm-b 0-7200',
      'm-c 1800-5400',
    ]);
  });

  test('without an end lasts as long as the run, and the order of lines does not matter', () => {
    expect(read('a,700,NA\nb,1,2\na,5,60')).toEqual(['2 participants with 3 sessions', 'a 5-60 700-3600', 'b 1-2']);
  });

  test('what is wrong has its place', () => {
    expect(read('a,1,2,3,4\nb,1,2,3,4')[0]).toBe(
      '1: 3: three columns: participant, up and down; or a first line that names them',
    );
    expect(read('a,1,soon')[0]).toMatch(/^1: soon: a time/);
  });
});

describe('delays', () => {
  const read = (text: string) => {
    const delays = parseDelays('a', text, 3_600_000);
    return 'found' in delays ? delays : [delays.form, ...delays.values];
  };
  const THREE = ['3 hosts', 0, 10, 20, 10, 0, 30, 20, 30, 0];

  test.each([
    ['a square', '0 10 20\n10 0 30\n20 30 0'],
    ['the lower half', caseNamed('lower.txt')],
    ['the lower half without its diagonal', '10\n20 30'],
    ['the upper half', '0,10,20\n0,30\n0'],
    ['with empty cells above the diagonal', '0;;\n10;0;\n20;30;0'],
    ['of pandas', caseNamed('pandas.csv')],
    ['of R', '"","V1","V2","V3"\n"1",0,10,20\n"2",10,0,30\n"3",20,30,0'],
    ['with names and a title', 'Delays in ms;;;\n;a;b;c\na;0;10;20\nb;10;0;30\nc;20;30;0'],
    ['with several separators', '0 10,20\n10;0;30\n20 30 0'],
  ])('%s', (_, text) => {
    expect(read(text)).toEqual(THREE);
  });

  test('with decimal commas', () => {
    expect(read(caseNamed('excel.txt'))).toEqual(['3 hosts', 0, 10.5, 20, 10.5, 0, 30, 20, 30, 0]);
  });

  test('without data have the median of the row, in a square and in a list of pairs', () => {
    const [square, pairs] = [read(caseNamed('matrix-small')), read(caseNamed('mking-small'))] as (string | number)[][];
    expect(pairs).toEqual(square);
    expect(square[0]).toBe('12 hosts; 1 pair without data: the median of the row');
    // Hosts 3 and 9, which had -1.
    const row = [...square.slice(1 + 2 * 12, 1 + 3 * 12)] as number[];
    const known = row.filter((_, host) => host !== 2 && host !== 8).sort((a, b) => a - b);
    expect(row[8]).toBe(known[known.length >> 1]);
    expect(Math.min(...known)).toBeGreaterThan(0);
  });

  test('of links add up along the shortest path', () => {
    expect(read(caseNamed('triangle.txt'))).toEqual([
      '3 hosts and 3 links; delays add up along the shortest path',
      ...[0, 10, 30, 10, 0, 20, 30, 20, 0],
    ]);
  });

  test('of all pairs are measured, and stay as they are', () => {
    expect(read('from,to,delay\na,b,1\na,c,9\na,d,1\nb,c,1\nb,d,1\nc,d,1')).toEqual([
      '4 hosts',
      ...[0, 1, 9, 1, 1, 0, 1, 1, 9, 1, 0, 1, 1, 1, 1, 0],
    ]);
  });

  test.each([
    ['a graph without delays', caseNamed('edges.txt'), 'no delay for any link'],
    ['a graph in parts', 'a b 1\nc d 1', 'no path from a to c'],
    ['a host without any delay', '0 -1 5 6\n-1 0 -1 -1\n5 -1 0 1\n6 -1 1 0', 'no delay for host 2'],
    ['nothing', '# ms\n', 'no numbers'],
    ['more than an hour', '0 9e9\n9e9 0', '"9e9" as value 2 in line 1'],
    ['too many hosts', Array.from({ length: 4_001 }, (_, host) => `0 ${host + 1} 1`).join('\n'), '4002 hosts'],
  ])('%s is refused', (_, text, found) => {
    expect(read(text)).toMatchObject({ found });
  });
});

describe('graphs', () => {
  const linksIn = (text: string) =>
    parseGraph('a', text)
      ?.links.map(({ ends }) => ends.join(' '))
      .sort();
  const GRAPHML = `<?xml version="1.0"?>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
  <key id="d0" for="edge" attr.name="latency" attr.type="double"/>
  <graph edgedefault="undirected">
    <node id="a"/><node id="b"/><node id="c"/>
    <edge source="a" target="b"><data key="d0">2.5</data></edge>
    <edge source="b" target="c"/>
  </graph>
</graphml>`;
  const BRITE = `Topology: ( 3 Nodes, 2 Edges )
Model ( 1 ): 3 1000

Nodes: (3)
0 10 20 1 1 -1 RT_NODE
1 30 20 2 2 -1 RT_NODE
2 50 20 1 1 -1 RT_NODE

Edges: (2):
0 0 1 20.0 2.5 10.0 -1 -1 E_RT U
1 1 2 20.0 -1.0 10.0 -1 -1 E_RT U
`;

  test('of one network in three forms are the same', () => {
    const links = linksIn(caseNamed('abilene.gml'));
    expect(links).toHaveLength(14);
    expect(linksIn(caseNamed('edges.txt'))).toEqual(links);
    expect(linksIn(caseNamed('as-rel.txt'))).toEqual(links);
    expect(linksIn(caseNamed('as-rel.txt').replace(/\d$/gm, '$&|bgp'))).toEqual(links);
  });

  test.each([
    ['GraphML', GRAPHML],
    ['BRITE', BRITE],
    [
      'GML',
      'graph [ node [ id 7 ] node [ id 8 ] node [ id 9 ] edge [ source 7 target 8 delay 2.5 ] edge [ source 9 target 8 ] ]',
    ],
  ])('%s has delays where its links have them', (_, text) => {
    expect(parseGraph('a', text)).toMatchObject({
      form: '3 nodes with 2 links',
      links: [
        { ends: [0, 1], delay: 2.5 },
        { ends: [1, 2], delay: null },
      ],
    });
  });
});

test('lengths in kilometres are delays of light in a fibre', () => {
  const graph = 'graph [ edge [ source 1 target 2 length 100 ] edge [ source 2 target 3 length 60 ] ]';
  const scenario =
    'system: chord\nnodes: 3\nduration: 10s\nnetwork: { matrix: { file: graph, unit: km } }\nworkload: { lookup: { rate: 1/s } }\n';
  const loaded = loadScenario(withData(scenario, { graph }), { file: 'a.yaml', systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  expect(loaded.plan.network.distances).toMatchObject({
    delaysUs: Uint32Array.of(0, 500, 800, 500, 0, 300, 800, 300, 0),
  });
});

describe('a flood over a graph', () => {
  /** Each superpeer forwards a search once, to all neighbours except the one that it came from. */
  function lookupsIn(links: readonly (readonly [number, number])[], first: number): number {
    const neighbours = new Map<number, number[]>();
    for (const [a, b] of links) {
      neighbours.set(a, [...(neighbours.get(a) ?? []), b]);
      neighbours.set(b, [...(neighbours.get(b) ?? []), a]);
    }
    const seen = new Set([first]);
    let lookups = neighbours.get(first)?.length ?? 0;
    for (const node of seen) {
      for (const next of neighbours.get(node) ?? []) {
        if (seen.has(next)) continue;
        seen.add(next);
        lookups += (neighbours.get(next)?.length ?? 0) - 1;
      }
    }
    return lookups;
  }

  function flood(graph: string): Simulation {
    const scenario = `system: superpeer
nodes: 1
duration: 20s
config: { topology: { file: graph }, ttl: 64, forward: parallel, wanted: [nothing], pingEvery: 1h }
script: [ { at: 1s, search: { node: peer-1, resource: nothing } } ]
`;
    const loaded = loadScenario(withData(scenario, { graph }), { file: 'a.yaml', systems });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    return simulation;
  }

  test('asks as often as a small program counts', () => {
    const graph = caseNamed('abilene.gml');
    const links = parseGraph('a', graph)?.links.map(({ ends }) => ends) ?? [];
    expect(flood(graph).counters.sentByKind().lookup).toBe(lookupsIn(links, 0));
  });

  test('and spreads gossip along the links only', () => {
    const scenario = `system: gossip
nodes: 11
duration: 30s
config: { topology: { file: graph }, t1: 10s, t2: 1s, t3: 1s }
`;
    const loaded = loadScenario(withData(scenario, { graph: caseNamed('edges.txt') }), { file: 'a.yaml', systems });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
    const links = new Set(parseGraph('a', caseNamed('edges.txt'))?.links.map(({ ends }) => ends.join(' ')));
    const used = new Set<string>();
    const simulation = new Simulation(loaded.plan, {
      observer: {
        effect: (from, effect) => {
          if (effect.kind === 'send') used.add([from, effect.target].sort((a, b) => a - b).join(' '));
        },
      },
    });
    simulation.run();
    expect(used.size).toBeGreaterThan(0);
    expect([...used].filter((link) => !links.has(link))).toEqual([]);
  });
});

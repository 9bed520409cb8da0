/** Each form of a graph, with what is odd about it in real files. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { parseGraph } from '../../../sim/files/graph.ts';
import { Simulation } from '../../../sim/index.ts';
import { withData } from '../../../sim/scenario/data.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { caseNamed } from '../../support/data-files.ts';

/** `a b c: a-b 5, b-c`; null if the text has no graph. */
function read(text: string): string | null {
  const graph = parseGraph('a', text);
  if (graph === null) return null;
  const { nodes, links } = graph;
  const texts = links.map(({ ends: [a, b], delay }) => `${nodes[a]}-${nodes[b]}${delay === null ? '' : ` ${delay}`}`);
  return `${nodes.join(' ')}: ${texts.join(', ')}`;
}

describe('a list of links', () => {
  test.each([
    ['has numbers in their order', '10 9\n2 10', '2 9 10: 9-10, 2-10'],
    ['has names as they come', 'z b\nb 1', 'z b 1: z-b, b-1'],
    ['may have one link', 'a b', 'a b: a-b'],
    ['keeps the first of two directions', 'a b 1\nb a 2', 'a b: a-b 1'],
    ['has no link from a node to itself', 'a a\na b', 'a b: a-b'],
    ['tells 1-12 from 11-2', '1 12\n11 2', '1 2 11 12: 1-12, 2-11'],
    ['may lack some delays', 'a b 1\nb c\nc d NA\nd e 0', 'a b c d e: a-b 1, b-c, c-d, d-e 0'],
    ['may have a title', 'Links\na b\nb c', 'a b c: a-b, b-c'],
    ['may have a title and names of columns', 'Links\nSource Target\na b', 'a b: a-b'],
    ['may name its columns as SNAP does', 'FromNodeId\tToNodeId\n0\t1', '0 1: 0-1'],
    ['has no names of columns if only the first fits', 'source sink\na b', 'source sink a b: source-sink, a-b'],
    ['has no names of columns if only the second fits', 'paris tokyo\na b', 'paris tokyo a b: paris-tokyo, a-b'],
    ['of CAIDA has relations, not delays', '1|2|-1\n2|3|0|bgp', '1 2 3: 1-2, 2-3'],
    ['of the King data set has pairs', '2,3 53000\n1,2 7', '1 2 3: 2-3 53000, 1-2 7'],
    ['of the King data set may have one pair', '1,2 7', '1 2: 1-2 7'],
    ['of the King data set may lack a delay', '1,2 NA\n2,3 5', '1 2 3: 1-2, 2-3 5'],
  ])('%s', (_, text, graph) => {
    expect(read(text)).toBe(graph);
  });

  test.each(['', 'a\nb', 'from to', 'a b\nc', 'a b 1 2', '1|2|3|4|5', '1|2\n3|4\n5', 'a b 1\nb c slow'])(
    '%j is none',
    (text) => {
      expect(read(text)).toBeNull();
    },
  );

  test('counts its nodes and links', () => {
    expect(parseGraph('a', 'a a')?.form).toBe('1 node with 0 links');
    expect(parseGraph('a', 'a b')?.form).toBe('2 nodes with 1 link');
  });
});

describe('GML', () => {
  const EDGE = 'edge [ source 1 target 2 ]';

  test.each([
    ['declares the order of its nodes', `node [ id 2 ] node [ id 3 ] node [ id 1 ] ${EDGE}`, '2 3 1: 2-1'],
    ['has texts in quotes', 'edge [ source "New York" target "Rome" ]', 'New York Rome: New York-Rome'],
    ['has comments', `# edge [ source 7 target 8 ]\n${EDGE}`, '1 2: 1-2'],
    ['has colours that look like comments', `node [ graphics [ fill "#FF0000" ] id 2 ] ${EDGE}`, '2 1: 2-1'],
    ['has labels that look like brackets', `node [ label "[" id 2 ] ${EDGE}`, '2 1: 2-1'],
    ['has other keys, also with lists', `directed 0 style [ id 5 source 5 target 6 ] ${EDGE}`, '1 2: 1-2'],
    ['has keys with capital letters', 'edge [ Source 1 Target 2 Delay 3 ]', '1 2: 1-2 3'],
    ['ignores a node or an edge that is no list', `node 5 edge 6 ${EDGE}`, '1 2: 1-2'],
    ['prefers the delay to the length', 'edge [ source 1 target 2 length 900 delay 4 ]', '1 2: 1-2 4'],
    ['ignores a delay that is a list', 'edge [ source 1 target 2 delay [ mean 4 ] weight 3 ]', '1 2: 1-2 3'],
    ['ignores a delay that is a word', 'edge [ source 1 target 2 value "thick" ]', '1 2: 1-2'],
  ])('%s', (_, inside, graph) => {
    expect(read(`graph [ ${inside} ]`)).toBe(graph);
  });

  test('has other keys before the graph', () => {
    expect(read(`Creator "yEd" graph "old" about [ edge [ source 7 target 8 ] ]\ngraph [ ${EDGE} ]`)).toBe('1 2: 1-2');
  });

  test('that is cut off has what came before', () => {
    expect(read('graph [ edge [ source 1 target 2')).toBe('1 2: 1-2');
    expect(read('graph [ edge [ source 1 target 2 delay')).toBe('1 2: 1-2');
  });

  test('has no nodes if its graph is within something else', () => {
    expect(read(`other [\ngraph [ ${EDGE} ] ]`)).toBe(': ');
  });
});

describe('GraphML', () => {
  const KEYS = '<key id="c" attr.name="colour"/><key id="y"/><key id="d" attr.name="Delay"/>';

  test.each([
    ['declares the order of its nodes', '<node id="b"/>text<node id="c"/><edge source="a" target="b"/>', 'b c a: b-a'],
    [
      'has the delay among other data',
      '<edge source="a" target="b"><data key="c">7</data><data key="y">8</data><data key="d"> 3 </data></edge>',
      'a b: a-b 3',
    ],
    ['has no delay in other data', '<edge source="a" target="b"><data key="c">7</data></edge>', 'a b: a-b'],
    ['may have entities of HTML', '<desc>&nbsp;</desc><edge source="a" target="b"/>', 'a b: a-b'],
    ['is no graph if it is not XML', '<edge source="a" target="b">', null],
  ])('%s', (_, inside, graph) => {
    expect(read(`<graphml>${KEYS}<graph>${inside}</graph></graphml>`)).toBe(graph);
  });
});

describe('BRITE', () => {
  test('has a delay only where it is above 0', () => {
    const edges = '0 5 6 9 0.5\n1 6 7 9 0\n2 7 8 9';
    expect(read(`Topology:\nNodes: (2)\n8 1 1\n4 1 1\n\nEdges: (3)\n${edges}\n`)).toBe('8 4 5 6 7: 5-6 0.5, 6-7, 8-7');
  });

  test('may lack its nodes', () => {
    expect(read('Topology:\nEdges: (1)\n0 5 6 9 2')).toBe('5 6: 5-6 2');
  });
});

test.each([
  ['no graph at all', null],
  ['a b\nb a\na a\nb c', '3 nodes with 2 links'],
  ['FromNodeId ToNodeId\n1 2', '2 nodes with 1 link'],
  ['source,target,delay\n1,2,5\n2,3,', '3 nodes with 2 links'],
  ['a b x', null],
  ['a b c d', null],
])('a graph as %j', (text, form) => {
  expect(parseGraph('t', text)?.form ?? null).toBe(form);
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

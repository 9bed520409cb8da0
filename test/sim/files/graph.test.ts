/** Each form of a graph, with what is odd about it in real files. */
import { describe, expect, test } from 'vitest';
import { parseTopology } from '../../../sim/files/graph.ts';
import type { GraphOptions } from '../../../sim/files/options.ts';
import { outcomeOf, sample } from './outcome.ts';

/** The nodes and the links: `a b c: a-b, b-c`. */
function read(text: string, options?: GraphOptions): string {
  return outcomeOf(() => {
    const { names, links } = parseTopology(text, options);
    return `${names[0].join(' ')}: ${links.map(([a, b]) => `${names[0][a]}-${names[0][b]}`).join(', ')}`;
  });
}

describe('an edge list', () => {
  test.each([
    ['has numbers in their order', '10 9\n2 10', '2 9 10: 9-10, 2-10'],
    ['has names as they come', 'z b\nb 1', 'z b 1: z-b, b-1'],
    ['has each link once, and none from a node to itself', 'a a\na b\nb a', 'a b: a-b'],
    ['may lack some delays', 'a b 1\nb c\nc d NA', 'a b c d: a-b, b-c, c-d'],
    ['may have # in names', 'peer#1 peer#2 # a comment', 'peer#1 peer#2: peer#1-peer#2'],
    ['has one node for both forms of an accent', 'a,Jos\u00e9\nJose\u0301,b', 'a José b: a-José, José-b'],
    ['may begin with nodes that look like a header', 'u v\nv w', 'u v w: u-v, v-w'],
    [
      'may have nodes that are called source',
      'source-1 target-1\nsource-1 b',
      'source-1 target-1 b: source-1-target-1, source-1-b',
    ],
    ['may have a header above names', 'u,v\na,b\nb,c', 'a b c: a-b, b-c'],
    ['may have a title above names', 'The links of our network\na b\nb c', 'a b c: a-b, b-c'],
    ['of pandas may have numbers as its header', '0,1\na,b\nb,c', 'a b c: a-b, b-c'],
    ['of NetworkX has braces', 'a b {}\nb c {}', 'a b c: a-b, b-c'],
    ['of CAIDA has relationships', '1|2|-1\n2|3|0|bgp', '1 2 3: 1-2, 2-3'],
    ['of Inet has lines for nodes', '3 1\n0 70 80\n1 90 10\n2 30 30\n0 2 25', '0 1 2: 0-2'],
    ['of Inet has tabs, except between its counts', '3 1\n0\t70\t80\n1\t90\t10\n2\t30\t30\n0\t2\t25', '0 1 2: 0-2'],
    ['may begin as one of Inet does', '2 3\n0\t1\t5\n1\t0\t5\n1\t1\t5', '0 1: 0-1'],
    [
      'of Rocketfuel has commas in names',
      'A,+X1 B+C,+Y2 4\nB+C,+Y2 D3 1',
      'A,+X1 B+C,+Y2 D3: A,+X1-B+C,+Y2, B+C,+Y2-D3',
    ],
  ])('%s', (_, text, graph) => {
    expect(read(text)).toBe(graph);
  });

  test.each([
    'node1,node2',
    'origen,destino',
    '"V1","V2"',
    'to,from',
    'My network,\n,\nfrom,to',
    'My network\nLima, Peru\nsource,target',
    'sep=,\nfrom,to',
    '# FromNodeId ToNodeId',
  ])('has no nodes from the head %j', (head) => {
    expect(read(`${head}\n1,2\n2,3\n3,4\nTotal,3\n`)).toBe('1 2 3 4: 1-2, 2-3, 3-4');
  });

  test.each<[string, string, GraphOptions, string]>([
    ['a header or a link', 'origen,destino\na,b\nb,c', { header: true }, 'a b c: a-b, b-c'],
    [
      'a link or a header',
      'node1,node2\nnode3,node4',
      { header: false },
      'node1 node2 node3 node4: node1-node2, node3-node4',
    ],
    ['a count above the links', 'Nodes,3\n1,2\n2,3', { header: true }, '1 2 3: 1-2, 2-3'],
    ['counts or a link', '4 3\n0 1\n1 2\n2 3', { header: true }, '0 1 2 3: 0-1, 1-2, 2-3'],
    ['a word among numbers', '1 x\n1 2\n2 3', { 'exact-names': true }, '1 x 2 3: 1-x, 1-2, 2-3'],
    ['full-width letters', 'Ａ A\nA b', { 'exact-names': true }, 'Ａ A b: Ａ-A, A-b'],
    ['two spellings', 'Ana ana\nana b', { 'exact-names': true }, 'Ana ana b: Ana-ana, ana-b'],
    ['row numbers or nodes', 'id,parent,child\n1,a,b', { columns: { from: 'parent', to: 'child' } }, 'a b: a-b'],
    ['row numbers without a header', '0,a,b\n1,b,c', { columns: { from: 2, to: 3 } }, 'a b c: a-b, b-c'],
  ])('with %s is refused, until a setting decides', (_, text, options, graph) => {
    expect(read(text)).toMatch(new RegExp(`^refused in line 1: .*\`${Object.keys(options)[0]}`));
    expect(read(text, options)).toBe(graph);
  });
});

test.each(['4 2', '0 3'])('the first line %j cannot count the nodes and links, so it is a link', (line) => {
  expect(parseTopology(`${line}\n0 1\n1 2\n2 3`).links).toHaveLength(4);
});

test.each([
  ['an adjacency matrix', '0 1 1\n1 0 0\n1 0 0'],
  ['a matrix of weights', '0 5 0 2\n5 0 3 0\n0 3 0 7\n2 0 7 0'],
  ['a matrix of weights with names', ',a,b,c,d\na,0,5,0,2\nb,5,0,3,0\nc,0,3,0,7\nd,2,0,7,0'],
  ['a list of neighbours', '1 2 3 4\n2 1\n3 1 4\n4 1 3\n5 4'],
])('%s is refused without the advice to read two of its columns as links', (_, text) => {
  expect(read(text)).toMatch(/^refused in line 1: [^`]*$/);
});

const EDGE = 'edge [ source 1 target 2 ]';

test.each([
  ['declares the order of its nodes', `node [ id 2 ] node [ id 3 ] node [ id 1 ] ${EDGE}`, '2 3 1: 2-1'],
  ['has texts in quotes', 'edge [ Source "New York" Target "Bogot&#225;" ]', 'New York Bogotá: New York-Bogotá'],
  ['has entities', 'edge [ source "A&amp;B" target "&#xE9;&auml;&c" ]', 'A&B éä&c: A&B-éä&c'],
  ['has comments', `# edge [ source 7 target 8 ]\n${EDGE}`, '1 2: 1-2'],
  ['has texts that look like syntax', `node [ graphics [ fill "#FF0000" ] label "[" id 2 ] ${EDGE}`, '2 1: 2-1'],
  ['has other keys, also with lists', `directed 0 edge 6 style [ source 5 target 6 ] ${EDGE}`, '1 2: 1-2'],
])('GML %s', (_, inside, graph) => {
  expect(read(`Creator "yEd"\ngraph\n[ ${inside} ]`)).toBe(graph);
});

test('GraphML declares the order of its nodes, and their labels', () => {
  const nodes = '<node id="b"><data key="l">Lima</data></node><desc>&nbsp;</desc><node id="a"/>';
  const text = `<graphml><key id="l" for="node" attr.name="label"/><graph>${nodes}<edge source="a" target="b"/></graph></graphml>`;
  expect(read(text)).toBe('b a: b-a');
  expect(parseTopology(text).names[1]).toEqual(['Lima', '']);
});

test.each([
  ['GML', `graph [\nnode [ id 1 ]\nnode [ id 2 ]\nnode [ id 1 ] ${EDGE} ]`],
  ['GraphML', '<graphml>\n<node id="1"/>\n<node id="2"/>\n<node id="1"/><edge source="1" target="2"/></graphml>'],
  ['BRITE', 'Topology:\nNodes:\n1 0 0\n1 0 0\nEdges:\n0 1 2'],
])('a repeated id in %s is refused with both lines, until `merge-nodes` is set', (_, text) => {
  expect(read(text)).toMatch(/^refused in line 4: the id "1", which the node in line [23] has.*`merge-nodes: true`/);
  expect(read(text, { 'merge-nodes': true })).toBe('1 2: 1-2');
});

test('declared ids may differ only in case', () => {
  expect(read('graph [ node [ id "a" ] node [ id "A" ] edge [ source "a" target "A" ] ]')).toBe('a A: a-A');
});

test('BRITE declares the order of its nodes', () => {
  expect(read('Topology:\nNodes: (2)\n8 1 1\n4 1 1\n\nEdges: (1)\n0 4 8 9 0.5\n')).toBe('8 4: 8-4');
});

test('one network is the same in GML, in an edge list and in AS relationships', () => {
  const linksIn = (name: string) => parseTopology(sample(name)).links.map(String).sort();
  expect(parseTopology(sample('abilene.gml')).form).toBe('11 nodes with 14 links; GML');
  expect(linksIn('edges.txt')).toEqual(linksIn('abilene.gml'));
  expect(linksIn('as-rel.txt')).toEqual(linksIn('abilene.gml'));
});

test.each([
  ['a line with one node', 'a b\nb c\nd', 'line 3: a line without two nodes'],
  ['only a header', 'from to', 'no links'],
  ['an open quote', 'a,b\n"b,c\nc,d', 'line 2: a quote that is not closed'],
  ['a truncated GML file', `graph [\n${EDGE}\nedge [ source 2`, 'line 3: a "[" that is not closed'],
  ['an edge without an end', 'graph [\nedge [ source 2 ] ]', 'line 2: no target'],
  ['invalid XML', '<graphml>\n<edge></graphml>', 'line 2: invalid XML'],
  ['a truncated Inet file', '2 5\n0 7 8\n1 9 1\n0 1 25', 'Inet'],
  ['two tables', '|u|v|\n|-|-|\n|1|2|\n\n|u|v|\n|-|-|\n|3|4|', 'line 5: a second table'],
  ['GraphML in CDATA', '<a>\n<![CDATA[<graphml><node id="a"/></graphml>]]></a>', 'line 2: GraphML that is only a text'],
  ['an empty graph', 'graph [ ]', 'GML without nodes'],
  ['DOT', 'digraph G {\na -> b\n}', 'DOT'],
  ['Pajek', '*Vertices 2\n*Edges\n1 2', 'Pajek'],
  ['deep GML', `graph [ ${'a [ '.repeat(100_000)}`, 'deeply nested'],
  ['deep GraphML', `<graphml>${'<a>'.repeat(100_000)}`, 'deeply nested'],
])('%s is refused with its cause', (_, text, cause) => {
  expect(read(text)).toMatch(/^refused/);
  expect(read(text)).toContain(cause);
});

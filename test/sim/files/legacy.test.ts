/** The frozen readers give what version 0.4.0 gave, also where that was wrong: stored runs depend on it. */
import { expect, test } from 'vitest';
import { parseDelays, parseSessions, parseTopology } from '../../../sim/files/legacy/readers.ts';
import { outcomeOf, sample } from './outcome.ts';

test.each([
  ['names are cut off', ',b,a\na,1,0\nb,0,2', '1 0 0 2'],
  ['the first line of a pair counts', 'a b 10\nb a 90', '0 10 10 0'],
  ['a unit is ignored', 'from,to,delay (us)\na,b,7', '0 7 7 0'],
  ['two links are a square', '1 2 3\n2 3 7', '2 3 3 7'],
  ['a diagonal above 0 adds a host', '1\n20 1', '0 1 20 1 0 1 20 1 0'],
  ['a pair without data has the median', '0 - 5\n- 0 7\n5 7 0', '0 5 5 7 0 7 5 7 0'],
  ['the delay of GML wins', 'graph [ edge [ source 0 target 1 weight 1 delay 25 ] ]', '0 25 25 0'],
  [
    'the first attribute of GraphML wins',
    '<graphml><key id="w" attr.name="weight"/><key id="d" attr.name="delay"/><edge source="a" target="b"><data key="w">1</data><data key="d">25</data></edge></graphml>',
    '0 1 1 0',
  ],
  ['BRITE has delays', 'Topology:\nEdges: (1)\n0 5 6 9 2', '0 2 2 0'],
])('delays: %s', (_, text, values) => {
  expect(parseDelays(text, { unit: 'us' }).delaysUs.join(' ')).toBe(values);
});

test.each([
  ['node1,node2\n1,2', '4 nodes with 2 links'],
  ['a peer#1\na peer#2', '2 nodes with 1 link'],
  [sample('as-rel.txt'), '11 nodes with 14 links'],
  [`graph [ ${'a [ '.repeat(100_000)}`, 'refused: deep nesting'],
])('graph %#', (text, form) => {
  expect(outcomeOf(() => parseTopology(text).form)).toContain(form);
});

test.each([
  ['node,start (ms),end (ms)\na,0,60', [0, 60e6]],
  ['a,1634551200000,1634551260000', [0, 60e6]],
  ['a,01.01.2003 00:00,2003-01-01T02:00+01:00', [0, 3_600e6]],
  ['a 2 1 2 3 NA', [1e6, 2e6, 3e6, 9e6]],
  [sample('event_trace.tab'), [0, 3_600e6]],
])('sessions %#', (text, changesUs) => {
  expect(parseSessions(text, 9e6).participants[0].changesUs).toEqual(changesUs);
});

/** Which table of delays is a square, half of one, or a list of links; and what is refused. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { parseDelays } from '../../../sim/files/delays.ts';
import { withData } from '../../../sim/scenario/data.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { caseNamed } from '../../support/data-files.ts';

/** The rows, with a slash between them, or the flaw. */
function read(text: string, most?: number): string {
  const delays = parseDelays('a', text, most);
  if ('found' in delays) return `found ${delays.found}, expected ${delays.expected}`;
  const { size, values } = delays;
  return Array.from({ length: size }, (_, row) => values.slice(row * size, (row + 1) * size).join(' ')).join(' / ');
}

const THREE = '0 1 2 / 1 0 3 / 2 3 0';

describe('a square', () => {
  test.each([
    ['of one host', '0', '0'],
    ['may differ by direction', '0 1\n2 0', '0 1 / 2 0'],
    ['may have a delay of 0', '0 0\n2 0', '0 0 / 2 0'],
    ['of three may differ by direction if its diagonal is 0', '0 1 2\n4 0 3\n5 6 0', '0 1 2 / 4 0 3 / 5 6 0'],
    ['of three may have a diagonal if it is symmetric', '1 4 5\n4 1 6\n5 6 1', '1 4 5 / 4 1 6 / 5 6 1'],
    ['of four may have both', '1 2 3 4\n5 1 6 7\n8 9 1 2\n3 4 5 1', '1 2 3 4 / 5 1 6 7 / 8 9 1 2 / 3 4 5 1'],
    ['without a diagonal', '- 1 2\n1 - 3\n2 3 -', THREE],
    ['with data only above the diagonal', '0 1 2\nNA 0 3\n-1 ? 0', THREE],
    ['with data only below the diagonal', '0 NA -1\n1 0 ?\n2 3 0', THREE],
    ['with names above', 'a b c\n0 1 2\n1 0 3\n2 3 0', THREE],
    ['with names before', '0 1 2\n1 0 3\n2 3 0'.replace(/^/gm, '7 '), THREE],
    ['with names above and before', 'a b c\na 0 1 2\nb 1 0 3\nc 2 3 0', THREE],
    ['with numbers above and before', ',5,6,7\n5,0,1,2\n6,1,0,3\n7,2,3,0', THREE],
    ['with an empty corner that is a part of the diagonal', ',1,2\n1,,3\n2,3,', THREE],
    ['with two titles', 'Delays\nms\n0 1 2\n1 0 3\n2 3 0', THREE],
    ['with a title above the names', 'Delays\na b\n0 1\n2 0', '0 1 / 2 0'],
  ])('%s', (_, text, rows) => {
    expect(read(text)).toBe(rows);
  });

  test('gives a pair without data the median of each row, in which 0 counts and the diagonal does not', () => {
    const text = '0 - 0 9 5\n- 0 8 2 4\n0 8 0 1 1\n9 2 1 0 1\n5 4 1 1 0';
    expect(read(text)).toBe('0 5 0 9 5 / 4 0 8 2 4 / 0 8 0 1 1 / 9 2 1 0 1 / 5 4 1 1 0');
  });

  test('says how many pairs had no data', () => {
    expect(parseDelays('a', '0 - - 1\n- 0 1 1\n- 1 0 1\n1 1 1 0')).toMatchObject({
      form: '4 hosts; 2 pairs without data: the median of the row',
    });
  });
});

describe('half a square', () => {
  test.each([
    ['below, with the diagonal', '0\n1 0\n2 3 0', THREE],
    ['below, without it', '1\n2 3', THREE],
    ['above, with the diagonal', '0 1 2\n0 3\n0', THREE],
    ['above, without it', '1 2\n3', THREE],
    ['above, with a delay below 1', '1 2\n0.5', '0 1 2 / 1 0 0.5 / 2 0.5 0'],
    ['of four hosts', '1 2 3\n4 5\n6', '0 1 2 3 / 1 0 4 5 / 2 4 0 6 / 3 5 6 0'],
    ['with names', 'a b c\na 0\nb 1 0\nc 2 3 0', THREE],
  ])('%s', (_, text, rows) => {
    expect(read(text)).toBe(rows);
  });
});

describe('links', () => {
  test.each([
    ['three of them are no square', '1 2 1\n2 3 2\n1 3 9', '0 1 3 / 1 0 2 / 3 2 0'],
    ['may have a delay of 0', 'x,y,0\ny,z,2'.replace(/^/, 'from,to,ms\n'), '0 0 2 / 0 0 2 / 2 2 0'],
    ['without data are no path', '1,2 -1\n2,3 2\n1,3 5', '0 7 5 / 7 0 2 / 5 2 0'],
    ['with a word for no data are no path', '1,2 NA\n2,3 2\n1,3 5', '0 7 5 / 7 0 2 / 5 2 0'],
    ['that lack one pair add up', '1,2 1\n1,3 9\n1,4 1\n2,3 1\n2,4 1', '0 1 2 1 / 1 0 1 1 / 2 1 0 2 / 1 1 2 0'],
    [
      'of all pairs are measured, also with 0 and without data',
      '1,2 0\n1,3 9\n1,4 -1\n2,3 1\n2,4 3\n3,4 NA',
      '0 0 9 9 / 0 0 1 3 / 9 1 0 9 / 3 3 3 0',
    ],
    ['in GML', 'graph [\nedge [ source 1 target 2 delay 4 ]\n]', '0 4 / 4 0'],
  ])('%s', (_, text, rows) => {
    expect(read(text)).toBe(rows);
  });
});

describe('it is refused', () => {
  const HOUR = 'expected a delay from 0 to an hour';
  const NONE = 'found no delays, expected a square of numbers, or a pair of hosts in each line';

  test.each([
    ['', 'found no numbers, expected a row for each host'],
    ['Delays', 'found no numbers, expected a row for each host'],
    ['0 100\n100 0', '0 100 / 100 0'],
    ['0 100\n101 0', `found "101" as value 1 in line 2, ${HOUR}`],
    ['1,2 100', '0 100 / 100 0'],
    ['1,2 5\n2,3 101', `found a delay of 101, ${HOUR}`],
    ['0 1 2 3\n1 0 2 3', 'found 4 values in line 1, expected 2, because the file has 2 rows'],
    ['0 1 2\n1 0 3\n2', 'found 1 value in line 3, expected 3, because the file has 3 rows'],
    ['0;1,5;2\n1;0\n2;1;0', 'found 2 values in line 2, expected 3, because the file has 3 rows'],
    ['0 -\n- 0', 'found no delay for host 2, expected at least one'],
    [
      '1 2\n2 3\n3 4',
      'found no delay for any link, expected a number for each link; without them it can be a `topology`',
    ],
    ['1,2 5\n2,3 -1', 'found no path from 1 to 3, expected a connected graph'],
    ['1\n2\n3', NONE],
    ['<graphml><graph></graphml>', NONE],
  ])('%j: %s', (text, expected) => {
    expect(read(text, 100)).toBe(expected);
  });

  test('with more than 4,000 hosts', () => {
    const nodes = Array.from({ length: 4_000 }, (_, id) => `node [ id ${id} ]`).join(' ');
    expect(read(`graph [ ${nodes} ]`)).toMatch(/^found no delay for any link/);
    expect(read(`graph [ ${nodes} node [ id more ] ]`)).toBe('found 4001 hosts, expected at most 4000');
  });
});

test.each([
  ['a b x\nc d y', 'no delays', 'a square of numbers, or a pair of hosts in each line'],
  ['a b\nb c', 'no delay for any link', 'a number for each link; without them it can be a `topology`'],
  ['a b 1\nb c 4000', 'a delay of 4000', 'a delay from 0 to an hour'],
  ['a b 1\nc d 1', 'no path from a to c', 'a connected graph'],
  ['# none', 'no numbers', 'a row for each host'],
  ['0 1 2 3\n1 0 2\n1 1 0 3\n1 1 1 0', '3 values in line 2', '4, because the file has 4 rows'],
  ['0 1 2 3\n1\n1 1 0 3\n1 1 1 0', '1 value in line 2', '4, because the file has 4 rows'],
  ['0 1 2 3\n1 0 2 x\n1 1 0 3\n1 1 1 0', '"x" as value 4 in line 2', 'a delay from 0 to an hour'],
  ['0 4000 2 3\n1 0 2 3\n1 1 0 3\n1 1 1 0', '"4000" as value 2 in line 1', 'a delay from 0 to an hour'],
  ['0 -1 1 1\n-1 0 -1 -1\n1 -1 0 1\n1 -1 1 0', 'no delay for host 2', 'at least one'],
])('delays as %j', (text, found, expected) => {
  expect(parseDelays('t', text, 3_600)).toEqual({ found, expected });
});

test('delays without data are those of the other direction, or the median of the row', () => {
  const delays = parseDelays('t', '0 1 2 3\n9 0 ? 5\n2 ? 0 6\n? 5 6 0');
  expect(delays).toMatchObject({ size: 4, form: '4 hosts; 1 pair without data: the median of the row' });
  expect([...(delays as { values: Float64Array }).values]).toEqual([0, 1, 2, 3, 9, 0, 9, 5, 2, 6, 0, 6, 3, 5, 6, 0]);
});

test.each([
  ['a single link', '1 2 5', '0 5 5 0'],
  ['three links with no more than 1 on the diagonal', '1 2 5\n3 1 7\n2 3 1', '0 5 6 5 0 1 6 1 0'],
  ['two links with names', 'from to ms\na b 1\nb c 2', '0 1 3 1 0 2 3 2 0'],
  ['a negative link beside two of 0', '1,2 -1\n2,3 0\n1,3 0', '0 0 0 0 0 0 0 0 0'],
  ['a square of one host with its name', ',7\n7,0', '0'],
  ['a square of two with an empty diagonal', ',1\n2,', '0 1 2 0'],
  ['a square with numbers above, and a gap in its first row', ',5,6,7\n5,0,,2\n6,1,0,3\n7,2,3,0', '0 1 2 1 0 3 2 3 0'],
  ['a square below a title with empty cells', 'Delays,,\n0,1,2\n1,0,3\n2,3,0', '0 1 2 1 0 3 2 3 0'],
])('delays: %s', (_, text, values) => {
  const delays = parseDelays('a', text);
  expect('found' in delays ? delays : delays.values.join(' ')).toBe(values);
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

/** Names, units and directions in a file of delays count, and two possible readings are refused. */
import { describe, expect, test } from 'vitest';
import { parseDelays } from '../../../sim/files/delays.ts';
import type { DelayOptions } from '../../../sim/files/options.ts';
import { outcomeOf, sample } from './outcome.ts';

/** The rows in milliseconds, with a slash between them. */
function read(text: string, options?: DelayOptions): string {
  return outcomeOf(() => {
    const { size, delaysUs } = parseDelays(text, options);
    const ms = Array.from(delaysUs, (us) => us / 1_000);
    return Array.from({ length: size }, (_, row) => ms.slice(row * size, (row + 1) * size).join(' ')).join(' / ');
  });
}

const THREE = '0 10 20 / 10 0 30 / 20 30 0';
/** A link of 25 ms, and then one of 40 ms. */
const LINE = '0 25 65 / 25 0 40 / 65 40 0';
const gml = (inside: string) => `graph [\n${inside}\n]`;
const graphml = (keys: string, edges: string, edgedefault = 'undirected') =>
  `<graphml>${keys}<graph edgedefault="${edgedefault}">${edges}</graph></graphml>`;

describe('a matrix', () => {
  test.each([
    ['of one host', '0', '0'],
    ['that differs by direction', '0 1 2\n4 0 3\n5 6 0', '0 1 2 / 4 0 3 / 5 6 0'],
    ['without any delay', '0 0\n0 0', '0 0 / 0 0'],
    ['with a diagonal, if it is symmetric', '1 4 5\n4 1 6\n5 6 1', '1 4 5 / 4 1 6 / 5 6 1'],
    ['of three zones', 'zone,a,b,c\na,0.1,2,3\nb,4,0.1,5\nc,3,5,0.1', '0.1 2 3 / 4 0.1 5 / 3 5 0.1'],
    ['of three zones without names', '0.1,2,3\n4,0.1,5\n3,5,0.1', '0.1 2 3 / 4 0.1 5 / 3 5 0.1'],
    ['with dashes on the diagonal', '- 10 20\n10 - 30\n20 30 -', THREE],
    ['with an empty diagonal', ',10,20\n10,,30\n20,30,', THREE],
    ['with an empty first cell', ',1.5,2\n1.5,0,3\n2,3,0', '0 1.5 2 / 1.5 0 3 / 2 3 0'],
    ['in a block of code', '```csv\n0,10,20\n10,0,30\n20,30,0\n```', THREE],
    ['with data on one side only', '0 10 20\nNA 0 30\n-1 ? 0', THREE],
    ['with names above', 'a b c\n0 10 20\n10 0 30\n20 30 0', THREE],
    ['with words in the corner', 'from \\ to a b c\na 0 10 20\nb 10 0 30\nc 20 30 0', THREE],
    ['with hosts that are called src and dst', ',src,dst,c\nsrc,0,10,20\ndst,10,0,30\nc,20,30,0', THREE],
    ['with row numbers', '1 0 10 20\n2 10 0 30\n3 20 30 0', THREE],
    ['of pandas', ',0,1,2\n0,0,10,20\n1,10,0,30\n2,20,30,0', THREE],
    ['of pandas with NaN on the diagonal', ',0,1,2\n0,,10,20\n1,10,,30\n2,20,30,', THREE],
    ['of pandas without an index', '0,1,2\n0,10,20\n10,0,30\n20,30,0', THREE],
    ['of R', '"","V1","V2","V3"\n"1",0,10,20\n"2",10,0,30\n"3",20,30,0', THREE],
    ['of R without a corner', '"V1" "V2" "V3"\n"1" 0 10 20\n"2" 10 0 30\n"3" 20 30 0', THREE],
    ['of R with changed names', ',b.1,a.1,c\na-1,10,0,20\nb-1,0,10,30\nc,30,20,0', THREE],
    ['with columns in another order', 'x,c,a,b\na,20,0,10\nb,30,10,0\nc,0,20,30', THREE],
    ['with numbers as names, in another order', 'AS,9,7,8\n7,20,0,10\n8,30,10,0\n9,0,20,30', THREE],
    ['pasted with tabs, with a region "na"', 'region\tna\teu\tsa\nna\t\t10\t20\neu\t10\t\t30\nsa\t20\t30', THREE],
    ['with titles', 'Delays\nbetween our three small hosts\n0 10 20\n10 0 30\n20 30 0', THREE],
    ['that does not begin in column A', 'Delays,,,,\n,,a,b,c\n,a,0,10,20\n,b,10,0,30\n,c,20,30,0', THREE],
    ['with totals', ',a,b,c,Total\na,0,10,20,30\nb,10,0,30,40\nc,20,30,0,50\nTotal,30,40,50,120', THREE],
    ['with several separators', '0 10,20\n10;0;30\n20 30 0', THREE],
    ['with tabs for alignment', '0\t\t10\t20\n10\t0\t30\n20\t30\t\t0', THREE],
    [
      'in Markdown',
      'Some text.\n\n| ms | a | b | c |\n|---|:-:|--:|---|\n| **a** | | 10 | 20 |\n| **b** | 10 | | 30 |\n| **c** | 20 | 30 | |\n\nMore, text.',
      THREE,
    ],
  ])('%s', (_, text, rows) => {
    expect(read(text)).toBe(rows);
  });

  test('finds cells by their names; a host with only a row and one with only a column may be a typo', () => {
    const text = 'from,a,b,only column\na,,1,2\nonly row,3,4,5\nb,1,,6';
    expect(read(text)).toMatch(/^refused in line 3: no column for only row, and no row for only column.*`exact-names/);
    expect(read(text, { 'exact-names': true })).toBe('0 3 1 2 / 3 0 4 5 / 1 4 0 6 / 2 5 6 0');
    expect(parseDelays(text, { 'exact-names': true }).names).toEqual([['a', 'only row', 'b', 'only column']]);
  });

  test('may have more columns than rows', () => {
    expect(read('from,a,b,c\na,0,10,20\nb,10,0,30')).toBe(THREE);
  });

  test('gives a pair without data the median of each row, in which 0 counts and the diagonal does not', () => {
    const text = '0 - 0 9 5\n- 0 8 2 4\n0 8 0 1 1\n9 2 1 0 1\n5 4 1 1 0';
    expect(read(text, { zeros: 'delay' })).toBe('0 5 0 9 5 / 4 0 8 2 4 / 0 8 0 1 1 / 9 2 1 0 1 / 5 4 1 1 0');
    expect(parseDelays(text, { zeros: 'delay' }).form).toBe(
      '5 hosts; a matrix; one way in ms; 1 pair without data: the median of the row',
    );
  });

  test.each([
    ['below, with the diagonal', '0\n10 0\n20 30 0'],
    ['below, without it', '10\n20,30'],
    ['above, with the diagonal', '0 10 20\n0 30\n0'],
    ['above, without it', '10 20\n30'],
    ['below, in a spreadsheet', ';;\n10;;\n20;30;'],
    ['above, in a spreadsheet', ',10,20\n,,30\n,,'],
    ['below, with names', 'a b c\na 0\nb 10 0\nc 20 30 0'],
    ['below, with names and without the diagonal', ',a,b\nb,10\nc,20,30'],
    ['below, with names and an empty diagonal', ',a,b,c\na,,,\nb,10,,\nc,20,30,'],
    ['above, with names', 'a b c\na 0 10 20\nb 0 30\nc 0'],
    ['above, with names and an empty diagonal', ',a,b,c\na,,10,20\nb,,,30\nc,,,'],
  ])('may be half: %s', (_, text) => {
    expect(read(text)).toBe(THREE);
  });
});

describe('links', () => {
  test.each([
    ['two are no square', '1 2 25\n2 3 40', LINE],
    ['three are no square', '1 2 25\n2 3 40\n1 3 65', LINE],
    ['with an unknown header', 'von;nach;Laufzeit\na;b;25\nb;c;40', LINE],
    ['with nodes that have the names of columns', 'a,b,ms\na,b,25\nb,c,40', LINE],
    ['with the delay first', 'latency,dst,src\n25,b,a\n40,c,b', LINE],
    ['of pandas', ',source,target,weight\n0,a,b,25\n1,b,c,40', LINE],
    ['of R', '"from" "to" "delay"\n"1" "a" "b" 25\n"2" "b" "c" 40', LINE],
    [
      'of SNAP, directed',
      '# Directed graph: a.txt\n0 1 10\n1 2 20\n2 3 30\n3 0 40',
      '0 10 30 60 / 90 0 20 50 / 70 80 0 30 / 40 50 70 0',
    ],
    ['of Gephi', 'Source,Target,Type,Id,Label,Weight\na,b,Undirected,0,,25\nb,c,Undirected,1,,40', LINE],
    ['of NetworkX', "1 2 {'weight': 1, 'delay': 25}\n2 3 {'delay': np.float64(40.0), 'weight': 1}", LINE],
    ['of NumPy', '1.0e+00 2.0e+00 2.5e+01\n2.0e+00 3.0e+00 4.0e+01', LINE],
    ['of psql', ' src | dst | rtt\n-----+-----+-----\n a   | b   |  50\n b   | c   |  80\n(2 rows)', LINE],
    ['with many columns', 'time,src,dst,loss,rtt_ms,rtt_stddev\n1,a,b,0,50,3\n2,b,c,0,80,4', LINE],
    ['without data are no path', '1,2 25\n2,3 40\n1,3 -1', LINE],
    ['that are parallel give the fastest', 'a b 90\na b 25\nb c 40', LINE],
    ['may differ by direction', 'a b 10\nb a 90\nb c 1', '0 10 11 / 90 0 1 / 91 1 0'],
    ['of Inet have no lines for nodes', '3 2\n0 70 80\n1 90 10\n2 30 30\n0 1 25\n1 2 40', LINE],
    ['of BRITE', 'Topology:\nEdges: (2)\n0 5 6 900 25 10 -1 -1 E_RT U\n1 6 7 900 40 10 -1 -1 E_RT U', LINE],
    [
      'in GML have a delay, and not a weight',
      gml('edge [ source 0 target 1 weight 1 delay 25 ] edge [ source 1 target 2 weight 1 delay 40 ]'),
      LINE,
    ],
    [
      'in GraphML too, also by default',
      graphml(
        '<key id="w" for="edge" attr.name="weight"/><key id="d" for="edge" attr.name="delay"><default>40</default></key>',
        '<edge source="a" target="b"><data key="w">1</data><data key="d">25</data></edge><edge source="b" target="c"/>',
      ),
      LINE,
    ],
    [
      'that are undirected are parallel in any order',
      gml('edge [ source 0 target 1 delay 90 ] edge [ source 1 target 0 delay 25 ]'),
      '0 25 / 25 0',
    ],
  ])('%s', (_, text, rows) => {
    expect(read(text)).toBe(rows);
  });

  const RING = [0, 1, 2].map((from) => [from, (from + 1) % 3]);

  test.each([
    ['GML', gml(`directed 1 ${RING.map(([a, b]) => `edge [ source ${a} target ${b} delay 1 ]`).join(' ')}`)],
    [
      'GraphML',
      graphml(
        '<key id="d" attr.name="delay"><default>1</default></key>',
        RING.map(([a, b]) => `<edge source="${a}" target="${b}"/>`).join(''),
        'directed',
      ),
    ],
    ['Gephi', `Source,Target,Type,Weight\n${RING.map(([a, b]) => `${a},${b},Directed,1`).join('\n')}`],
  ])('a directed ring in %s leads one way round', (_, text) => {
    expect(read(text)).toBe('0 1 2 / 2 0 1 / 1 2 0');
    expect(read(text, { directed: false })).toBe('0 1 1 / 1 0 1 / 1 1 0');
  });

  test('all pairs are a measurement, in which each direction stays as it is', () => {
    const text = 'from,to,delay\na,b,10\nb,a,90\na,c,20\na,d,30\nb,c,40\nb,d,-1\nd,b,250\nc,d,60';
    expect(read(text)).toBe('0 10 20 30 / 90 0 40 250 / 20 40 0 60 / 30 250 60 0');
  });

  test('the two forms of the King data set are equal', () => {
    expect(read(sample('mking-small'), { unit: 'us' })).toBe(read(sample('matrix-small'), { unit: 'us' }));
    expect(parseDelays(sample('mking-small')).size).toBe(12);
  });
});

describe('units and numbers', () => {
  test.each([
    ['in the header', 'from,to,delay (us)\na,b,1500'],
    ['at the end of a name', 'from,to,delay_us\na,b,1500'],
    ['in a comment with the names', '# from to delay [s]\na b 0.0015'],
    ['in the corner', 'µs,a,b\na,0,1500\nb,1500,0'],
    ['in a row below the header', 'from,to,delay\n,,[us]\na,b,1500'],
    ['in a row below the names of hosts', 'host,a,b\n,us,us\na,0,1500\nb,1500,0'],
    ['in a title', 'Delays (us)\n0 1500\n1500 0'],
    ['in the cells', ',a,b\na,0,1.5ms\nb,1500 us,0'],
    ['in cells between spaces', 'a b 1500 us'],
    ['in the values of GML', gml('edge [ source 0 target 1 latency "1500 us" ]')],
    ['in the attributes of the graph', gml('delay_unit "us" edge [ source 0 target 1 delay 1500 ]')],
    ['as a length', 'from,to,distance (km)\na,b,300'],
    ['with decimal commas', '0;1,500\n1,500;0'],
    ['with decimal commas between spaces', '0 1,5\n1,5 0'],
    ['with decimal commas in quotes', '0,"1,5"\n"1,5",0'],
    ['with thousands', 'us\ta\tb\na\t0.0\t1,500\nb\t1,500.0\t0'],
    ['with German thousands', 'us;a;b\na;0;1.500\nb;1.500,0;0'],
    ['with French thousands', 'us;a;b\na;0;1\u202f500\nb;1 500;0'],
  ])('%s', (_, text) => {
    expect(read(text)).toBe('0 1.5 / 1.5 0');
  });

  test('`unit: km` takes the length of a link, and `round-trip` half of it', () => {
    const text = gml('edge [ source 0 target 1 delay 7 length 400 ]');
    expect(read(text, { unit: 'km', 'round-trip': true })).toBe('0 1 / 1 0');
  });
});

describe('two readings are refused with the line and the setting that decides', () => {
  const GAP = 'a b 200\na c 10\nb c 10\na d 10\nb d 10';

  test.each<[string, string, number, DelayOptions, string]>([
    ['a diagonal above 0', '0.1\n20 0.1\n30 40 0.1', 1, { diagonal: true }, '0.1 20 30 / 20 0.1 40 / 30 40 0.1'],
    ['a matrix or three links', '1 20 30\n21 1 40\n31 41 1', 1, { form: 'matrix' }, '1 20 30 / 21 1 40 / 31 41 1'],
    ['a measurement with a gap', GAP, 1, { form: 'pairs' }, '0 200 10 10 / 200 0 10 10 / 10 10 0 10 / 10 10 10 0'],
    ['a graph with a slow link', GAP, 1, { form: 'links' }, '0 20 10 10 / 20 0 10 10 / 10 10 0 20 / 10 10 20 0'],
    [
      'a pair that was measured three times',
      `${GAP}\nc d 1\nc d 5\nc d 3`,
      7,
      { form: 'pairs' },
      '0 200 10 10 / 200 0 10 10 / 10 10 0 3 / 10 10 3 0',
    ],
    ['several delays', 'src,dst,min_rtt,avg_rtt\na,b,1,2', 1, { columns: { delay: 'avg_rtt' } }, '0 1 / 1 0'],
    ['no name of a delay', 'src,dst,min,avg\na,b,1,2', 1, { columns: { delay: 'avg' } }, '0 2 / 2 0'],
    ['a bandwidth', 'from,to,bandwidth\na,b,2', 1, { columns: { delay: 3 } }, '0 2 / 2 0'],
    ['columns without names', 'a b 100 2', 1, { columns: { from: 1, to: 2, delay: 4 } }, '0 2 / 2 0'],
    ['names or delays', ',1,2\n1,,3\n2,3,', 1, { header: true }, '0 3 / 3 0'],
    ['thousands or decimals', '0\t950\n1,200\t0', 2, { decimal: 'point' }, '0 950 / 1200 0'],
    ['a unit in a sentence', '# measured in us\n0 2000\n2000 0', 1, { unit: 'us' }, '0 2 / 2 0'],
    ['a 0 that is a delay', '0 0\n2 0', 1, { zeros: 'delay' }, '0 0 / 2 0'],
    ['a half that is filled with 0', '0 0 0\n10 0 0\n20 30 0', 1, { zeros: 'missing' }, THREE],
    [
      'a failed measurement',
      `${GAP}\nc d 0\nd c 7`,
      6,
      { zeros: 'missing' },
      '0 200 10 10 / 200 0 10 10 / 10 10 0 7 / 10 10 7 0',
    ],
    ['a triangle with a slow side', 'a b 25\nb c 40\na c 99', 3, { form: 'links' }, LINE],
    ['a large diagonal', ',a,b\na,9,1\nb,1,9', 2, { form: 'matrix' }, '9 1 / 1 9'],
    ['a half whose edge is smallest', '10\n20 11\n30 21 12', 1, { diagonal: true }, '10 20 30 / 20 11 21 / 30 21 12'],
    ['names that differ only in case', 'a Lima 25\nlima Lima 40', 2, { 'exact-names': true }, LINE],
    ['rows and columns with different names', ',x,y\na,0,1\nb,1,0', 1, { 'rest-in-order': true }, '0 1 / 1 0'],
    [
      'a directed link without a way back',
      gml('directed 1 edge [ source 0 target 1 delay 1 ]'),
      2,
      { directed: true },
      '0 1 / 1 0',
    ],
    ['a title about round trips', '# RTT between our hosts\n0 4\n4 0', 1, { 'round-trip': true }, '0 2 / 2 0'],
    ['more than an hour', '0 4e6\n4e6 0', 1, { unit: 'us' }, '0 4000 / 4000 0'],
  ])('%s', (_, text, line, options, rows) => {
    expect(read(text)).toMatch(new RegExp(`^refused in line ${line}: .*\`${Object.keys(options)[0]}`));
    expect(read(text, options)).toBe(rows);
  });

  test('a unit of the file that the scenario contradicts', () => {
    expect(read('from,to,delay (us)\na,b,1', { unit: 'ms' })).toMatch(/^refused in line 1: .*`unit: us`/);
  });
});

test.each([
  ['# only a comment', 'no rows'],
  ['0 1 2 3\n1 0 2\n1 1 0 3\n1 1 1 0', 'line 2: 3 values'],
  ['0 1 2\n1 0\n2 1 0', 'line 2: 2 values'],
  ['0 1 2 3\n1 0 4 5\n2 4 0 6', 'line 1: 4 values'],
  ['a b c\na 10 20\nb 10 30\nc 20 30', 'line 2: 2 values'],
  ['0 1 2 3\n1 0 2 slow\n1 1 0 3\n1 1 1 0', 'line 2: slow'],
  [',a,b\na,0,1\na,1,0', 'line 3: "a" a second time'],
  ['from,to,delay\na,b,10,5', 'line 2: 4 cells'],
  ['from,to,delay\na,b,1\nb,c,slow', 'line 3: slow'],
  ['0 -1 1 1\n-1 0 -1 -1\n1 -1 0 1\n1 -1 1 0', 'no delay for host 2'],
  ['1 2\n2 3\n3 4', 'no delay for any link'],
  [
    'src,dst,timestamp,min,avg,max\na,b,7,1,2,3',
    'min, avg, max; expected one column for `delay`; `columns: { delay: avg }`',
  ],
  ['a b 1\nb c NA', 'line 2: no path from a to c, and no delay'],
  ['０,１．５\n1.5,0', 'line 1: ０; expected a number in ASCII digits'],
  ['#REF!,1.5\n1.5,0', 'line 1: #REF!'],
  ['a b 1\nc d 1', 'no path from a to c'],
  [gml('edge [ source 0 target 1 weight 1 length 9 ]'), '"weight", "length"'],
  [Array.from({ length: 4_000 }, (_, host) => `0 ${host + 1} 1`).join('\n'), '4001 hosts'],
])('the refusal of file %# names the cause', (text, cause) => {
  expect(read(text)).toMatch(/^refused/);
  expect(read(text)).toContain(cause);
});

test.each<[string, DelayOptions, number]>([
  ['rtt', {}, 4],
  ['ping (ms)', {}, 4],
  ['avgRTT', {}, 4],
  ['rttms', {}, 4],
  ['srtt', {}, 4],
  ['pingtime', {}, 4],
  ['Round-trip time', {}, 4],
  ['latency (RTT)', {}, 4],
  ['ping', { 'round-trip': false }, 8],
  ['one_way_ping', {}, 8],
  ['rtt/2', {}, 8],
  ['mapping delay', {}, 8],
])('a 8 in the column %j, with %j, is a one-way delay of %d', (name, options, ms) => {
  expect(read(`from,to,${name}\na,b,8`, options)).toBe(`0 ${ms} / ${ms} 0`);
});

test('a title may say that round trips were halved', () => {
  expect(read('# One-way delays, from the RTT\n0 4\n4 0')).toBe('0 4 / 4 0');
});

test('in a sparse graph, a path may be faster than a link, and the report says so', () => {
  const { delaysUs, form } = parseDelays('a b 1\nb c 1\na c 9\nc d 1\nd e 1\ne f 1');
  expect([delaysUs[2], form]).toEqual([2_000, expect.stringContaining('1 link slower than a path')]);
});

test('a link of a graph may have no delay', () => {
  expect(read('a b 0\nb c 5')).toBe('0 0 5 / 0 0 5 / 5 5 0');
});

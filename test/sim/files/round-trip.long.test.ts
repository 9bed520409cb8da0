/** A random matrix, graph or session table is read back equal, in each form and however it is saved. */

import { expect } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { parseDelays } from '../../../sim/files/delays.ts';
import { parseTopology } from '../../../sim/files/graph.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';
import { decodeText } from '../../../sim/files/text.ts';
import { SAVED } from '../../support/data-files.ts';
import { fc, test } from '../../support/property.ts';
import { outcomeOf } from './outcome.ts';

type Cells = readonly (readonly (string | number)[])[];

/** As programs and people write a table. */
const layouts = fc.record({
  separator: fc.constantFrom(',', ';', '\t', '|', ' '),
  quotes: fc.boolean(),
  decimalComma: fc.boolean(),
  above: fc.constantFrom('', 'Measurements\n\n', '# from the laboratory, 2026\n'),
  emptyRows: fc.boolean(),
  padded: fc.boolean(),
  saved: fc.constantFrom(...Object.keys(SAVED)),
});

type Layout = typeof layouts extends fc.Arbitrary<infer T> ? T : never;

function write(rows: Cells, { separator, quotes, decimalComma, above, emptyRows, padded, saved }: Layout): string {
  const width = padded ? Math.max(...rows.map(({ length }) => length)) : 0;
  const format = (cell: string | number) => {
    if (typeof cell === 'number') return decimalComma && separator !== ',' ? String(cell).replace('.', ',') : cell;
    return quotes || (separator === ' ' && !/^\S+$/.test(cell)) ? `"${cell}"` : cell;
  };
  const lines = rows.map((row) => row.map(format).join(separator) + separator.repeat(Math.max(0, width - row.length)));
  return decodeText(SAVED[saved](`${above}${lines.join(emptyRows ? '\n\n' : '\n')}\n`));
}

const NAMES = ['Lima', 'São Paulo', 'eu-west-1', 'peer#2', 'na', 'Zürich', '10.0.0.7', 'b'];
const names = (least: number) => fc.shuffledSubarray(NAMES, { minLength: least });
/** In milliseconds, with up to two decimals. No delay is twice another, as a diagonal would be. */
const delay = fc.integer({ min: 10_000, max: 19_999 }).map((hundredths) => hundredths / 100);

const matrices = names(4).chain((hosts) => {
  const exactly = { minLength: hosts.length, maxLength: hosts.length };
  const rows = fc.array(fc.array(delay, exactly), exactly);
  return fc.record({
    hosts: fc.constant(hosts),
    ms: rows.map((all) => all.map((row, from) => row.map((value, to) => (from === to ? 0 : value)))),
    columns: fc.shuffledSubarray(indices(hosts.length), exactly),
  });
});

const toUs = (ms: readonly (readonly number[])[]) => Uint32Array.from(ms.flat(), (value) => Math.round(value * 1_000));

test.prop([matrices, layouts])('a matrix, and its pairs', ({ hosts, ms, columns }, layout) => {
  const pairs = ms.flatMap((row, from) => row.flatMap((value, to) => (from === to ? [] : [[from, to, value]])));
  const forms: Record<string, string> = {
    square: write(ms, layout),
    named: write(
      [
        ['', ...columns.map((to) => hosts[to])],
        ...ms.map((row, from) => [hosts[from], ...columns.map((to) => row[to])]),
      ],
      layout,
    ),
    markdown: [
      ['ms', ...hosts],
      hosts.map(() => '---'),
      ...ms.map((row, from) => [hosts[from], ...row.map((value) => value || '')]),
    ]
      .map((row) => `| ${row.join(' | ')} |`)
      .join('\n'),
    pairs: write(
      [['from', 'to', 'delay'], ...pairs.map(([from, to, value]) => [hosts[from], hosts[to], value])],
      layout,
    ),
    numberedPairs: write(pairs, { ...layout, separator: layout.separator === '|' ? ',' : layout.separator }),
    king: pairs.map(([from, to, value]) => `${from + 1},${to + 1} ${value}`).join('\n'),
  };
  for (const [form, text] of Object.entries(forms)) expect(parseDelays(text).delaysUs, form).toEqual(toUs(ms));
  expect(parseDelays(forms.named).names).toEqual([hosts]);
});

test.prop([matrices, layouts, fc.nat(1), fc.boolean()])('half a matrix', ({ ms }, layout, gap, isLower) => {
  const symmetric = ms.map((row, from) => row.map((_, to) => ms[Math.max(from, to)][Math.min(from, to)]));
  const half = symmetric.map((row, from) => (isLower ? row.slice(0, from + 1 - gap) : row.slice(from + gap)));
  const text = write(half, layout);
  // By chance, the edge of a half without its diagonal may have the smallest numbers.
  const isInDoubt = gap === 1 && outcomeOf(() => parseDelays(text).form).includes('`diagonal: false`');
  expect(parseDelays(text, isInDoubt ? { diagonal: false } : {}).delaysUs).toEqual(toUs(symmetric));
});

/** Trees: each node has a link to an earlier one. */
const trees = names(3).chain((nodes) =>
  fc.record({
    nodes: fc.constant(nodes),
    links: fc.tuple(...nodes.slice(1).map((_, at) => fc.tuple(fc.nat(at), fc.constant(at + 1), delay))),
  }),
);

test.prop([trees, layouts])('a graph', ({ nodes, links }, layout) => {
  const each = (format: (a: number, b: number, ms: number) => string) =>
    links.map((link) => format(...link)).join('\n');
  const named = links.map(([a, b, ms]) => [nodes[a], nodes[b], ms]);
  const forms: Record<string, string> = {
    snap: write(links, layout),
    pandas: write([['', 'source', 'target', 'weight'], ...named.map((row, index) => [index, ...row])], layout),
    gephi: write(
      [['Source', 'Target', 'Type', 'Weight'], ...named.map(([a, b, ms]) => [a, b, 'Undirected', ms])],
      layout,
    ),
    networkx: each((a, b, ms) => `${a} ${b} {'weight': 1, 'delay': ${ms}}`),
    gml: `graph [\n${each((a, b, ms) => `edge [ source ${a} target ${b} weight 1 delay ${ms} ]`)}\n]`,
    graphml: `<graphml><key id="d" attr.name="delay"/><graph>${each((a, b, ms) => `<edge source="${a}" target="${b}"><data key="d">${ms}</data></edge>`)}</graph></graphml>`,
    brite: `Topology:\nEdges:\n${each((a, b, ms) => `${b} ${a} ${b} 9 ${ms} 10 -1 -1 E_RT U`)}`,
    inet: `${nodes.length} ${links.length}\n${nodes.map((_, id) => `${id} 50 70\n`).join('')}${each((a, b, ms) => `${a} ${b} ${ms}`)}`,
  };
  const ms = nodes.map(() => nodes.map(() => 0));
  for (const [parent, node, link] of links)
    for (const other of indices(node)) ms[node][other] = ms[other][node] = ms[parent][other] + link;
  const ends = links.map(([a, b]) => [a, b]);
  for (const [form, text] of Object.entries(forms)) {
    expect(parseTopology(text).links, form).toEqual(ends);
    expect(parseDelays(text).delaysUs, form).toEqual(toUs(ms));
  }
  expect(parseTopology(each((a, b) => `${a}|${b}|-1`)).links, 'CAIDA').toEqual(ends);
});

/** The first session begins at 0, as dates do. */
const traces = names(1).chain((all) =>
  fc.tuple(
    ...all.map((name, index) =>
      fc
        .array(fc.tuple(fc.nat(5_000), fc.integer({ min: 1, max: 5_000 })), { minLength: 1, maxLength: 3 })
        .map((parts) => {
          let time = index === 0 ? -parts[0][0] : 0;
          return { name, seconds: parts.flat().map((part) => (time += part)) };
        }),
    ),
  ),
);

test.prop([traces, layouts])('sessions', (trace, layout) => {
  const rows = (format: (seconds: number) => string | number) =>
    trace.flatMap(({ name, seconds }) =>
      indices(seconds.length / 2).map((at) => [name, format(seconds[2 * at]), format(seconds[2 * at + 1])]),
    );
  const unix = (seconds: number) => 1_634_551_200 + seconds;
  const date = (seconds: number) => new Date(1_000 * unix(seconds)).toISOString();
  const forms: Record<string, Cells> = {
    seconds: rows(Number),
    durations: rows((seconds) => `${Math.floor(seconds / 60)}m${seconds % 60}s`),
    named: [
      ['end (ms)', 'node', 'start (ms)'],
      ...rows((seconds) => 1_000 * seconds).map(([name, up, down]) => [down, name, up]),
    ],
    unix: rows(unix),
    unixMicroseconds: rows((seconds) => unix(seconds) * 1e6),
    iso: rows(date),
    postgres: [
      ['peer_id', 'start', 'end'],
      ...rows((seconds) => date(seconds).replace('T', ' ').replace('.000Z', '+00')),
    ],
    availability: trace.map(({ name, seconds }) => [name, seconds.length / 2, ...seconds]),
    archive: [
      ['event_type', 'node_name', 'event_start_time', 'event_end_time'],
      ...rows(unix).flatMap((row) => [
        [1, ...row],
        [0, ...row],
      ]),
    ],
  };
  const expected = trace.map(({ name, seconds }) => ({ name, changesUs: seconds.map((each) => each * 1e6) }));
  for (const [form, cells] of Object.entries(forms))
    expect(parseSessions(write(cells, layout), 0).participants, form).toEqual(expected);
});

const PIECES = '0|1|2|3|1,5|-1|NA|a|b|from|to|delay|peer|up|down|ms|(us)|Total|"|#|{}|---|2026-01-01|graph [|]'.split(
  '|',
);
const pieces = fc.array(fc.array(fc.constantFrom('', ...PIECES), { maxLength: 5 }), { maxLength: 5 });
const settings = fc.record(
  {
    header: fc.boolean(),
    form: fc.constantFrom('matrix', 'pairs'),
    diagonal: fc.boolean(),
    columns: fc.constant({ to: 3 }),
  },
  { requiredKeys: [] },
);

test.prop([pieces, fc.constantFrom(',', ' ', '\t', '|'), settings], { numRuns: 500 })(
  'any other table is read or refused, and never crashes a reader',
  (rows, separator, options) => {
    const text = rows.map((row) => row.join(separator)).join('\n');
    const readers = [
      () => parseDelays(text, options),
      () => parseTopology(text, options),
      () => parseSessions(text, 1, options),
    ];
    for (const read of readers) expect(outcomeOf(() => read().form)).not.toMatch(/undefined|NaN/);
  },
);

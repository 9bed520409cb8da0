import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseDelays } from '../../../sim/files/delays.ts';
import { parseTopology } from '../../../sim/files/graph.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';

const READERS = {
  topology: parseTopology,
  delays: parseDelays,
  sessions: (text: string, options: object) => parseSessions(text, 1e9, options),
};
const NEIGHBOURS = '1 2 4\n2 1 3\n3 2 4\n4 1 3';

test.each([
  ['topology', 3, NEIGHBOURS, {}],
  ['topology', 3, '1 2\n2 1 3\n3 2 4\n4 3', {}],
  ['topology', 1, `from to\n${NEIGHBOURS}`, {}],
  ['topology', 3, `node neighbours\n${NEIGHBOURS}`, {}],
  ['topology', 3, 'from,to,\na,b,c\nb,c,d', {}],
  ['delays', 3, 'a b 7 10\nb c 8 20', { columns: { delay: 4 } }],
  ['delays', 4, 'from,to,delay,\na,b,7,10\nb,c,8,20', {}],
  ['sessions', 4, 'a,1,2,5\nb,3,4,6', { columns: { participant: 1 } }],
  ['sessions', 4, 'node,up,down,\na,1,2,5\nb,3,4,6', {}],
  ['sessions', 4, '1,a,join\n2,a,leave,b', {}],
])(
  'reading a %s file warns that the unnamed column %i of %j is skipped, unless `columns` is set as suggested',
  (kind, column, text, options) => {
    const { warnings, ...read } = READERS[kind](text, options);
    expect(warnings).toEqual([expect.stringContaining(`Column ${column} has no name`)]);
    expect(READERS[kind](text, parse(warnings[0].split('`')[1]))).toEqual({ ...read, warnings: [] });
  },
);

test.each([
  ['topology', 'from,to,weight\na,b,1\nb,c,2'],
  ['topology', ',from,to\n0,a,b\n1,b,c'],
  ['topology', '"from" "to"\n"1" "a" "b"\n"2" "b" "c"'],
  ['topology', 'a,b,\nb,c,'],
  ['topology', "a b {'x': 1, 'y': 2, 'z': 3}\nb c {}"],
  ['delays', 'a b 7\nb c 8'],
  ['sessions', 'a 2 1 2 3 4\nb 1 5 6'],
])('reading the %s file %j gives no warning about a skipped column', (kind, text) => {
  expect(READERS[kind](text, {}).warnings).toEqual([]);
});

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseDelays } from '../../../sim/files/delays.ts';
import { parseTopology } from '../../../sim/files/graph.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';
import { outcomeOf } from './outcome.ts';

const READERS = {
  topology: parseTopology,
  delays: parseDelays,
  sessions: (text: string, options: object) => parseSessions(text, 1e9, options),
};
const NEIGHBOURS = '1 2 4\n2 1 3\n3 2 4\n4 1 3';

test.each([
  ['topology', 3, NEIGHBOURS, {}],
  ['topology', 3, '1 2\n2 1 3\n3 2 4\n4 3', {}],
  ['topology', 3, '1 2 3\n2 4 5', {}],
  ['topology', 1, `from to\n${NEIGHBOURS}`, {}],
  ['topology', 3, `node neighbours\n${NEIGHBOURS}`, {}],
  ['topology', 3, 'from,to,\na,b,c\nb,c,d', {}],
  ['delays', 3, 'a b 7 10\nb c 8 20', { columns: { delay: 4 } }],
  ['delays', 4, 'from,to,delay,\na,b,7,10\nb,c,8,20', {}],
  ['sessions', 4, 'a,1,2,5\nb,3,4,6', { columns: { participant: 1 } }],
  ['sessions', 4, 'node,up,down,\na,1,2,5\nb,3,4,6', {}],
  ['sessions', 4, '1,a,join\n2,a,leave,b', {}],
])(
  'a %s file with the unnamed column %i is refused, until `columns` is set as suggested: %j',
  (kind, column, text, options) => {
    const read = (settings: object) => outcomeOf(() => READERS[kind](text, settings).form);
    expect(read(options)).toMatch(new RegExp(`^refused .* in column ${column}, which has no name`));
    expect(read(parse(read(options).split('`')[1]))).not.toMatch(/^refused/);
  },
);

test.each([
  ['topology', 'from,to,weight\na,b,1\nb,c,2'],
  ['topology', ',from,to\n0,a,b\n1,b,c'],
  ['topology', '"from" "to"\n"1" "a" "b"\n"2" "b" "c"'],
  ['topology', 'a,b,\nb,c,'],
  ['topology', "a b {'x': 1, 'y': 2, 'z': 3}\nb c {}"],
  ['topology', 'a b 7\nb c 8'],
  ['topology', '1 2 1\n2 3 1'],
  ['topology', '1 2 3\n1 3 2\n2 3 1'],
  ['topology', '1 2 25\n2 3 40'],
  ['delays', 'a b 7\nb c 8'],
  ['sessions', 'a 2 1 2 3 4\nb 1 5 6'],
])('the %s file %j needs no `columns`', (kind, text) => {
  expect(() => READERS[kind](text, {})).not.toThrow();
});

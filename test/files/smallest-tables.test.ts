/** Tables of one or a few lines, which could be taken for another form. */
import { expect, test } from 'vitest';
import { parseDelays } from '../../sim/files/delays.ts';
import { parseSessions } from '../../sim/files/sessions.ts';
import { parseTable } from '../../sim/files/table.ts';

test.each([
  ['a start at half a second is no number of sessions', 'a,0.5,9', [500_000, 9_000_000]],
  ['a comment names the columns of a single row', '# down up peer\n9 1 a', [1_000_000, 9_000_000]],
  ['a comment is as wide as the first row', '# down up peer\n9 1 a\n12 11 a late', [1e6, 9e6, 11e6, 12e6]],
  ['a session may last a microsecond', 'a,0,1us', [0, 1]],
])('sessions: %s', (_, text, changesUs) => {
  const { participants } = parseSessions(parseTable('a', text), 100_000_000, () => expect.unreachable());
  expect(participants).toEqual([{ name: 'a', changesUs }]);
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

import { expect, test } from 'vitest';
import { Notes } from '../../../sim/files/reading.ts';
import { parseTable } from '../../../sim/files/table.ts';
import { outcomeOf, placeOf } from './outcome.ts';

/** The cells with `+` between them, and the rows with a slash. */
const parse = (text: string, comments?: boolean) =>
  parseTable(text, { comments }, new Notes())
    .rows.map(({ cells }) => cells.join('+'))
    .join(' / ');

test.each([
  ['from,to\nhub,#1\n#1,#2\n#2,hub', 'from+to / hub+#1 / #1+#2 / #2+hub'],
  ['hub,#1\n#1,#2\nhub,#2', 'hub+#1 / #1+#2 / hub+#2'],
  ['hub #1\n#1 #2', 'hub+#1 / #1+#2'],
  ['hub;# 1\n# 1;x', 'hub+# 1 / # 1+x'],
  ['|from|to|\n|---|---|\n| #1 | Rack #A |', 'from+to / #1+Rack #A'],
  ['core,Rack #A\ncore,Rack #B2', 'core+Rack #A / core+Rack #B2'],
  ['Rack #A\tRack #B', 'Rack #A+Rack #B'],
])('the names in %j keep their #', (text, rows) => {
  expect(parse(text)).toBe(rows);
});

test.each([
  ['of SNAP', '# Directed graph: web.txt\n# Nodes: 3 Edges: 2\n# FromNodeId\tToNodeId\n1\t2\n2\t3'],
  ['of KONECT', '% sym unweighted\n% 2 3 3\n1 2\n2 3'],
  ['of CAIDA', '# source:topology|BGP|20260101\n#<provider>|<customer>\n1|2\n2|3'],
  ['that names the columns', '#source,target\n1,2\n2,3'],
  ['with a comma', '#Nodes: 3, Edges: 2\n#measured in Lima\n1,2\n2,3'],
  ['that a spreadsheet has saved', '"# Lima, 2026",\n#links,\n1,2\n2,3'],
  ['between rows', '1,2\n# 7,8\n#later\n2,3'],
  ['in place of a row, between spaces', '1 2\n#7 8\n2 3'],
  ['after a row, between spaces', '1 2 # first\n2 3 #second'],
])('a comment %s is left out', (_, text) => {
  expect(parse(text)).toBe('1+2 / 2+3');
});

test.each([
  ['a,b\n#c,d', '2:1', 'a+b', 'a+b / #c+d'],
  ['#1,0,60\nb,0,50', '1:1', 'b+0+50', '#1+0+60 / b+0+50'],
  ['b,0,50\n#1,0,', '2:1', 'b+0+50', 'b+0+50 / #1+0+'],
  ['#1,0,\nb,0,50', '1:1', 'b+0+50', '#1+0+ / b+0+50'],
  ['#1,x\na,b', '1:1', 'a+b', '#1+x / a+b'],
  ['#x,#y\na,b', '1:1', 'a+b', '#x+#y / a+b'],
  ['a,b\n%c,d', '2:1', 'a+b', 'a+b / %c+d'],
  ['a,b\nb,Rack #left', '2:8', 'a+b / b+Rack', 'a+b / b+Rack #left'],
  ['a,b # first', '1:5', 'a+b', 'a+b # first'],
])('%j is refused at %s, until `comments` decides', (text, place, withComments, without) => {
  expect(placeOf(() => parse(text))).toBe(place);
  expect(outcomeOf(() => parse(text))).toContain('`comments: true` or `comments: false`');
  expect([parse(text, true), parse(text, false)]).toEqual([withComments, without]);
});

test('`comments: false` keeps the name `# 1`, but not a remark', () => {
  expect(parse('# Lima, 2026\na,b\n# 1,c', false)).toBe('a+b / # 1+c');
});

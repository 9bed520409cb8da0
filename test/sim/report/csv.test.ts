import { expect } from 'vitest';
import { csvText } from '../../../sim/report/csv.ts';
import { fc, test } from '../../support/property.ts';

test.each([
  ['a b', 'a b'],
  ['a,b', '"a,b"'],
  ['a"b', '"a""b"'],
  ['a\r\nb', '"a\nb"'],
  ['=1', "'=1"],
  ['-x', "'-x"],
  ['a;=1+1;', `"a;'=1+1;"`],
  ['\u001b]0;T\u0007', '"\\u001b]0;T\\u0007"'],
  [-1, '-1'],
  [null, ''],
])('the cell %j is written as %s', (cell, written) => {
  expect(csvText([[cell, 1]])).toBe(`${written},1\r\n`);
});

const text = fc.string({ unit: fc.constantFrom(...'a ;\t\n\r"=+-@\u001b\u009b\u202e') });

test.prop([text])('no text gives a control code, or a formula in a spreadsheet that splits at ; or tabs', (cell) => {
  const line = csvText([[cell]]).slice(0, -2);
  expect(line.replace(/[\t\n]/g, '')).not.toMatch(/[\p{Control}\u202e]/u);
  for (const part of line.split(/[;\t\n]/)) expect(part).not.toMatch(/^"*[=+@-]/);
});

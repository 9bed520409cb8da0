import * as fc from 'fast-check';
import { expect } from 'vitest';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { responseTableLines } from '../../../cli/text/response-table.ts';
import { test } from '../../support/property.ts';

const palette = paletteFor({ isTerminal: false }, false, {});
const HASH = '0123abcd'.repeat(8);

test.each([
  [80, HASH, [`  a.txt  ${HASH}`]],
  [60, HASH, ['  a.txt  0123abcd…']],
  [20, 'one, two, three', ['  a.txt  one, two,', '         three']],
])('in %i columns, the cell %s stays beside the first', (width, cell, expected) => {
  const lines = responseTableLines({ columns: ['file', 'id'], rows: [['a.txt', cell]] }, 2, { palette, width });
  expect(lines).toEqual(['  file   id', ...expected]);
});

const cell = fc.array(fc.integer({ min: 1, max: 24 })).map((sizes) => sizes.map((size) => 'x'.repeat(size)).join(' '));
const row = fc.tuple(cell, cell, cell);
const listWords = (texts: readonly string[]) => texts.join(' ').match(/\S+/g)?.sort();

test.prop([row, fc.array(row), fc.integer({ min: 2, max: 40 })])(
  'a table whose longest words fit has at most 80 columns, and loses no word',
  (columns, rows, indent) => {
    const lines = responseTableLines({ columns, rows }, indent, { palette, width: 80 });
    expect(lines.filter(({ length }) => length > 80)).toEqual([]);
    expect(listWords(lines)).toEqual(listWords([...columns, ...rows.flat()]));
  },
);

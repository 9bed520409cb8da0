import { expect, test } from 'vitest';
import { csvText } from '../../../sim/report/csv.ts';

test('CSV has quotes where they are needed, and no text that a spreadsheet would run', () => {
  const rows = [
    ['a b', 'a,b', 'a"b', 'a\nb'],
    ['=1', '-x', -1, null],
  ];
  expect(csvText(rows)).toBe('a b,"a,b","a""b","a\nb"\r\n\'=1,\'-x,-1,\r\n');
});

import { describe, expect, test } from 'vitest';
import { gradeLines, gradesCsv, type SubmissionRow } from '../../../cli/lesson/grades-table.ts';
import { paletteFor } from '../../../cli/shell/terminal.ts';

describe('a table of marks', () => {
  const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
  const row = (name: string, parts: object = {}, notes = '') =>
    ({
      ...{ file: `${name}.txt`, submission: { name, notes }, task: 'Rings', answers: [], goal: null },
      ...{ run: 'unchanged', changes: [], bookmarks: [], check: 'ok', remarks: [], ...parts },
    }) as unknown as SubmissionRow;
  const answers = (...marks: string[]) =>
    marks.map((mark, index) => ({ grade: mark, chosen: ['a', 'b'].slice(index) }));
  const goal = (result: string, tries: number | null) => ({
    result,
    attempts: tries,
    values: ['x=1', 'y=2'],
    falseClaims: [],
  });
  const ROWS = [
    row('Zoe', { answers: answers('first try', 'second try', 'wrong', 'none'), goal: goal('reached', 2) }),
    row('ana', { answers: answers('second try'), goal: goal('missed', 3), changes: ['a', 'b'], bookmarks: ['c', 'd'] }),
    row('Émile', { goal: goal('reached', null), remarks: ['one', 'two'], check: 'edited' }, ' Two\nlines '),
    row('Bob', { task: 'Gossip' }),
  ];

  test('has tasks and students in order, and only the columns that a task needs', () => {
    expect(gradeLines(ROWS, { palette, width: 80 }).join('\n')).toMatchInlineSnapshot(`
      "Gossip
        student  run        sheet
        Bob      unchanged  ok

        Bob (Bob.txt)

      Rings
        student  answers  right  goal            run        sheet
        ana      2        1/1    missed          unchanged  ok
        Émile                    reached         unchanged  edited
        Zoe      1 2 x -  2/4    reached, try 2  unchanged  ok

        ana (ana.txt)
          tried: x=1, y=2
          changed: a, b
          noted: c, d
        Émile (Émile.txt)
          ! one
          ! two
          solution: x=1, y=2
          notes: Two lines
        Zoe (Zoe.txt)
          solution: x=1, y=2

      1 right at the first try, 2 at the second, x wrong, - no answer"
    `);
  });

  test('as CSV has two columns for each question of the longest lesson', () => {
    const rows = gradesCsv([...ROWS, { file: 'other.txt', text: 'no sheet' }]);
    expect(rows.map((cells) => JSON.stringify(cells)).join('\n')).toMatchInlineSnapshot(`
      "["file","student","task","first try","second try","wrong","none","goal","tries","values","run","changes","sheet","notes","question 1","chosen 1","question 2","chosen 2","question 3","chosen 3","question 4","chosen 4","remarks"]
      ["Zoe.txt","Zoe","Rings",1,1,1,1,"reached",2,"x=1, y=2","unchanged","","ok","","first try","a | b","second try","b","wrong","","none","",""]
      ["ana.txt","ana","Rings",0,1,0,0,"missed",3,"x=1, y=2","unchanged","a, b","ok","c\\nd","second try","a | b",null,null,null,null,null,null,""]
      ["Émile.txt","Émile","Rings",0,0,0,0,"reached",null,"x=1, y=2","unchanged","","edited","Two\\nlines",null,null,null,null,null,null,null,null,"one. two"]
      ["Bob.txt","Bob","Gossip",0,0,0,0,null,null,null,"unchanged","","ok","",null,null,null,null,null,null,null,null,""]
      ["other.txt",null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,null,"no sheet"]"
    `);
    expect(gradesCsv([])[0].slice(-2)).toEqual(['notes', 'remarks']);
    expect(gradesCsv([{ file: 'other.txt', text: '' }])[0].slice(-2)).toEqual(['notes', 'remarks']);
  });

  test.each([
    [300, 'x'.repeat(300)],
    [301, `${'x'.repeat(299)}…`],
  ])('shows notes of %i characters', (length, shown) => {
    expect(gradeLines([row('Ana', {}, 'x'.repeat(length))], { palette, width: 80 }).at(-1)).toBe(`    notes: ${shown}`);
  });
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pageFiles } from '../../../scripts/quoted-outputs.ts';

const countBars = (row: string) => row.match(/(?<!\\)\|/g)?.length;

/** A table goes on until an empty line or a comment, and its second row is a rule. */
function findBrokenRows(page: string): readonly string[] {
  const tables = page.replace(/^ *```[\s\S]*?^ *```/gm, '').match(/^\|.*(\n(?!<!--).+)*/gm) ?? [];
  return tables.flatMap((table) => {
    const rows = table.split('\n');
    return /^[-|: ]+$/.test(rows[1] ?? '') ? rows.filter((row) => countBars(row) !== countBars(rows[0])) : rows;
  });
}

test('each row of a table has as many cells as its head', () => {
  const files = [...pageFiles(), 'CONTRIBUTING.md', 'CHANGELOG.md', 'test/README.md'];
  const broken = files.flatMap((file) => findBrokenRows(readFileSync(file, 'utf8')).map((row) => `${file}: ${row}`));
  expect(broken).toEqual([]);
});

test('a short row, a stray line and a row without a head are found', () => {
  const page = '| a | b |\n| --- | ---: |\n| 1 \\| 2 | 3 |\n| short |\nstray\n\n| no | head |\n\n```\n| code\n```';
  expect(findBrokenRows(page)).toEqual(['| short |', 'stray', '| no | head |']);
});

import { expect, test } from 'vitest';
import { removeTypes } from '../../../loader/typescript/strip-types.ts';

test.each([
  ['namespace A { export const x: number = 1 }', 'A.x', '1'],
  ['export namespace A.B { export let x = 1; export function add() { return ++x } }', 'A.B.add() + A.B.x', '4'],
  ['namespace A { export const x = 1 }\nnamespace A { export const y = x + 1 }', 'A.y', '2'],
  ['class A {}\nnamespace A { export const x = 3 }', 'A.x', '3'],
  ['namespace A { export type T = number }\nconst x: A.T = 5;', 'typeof A + x', 'undefined5'],
])('the namespace of %j has its values', async (code, expression, printed) => {
  const script = removeTypes(`${code}\nexport default String(${expression});`);
  expect((await import(`data:text/javascript,${encodeURIComponent(script)}`)).default).toBe(printed);
});

test('the statements of a file with a namespace keep their lines', () => {
  const text =
    '// A comment.\ntype T = 1;\nnamespace A {\n  export const x = `a\nb`;\n\n  mark(7);\n}\n\nif (A.x) {\n  mark(11);\n}\nmark(13);';
  const lines = removeTypes(text).split('\n');
  for (const line of [7, 11, 13]) expect(lines[line - 1]).toContain(`mark(${line})`);
});

test.each(['if (a)\nmark()', 'a\n.mark()', 'switch (a) { case 1:\nmark() }', 'a(`\\n\\n`.length);\nmark()'])(
  'beside a namespace, the call in %j stays in the second line',
  (code) => {
    expect(removeTypes(`${code}\nnamespace A { export const x = 1 }`).split('\n')[1]).toContain('mark(');
  },
);

test('a namespace does not change the order of the fields of a class', async () => {
  const text = 'class Block { nonce = 0; constructor(readonly height: number) {} }\nexport default new Block(1);';
  const listKeys = async (code: string) =>
    Object.keys((await import(`data:text/javascript,${encodeURIComponent(removeTypes(code))}`)).default);
  expect(await listKeys(`${text}\nnamespace A { export const x = 1 }`)).toEqual(await listKeys(text));
});

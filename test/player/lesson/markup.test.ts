import { expect, test } from 'vitest';
import { parseMarkup, stripMarkup } from '../../../player/lesson/markup.ts';

test('bold words, emphasis, code and links are segments', () => {
  expect(parseMarkup('**A** *split brain*: `a * b * c`, see [it](https://a.example/B_(c)).')).toEqual([
    { kind: 'bold', text: 'A' },
    { kind: 'plain', text: ' ' },
    { kind: 'emphasis', text: 'split brain' },
    { kind: 'plain', text: ': ' },
    { kind: 'code', text: 'a * b * c' },
    { kind: 'plain', text: ', see ' },
    { kind: 'link', text: 'it', url: 'https://a.example/B_(c)' },
    { kind: 'plain', text: '.' },
  ]);
});

test.each([
  '2 * 3 * 4',
  'a*b*c',
  '2**(i-1) mod 2**m',
  '(n+1)**2 + (m+1)**2',
  '(a+b)*c*(d+e)',
  'α*β*γ',
  'x^*, y^* and O(log* n)',
  '*.mp3,*.avi',
  '(*, a) and (b,*)',
  'docs/**/a/**/b',
  'f(*args, **options)',
  'don`t, can`t',
  '**not closed',
  '<img src=x onerror=alert(1)>',
  '[a](javascript:alert(1))',
  '[a](data:text/html,b)',
  '[a](//a.example)',
  '[a](file:///a)',
])('%s stays plain text', (text) => {
  expect(parseMarkup(text)).toEqual([{ kind: 'plain', text }]);
});

test('a terminal shows where a link leads', () => {
  expect(stripMarkup('Read **[** [this](https://a.example).')).toBe('Read [ this (https://a.example).');
});

test.each([
  ['(**a**), "*b*"; **c:** d', '(a), "b"; c: d'],
  ['**push**/**pull**, *anti*-entropy', 'push/pull, anti-entropy'],
  ['¿**Quién**? «*él*»', '¿Quién? «él»'],
  ['„**Wer**“? **n1**→**n2**', '„Wer“? n1→n2'],
  ['**مهم**، **ठीक**।', 'مهم، ठीक।'],
  ['**Row i** is 2**(i-1), or 2**m', 'Row i is 2**(i-1), or 2**m'],
])('markup may stand beside punctuation: %s', (text, shown) => {
  expect(stripMarkup(text)).toBe(shown);
});

test.each([
  [
    '这是**重点**。见[文档](https://a.example)和`n1`，**甲**、（**乙**）',
    '这是重点。见文档 (https://a.example)和n1，甲、（乙）',
  ],
  ['キー**26**は*ノード*にある', 'キー26はノードにある'],
  ['이것은 **중요**합니다', '이것은 중요합니다'],
  ['นี่คือ**โหนด**แรก', 'นี่คือโหนดแรก'],
  ['距离是2**(i-1)，模2**m', '距离是2**(i-1)，模2**m'],
])('markup needs no spaces in a script that has none between its words: %s', (text, shown) => {
  expect(stripMarkup(text)).toBe(shown);
});

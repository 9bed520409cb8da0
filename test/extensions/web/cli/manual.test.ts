import { existsSync, readFileSync } from 'node:fs';
import { parseHTML } from 'linkedom';
import { expect, test } from 'vitest';
import { addNavigation, parseIndex } from '../../../../extensions/web/cli/manual.ts';

const PARTS = parseIndex(`# Manual

- [Not in a part](early.md)

## Learn it

Begin with [the second](learn/b.md).

- **[One](learn/a.md)**: before [two](learn/b.md)
- [Two & more](learn/b.md)
- [Elsewhere](https://example.org/c.md)

## Nothing

- [Not in the manual](../CONTRIBUTING.md)

## Look it up

| page | content |
| --- | --- |
| [\`three\`](c.md) | see [one](learn/a.md) |
| [One again](learn/a.md) | |
`);

function linksOf(name: string, selector: string): readonly string[] {
  const { document } = parseHTML(addNavigation(name, '', PARTS));
  return [...document.querySelectorAll(selector)].map((link) => `${link.textContent} ${link.getAttribute('href')}`);
}

test('each heading of the index is a part, and the first link of each item or row is a page', () => {
  expect(PARTS.map(({ title, pages }) => [title, ...pages.map(({ name, title }) => `${name} ${title}`)])).toEqual([
    ['Learn it', 'docs/learn/a One', 'docs/learn/b Two & more'],
    ['Look it up', 'docs/c three'],
  ]);
});

test.each([
  ['docs/README', [], ['One learn/a.html']],
  ['docs/learn/a', ['Contents ../README.html'], ['Two & more b.html']],
  ['docs/learn/b', ['One a.html'], ['three ../c.html']],
  ['docs/c', ['Two & more learn/b.html'], []],
  ['docs/unlisted', [], []],
])('%s has its previous and next page, also across parts', (name, previous, next) => {
  expect([linksOf(name, '[rel=prev]'), linksOf(name, '[rel=next]')]).toEqual([previous, next]);
});

test('a page names its part, and only that part is unfolded', () => {
  expect(linksOf('docs/c', '.trail a')).toEqual(['Manual README.html', 'Look it up README.html#look-it-up']);
  expect(linksOf('docs/c', 'details[open] a')).toEqual(['three c.html']);
  expect(linksOf('docs/c', '[aria-current]')).toEqual(['three c.html']);
});

test("the manual's index has the five systems as its second part, and each of its pages exists", () => {
  const parts = parseIndex(readFileSync('docs/README.md', 'utf8'));
  expect(parts[1].pages.filter(({ name }) => name.startsWith('docs/systems/'))).toHaveLength(5);
  expect(parts.flatMap(({ pages }) => pages).filter(({ name }) => !existsSync(`${name}.md`))).toEqual([]);
});

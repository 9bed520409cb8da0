import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
// The tests of the example run here.
import '../../../docs/examples/register.test.ts';

test('the page about property-based tests quotes code that is checked', () => {
  const plain = (code: string) => code.trim().replace(/^ +/gm, '');
  const files = [
    'docs/examples/find-bug.ts',
    'docs/examples/own-properties.test.ts',
    'docs/examples/properties.test.ts',
    'docs/examples/register.ts',
    'docs/examples/register.test.ts',
    'test/lib/test/simulate.test.ts',
  ];
  const sources = files.map((file) => plain(readFileSync(file, 'utf8'))).join('\n');
  const page = readFileSync('docs/how-to/test-properties.md', 'utf8');
  const quotes = [...page.matchAll(/```ts\n([\s\S]*?)```/g)].map(([, code]) => plain(code));
  expect(quotes.length).toBeGreaterThan(4);
  expect(quotes.filter((quote) => !sources.includes(quote))).toEqual([]);
});

/** `test/e2e/package/package.long.test.ts` follows the page: it runs the example's tests, and compares the outputs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the page on Kademlia quotes the code word for word', () => {
  const files = ['buckets', 'identifiers', 'judge', 'kademlia', 'kademlia.test', 'lookup', 'peer', 'types'];
  const sources = files.map((file) => readFileSync(`docs/examples/kademlia/${file}.ts`, 'utf8')).join('\n');
  const page = readFileSync('docs/tutorials/kademlia.md', 'utf8');
  const quotes = [...page.matchAll(/```ts\n([\s\S]*?)```/g)].map(([, code]) => code.trim());
  expect(quotes.length).toBeGreaterThan(4);
  expect(quotes.filter((quote) => !sources.includes(quote))).toEqual([]);
});

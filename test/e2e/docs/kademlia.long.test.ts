import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { command } from '../../extensions/support/shell.ts';
// The tests of the example run here.
import '../../../docs/examples/kademlia/kademlia.test.ts';

test('the page on Kademlia quotes the code word for word', () => {
  const files = ['buckets', 'identifiers', 'judge', 'kademlia', 'kademlia.test', 'lookup', 'peer', 'types'];
  const sources = files.map((file) => readFileSync(`docs/examples/kademlia/${file}.ts`, 'utf8')).join('\n');
  const page = readFileSync('docs/tutorials/kademlia.md', 'utf8');
  const quotes = [...page.matchAll(/```ts\n([\s\S]*?)```/g)].map(([, code]) => code.trim());
  expect(quotes.length).toBeGreaterThan(4);
  expect(quotes.filter((quote) => !sources.includes(quote))).toEqual([]);
});

test('the page quotes what its two runs of the partition print', async () => {
  const page = readFileSync('docs/tutorials/kademlia.md', 'utf8');
  const runs = [...page.matchAll(/^npx peerscope (partition\.yaml.*?)\n```\n\n```text\n([^`]+)```/gm)];
  expect(runs).toHaveLength(2);
  for (const [, args, quoted] of runs) {
    const env = { INIT_CWD: resolve('docs/examples/kademlia') };
    expect((await command([...args.split(' '), '--systems', 'kademlia.ts'], { env })).out).toContain(quoted);
  }
});
